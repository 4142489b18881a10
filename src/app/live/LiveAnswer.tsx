import { memo } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { milestonesIn } from '../../analysis/results/story/milestones.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { invitationAt } from '../../base/scenario/findPreset.ts'
import { type LiveHeadline, writeLiveHeadline } from '../../drawing/cluster/live/headline.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { HeadlineView } from '../results/HeadlineView.tsx'
import { clusterIn } from '../state/clusters.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { useCursor } from '../timeline/cursor/useCursor.ts'

/** The headline of a system to break at the playhead. It is no live region, because its figures count. */
export function LiveAnswer({ run, isEditable }: { readonly run: StoredRun; readonly isEditable: boolean }) {
  const at = useCursor()
  const variants = useAppState((state) => comparedIn(run, state.view.chosen.compared))
    .filter((variant) => variant !== undefined)
    .map((variant) => ({
      name: variantName(run.scenario, variant),
      activities: clusterIn(run, variant).activities,
      milestones: milestonesIn(run, variant),
    }))
  return <Texts {...writeLiveHeadline(variants, at, isEditable ? invitationAt(run.scenario, at) : undefined)} />
}

const Texts = memo(function Lines({ sentence, details }: LiveHeadline) {
  return (
    <>
      <HeadlineView sentence={sentence} />
      <p className="answer-details">{withNonBreakingSpaces(details)}</p>
    </>
  )
}, isEqual)
