// Differences between the events of the compared variants, for the event list and for navigation.

import { useEffect, useMemo, useState } from 'react'
import { describeFirstDifference } from '../../analysis/results/story/firstDifference.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { comparisonOf, EVENTS_PER_SLICE, type PairComparison } from '../state/comparisons.ts'
import { useFoundDifference } from '../state/panels.ts'
import { comparedIn } from '../state/results.ts'
import { appState, type EventRef, type StoredRun, useAppState } from '../state/state.ts'
import { selectEvent } from '../state/view/view.ts'
import { centerCursor } from '../timeline/zoom.ts'

/** Compares the compared variants in the background, if `needed`, and renders again as results arrive. */
export function useComparison(run: StoredRun, needed = true): PairComparison | undefined {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const comparison = needed ? comparisonOf(run, compared) : undefined
  const [, renderAgain] = useState(0)
  const isDone = comparison?.isDone
  const found = comparison?.firstDifference
  useEffect(() => {
    if (!comparison || isDone) return undefined
    // Several panels may share a comparison, so each one checks for progress itself.
    const timer = setInterval(() => {
      if (comparison.advance(EVENTS_PER_SLICE) || comparison.firstDifference !== found) renderAgain((n) => n + 1)
    })
    return () => clearInterval(timer)
  }, [comparison, isDone, found])
  return comparison
}

/**
 * A mask per variant, with 1 for each event that has no match in the other compared variant. Undefined until the
 * comparison is done.
 */
export function useDifferingEvents(run: StoredRun): readonly Uint8Array[] | undefined {
  const comparison = useComparison(run)
  const done = comparison?.isDone ? comparison : undefined
  return useMemo(() => done && masksOf(done), [done])
}

const masksOf = ({ run, pair, differs }: PairComparison): readonly Uint8Array[] =>
  run.traces.map((trace, variant) => differs[pair.indexOf(variant)] ?? new Uint8Array(trace.eventCount))

/** Whether an event is one of the two at the first difference. */
export const isFirstDifference = ({ firstDifference, pair }: PairComparison, { variant, event }: EventRef): boolean =>
  firstDifference?.events[pair.indexOf(variant)] === event

export const firstDifferenceText = ({ run, pair, firstDifference }: PairComparison): RichText =>
  describeFirstDifference(run, pair, firstDifference)

/** Selects the first difference of the compared variants and centers it in the timeline. */
export function goToFirstDifference(): void {
  const { run } = appState()
  const { compared } = appState().view.chosen
  const comparison = run && comparisonOf(run, comparedIn(run, compared))
  if (!comparison) return
  const { firstDifference, isDone, pair } = comparison
  if (!firstDifference && !isDone) {
    comparison.advance(EVENTS_PER_SLICE)
    setTimeout(() => appState().run === run && goToFirstDifference())
    return
  }
  useFoundDifference.setState(toPlainText(firstDifferenceText(comparison)))
  const side = firstDifference?.events[1] === undefined ? 0 : 1
  const event = firstDifference?.events[side]
  if (event === undefined) return
  selectEvent(pair[side], event)
  // A step is wide enough without a zoom.
  if (!isStepBased(run.scenario)) centerCursor()
}
