// One input that the learner can change in the task of a lesson, such as request.timeout.ms. It looks like an input of the
// lab: a number has a field and a slider, and shows its first value after an edit ("30 s → 10 s"). Any other input has a
// drop-down list. The parent keeps the learner's text. A task's scenario has one variant, whose index is 0.

import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { acceptedValue } from '../controls/acceptedValue.ts'
import { Field } from '../controls/Field.tsx'
import { unitOfInput } from '../controls/fieldUnits.ts'
import { Slider } from '../controls/Slider.tsx'
import { sliderRangeOf, subtitleOf } from '../scenario/inputs/InputSlider.tsx'
import { shownKeysOf } from '../scenario/inputs/shownKeys.ts'
import { noteAdjustedValue } from '../scenario/inputs/valueNotes.ts'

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
  const note = noteAdjustedValue(input, editedScenario, 0, [0])

  return (
    <div className={isNumber ? 'input' : 'input choice'}>
      <span className="input-label">{label}</span>
      <span className="input-value">
        {isNumber && isChanged && <span className="earlier">{readableValue(input, initialValue)} →</span>}
        {isNumber ? (
          <Field
            label={label}
            path={`task.${id}`}
            value={'problem' in parsed ? text : value}
            unit={unitOfInput(input)}
            keys={shownKeysOf(input, scenario, [0])}
            changed={isChanged}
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
          onValue={(newValue) => onText(String(acceptedValue(scenario, [0], input, newValue).value))}
        />
      )}
      <small className="input-note">
        <span className="input-key">{subtitleOf(input, scenario, [0])}</span>
      </small>
      {note && <p className="field-note">{note.text}</p>}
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
