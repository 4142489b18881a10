// What the visitor marks on the axis, to measure it, to play it round and round, and to zoom into it; and the way back out.

import { type Range, rangeBetween, sameRange } from '../../../core/range.ts'
import { appState, setAppState } from '../state.ts'
import { cursorTime, markedRange, setVisibleRange, visibleRange } from './view.ts'

/** Marks a stretch; undefined: none. */
export const setMarkedRange = (brush: Range | undefined): void => setAppState({ brush })

/** Lets the marked stretch begin at the cursor. Where none is marked, or it ended before, it reaches to the end of the view. */
export function markFromCursor(): void {
  const { run } = appState()
  if (run === undefined) return
  const cursor = cursorTime(appState())
  const end = markedRange(appState())?.to ?? cursor
  const to = end > cursor ? end : edgeBeyondCursor(visibleRange(appState()).to, cursor, run.scenario.until)
  setMarkedRange(rangeBetween(cursor, to, run.scenario.until))
}

/** Lets the marked stretch end at the cursor. Where none is marked, or it began later, it begins where the view does. */
export function markToCursor(): void {
  const { run } = appState()
  if (run === undefined) return
  const cursor = cursorTime(appState())
  const start = markedRange(appState())?.from ?? cursor
  const from = start < cursor ? start : edgeBeyondCursor(visibleRange(appState()).from, cursor, 0)
  setMarkedRange(rangeBetween(from, cursor, run.scenario.until))
}

/** An edge of the view, or the end of the run where the cursor lies at or beyond that edge. */
const edgeBeyondCursor = (edge: number, cursor: number, end: number): number =>
  Math.sign(edge - cursor) === Math.sign(end - cursor) ? edge : end

/** Marks the middle half of what is in view: a start for fingers, which then drag its ends. */
export function markMiddle(): void {
  const { run } = appState()
  const { from, to } = visibleRange(appState())
  const quarter = (to - from) / 4
  if (run !== undefined) setMarkedRange(rangeBetween(from + quarter, to - quarter, run.scenario.until))
}

/** Whether the view shows something else than the marked stretch. */
export const canZoomIn = (): boolean => {
  const brush = markedRange(appState())
  return brush !== undefined && !sameRange(brush, visibleRange(appState()))
}

/** Shows the marked stretch alone, and remembers it for the way back out. */
export function zoomIntoMarked(): void {
  const brush = markedRange(appState())
  if (brush === undefined || !canZoomIn()) return
  const around = appState().trail.filter(({ from, to }) => from <= brush.from && to >= brush.to)
  setVisibleRange(brush)
  setAppState({ trail: sameRange(around.at(-1), brush) ? around : [...around, brush] })
}

/** Back to the n-th of the stretches that were zoomed into, counted from 1; 0: the whole run. */
export function zoomOutTo(nth: number): void {
  const { trail } = appState()
  setVisibleRange(trail[nth - 1])
  setAppState({ trail: trail.slice(0, nth) })
}
