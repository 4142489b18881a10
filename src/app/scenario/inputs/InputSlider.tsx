// One slider of the input bar. Moving it, or typing its value, edits the scenario.

import { asHeading, variantName } from '../../../analysis/results/headline/variantNames.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { changeOf } from '../../../base/scenario/inputs/changedValues.ts'
import { type Input, labelFor } from '../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { ChoiceField } from '../../controls/ChoiceField.tsx'
import { DottedName } from '../../controls/RichTextView.tsx'
import { Slider } from '../../controls/Slider.tsx'
import { useAppState } from '../../state/state.ts'
import { applyNamedInput } from '../../state/typing.ts'
import { baselineScenarioIn } from '../../state/view/baseline.ts'
import { ResetButton } from './Changes.tsx'
import { capOf } from './cap.ts'
import { shownKeysOf } from './shownKeys.ts'
import './inputs.css'

type Props = {
  readonly input: Input
  /** The variants that it edits. They have the same value. */
  readonly variants: readonly number[]
  readonly scenario: Scenario
  /** Other variants have a field of their own for this input. */
  readonly isSplit: boolean
  /** The variants in the picture. Their names come first. */
  readonly drawn?: readonly number[]
  /** The id of the element that shows its error. */
  readonly errorId: string
}

/** An input with its label, a value that can be typed, a slider, and Kafka's name for it. A choice has a list instead. */
export function InputSlider({ input, variants, scenario, isSplit, drawn, errorId }: Props) {
  const inView = drawn ?? [...scenario.variants.keys()]
  const names = formatList(
    variants
      .toSorted((a, b) => Number(inView.includes(b)) - Number(inView.includes(a)))
      .map((variant) => variantName(scenario, variant)),
  )
  const drawnNames = formatList(
    variants.filter((variant) => inView.includes(variant)).map((variant) => variantName(scenario, variant)),
  )
  const name = labelFor(input, scenario, variants)
  const label = isSplit ? `${name}, ${names}` : name
  const path = input.path(scenario, variants[0])
  const refused = useAppState((state) => state.draft.invalidInputs[path]?.text)
  const range = sliderRangeOf(input)
  const value = Number(refused) || Number(input.get(scenario, variants[0]) ?? range?.[1])
  const was = useAppState(baselineScenarioIn)
  const change = was && changeOf(input, scenario, variants, was)
  const cap = capOf(scenario, variants, input.id)
  return (
    <div className={input.bounds ? 'input' : 'input choice'}>
      {inView.some((variant) => !variants.includes(variant)) && (
        <span className="input-variant" title={`Only for ${names}`}>
          {asHeading(drawnNames || names)}
        </span>
      )}
      <span className="input-label">{name}</span>
      <span className="input-value">
        {change && input.bounds && <span className="earlier">{change.was} →</span>}
        <ChoiceField {...{ input, variants, errorId, label }} isChanged={change !== undefined} />
      </span>
      {range && (
        <Slider
          {...{ label, range, value }}
          unit={input.bounds?.unit ?? ''}
          onValue={(next, isDragged) =>
            applyNamedInput(input, variants, String(next), { kind: isDragged ? 'drag' : 'typing', id: path })
          }
        />
      )}
      <small className="input-note">
        {cap ? (
          <button type="button" className="link" title={`${cap.key} caps it`} onClick={cap.raise}>
            Raise its cap of {cap.value}
          </button>
        ) : (
          <span className="input-key">
            <DottedName text={subtitleOf(input, scenario, variants)} />
          </span>
        )}
        {change && (
          <>
            {!input.bounds && <span className="earlier">was {change.was}</span>}
            <ResetButton change={change} />
          </>
        )}
      </small>
    </div>
  )
}

/** The name in Kafka, librdkafka or Linux, or else the input's note. */
export function subtitleOf(input: Input, scenario: Scenario, variants: readonly number[]): string {
  const key = formatList(shownKeysOf(input, scenario, variants))
  return key && key !== input.label ? key : (input.noteIn?.(scenario) ?? input.note ?? '')
}

/** The upper end of the slider of a number that has no typical values. */
const USUAL_MOST = { ms: 600_000, other: 1000 }

/** Undefined for a choice, and for a seed, whose values have no order. */
export function sliderRangeOf({ id, range, bounds }: Input): readonly [number, number] | undefined {
  if (!bounds || id === 'seed') return undefined
  const most = Math.min(bounds.max, USUAL_MOST[bounds.unit === 'ms' ? 'ms' : 'other'])
  return range ?? (bounds.min < most ? [Math.ceil(bounds.min), most] : undefined)
}
