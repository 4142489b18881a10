// Keeps the playhead and the selected event in view.
//
// A zoomed timeline pans to follow the playhead during playback, and to show an event that was selected elsewhere. For
// example, if 0 s to 20 s are visible, the playhead moves until it is at 75% of the width, and from then on the view moves.
// At any zoom, the page scrolls vertically to the lane of the selection. Manual scrolling or dragging is not overridden until
// the next selection. Times are in ms.

import type { Axis } from '../../../drawing/timeline/axis/axis.ts'
import { panToInstant } from '../../../drawing/timeline/axis/view.ts'
import { prefersReducedMotion } from '../../../drawing/timeline/reducedMotion.ts'
import type { PictureHandle } from '../../../drawing/timeline/Timeline.tsx'
import { type AppState, appState, cannotRun, type EventRef, useAppState } from '../../state/state.ts'
import { cursorTime, setVisibleRange } from '../../state/view/view.ts'

/** The fraction of the width at which the playhead stops and the view starts to pan. */
const FOLLOW_FRACTION = 0.75
/** The fraction of the width at which the playhead is placed after a jump, or when the view advances by a page. */
const START_FRACTION = 0.1
const CENTER_FRACTION = 0.5

/** Starts following. Returns a function that stops it. */
export function followPlayhead(timeline: PictureHandle): () => void {
  const pointerListeners = new AbortController()
  const isPointerDown = watchPointer(pointerListeners.signal)

  let scrollTimer: ReturnType<typeof setTimeout> | undefined
  const scrollToEvent = ({ variant, event }: EventRef): void => {
    clearTimeout(scrollTimer)
    // A lane that the selection opens must be rendered first.
    scrollTimer = setTimeout(() => timeline.reveal({ group: variant, event }))
  }

  // An edit moves the selection as soon as its run arrives, in a further change of the store. That must not scroll the
  // page. So a new run becomes the known one only in a microtask, after all changes that come with it.
  let knownRun = appState().run
  const rememberRun = (): void => {
    knownRun = appState().run
  }

  const unsubscribe = useAppState.subscribe((state, previous) => {
    if (state.run !== previous.run) return queueMicrotask(rememberRun)
    const { selected, playhead, range } = state.view.chosen
    // Playback and drags change the selection too, but then the user has not asked to see it.
    const isNewSelection = selected !== previous.view.chosen.selected && !state.playing && !isPointerDown()
    // If the playhead has a time of its own, the selection has changed only because the playhead moved.
    const isChosenEvent = isNewSelection && selected && playhead === undefined
    if (isChosenEvent && state.run === knownRun && mayScroll(state)) scrollToEvent(selected)

    // There is nothing to pan if the whole run is visible. And a change of the range is the user's, or this function's
    // own.
    const isZoomed = range !== undefined
    const hasViewMoved = range !== previous.view.chosen.range
    if (!isZoomed || hasViewMoved) return
    const at = cursorTime(state)
    if (state.playing) panWithPlayhead(timeline, at, previous.playing ? cursorTime(previous) : undefined)
    else if (isNewSelection && !previous.playing) centerIfHidden(timeline, at)
  })

  return () => {
    unsubscribe()
    clearTimeout(scrollTimer)
    pointerListeners.abort()
  }
}

/** Returns a function that tells whether a pointer is held down. It is kept up to date until `signal` aborts. */
function watchPointer(signal: AbortSignal): () => boolean {
  let isDown = false
  const update = (event: Event): void => {
    isDown = event.type === 'pointerdown'
  }
  for (const type of ['pointerdown', 'pointerup', 'pointercancel']) {
    window.addEventListener(type, update, { capture: true, signal })
  }
  return () => isDown
}

/**
 * Returns false while the user drags or types, and while the run of the current scenario is on its way. The page must
 * not scroll away from a field or slider that is being edited, or while a link opens.
 */
function mayScroll({ run, draft, gesture, notice }: AppState): boolean {
  if (gesture !== undefined) return false
  const isRunCurrent = run?.scenario === draft.scenario
  // After a notice such as a crash, or with an invalid scenario, no new run is on its way.
  return isRunCurrent || notice !== undefined || cannotRun({ draft })
}

/** Centers a time if it is out of view, for example after a step, a search or a click on an event link. */
function centerIfHidden(timeline: PictureHandle, at: number): void {
  const axis = timeline.axis()
  if (!isInView(axis, at)) setVisibleRange(panToInstant(axis, at, CENTER_FRACTION))
}

function panWithPlayhead(timeline: PictureHandle, at: number, previousAt: number | undefined): void {
  if (at === previousAt) return
  const axis = timeline.axis()
  const fraction = playheadFraction(axis, at, previousAt)
  if (fraction !== undefined) setVisibleRange(panToInstant(axis, at, fraction))
}

/**
 * Returns the fraction of the width at which to place the playhead, or undefined to leave the view as it is. `previousAt` is
 * the playhead's previous time, and is undefined when playback starts.
 */
export function playheadFraction(axis: Axis, at: number, previousAt: number | undefined): number | undefined {
  if (previousAt === undefined) return isInView(axis, at) ? undefined : START_FRACTION
  // The user has panned the playhead out of view. Following resumes once it is visible again.
  if (!isInView(axis, previousAt)) return undefined

  // With reduced motion, the view never glides. It advances by a page when the playhead leaves it.
  if (!isInView(axis, at)) {
    const hasJumpedBack = at < previousAt
    return hasJumpedBack || prefersReducedMotion() ? START_FRACTION : FOLLOW_FRACTION
  }
  if (prefersReducedMotion()) return undefined
  const passesFollowPoint = at > previousAt && axis.x(at) > FOLLOW_FRACTION * axis.width
  return passesFollowPoint ? FOLLOW_FRACTION : undefined
}

const isInView = ({ view }: Axis, at: number): boolean => at >= view.from && at <= view.to
