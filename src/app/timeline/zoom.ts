// Zoom, pan, fit and centre by buttons and keys. They go through the picture's own axis, so that folds stay what they are.

import { pan, panToCenter, zoomAt } from '../../timeline/axis/view.ts'
import type { TimelineHandle } from '../../timeline/Timeline.tsx'
import { appState } from '../state/state.ts'
import { cursorTime, selectedEvent, setVisibleRange } from '../state/view/view.ts'

let activeTimeline: TimelineHandle | undefined

/** The picture that keys and buttons speak to; the answer lets go of it. */
export function registerTimeline(handle: TimelineHandle | undefined): () => void {
  activeTimeline = handle
  return () => {
    activeTimeline = undefined
  }
}

/** Scrolls to the mark of what is selected. `jumps`: before the frame is drawn, as when a question opens. */
export function scrollToSelection(shown: TimelineHandle, jumps = false): void {
  const place = selectedEvent(appState())
  if (place) shown.reveal({ group: place.variant, row: place.row }, jumps)
}

/** In for a factor below 1, out above it; about the cursor where that is in view, else about the middle. */
export function zoomBy(factor: number): void {
  const axis = activeTimeline?.axis()
  if (axis === undefined) return
  const cursor = cursorTime(appState())
  const seen = cursor >= axis.view.from && cursor <= axis.view.to
  setVisibleRange(zoomAt(axis, factor, seen ? cursor : axis.at(axis.width / 2)))
}

/** By a share of the width: later for a positive one. */
export function panBy(share: number): void {
  const axis = activeTimeline?.axis()
  if (axis) setVisibleRange(pan(axis, axis.width * share))
}

export const fitAll = (): void => setVisibleRange(undefined)

/** Puts the selection into the middle of a close view; where it stands there already, shows the whole run. */
export function centerSelection(): void {
  const axis = activeTimeline?.axis()
  if (axis === undefined) return
  const at = cursorTime(appState())
  const middle = Math.abs(axis.x(at) - axis.width / 2) < axis.width / 20
  if (middle && appState().range !== undefined) return fitAll()
  centerCursor()
}

/** Puts the cursor into the middle of the view; of a close one, where the whole run was in view. */
export function centerCursor(): void {
  const axis = activeTimeline?.axis()
  if (axis === undefined) return
  const at = cursorTime(appState())
  setVisibleRange(appState().range === undefined ? zoomAt(axis, 0.25, at) : axis.view)
  requestAnimationFrame(() => {
    const now = activeTimeline?.axis()
    if (now) setVisibleRange(panToCenter(now, at))
  })
}
