// The band above the chart of a timeout: the two sentences in which the user types numbers, and the system that is tested.

import { promptOf } from '../../../analysis/sweep/sides/answer/prompt.ts'
import { describeTestedSystem } from '../../../analysis/sweep/sides/system.ts'
import type { AroundField } from '../../../analysis/sweep/sides/tradeOffWords.ts'
import { MAX_DELAY_MS } from '../../../base/scenario/declared/optional.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { type Parsed, parseField } from '../../../base/scenario/parse/bounds.ts'
import { ClientChoice } from '../../choose/ClientChoice.tsx'
import { Field } from '../../controls/Field.tsx'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { INVALID_VALUES_ID, InvalidValues } from '../../scenario/inputs/InvalidValues.tsx'
import { edit } from '../../state/edits.ts'
import { closeSettings, openSettings, usePanels } from '../../state/panels.ts'
import { useAppState } from '../../state/state.ts'
import { applyInput } from '../../state/typing.ts'
import { Select } from '../QuestionEntry.tsx'
import { changedSides } from './editSides.ts'
import { variantChoicesOf } from './shownKey.ts'
import { type ShownSides, useFinalAnswer, useShownSides } from './useShownSides.ts'

const fields = {
  limit: { label: 'Limit of the wait', bounds: { name: 'The limit', unit: 'ms', min: 1, max: limits.untilMs } },
  delay: { label: 'Length of the delay', bounds: { name: 'The delay', unit: 'ms', min: 0, max: MAX_DELAY_MS } },
} as const

export function SidesBand() {
  const shown = useShownSides()
  const hasSettings = usePanels((state) => state.hasSettings)
  return (
    <section className="sides-band" id="inputs" aria-label="Inputs">
      <div className="sides-question">{shown && <Question {...shown} errorId={INVALID_VALUES_ID} />}</div>
      <button type="button" aria-expanded={hasSettings} onClick={hasSettings ? closeSettings : openSettings}>
        Use my settings
      </button>
      <InvalidValues />
    </section>
  )
}

function Question({ system, sides, errorId }: ShownSides & { readonly errorId: string }) {
  const { delay, limit } = promptOf(sides)
  const tested = useFinalAnswer()?.answer.variant
  // The sweep can have raised a second timeout.
  const testedSystem = tested?.raised ? tested.scenario : system
  return (
    <>
      <p className="sides-needs">
        {typeof delay === 'string' ? (
          <span>{delay}</span>
        ) : (
          <Need name="delay" words={delay} valueMs={sides.length} errorId={errorId} />
        )}{' '}
        <Need name="limit" words={limit} valueMs={sides.limit} errorId={errorId} />
      </p>
      <div className="sides-system">
        <p>{withNonBreakingSpaces(describeTestedSystem(testedSystem, sides))}</p>
        <ClientChoice />
        <VariantChoice timeout={sides.timer.input ?? sides.timeout} />
      </div>
    </>
  )
}

type NeedProps = {
  readonly name: keyof typeof fields
  readonly words: AroundField
  readonly valueMs: number | undefined
  readonly errorId: string
}

/** A sentence with a field. An empty field removes its value. */
function Need({ name, words: [before, after], valueMs, errorId }: NeedProps) {
  const { label, bounds } = fields[name]
  const path = `bothSides.${name}`
  const read = (text: string): Parsed<number | undefined> =>
    text.trim() === '' ? { value: undefined } : parseField(bounds, text, path)
  return (
    <span>
      {before}
      <Field
        {...{ label, path, errorId }}
        showsProblem={false}
        value={valueMs}
        unit="s"
        placeholder={name === 'limit' ? 'type a limit' : ''}
        onText={(text) => applyInput(path, text, read(text), (ms) => changedSides({ [name]: ms }))}
      />
      {after}
    </span>
  )
}

function VariantChoice({ timeout }: { readonly timeout: string }) {
  const scenario = useAppState((state) => state.draft.scenario)
  const shown = useAppState((state) => state.shownSides?.bothSides.variant ?? 0)
  const choices = variantChoicesOf(scenario, timeout)
  if (choices.length < 2) return null
  const options = choices.map(({ name, twins }) => {
    const variant = twins.includes(shown) ? shown : twins[twins.length - 1]
    return [String(variant), name] as const
  })
  const choose = (variant: string): void => edit(changedSides({ variant: Number(variant) }))
  return (
    <span>
      Variant: <Select label="Variant that is tested" value={String(shown)} options={options} onChoose={choose} />
    </span>
  )
}
