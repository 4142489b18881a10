import { Fragment } from 'react'
import { choiceGroups, keyOfChoice, nameOfChoice, type TimeoutChoice } from '../../analysis/choose/choices.ts'
import type { Client } from '../../base/kafka/clients.ts'
import { openChoice } from './openChoice.ts'
import { useShownChoice } from './useShownChoice.ts'
import './choose.css'

/** All timeouts under their headings, as the contents of a menu. The part `choices` of all labs must be loaded. */
export default function TimeoutList({ close }: { readonly close: () => void }) {
  const shown = useShownChoice()
  return (
    <div className="timeout-list">
      {choiceGroups().map(({ owner, choices }) => (
        <Fragment key={owner}>
          <h3>{owner}</h3>
          {choices
            .flatMap((choice) => rowsOf(choice, shown?.client ?? 'java'))
            .map(({ choice, name, client }) => (
              <TimeoutButton
                key={name}
                name={name}
                settingKey={keyOfChoice(choice, client)}
                isCurrent={shown?.isListed === true && shown.choice === choice && shown.client === client}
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

type ListRow = { readonly choice: TimeoutChoice; readonly name: string; readonly client: Client }

/** Returns the row for the chosen client. Until that is librdkafka, a second row has a key that only librdkafka uses. */
function rowsOf(choice: TimeoutChoice, client: Client): ListRow[] {
  const row = { choice, name: nameOfChoice(choice, client), client }
  if (keyOfChoice(choice, client) === keyOfChoice(choice, 'librdkafka')) return [row]
  return [row, { choice, name: `${nameOfChoice(choice, 'librdkafka')} (librdkafka)`, client: 'librdkafka' }]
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
