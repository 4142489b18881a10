// Fills the lane below each result with the other runs of the analysis. A click on a dot draws that run, as an edit.

import { type RefObject, useLayoutEffect, useMemo, useRef } from 'react'
import type { OtherRuns as RunsOfVariant } from '../../analysis/causes/otherRuns/otherRuns.ts'
import { summarizeRuns } from '../../analysis/causes/otherRuns/summary.ts'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { questionOf } from '../../analysis/results/picture/pictureQuestion.ts'
import { type ResultMarks, resultMarksOf } from '../../analysis/results/picture/resultMarks.ts'
import { shownUntilOf } from '../../analysis/results/picture/shownUntil.ts'
import { lengthOf } from '../../base/core/range.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import { OVERLAY_MARKERS } from '../../drawing/timeline/layout.ts'
import type { RunsContent } from '../../drawing/timeline/otherRuns/laneView.ts'
import { OtherRunsLayer } from '../../drawing/timeline/otherRuns/layer.ts'
import type { TimelineHandle } from '../../drawing/timeline/Timeline.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { showCase } from '../state/suggestedEdits.ts'

export type OtherRunsProps = {
  readonly run: StoredRun
  readonly timeline: RefObject<TimelineHandle | null>
  readonly overlay: readonly [first: number, second: number] | undefined
  readonly isEditable: boolean
}

export default function OtherRuns({ run, timeline, overlay, isEditable }: OtherRunsProps) {
  const otherRuns = useAnalysis((state) => state.otherRuns)
  const shownUntil = useAppState((state) => state.view.fitted.shownUntil)
  const contents = useMemo(
    () =>
      (otherRuns ?? []).map((runs, variant) => {
        // While a presentation hides the end of a run, the other runs would tell it.
        if (!run.traces[variant] || shownUntilOf(run, shownUntil, variant) < Infinity) return undefined
        const marker = overlay && OVERLAY_MARKERS[overlay.indexOf(variant)]
        return { ...contentOf(run, variant, runs), marker, onPick: isEditable ? showCase : undefined }
      }),
    [run, otherRuns, shownUntil, overlay, isEditable],
  )
  const layer = useRef<OtherRunsLayer>(undefined)
  useLayoutEffect(
    () =>
      timeline.current?.join((host) => {
        layer.current = new OtherRunsLayer(host)
        return layer.current
      }),
    [timeline],
  )
  useLayoutEffect(() => layer.current?.show(contents), [contents])
  return null
}

function contentOf(run: StoredRun, variant: number, runs: RunsOfVariant): RunsContent {
  const groups = run.variants.map(({ group }) => group)
  const { measure } = questionOf(run, groups)
  const result = resultMarksOf(run, variant, measure)
  const longestMark = result.marks.toSorted((a, b) => lengthOf(b) - lengthOf(a)).at(0)
  return {
    tone: longestMark?.tone ?? 'plain',
    summary: summarizeRuns(runs, measure, labOf(run.scenario).measures[measure]),
    startAt: findStartOfResult(run, variant, measure, result),
    subject: asHeading(variantName(run.scenario, variant)),
  }
}

/** Returns the time in ms from which the drawn result is measured. Without a result, that is the first fault. */
function findStartOfResult(
  run: StoredRun,
  variant: number,
  measureId: string,
  { marks, isInstant }: ResultMarks,
): number {
  if (marks.length > 0) {
    const value = run.readings[variant][measureId]?.value ?? 0
    return isInstant ? marks[marks.length - 1].to - value : marks[0].from
  }
  const faults = worldOf(run.scenario, variant).faults.filter(({ on }) => on)
  return faults.length > 0 ? Math.min(...faults.map(({ at }) => at)) : 0
}
