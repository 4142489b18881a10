// One slider.
//
//   Request timeout     30 s → [10000] ms    its label, the value before the user's edits, and a field to type in
//   ------o------------------------------    the slider. An input with choices has none, and its field is a list.
//   request.timeout.ms            [reset]    Kafka's name for it, and a button if it was edited
//   The producer raises this to …            a note, if the run uses another value
//
// Moving the slider passes the value to `applyNamedInput` in state/typing.ts. That checks it, and edits the scenario with
// the functions of state/edits.ts. The scenario then runs again, and the picture follows.

import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { changeOf } from '../../../base/scenario/inputs/changedValues.ts'
import { type Input, labelFor } from '../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { AfterDrag } from '../../controls/AfterDrag.tsx'
import { ChoiceField } from '../../controls/ChoiceField.tsx'
import { DottedName } from '../../controls/RichTextView.tsx'
import { ValueSlider } from '../../controls/ValueSlider.tsx'
import { useAppState } from '../../state/state.ts'
import { baselineScenarioIn } from '../../state/view/baseline.ts'
import { ResetButton } from './Changes.tsx'
import { FieldNotes } from './FieldNotes.tsx'
import { shownKeysOf } from './shownKeys.ts'
import './inputs.css'

type Props = {
  readonly input: Input
  /** The variants that it edits. They have the same value. */
  readonly variants: readonly number[]
  readonly scenario: Scenario
  /** Other variants have a field of their own for this input. */
  readonly isSplit: boolean
  /** The variants in the picture. By default, all are. */
  readonly drawn?: readonly number[]
  /** The id of the element that shows its error. */
  readonly errorId: string
}

export function InputSlider({ input, variants, scenario, isSplit, drawn, errorId }: Props) {
  const baselineScenario = useAppState(baselineScenarioIn)
  const change = baselineScenario && changeOf(input, scenario, variants, baselineScenario)
  const isNumber = input.bounds !== undefined

  // The slider also edits the other variants with this value, but they can have another name for it.
  const drawnVariants = variants.filter((variant) => drawn?.includes(variant) ?? true)
  const label = labelFor(input, scenario, drawnVariants)
  const accessibleLabel = isSplit ? `${label}, ${nameVariants(scenario, variants, drawn)}` : label
  const range = sliderRangeOf(input)

  return (
    <div className={isNumber ? 'input' : 'input choice'}>
      <span className="input-label">{label}</span>
      <span className="input-value">
        {change && isNumber && <span className="earlier">{change.was} →</span>}
        <ChoiceField
          input={input}
          variants={variants}
          errorId={errorId}
          label={accessibleLabel}
          isChanged={change !== undefined}
        />
      </span>
      {range && <ValueSlider input={input} variants={variants} label={accessibleLabel} range={range} />}
      <small className="input-note">
        <span className="input-key">
          <DottedName text={subtitleOf(input, scenario, drawnVariants)} />
        </span>
        {change && !isNumber && <span className="earlier">was {change.was}</span>}
        {change && <ResetButton change={change} />}
      </small>
      <AfterDrag>
        <FieldNotes input={input} variants={variants} />
      </AfterDrag>
    </div>
  )
}

/** Returns the names of the variants as a list, with the drawn ones first. */
function nameVariants(scenario: Scenario, variants: readonly number[], drawn: readonly number[] = variants): string {
  const ordered = variants.toSorted((a, b) => Number(drawn.includes(b)) - Number(drawn.includes(a)))
  return formatList(ordered.map((variant) => variantName(scenario, variant)))
}

/** Returns the input's name in Kafka, librdkafka or Linux. If it has none besides its label, this returns its note. */
export function subtitleOf(input: Input, scenario: Scenario, variants: readonly number[]): string {
  const keys = formatList(shownKeysOf(input, scenario, variants))
  if (keys && keys !== input.label) return keys
  return input.noteIn?.(scenario) ?? input.note ?? ''
}

/** Where the slider ends, if its input declares no range of typical values. */
const DEFAULT_MAX_MS = 600_000
const DEFAULT_MAX_NUMBER = 1000

/** Returns the two ends of an input's slider. Undefined for a choice, and for a seed, whose values have no order. */
export function sliderRangeOf({ id, range, bounds }: Input): readonly [number, number] | undefined {
  if (!bounds || id === 'seed') return undefined
  if (range) return range
  const defaultMax = bounds.unit === 'ms' ? DEFAULT_MAX_MS : DEFAULT_MAX_NUMBER
  const max = Math.min(bounds.max, defaultMax)
  return bounds.min < max ? [Math.ceil(bounds.min), max] : undefined
}
