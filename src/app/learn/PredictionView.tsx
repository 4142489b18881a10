import { type Prediction, rightChoiceOf } from '../../analysis/learn/lesson.ts'
import type { ValueSource } from '../../analysis/results/values.ts'
import { LessonText } from './LessonText.tsx'

/** The answer of a learner who wants to see the result without guessing. */
export const SKIPPED = -1

type Props = {
  readonly prediction: Prediction
  readonly source: ValueSource
  readonly chosen: number | undefined
  onChoose(choice: number): void
}

/** A question and its choices. After the answer, each choice can still be clicked for its explanation. */
export function PredictionView({ prediction, source, chosen, onChoose }: Props) {
  const { prompt, choices } = prediction
  const right = chosen === undefined ? undefined : rightChoiceOf(prediction, source)
  const explained = chosen === SKIPPED ? right : chosen
  function judgeChoice(choice: number): 'right' | 'wrong' | undefined {
    if (choice === right) return 'right'
    return choice === chosen ? 'wrong' : undefined
  }
  return (
    <>
      <h2>
        <LessonText text={prompt} source={source} />
      </h2>
      <div className="choices">
        {choices.map(({ label }, choice) => (
          <button key={label} type="button" className={judgeChoice(choice)} onClick={() => onChoose(choice)}>
            <LessonText text={label} source={source} />
            {judgeChoice(choice) === 'right' && <strong> ✓ right</strong>}
            {judgeChoice(choice) === 'wrong' && <strong> ✗ wrong</strong>}
          </button>
        ))}
      </div>
      {explained !== undefined && (
        <p className="lesson-why">
          <LessonText text={choices[explained].why} source={source} />
        </p>
      )}
    </>
  )
}
