import { Fragment } from 'react'
import { choiceGroups, keyOfChoice } from '../../analysis/choose/choices.ts'
import { openChoice } from './openChoice.ts'
import { useShownChoice } from './useShownChoice.ts'
import './choose.css'

/** All timeouts under their headings, as the contents of a menu. The part `choices` of all labs must be loaded. */
export default function TimeoutList({ close }: { readonly close: () => void }) {
  const shown = useShownChoice()
  const client = shown?.client ?? 'java'
  return (
    <div className="timeout-list">
      {choiceGroups().map(({ owner, choices }) => (
        <Fragment key={owner}>
          <h3>{owner}</h3>
          {choices.map((choice) => (
            <TimeoutButton
              key={choice.key}
              name={choice.name}
              settingKey={keyOfChoice(choice, client)}
              isCurrent={shown?.isListed === true && shown.choice === choice}
              onChoose={() => {
                close()
                void openChoice(choice, { client })
              }}
            />
          ))}
        </Fragment>
      ))}
    </div>
  )
}

type ButtonProps = {
  readonly name: string
  readonly settingKey: string
  readonly isCurrent: boolean
  readonly onChoose: () => void
}

export function TimeoutButton({ name, settingKey, isCurrent, onChoose }: ButtonProps) {
  return (
    <button type="button" aria-current={isCurrent || undefined} onClick={onChoose}>
      <span>{name}</span> <code>{settingKey}</code>
    </button>
  )
}
