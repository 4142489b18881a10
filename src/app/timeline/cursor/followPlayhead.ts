// A zoomed view pans to follow the playhead during playback and to show an event selected elsewhere. At any zoom, the
// lanes scroll vertically to the selection. Manual scrolling or dragging is not overridden until the next selection.

import type { Axis } from '../../../drawing/timeline/axis/axis.ts'
import { panToInstant } from '../../../drawing/timeline/axis/view.ts'
import { prefersReducedMotion } from '../../../drawing/timeline/reducedMotion.ts'
import type { PictureHandle } from '../../../drawing/timeline/Timeline.tsx'
import { type AppState, cannotRun, useAppState } from '../../state/state.ts'
import { cursorTime, setVisibleRange } from '../../state/view/view.ts'

/** The fraction of the width at which the playhead stops and the view starts to pan. */
const FOLLOW_FRACTION = 0.75
/** The fraction of the width at which the playhead is placed after a jump, or when the view advances by a page. */
const START_FRACTION = 0.1

/** Starts following. Returns a function that stops it. */
export function followPlayhead(timeline: PictureHandle): () => void {
  const ending = new AbortController()
  // Do not scroll to the selection during a drag.
  let held = false
  let scrollTimer: ReturnType<typeof setTimeout> | undefined
  const holds = (now: boolean) => () => {
    held = now
  }
  for (const [event, now] of [
    ['pointerdown', true],
    ['pointerup', false],
    ['pointercancel', false],
  ] as const) {
    window.addEventListener(event, holds(now), { capture: true, signal: ending.signal })
  }
  // An edit moves the selection as soon as its run arrives. That must not scroll the page.
  let settledRun = useAppState.getState().run
  const settle = (): void => {
    settledRun = useAppState.getState().run
  }
  const stop = useAppState.subscribe((now, before) => {
    if (now.run !== before.run) return queueMicrotask(settle)
    const chosen = !held && !now.playing && now.view.chosen.selected !== before.view.chosen.selected
    // Do not scroll if the selection changed only because the playhead moved.
    if (
      chosen &&
      now.view.chosen.selected &&
      now.view.chosen.playhead === undefined &&
      now.run === settledRun &&
      mayScroll(now)
    ) {
      const event = { group: now.view.chosen.selected.variant, row: now.view.chosen.selected.row }
      clearTimeout(scrollTimer)
      // A lane that the selection opens must be rendered first.
      scrollTimer = setTimeout(() => timeline.reveal(event))
    }
    if (now.view.chosen.range === undefined || now.view.chosen.range !== before.view.chosen.range) return
    const at = cursorTime(now)
    if (now.playing) panWithPlayhead(timeline, at, before.playing ? cursorTime(before) : undefined)
    else if (chosen && !before.playing) showInstant(timeline, at)
  })
  return () => {
    stop()
    clearTimeout(scrollTimer)
    ending.abort()
  }
}

/** The page must not scroll while a link opens, or away from a field or slider that is being edited. */
const mayScroll = ({ run, draft, gesture, notice }: AppState): boolean =>
  gesture === undefined && (run?.scenario === draft.scenario || notice !== undefined || cannotRun({ draft }))

/** Centers a time if it is out of view, for example after a step, a search or a click on an event link. */
function showInstant(timeline: PictureHandle, at: number): void {
  const axis = timeline.axis()
  if (at < axis.view.from || at > axis.view.to) setVisibleRange(panToInstant(axis, at, 0.5))
}

function panWithPlayhead(timeline: PictureHandle, at: number, was: number | undefined): void {
  if (at === was) return
  const axis = timeline.axis()
  const share = playheadFraction(axis, at, was)
  if (share !== undefined) setVisibleRange(panToInstant(axis, at, share))
}

/**
 * The fraction of the width at which to place the playhead, or undefined to leave the view as is. `was` is the previous
 * time, undefined when playback starts. If the user pans the playhead out of view, following resumes once it is visible
 * again.
 */
export function playheadFraction(axis: Axis, at: number, was: number | undefined): number | undefined {
  const { from, to } = axis.view
  const inView = (instant: number) => instant >= from && instant <= to
  if (was === undefined) return inView(at) ? undefined : START_FRACTION
  if (!inView(was)) return undefined
  if (!inView(at)) return at < was || prefersReducedMotion() ? START_FRACTION : FOLLOW_FRACTION
  return !prefersReducedMotion() && at > was && axis.x(at) > FOLLOW_FRACTION * axis.width ? FOLLOW_FRACTION : undefined
}
