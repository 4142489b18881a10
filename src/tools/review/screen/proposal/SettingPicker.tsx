import { type KeyboardEvent, useMemo, useState } from 'react'
import { ownerOf, realKeyOf } from '../../../../analysis/results/applied.ts'
import { focusUnlessTouch } from '../../../../app/controls/focus.ts'
import { Menu } from '../../../../app/controls/Menu.tsx'
import { DottedName } from '../../../../app/controls/RichTextView.tsx'
import { drawerInputsOf, isSettingInput } from '../../../../app/scenario/drawer/groups.ts'
import { findInputs } from '../../../../app/scenario/drawer/search.ts'
import { settingIdOf } from '../../../../base/kafka/settings/librdkafkaKeys.ts'
import type { Input } from '../../../../base/scenario/inputs/input.ts'
import { partOf } from '../../../../base/scenario/labs.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { useDrawnInputs } from '../state/drawnInputs.ts'
import { formatSetting, nameOfSetting } from './ChangeControl.tsx'

type Props = {
  /** The system with the proposal, with 1 variant. */
  readonly system: Scenario
  readonly onPick: (id: string) => void
}

const LABEL = 'Try another setting'

/** Finds a setting of the system by its key or its name. */
export const SettingPicker = ({ system, onPick }: Props) => (
  <Menu label={LABEL} button={LABEL} className="link">
    {(close) => (
      <Search
        system={system}
        onPick={(id) => {
          close()
          onPick(settingIdOf(id))
        }}
      />
    )}
  </Menu>
)

/** The inputs that a configuration file has: the drawn timers, Kafka's other timers, and the rest. A size is a part of the system, and no setting. */
function settingsOf(system: Scenario, drawn: readonly string[]): Input[] {
  const timed =
    partOf(system.lab, 'model')
      .timers?.(system, 0)
      .map(({ input }) => input) ?? []
  const rankOf = (input: Input): number =>
    [
      drawn.includes(settingIdOf(input.id)),
      isSettingInput(input) && timed.includes(settingIdOf(input.id)),
      isSettingInput(input),
      true,
    ].indexOf(true)
  return drawerInputsOf(system)
    .filter((input) => input.keyIn?.(system, 0) !== undefined && ownerOf(system, settingIdOf(input.id)) !== 'design')
    .sort((a, b) => rankOf(a) - rankOf(b))
}

const focusAtFirst = (field: HTMLInputElement | null): void => focusUnlessTouch(field)

function Search({ system, onPick }: Props) {
  const [query, setQuery] = useState('')
  const [drawn] = useState(useDrawnInputs.getState().ids)
  const all = useMemo(() => settingsOf(system, drawn), [system, drawn])
  const found = query.trim() === '' ? all : findInputs(query, all, system, [])
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (found.length === 0 || !['Enter', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    if (event.key === 'Enter') onPick(found[0].id)
    else event.currentTarget.parentElement?.querySelector('button')?.focus()
  }
  return (
    <div className="proposal-search">
      <input
        type="search"
        aria-label="Key or name of a setting"
        placeholder="Key or name of a setting"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        value={query}
        ref={focusAtFirst}
        onChange={({ target }) => setQuery(target.value)}
        onKeyDown={onKeyDown}
      />
      <p className={found.length > 0 ? 'unseen' : 'quiet'} role="status">
        {found.length > 0
          ? `Matches: ${found.length}`
          : `The review does not simulate a setting called “${query.split(/[=:]/)[0]}” for this system. Try a part of the name, such as “timeout”. To change a size, such as the number of brokers, open Settings.`}
      </p>
      <div>
        {found.map((input) => (
          <button key={input.id} type="button" onClick={() => onPick(input.id)}>
            <span>{nameOfSetting(system, { ...input, id: settingIdOf(input.id) })}</span>{' '}
            <span className="earlier">
              {formatSetting(system, input, input.get(system, 0) ?? input.whenEmpty ?? '')}
            </span>{' '}
            <code>
              <DottedName text={realKeyOf(input.keyIn?.(system, 0) ?? input.id)} />
            </code>
          </button>
        ))}
      </div>
    </div>
  )
}
