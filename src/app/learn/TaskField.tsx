// One input that the learner can change in the task of a lesson, such as request.timeout.ms. It looks like an input of the
// lab: a number has a field and a slider, and shows its first value after an edit ("30 s → 10 s"). Any other input has a
// drop-down list. The parent keeps the learner's text. A task's scenario has one variant, whose index is 0.

import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { readableValue, timeUnitOf } from '../../base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { Field } from '../controls/Field.tsx'
import { Slider } from '../controls/Slider.tsx'
import { capOf } from '../scenario/inputs/cap.ts'
import { sliderRangeOf, subtitleOf } from '../scenario/inputs/InputSlider.tsx'

type Props = {
  readonly input: Input
  /** The scenario with the task's first values. */
  readonly scenario: Scenario
  /** What the learner has entered, which can be invalid. It is undefined until the first edit. */
  readonly text: string | undefined
  onText(text: string): void
}

export function TaskField({ input, scenario, text, onText }: Props) {
  const { id, label, bounds } = input
  const isNumber = bounds !== undefined
  const initialValue = input.get(scenario, 0) ?? ''
  const currentText = text ?? String(initialValue)

  // While the text is invalid, the field keeps it, and all else shows the first value.
  const parsed = parseInput(input, scenario, 0, currentText, id)
  const parsedValue = 'value' in parsed ? parsed.value : undefined
  const value = parsedValue ?? initialValue
  const isChanged = value !== initialValue

  const sliderRange = sliderRangeOf(input)
  const editedScenario = input.set(scenario, [0], value)
  // A cap is another setting that keeps the timer shorter than this value. Without one, the note is Kafka's name for
  // the input.
  const cap = capOf(editedScenario, [0], id)
  const note = cap ? `Another setting caps it at ${cap.value}` : subtitleOf(input, scenario, [0])

  return (
    <div className={isNumber ? 'input' : 'input choice'}>
      <span className="input-label">{label}</span>
      <span className="input-value">
        {isNumber && isChanged && <span className="earlier">{readableValue(input, initialValue)} →</span>}
        {isNumber ? (
          <Field
            label={label}
            path={`task.${id}`}
            shown={'problem' in parsed ? (text ?? '') : readableValue(input, value)}
            plain={String(value)}
            changed={isChanged}
            timeUnit={bounds.unit === 'ms' ? timeUnitOf(Number(value)) : undefined}
            onText={onText}
          />
        ) : (
          <ChoiceList input={input} scenario={scenario} text={currentText} onText={onText} />
        )}
      </span>
      {sliderRange && (
        <Slider
          label={label}
          range={sliderRange}
          unit={bounds?.unit ?? ''}
          value={Number(value)}
          onValue={(newValue) => onText(String(newValue))}
        />
      )}
      <small className="input-note">
        <span className="input-key" title={cap?.key}>
          {note}
        </span>
      </small>
    </div>
  )
}

function ChoiceList({ input, scenario, text, onText }: Props) {
  const choices = input.choices?.(scenario, 0) ?? []
  return (
    <select aria-label={input.label} value={text} onChange={({ target }) => onText(target.value)}>
      {choices.map(([choice, name]) => (
        <option key={choice} value={choice}>
          {name}
        </option>
      ))}
    </select>
  )
}
