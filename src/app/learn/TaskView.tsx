import { useEffect, useMemo, useState } from 'react'
import type { Task } from '../../analysis/learn/lesson.ts'
import type { TaskJudgment, Typed } from '../../analysis/learn/task.ts'
import { judge, withTyped } from '../../analysis/learn/task.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { capitalize, formatCount } from '../../base/core/text/grammar.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { formatInputValue, parseInput } from '../../base/scenario/inputs/input.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { DottedName, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { Slider } from '../controls/Slider.tsx'
import { useTypedText } from '../controls/useTypedText.ts'
import { sliderRangeOf } from '../scenario/inputs/InputSlider.tsx'
import { performInPool } from '../state/analysis.ts'
import type { Run } from '../state/state.ts'

/** `onRun` gets the run to show: the worst one of the first line that fails, or else of the first line. */
type Props = { readonly task: Task; readonly start: Run; onRun(scenario: Scenario): void }

/** The fields of a task, and a checklist that follows them. */
export function TaskView({ task, start: { scenario, model }, onRun }: Props) {
  const [typed, setTyped] = useState<Typed>({})
  const changed = useMemo(() => withTyped(scenario, typed), [scenario, typed])
  const [judged, setJudged] = useState<{
    readonly of: unknown
    readonly judgment?: TaskJudgment
    readonly error?: string
  }>()
  useEffect(() => {
    if ('problem' in changed) return undefined
    const stop = new AbortController()
    performInPool(judge(model, changed.scenario, task), stop.signal).then(
      (judgment) => {
        setJudged({ of: changed, judgment })
        onRun((judgment.checks.find(({ holds }) => !holds) ?? judgment.checks[0]).worstRun)
      },
      (error) => stop.signal.aborted || setJudged({ of: changed, error: errorMessage(error) }),
    )
    return () => stop.abort()
  }, [changed, model, task, onRun])

  const { judgment, error } = judged?.of === changed ? judged : { judgment: undefined, error: undefined }
  const problem = 'problem' in changed ? `${changed.problem.what} ${changed.problem.hint}` : error
  const isSolved = judgment?.checks.every(({ holds }) => holds)
  return (
    <div className="task">
      {task.inputs
        .flatMap((id) => inputOf(scenario, id) ?? [])
        .map((input) => (
          <TaskField
            key={input.id}
            input={input}
            scenario={scenario}
            onText={(text) => setTyped((old) => ({ ...old, [input.id]: text }))}
          />
        ))}
      {problem && (
        <p className="complaint" role="alert">
          {problem}
        </p>
      )}
      <div role="status">
        <ul>
          {task.checks.map(([label], n) => {
            const check = judgment?.checks[n]
            return (
              <li key={label} className={check && (check.holds ? 'right' : 'wrong')}>
                <strong>{check ? (check.holds ? '✓' : '✗') : '…'}</strong>
                <span>
                  <span className="unseen">{check && (check.holds ? 'Passed: ' : 'Failed: ')}</span>
                  {withNonBreakingSpaces(label)}
                  {check && !check.holds && <small>{withNonBreakingSpaces(`${capitalize(check.outcome)}.`)}</small>}
                </span>
              </li>
            )
          })}
        </ul>
        <p className={isSolved ? 'right' : 'quiet'}>
          {judgment
            ? `${isSolved ? 'Solved.' : 'Not yet.'} ${judgment.runs > 1 ? `The picture shows the worst of ${formatCount(judgment.runs, 'run')}.` : ''}`
            : !problem && 'Testing…'}
        </p>
      </div>
    </div>
  )
}

function TaskField({
  input,
  scenario,
  onText,
}: {
  readonly input: Input
  readonly scenario: Scenario
  onText(text: string): void
}) {
  const typed = useTypedText(onText)
  const initial = input.get(scenario, 0) ?? ''
  const [text, setText] = useState(formatInputValue(input, initial))
  const parsed = parseInput(input, scenario, 0, text, input.id)
  const range = sliderRangeOf(input)
  const slide = (value: number): void => {
    setText(formatInputValue(input, value))
    typed.type(String(value))
  }
  return (
    <div>
      {/* biome-ignore lint/a11y/noLabelWithoutControl: it has one of 2 controls. */}
      <label>
        <code>
          <DottedName text={input.id} />
        </code>
        {input.choices ? (
          <select defaultValue={text} onChange={({ target }) => onText(target.value)}>
            {input.choices(scenario, 0).map(([choice, label]) => (
              <option key={choice} value={choice}>
                {label}
              </option>
            ))}
          </select>
        ) : (
          <input
            type="text"
            autoComplete="off"
            value={text}
            onChange={({ target }) => {
              setText(target.value)
              typed.type(target.value)
            }}
            onBlur={typed.flush}
            onKeyDown={({ key }) => key === 'Enter' && typed.flush()}
          />
        )}
      </label>
      {range && (
        <Slider
          label={input.label}
          unit={input.bounds?.unit ?? ''}
          range={range}
          value={Number('value' in parsed ? parsed.value : initial)}
          onValue={slide}
        />
      )}
    </div>
  )
}
