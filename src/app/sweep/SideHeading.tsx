import { promptOf } from '../../analysis/sweep/sides/answer/prompt.ts'
import { FAILURE, ownFaultsOf, readSides } from '../../analysis/sweep/sides/sides.ts'
import { MAX_DELAY_MS } from '../../base/scenario/declared/optional.ts'
import { readableDuration, timeUnitOf } from '../../base/scenario/inputs/readableValue.ts'
import { isLoaded } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { type Parsed, parseField } from '../../base/scenario/parse/bounds.ts'
import { Field } from '../controls/Field.tsx'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { applyInput } from '../state/typing.ts'
import { changedSides } from './editSides.ts'

const fields = {
  limit: { label: 'Limit of the wait', bounds: { name: 'The limit', unit: 'ms', min: 1, max: limits.untilMs } },
  delay: { label: 'Length of the delay', bounds: { name: 'The delay', unit: 'ms', min: 0, max: MAX_DELAY_MS } },
} as const

/** The band above one side of a timeout: its situation as a sentence, in which the limit or the length can be typed. */
export function SideHeading({ side }: { readonly side: number }) {
  const scenario = useAppState((state) => state.draft.scenario)
  const key = useAppState((state) => state.shownSides?.bothSides)
  const sides = key && isLoaded(scenario.lab, 'tradeOffs') && readSides(scenario, key)
  if (!sides) return null
  const role = side === FAILURE ? 'failure' : 'delay'
  const text = promptOf(sides)[role === 'failure' ? 'limit' : 'delay']
  const [before, after] = text
  const isOwn = sides.faultsAre === role
  return (
    <div className="sweep-heading">
      {role === 'delay' && sides.length === undefined ? (
        <div>{text}</div>
      ) : (
        <div>
          {before}
          {role === 'failure' ? (
            <SideField name="limit" value={sides.limit} />
          ) : (
            <SideField name="delay" value={sides.length} />
          )}
          {after}
        </div>
      )}
      {ownFaultsOf(scenario).length > 0 && (
        <button
          type="button"
          className="link"
          onClick={() => edit(changedSides({ faultsAre: isOwn ? 'unused' : role }))}
        >
          {isOwn ? `Test a standard ${role}` : 'Test the timeline’s faults'}
        </button>
      )}
    </div>
  )
}

/** `value` is in ms. An empty field removes it. */
function SideField({ name, value }: { readonly name: keyof typeof fields; readonly value: number | undefined }) {
  const { label, bounds } = fields[name]
  const path = `bothSides.${name}`
  const read = (text: string): Parsed<number | undefined> =>
    text.trim() === '' ? { value: undefined } : parseField(bounds, text, path)
  return (
    <Field
      {...{ label, path }}
      shown={value === undefined ? '' : readableDuration(value)}
      plain={String(value ?? '')}
      placeholder={name === 'limit' ? 'set a limit' : ''}
      timeUnit={value === undefined ? 's' : timeUnitOf(value)}
      onText={(text) => applyInput(path, text, read(text), (ms) => changedSides({ [name]: ms }))}
    />
  )
}
