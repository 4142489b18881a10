// The line that says what the user's own comparison is about, and what many runs show about it. That verdict arrives
// after the picture, which must not move then. So an unseen text of its usual length keeps the room.

import { useMemo } from 'react'
import { canTestChanges, changesBetween } from '../../analysis/results/comparison/changes.ts'
import { findOwnComparison } from '../../analysis/results/comparison/ownComparison.ts'
import { describeComparison } from '../../analysis/results/comparison/proposal.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'

const LONG_VERDICT =
  'The shorter max poll interval changes nothing in this failure. In the worst of 100 runs, it has about 290 s to spare.'

export function ComparisonLine({ run }: { readonly run: StoredRun }) {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const verdict = useAnalysis((state) => state.analysis?.verdict)
  const isTesting = useAnalysis((state) => state.isTesting)
  const sentences = useMemo(() => describeComparison(run, compared), [run, compared])
  const pair = findOwnComparison(run.scenario, compared)
  const getsVerdict = pair !== undefined && canTestChanges(changesBetween(run.scenario, pair))
  if (sentences.length === 0 && !getsVerdict) return null

  const start = sentences.join(' ')
  const pendingText = getsVerdict && isTesting ? 'Testing the difference with more runs…' : ''
  return (
    <span className="comparison-line" data-room={getsVerdict ? `${start} ${LONG_VERDICT}` : undefined}>
      <span>{withNonBreakingSpaces(`${start} ${verdict ?? pendingText}`.trim())}</span>
    </span>
  )
}
