// Playback moves the cursor at the selected pace to the end of the run, or loops within the marked range.

import { lastEvent } from '../../../analysis/results/story/notableEvents.ts'
import { timeOfRow } from '../../../base/core/trace/trace.ts'
import { invitationAt } from '../../../base/scenario/findPreset.ts'
import { STILL } from '../../../drawing/cluster/stillCursor.ts'
import { prefersReducedMotion } from '../../../drawing/timeline/reducedMotion.ts'
import { useFaultMenu } from '../faultMenu.ts'
import { reportLoadError } from '../loadError.ts'
import { loadWithLabs } from '../loadPage.ts'
import { type AppState, appState, cannotRun, isDrag, type Range, type StoredRun, setAppState } from '../state.ts'
import type { Advance } from './automaticPace.ts'
import { changeView, type ViewAction } from './changeView.ts'
import { hidesFuture, isLiveRun } from './hiddenFuture.ts'
import { cursorTime, markedRange, seek, withoutSweep, withPlayheadAt } from './view.ts'

/** The selectable paces, in real milliseconds per simulated second. */
export const paces: readonly number[] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000]

export const setPace = (pace: number | undefined): void => setAppState({ pace })

export const REAL_TIME = 1000

/** Simulated ms per real ms. Undefined if the speed is automatic. A system to break runs in real time instead. */
export const fixedSpeedOf = ({ pace, run }: AppState): number | undefined =>
  pace === undefined ? (run && isLiveRun(run) ? 1 : undefined) : REAL_TIME / pace

/** Simulated ms per real ms at the playhead. An automatic speed is known only during playback. */
export function currentSpeedOf(state: AppState): number | undefined {
  const { run, playing, playedTo } = state
  const fixed = fixedSpeedOf(state)
  if (fixed || !run || !playing || !advanceAutomatically) return fixed
  return advanceAutomatically(state, rangeToPlay(state, run), playedTo, 1) - playedTo
}

/** Until the user has moved the cursor, it is at the result. */
export const isCursorUnmoved = ({ view: { chosen } }: AppState): boolean =>
  chosen.playhead === undefined && chosen.selected === undefined

/** Starts or pauses playback. Rewinds first if the user has not placed the cursor, or if it is at the end of the range to play, or outside it. */
export function playOrPause(): void {
  const { playing, run } = appState()
  if (run === undefined) return
  if (playing) return setAppState({ playing: false })
  const { from, to } = rangeToPlay(appState(), run)
  const cursor = cursorTime(appState())
  if (isCursorUnmoved(appState()) || cursor < from || cursor >= to) seek(from)
  playFrom(cursorTime(appState()))
}

/** Plays from `at` ms, with a further change of the view. */
export function playFrom(at: number, change?: ViewAction): void {
  const playing = { playing: true, playedTo: at, playhead: at, palesFuture: true, isSelectionAutomatic: true }
  changeView((state) => ({ ...change, ...playing, ...withoutSweep(state) }))
  const playback = ++lastPlayback
  requestAnimationFrame((now) => playFrame(playback, now, now))
}

/** Whether playback runs, or has left a part of the picture pale. A system to break keeps its future hidden. */
export function isPlaybackUnfinished(state: AppState): boolean {
  return !hidesFuture(state) && (state.playing || state.view.fitted.palesFuture)
}

/** Ends playback, so that nothing is pale. The playhead stays. */
export const showWholeRun = (): void => changeView({ playing: false, palesFuture: false })

/** Starts a healthy system that is there to be broken, if it is at its start. With reduced motion, it waits for Play. */
export function playIfLive(): void {
  const { draft, playing } = appState()
  const { tab, playhead } = appState().view.chosen
  if (
    invitationAt(draft.scenario, Infinity) &&
    tab === 'cluster' &&
    playhead === 0 &&
    !playing &&
    !prefersReducedMotion()
  )
    playOrPause()
}

/** Unless a range is marked, the automatic speed plays what the first view shows. */
export function rangeToPlay(state: AppState, run: StoredRun): Range {
  const { opens } = state.view.fitted
  const { range } = state.view.chosen
  const to = !fixedSpeedOf(state) && range === opens && !state.view.fitted.kept ? range?.to : undefined
  return markedRange(state) ?? { from: 0, to: Math.min(Math.ceil(to ?? run.until), run.until) }
}

/** The number of the playback that may draw frames. */
let lastPlayback = 0

let advanceAutomatically: Advance | undefined

/** The cursor waits until the automatic speed is loaded. */
const advanceOnceLoaded: Advance = (state, range, at, elapsed) => {
  if (advanceAutomatically) return advanceAutomatically(state, range, at, elapsed)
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
  return at
}

function playFrame(playback: number, before: number, now: number): void {
  const state = appState()
  const { playing, run, playedTo } = state
  const { playhead } = state.view.chosen
  if (!playing || run === undefined || playback !== lastPlayback) return
  // The clock waits while the user chooses a fault, and until its run has arrived.
  const isWaiting =
    useFaultMenu.getState().request ||
    (run.edits < state.edits && !isDrag(state.gesture) && !state.notice && !cannotRun(state))
  if (isWaiting) return void requestAnimationFrame((later) => playFrame(playback, now, later))
  const range = rangeToPlay(state, run)
  // If the user moved the cursor since the last frame, continue from there.
  const from = playhead === shownAt(run, playedTo, range) ? playedTo : cursorTime(state)
  const speed = fixedSpeedOf(state)
  const next = speed ? from + (now - before) * speed : advanceOnceLoaded(state, range, from, now - before)
  const isOver = next >= range.to && markedRange(state) === undefined
  const at = next < range.to ? next : isOver ? range.to : range.from + ((next - range.to) % (range.to - range.from))
  // Each change of the store runs the selectors of the whole page, so a frame makes only one.
  const moved = withPlayheadAt(state, isOver ? at : shownAt(run, at, range))
  changeView({ ...moved, isSelectionAutomatic: true, playedTo: at })
  if (isOver) return showWholeRun()
  requestAnimationFrame((later) => playFrame(playback, now, later))
}

/** With reduced motion, the cursor jumps from event to event. */
const shownAt = (run: StoredRun, at: number, { from }: Range): number =>
  prefersReducedMotion() ? Math.max(lastEventTime(run, at), from) : Math.floor(at)

/** The time of the cursor in ms, with a fraction that places the messages on their links. */
export const exactCursor = (state: AppState): number =>
  state.playing && !prefersReducedMotion() ? state.playedTo : cursorTime(state) + STILL

/** The time of the last event at or before `at` in any variant. */
function lastEventTime(run: StoredRun, at: number): number {
  const moments = run.traces.map((trace) => {
    const row = lastEvent(trace, at)
    return row === undefined ? 0 : timeOfRow(trace, row)
  })
  return moments.reduce((a, b) => Math.max(a, b), 0)
}
