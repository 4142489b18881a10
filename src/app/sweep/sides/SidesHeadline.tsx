// The headline of the screen for choosing a timeout. It names a range only when that is fully tested.

import type { Headline } from '../../../analysis/results/result.ts'
import { termWithArticle } from '../../../base/core/timers.ts'
import { shownTitle } from '../../../base/scenario/shownTitle.ts'
import { TimeoutPicker } from '../../choose/TimeoutPicker.tsx'
import { AfterDrag } from '../../controls/AfterDrag.tsx'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { useDocumentTitle } from '../../frame/useDocumentTitle.ts'
import { HeadlineView } from '../../results/HeadlineView.tsx'
import { ChangeCount } from '../../scenario/inputs/Changes.tsx'
import { useAppState, useDraftProblems } from '../../state/state.ts'
import { useSweep } from '../../state/sweep.ts'
import { useFinalAnswer, useShownSides } from './useShownSides.ts'

/** The row above the headline, with the menu of the timeouts. */
export function SidesTitle() {
  useDocumentTitle(useAppState((state) => shownTitle(state.draft.scenario)) || 'Choose a timeout')
  return (
    <div className="sides-title">
      <TimeoutPicker />
      <AfterDrag>
        <ChangeCount />
      </AfterDrag>
    </div>
  )
}

export function SidesHeadline() {
  const [sentence, summary] = useWords()
  return (
    <div className="sides-headline">
      <HeadlineView sentence={sentence} />
      <p className="sides-summary">{withNonBreakingSpaces(summary)}</p>
    </div>
  )
}

function useWords(): [Headline['sentence'], string] {
  const sides = useShownSides()?.sides
  const answer = useFinalAnswer()?.answer
  const [problem] = [...useDraftProblems(), ...useSweep((state) => state.problems)]
  if (problem) return [['The sweep cannot run'], `${problem.what} ${problem.hint}`]
  if (!sides) return [['Testing values…'], '']
  if (!answer) return [[`Testing values of ${termWithArticle(sides.timer)}…`], sides.tradeOff.words.purpose]
  return [answer.headline.sentence, answer.summary]
}
