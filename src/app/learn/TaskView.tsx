// The task of a lesson: the fields that the learner can change, and a checklist that says whether the values solve it.
//
// For example, the learner chooses a timeout, and the checklist has one line for a frozen leader and one for a short pause.
// After each edit, many runs judge each line, which then gets ✓ or ✗. The picture beside the task draws one of the lines.

import { useMemo } from 'react'
import { judge, type TaskJudgment, withTyped } from '../../analysis/learn/task.ts'
import { capitalize, formatCount } from '../../base/core/text/grammar.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useExperiment } from '../frame/useExperiment.ts'
import { TaskField } from './TaskField.tsx'
import type { TaskAttempt } from './useAttempt.ts'

/** Both fields are undefined while the trials run. `problem` says why the values cannot be judged. */
type Verdict = { readonly judgment?: TaskJudgment | undefined; readonly problem?: string | undefined }

type CheckResult = TaskJudgment['checks'][number]

/** How a line of the checklist is marked. `spoken` stands for the symbol in a screen reader. */
const MARKS = {
  pending: { className: undefined, symbol: '…', spoken: undefined },
  passed: { className: 'right', symbol: '✓', spoken: 'Passed: ' },
  failed: { className: 'wrong', symbol: '✗', spoken: 'Failed: ' },
}

/** `attempt` has the task, what the learner has typed, and the line that the picture shows. */
export function TaskView({ attempt }: { readonly attempt: TaskAttempt }) {
  const { task, typed } = attempt
  // `start` is the run with the task's first values, and `typed` has the learner's text for each input.
  const { scenario } = attempt.start
  const { judgment, problem = attempt.error } = useVerdict(attempt)
  const inputs = task.inputs.map((id) => inputOf(scenario, id)).filter((input) => input !== undefined)
  return (
    <div className="task">
      {inputs.map((input) => (
        <TaskField
          key={input.id}
          input={input}
          scenario={scenario}
          text={typed[input.id]}
          onText={(text) => attempt.type(input.id, text)}
        />
      ))}
      {problem && (
        <p className="complaint" role="alert">
          {problem}
        </p>
      )}
      <div role="status">
        <ul>
          {task.checks.map(([label], line) => (
            <ChecklistLine key={label} label={label} line={line} judgment={judgment} attempt={attempt} />
          ))}
        </ul>
        <p className={judgment && isSolved(judgment) ? 'right' : 'quiet'}>{summarize({ judgment, problem })}</p>
      </div>
    </div>
  )
}

/** Judges the learner's values in the background, again after each edit. */
function useVerdict({ task, typed, start: { scenario, model } }: TaskAttempt): Verdict {
  const edited = useMemo(() => withTyped(scenario, typed), [scenario, typed])
  // `useExperiment` runs the trials in the workers, and starts over whenever it gets another function.
  const startJudging = useMemo(() => {
    if ('problem' in edited) return undefined
    return () => judge(model, edited.scenario, task)
  }, [edited, model, task])
  const { result, error } = useExperiment(startJudging)

  if ('problem' in edited) return { problem: `${edited.problem.what} ${edited.problem.hint}` }
  return { judgment: result, problem: error }
}

type ChecklistLineProps = {
  readonly label: string
  /** The index of the line in the checklist. */
  readonly line: number
  readonly judgment: TaskJudgment | undefined
  readonly attempt: TaskAttempt
}

function ChecklistLine({ label, line, judgment, attempt }: ChecklistLineProps) {
  const result = judgment?.checks[line]
  const mark = chooseMark(result)
  const hasFailed = result !== undefined && !result.holds
  const hasManyRuns = judgment !== undefined && judgment.runs > 1
  const isInPicture = line === attempt.shown.line
  return (
    <li className={mark.className}>
      <strong>{mark.symbol}</strong>
      <span>
        <span className="unseen">{mark.spoken}</span>
        {withNonBreakingSpaces(label)}
        {hasFailed && hasManyRuns && (
          <small>
            <button type="button" className="link" onClick={() => attempt.show({ line, tested: result.worstRun })}>
              Worst run
            </button>
            {withNonBreakingSpaces(`: ${result.outcome}.`)}
          </small>
        )}
        {hasFailed && !hasManyRuns && <small>{withNonBreakingSpaces(`${capitalize(result.outcome)}.`)}</small>}
      </span>
      <button type="button" className="link" aria-pressed={isInPicture} onClick={() => attempt.show({ line })}>
        {isInPicture ? 'Shown' : 'Show'}
      </button>
    </li>
  )
}

function chooseMark(result: CheckResult | undefined) {
  if (!result) return MARKS.pending
  return result.holds ? MARKS.passed : MARKS.failed
}

/** Returns the line below the checklist, such as `Solved. Tested in 200 runs. The picture shows one of them.` */
function summarize({ judgment, problem }: Verdict): string | undefined {
  if (!judgment) return problem ? undefined : 'Testing…'
  const status = isSolved(judgment) ? 'Solved.' : 'Not yet.'
  const basis =
    judgment.runs > 1 ? `Tested in ${formatCount(judgment.runs, 'run')}. The picture shows one of them.` : ''
  return `${status} ${basis}`
}

const isSolved = ({ checks }: TaskJudgment): boolean => checks.every(({ holds }) => holds)
