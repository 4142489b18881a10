// The range that the user marks on the time axis to measure, loop or zoom into, and the zoom history.

import { type Range, rangeBetween, sameRange } from '../../../base/core/range.ts'
import { appState } from '../state.ts'
import { changeView } from './changeView.ts'
import { cursorTime, markedRange, setVisibleRange, visibleRange } from './view.ts'

/** Sets the marked range. Undefined clears it. */
export const setMarkedRange = (brush: Range | undefined): void => changeView({ brush })

/** Starts the marked range at the cursor. If there is no end after the cursor, it extends to the end of the view. */
export function markFromCursor(): void {
  const { run } = appState()
  if (run === undefined) return
  const cursor = cursorTime(appState())
  const end = markedRange(appState())?.to ?? cursor
  const to = end > cursor ? end : edgeBeyondCursor(visibleRange(appState()).to, cursor, run.until)
  setMarkedRange(rangeBetween(cursor, to, run.until))
}

/** Ends the marked range at the cursor. If there is no start before the cursor, it extends to the start of the view. */
export function markToCursor(): void {
  const { run } = appState()
  if (run === undefined) return
  const cursor = cursorTime(appState())
  const start = markedRange(appState())?.from ?? cursor
  const from = start < cursor ? start : edgeBeyondCursor(visibleRange(appState()).from, cursor, 0)
  setMarkedRange(rangeBetween(from, cursor, run.until))
}

/** The edge of the view, or that end of the run if the cursor is at or beyond the edge. */
const edgeBeyondCursor = (edge: number, cursor: number, end: number): number =>
  Math.sign(edge - cursor) === Math.sign(end - cursor) ? edge : end

/** Marks the middle half of the view. Touch users can then drag the ends. */
export function markMiddle(): void {
  const { run } = appState()
  const { from, to } = visibleRange(appState())
  const quarter = (to - from) / 4
  if (run !== undefined) setMarkedRange(rangeBetween(from + quarter, to - quarter, run.until))
}

/** Whether there is a marked range that differs from the visible range. */
export const canZoomIn = (): boolean => {
  const brush = markedRange(appState())
  return brush !== undefined && !sameRange(brush, visibleRange(appState()))
}

/** Zooms into the marked range and adds it to the zoom history. */
export function zoomIntoMarked(): void {
  const brush = markedRange(appState())
  if (brush === undefined || !canZoomIn()) return
  const around = appState().view.fitted.trail.filter(({ from, to }) => from <= brush.from && to >= brush.to)
  setVisibleRange(brush)
  changeView({ trail: sameRange(around.at(-1), brush) ? around : [...around, brush] })
}

/** Returns to the nth range in the zoom history, counted from 1. 0 is the whole run. */
export function zoomOutTo(nth: number): void {
  const { trail } = appState().view.fitted
  setVisibleRange(trail[nth - 1])
  changeView({ trail: trail.slice(0, nth) })
}
