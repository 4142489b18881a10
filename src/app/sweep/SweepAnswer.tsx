import type { Headline } from '../../analysis/results/result.ts'
import { summaryOfSweep, sweepHeadlineOf } from '../../analysis/sweep/answer.ts'
import { runsOf } from '../../analysis/sweep/scope.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { HeadlineView } from '../results/HeadlineView.tsx'
import { useDraftProblems } from '../state/state.ts'
import { useSweep } from '../state/sweep.ts'

/** The headline of the sweep and the line below it. A range is not highlighted until it is fully tested. */
export function SweepAnswer() {
  const [sentence, summary] = useAnswer()
  return (
    <>
      <HeadlineView sentence={sentence} />
      <p className="reason">{withNonBreakingSpaces(summary)}</p>
    </>
  )
}

function useAnswer(): [Headline['sentence'], string] {
  const { sweep, isOutdated, awaitsOwnValue, problems } = useSweep()
  const [problem] = [...useDraftProblems(), ...problems]
  if (problem) return [['The sweep cannot run'], `${problem.what} ${problem.hint}`]
  if (!sweep || isOutdated || sweep.variants.some(({ own }) => !own)) return [['Testing values…'], '']
  const { sentence } = sweepHeadlineOf(sweep)
  if (sweep.isComplete && awaitsOwnValue) return [sentence, 'Testing your value…']
  if (sweep.isComplete) return [sentence, summaryOfSweep(sweep)]
  const plain = sentence.map((part) => (typeof part === 'string' ? part : part.text))
  return [
    [...plain, ' so far'],
    `Still testing after ${formatCount(runsOf(sweep), 'run')}. The range can still change.`,
  ]
}
