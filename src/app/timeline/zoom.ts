// Zoom, pan, fit and center actions for buttons and shortcuts. They use the timeline's axis, so they respect its folds.

import { pan, panToCenter, zoomAt } from '../../drawing/timeline/axis/view.ts'
import type { PictureHandle } from '../../drawing/timeline/Timeline.tsx'
import { appState } from '../state/state.ts'
import { cursorTime, setVisibleRange } from '../state/view/view.ts'

let activeTimeline: PictureHandle | undefined

/** Sets the timeline that these actions control. Returns a function that clears it. */
export function registerTimeline(handle: PictureHandle): () => void {
  activeTimeline = handle
  return () => {
    activeTimeline = undefined
  }
}

/**
 * Zooms in for a factor below 1 and out for one above 1. The anchor is the cursor if it is visible, else the center.
 */
function zoomBy(factor: number): void {
  const axis = activeTimeline?.axis()
  if (axis === undefined) return
  const cursor = cursorTime(appState())
  const seen = cursor >= axis.view.from && cursor <= axis.view.to
  setVisibleRange(zoomAt(axis, factor, seen ? cursor : axis.at(axis.width / 2)))
}

const ZOOM_STEP = 1.5

export const zoomIn = (): void => zoomBy(1 / ZOOM_STEP)
export const zoomOut = (): void => zoomBy(ZOOM_STEP)

/** Pans by a fraction of the width. A positive value moves forward in time. */
export function panBy(share: number): void {
  const axis = activeTimeline?.axis()
  if (axis) setVisibleRange(pan(axis, axis.width * share))
}

export const fitAll = (): void => setVisibleRange(undefined)

/** Centers the selection in a zoomed view. If it is already centered, shows the whole run. */
export function centerSelection(): void {
  const axis = activeTimeline?.axis()
  if (axis === undefined) return
  const at = cursorTime(appState())
  const middle = Math.abs(axis.x(at) - axis.width / 2) < axis.width / 20
  if (middle && appState().view.chosen.range !== undefined) return fitAll()
  centerCursor()
}

/** Centers the cursor. Zooms in first if the whole run is visible. */
export function centerCursor(): void {
  const axis = activeTimeline?.axis()
  if (axis === undefined) return
  const at = cursorTime(appState())
  setVisibleRange(appState().view.chosen.range === undefined ? zoomAt(axis, 0.25, at) : axis.view)
  requestAnimationFrame(() => {
    const now = activeTimeline?.axis()
    if (now) setVisibleRange(panToCenter(now, at))
  })
}
