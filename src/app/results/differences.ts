// Differences between adjacent variants, for the timeline's flags, the event list and navigation.

import { useEffect, useRef, useState } from 'react'
import type { RichTextParts } from '../../core/text/richText.ts'
import { type Comparison, describeFirstDifference } from '../../results/firstDifference.ts'
import { comparisonsOf } from '../state/comparisons.ts'
import { appState, type EventRef, type Run } from '../state/state.ts'
import { selectEvent, selectedEvent } from '../state/view/view.ts'
import { centerCursor } from '../timeline/zoom.ts'

/** The number of events compared before yielding to the browser. */
const EVENTS_PER_SLICE = 20_000

/** Compares each variant with the next in the background, and renders again as results arrive. */
export function useComparisons(run: Run): readonly Comparison[] {
  const comparisons = comparisonsOf(run)
  const [, drawAgain] = useState(0)
  const drawn = progressOf(comparisons)
  const latest = useRef(drawn)
  latest.current = drawn
  useEffect(() => {
    let later: ReturnType<typeof setTimeout>
    // Several panels may share these comparisons, so each one checks for progress itself.
    const goOn = () => {
      const open = comparisons.find(({ isDone }) => !isDone)
      open?.advance(EVENTS_PER_SLICE)
      if (progressOf(comparisons) > latest.current) drawAgain((times) => times + 1)
      if (open) later = setTimeout(goOn)
    }
    later = setTimeout(goOn)
    return () => clearTimeout(later)
  }, [comparisons])
  return comparisons
}

/** A counter that increases when a comparison finishes or finds its first difference. */
const progressOf = (comparisons: readonly Comparison[]): number =>
  comparisons.filter(({ isDone }) => isDone).length +
  comparisons.filter(({ firstDifference }) => firstDifference).length

/**
 * A mask per variant, with 1 for each row that has no match in an adjacent variant. Undefined until all comparisons are
 * done.
 */
export function differingRows(comparisons: readonly Comparison[]): readonly Uint8Array[] | undefined {
  if (comparisons.length === 0 || comparisons.some(({ isDone }) => !isDone)) return undefined
  return Array.from({ length: comparisons.length + 1 }, (_, variant) => {
    const before = comparisons[variant - 1]?.differs[1]
    const after = comparisons[variant]?.differs[0]
    return before && after ? before.map((one, row) => one | (after[row] ?? 0)) : (before ?? after ?? new Uint8Array(0))
  })
}

/** The event at a pair's first difference: the second variant's if it has one, else the first variant's. */
function firstDifferenceEvent(comparison: Comparison | undefined, pair: number): EventRef | undefined {
  const [first, second] = comparison?.firstDifference?.rows ?? []
  if (second !== undefined) return { variant: pair + 1, row: second }
  return first === undefined ? undefined : { variant: pair, row: first }
}

/** Whether an event is one of the two at a pair's first difference. */
export const isFirstDifference = ({ firstDifference }: Comparison, pair: number, { variant, row }: EventRef): boolean =>
  firstDifference !== undefined && firstDifference.rows[variant - pair] === row

/** Selects a pair's first difference and centers it in the timeline. */
export function goToFirstDifference(run: Run, pair: number): void {
  const place = firstDifferenceEvent(comparisonsOf(run)[pair], pair)
  if (place === undefined) return
  selectEvent(place.variant, place.row)
  centerCursor()
}

/**
 * The next pair that has a difference, cycling from the selected one or starting at the first. Undefined if no pair
 * differs.
 */
export function nextDifferingPair(run: Run): number | undefined {
  const places = comparisonsOf(run).map(firstDifferenceEvent)
  const now = selectedEvent(appState())
  const here = places.findIndex((place) => place && place.variant === now?.variant && place.row === now.row)
  const order = [...places.keys()].map((i) => (here + 1 + i) % places.length)
  return order.find((pair) => places[pair] !== undefined)
}

/** Describes the first difference of a pair of adjacent variants. */
export const firstDifferenceText = (run: Run, pair: number): RichTextParts =>
  describeFirstDifference(
    run.scenario,
    run.answers.map(({ trace }) => trace),
    [pair, pair + 1],
    comparisonsOf(run)[pair]?.firstDifference,
  )
