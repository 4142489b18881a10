// Plays a run: in each animation frame, the cursor moves on, until the result or the end of the run.
//
// The user chooses a pace in real ms per simulated second, and the code works with the speed in simulated ms per real ms.
// For example, a pace of 100 is a speed of 10, so a frame of 16 ms moves the cursor by 160 ms. Without a chosen pace,
// the speed varies along the run (automaticPace.ts). A live run is a healthy system for the user to break while it plays.
//
// Three values say where playback is. `playedTo` is its exact time, with a fraction of a ms. `playhead` is that time as
// the view stores it, usually in whole ms, and the user can move it too. The cursor is the line that is drawn: it is at
// the playhead, or at the selected event if there is no playhead.

import { lastEvent } from '../../../analysis/results/story/notableEvents.ts'
import { findResultEnd } from '../../../analysis/results/story/resultEnd.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import { invitationAt } from '../../../base/scenario/findPreset.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../../drawing/cluster/stillCursor.ts'
import { prefersReducedMotion } from '../../../drawing/timeline/reducedMotion.ts'
import { useFaultMenu } from '../faultMenu.ts'
import { reportLoadError } from '../loadError.ts'
import { loadWithLabs } from '../loadPage.ts'
import { comparedIn } from '../results.ts'
import { type AppState, appState, cannotRun, isDrag, type Range, type StoredRun, setAppState } from '../state.ts'
import type { Advance } from './automaticPace.ts'
import { changeView, type ViewAction } from './changeView.ts'
import { hidesFuture, isLiveRun } from './hiddenFuture.ts'
import { cursorTime, isZoomed, seek, withoutSweep, withPlayheadAt } from './view.ts'

/** The selectable paces, in real ms per simulated second. */
export const paces: readonly number[] = [10, 100, 500, 1000, 10_000]

/** The pace at which a simulated second takes a real one. */
export const REAL_TIME = 1000

/** Each start of playback gets the next id. Only the latest one may draw frames. */
let latestPlaybackId = 0

/** Undefined until automaticPace.ts is loaded. */
let advanceAutomatically: Advance | undefined

export const setPace = (pace: number | undefined): void => setAppState({ pace })

/** Starts or pauses playback. It rewinds first, unless the user has placed the cursor within the range to play. */
export function playOrPause(): void {
  const state = appState()
  if (state.run === undefined) return
  if (state.playing) return setAppState({ playing: false })
  const { from, to } = rangeToPlay(state, state.run)
  const cursorAt = cursorTime(state)
  const isOutsideRange = cursorAt < from || cursorAt >= to
  if (isCursorUnmoved(state) || isOutsideRange) seek(from)
  playFrom(cursorTime(appState()))
}

/** Plays from `at` ms, with a further change of the view. What the cursor has not reached yet is drawn pale. */
export function playFrom(at: number, change?: ViewAction): void {
  changeView((state) => ({
    ...change,
    playing: true,
    playedTo: at,
    playhead: at,
    palesFuture: true,
    // Playback selects each event that it passes. This flag tells such a selection from one of the user's.
    isSelectionAutomatic: true,
    // The Sweep tab has nothing to play, so the page leaves it.
    ...withoutSweep(state),
  }))
  const playbackId = ++latestPlaybackId
  requestAnimationFrame((now) => playFrame(playbackId, now, now))
}

/** Starts a live run that is at its start in the Cluster tab. With reduced motion, it waits for Play. */
export function playIfLive(): void {
  const { draft, playing, view } = appState()
  // Only a live scenario has an invitation, which is a headline that asks the user to break it. With `Infinity`, it is
  // returned only if the scenario has no fault at any time.
  const isLiveAndHealthy = invitationAt(draft.scenario, Infinity)
  const isAtStart = view.chosen.tab === 'cluster' && view.chosen.playhead === 0
  if (isLiveAndHealthy && isAtStart && !playing && !prefersReducedMotion()) playOrPause()
}

/** Ends playback, so that nothing is pale. The playhead stays. */
export const showWholeRun = (): void => changeView({ playing: false, palesFuture: false })

/**
 * Returns whether playback runs, or has left a part of the picture pale. It is false for a live run in the Cluster tab,
 * where what comes after the cursor is hidden and not pale.
 */
export function isPlaybackUnfinished(state: AppState): boolean {
  if (hidesFuture(state)) return false
  return state.playing || state.view.fitted.palesFuture
}

/** Returns whether the cursor is still where the page has put it, which is at the result. */
export function isCursorUnmoved({ view }: AppState): boolean {
  return view.chosen.playhead === undefined && view.chosen.selected === undefined
}

/** Returns the speed in simulated ms per real ms, or undefined if it is automatic. A live run is in real time by default. */
export function fixedSpeedOf({ pace, run }: AppState): number | undefined {
  if (pace !== undefined) return REAL_TIME / pace
  return run && isLiveRun(run) ? 1 : undefined
}

/** Returns the speed at the playhead, in simulated ms per real ms. An automatic speed is known only during playback. */
export function currentSpeedOf(state: AppState): number | undefined {
  const fixedSpeed = fixedSpeedOf(state)
  if (fixedSpeed) return fixedSpeed
  const { run, playing, playedTo } = state
  if (!run || !playing || !advanceAutomatically) return undefined
  const afterOneRealMs = advanceAutomatically(state, rangeToPlay(state, run), playedTo, 1)
  return afterOneRealMs - playedTo
}

/**
 * Returns the range to play, which begins at the start of the run. At the automatic speed,
 * playback stops early: with the result, unless the user has zoomed or has placed the cursor after it. Without such a
 * result, it stops at the end of the range that the page has chosen, until the user zooms or edits.
 */
export function rangeToPlay(state: AppState, run: StoredRun, cursorAt: number = cursorTime(state)): Range {
  if (fixedSpeedOf(state)) return { from: 0, to: run.until }

  const resultAt = findResultEnd(run, comparedIn(run, state.view.chosen.compared))
  const isResultAhead = resultAt !== undefined && cursorAt <= resultAt
  if (isResultAhead && !isZoomed(state.view)) return { from: 0, to: resultAt }

  const { range } = state.view.chosen
  const { opens: automaticRange, preferredAxis } = state.view.fitted
  const showsFirstView = range !== undefined && range === automaticRange && !preferredAxis
  const endAt = showsFirstView ? range.to : run.until
  return { from: 0, to: Math.min(Math.ceil(endAt), run.until) }
}

/**
 * Returns the time of the cursor in ms, with a fraction that places the messages on their links. A cursor that stands
 * still gets half a ms more, so that a message that takes 1 ms is drawn halfway.
 */
export function exactCursor(state: AppState): number {
  const movesSmoothly = state.playing && !prefersReducedMotion()
  return movesSmoothly ? state.playedTo : cursorTime(state) + STILL_CURSOR_OFFSET_MS
}

/** Moves the cursor for one frame, and requests the next one. `lastFrameAt` and `now` are real times in ms. */
function playFrame(playbackId: number, lastFrameAt: number, now: number): void {
  const state = appState()
  const { run } = state
  if (!state.playing || run === undefined || playbackId !== latestPlaybackId) return
  if (isClockWaiting(state, run)) return requestNextFrame(playbackId, now)

  const range = rangeToPlay(state, run)
  const reachedAt = advanceCursor(state, run, range, now - lastFrameAt)
  const isOver = reachedAt >= range.to
  const playedTo = Math.min(reachedAt, range.to)
  // Each change of the store runs the selectors of the whole page, so a frame makes only one.
  const playhead = isOver ? playedTo : toPlayhead(run, playedTo, range)
  changeView({ ...withPlayheadAt(state, playhead), isSelectionAutomatic: true, playedTo })
  if (isOver) showWholeRun()
  else requestNextFrame(playbackId, now)
}

function requestNextFrame(playbackId: number, lastFrameAt: number): void {
  requestAnimationFrame((now) => playFrame(playbackId, lastFrameAt, now))
}

/**
 * Returns whether playback stands still, which it does while the user chooses a fault, and until the run of an edit has
 * arrived.
 */
function isClockWaiting(state: AppState, run: StoredRun): boolean {
  if (useFaultMenu.getState().request) return true
  // `edits` counts the user's edits, and a run remembers the count at which it was requested.
  const isRunOutdated = run.edits < state.edits
  // A drag edits all the time, so playback goes on during it. After an error notice or an invalid edit, no run may
  // come.
  return isRunOutdated && !isDrag(state.gesture) && !state.notice && !cannotRun(state)
}

/** Returns the simulated time that the cursor reaches after `elapsedRealMs`. It can be beyond the range. */
function advanceCursor(state: AppState, run: StoredRun, range: Range, elapsedRealMs: number): number {
  // If the user has moved the cursor since the last frame, playback continues from there.
  const wasMovedByUser = state.view.chosen.playhead !== toPlayhead(run, state.playedTo, range)
  const startAt = wasMovedByUser ? cursorTime(state) : state.playedTo

  const fixedSpeed = fixedSpeedOf(state)
  if (fixedSpeed) return startAt + elapsedRealMs * fixedSpeed
  if (advanceAutomatically) return advanceAutomatically(state, range, startAt, elapsedRealMs)
  // The cursor waits until the automatic speed is loaded.
  loadAutomaticPace()
  return startAt
}

function loadAutomaticPace(): void {
  loadWithLabs('clusterOf')
    .then(() => import('./automaticPace.ts'))
    .then(
      (loaded) => {
        advanceAutomatically = loaded.advanceAutomatically
      },
      (error) => {
        showWholeRun()
        reportLoadError(error)
      },
    )
}

/** Returns where the playhead is shown for an exact time: at its whole ms, or with reduced motion at the last event. */
function toPlayhead(run: StoredRun, at: number, range: Range): number {
  if (!prefersReducedMotion()) return Math.floor(at)
  return Math.max(findLastEventTime(run, at), range.from)
}

/** Returns the time of the last event at or before `at` in any variant, or 0. */
function findLastEventTime(run: StoredRun, at: number): number {
  let latestAt = 0
  for (const trace of run.traces) {
    const event = lastEvent(trace, at)
    if (event !== undefined) latestAt = Math.max(latestAt, timeOf(trace, event))
  }
  return latestAt
}
