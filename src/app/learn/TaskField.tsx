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
  /** What the learner has entered, which can be invalid. */
  readonly text: string | undefined
  onText(text: string): void
}

/** An input of a task, with the lab's field and slider. */
export function TaskField({ input, scenario, text, onText }: Props) {
  const { id, label, bounds } = input
  const initial = input.get(scenario, 0) ?? ''
  const parsed = parseInput(input, scenario, 0, text ?? String(initial), id)
  const value = ('value' in parsed ? parsed.value : undefined) ?? initial
  const range = sliderRangeOf(input)
  const cap = capOf(input.set(scenario, [0], value), [0], id)
  return (
    <div className={bounds ? 'input' : 'input choice'}>
      <span className="input-label">{label}</span>
      <span className="input-value">
        {bounds && value !== initial && <span className="earlier">{readableValue(input, initial)} →</span>}
        {bounds ? (
          <Field
            {...{ label, onText }}
            path={`task.${id}`}
            shown={'problem' in parsed ? (text ?? '') : readableValue(input, value)}
            plain={String(value)}
            changed={value !== initial}
            timeUnit={bounds.unit === 'ms' ? timeUnitOf(Number(value)) : undefined}
          />
        ) : (
          <select aria-label={label} value={text ?? String(initial)} onChange={({ target }) => onText(target.value)}>
            {input.choices?.(scenario, 0).map(([choice, name]) => (
              <option key={choice} value={choice}>
                {name}
              </option>
            ))}
          </select>
        )}
      </span>
      {range && (
        <Slider
          {...{ label, range }}
          unit={bounds?.unit ?? ''}
          value={Number(value)}
          onValue={(next) => onText(String(next))}
        />
      )}
      <small className="input-note">
        <span className="input-key" title={cap?.key}>
          {cap ? `Another setting caps it at ${cap.value}` : subtitleOf(input, scenario, [0])}
        </span>
      </small>
    </div>
  )
}
