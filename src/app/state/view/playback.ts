// Playback moves the cursor at the selected pace to the end of the run, or loops within the marked range.

import { timeOfRow } from '../../../base/core/trace/trace.ts'
import { invitationOf } from '../../../base/scenario/findPreset.ts'
import { STILL } from '../../../drawing/cluster/stillCursor.ts'
import { prefersReducedMotion } from '../../../drawing/timeline/reducedMotion.ts'
import { useFaultMenu } from '../faultMenu.ts'
import { reportLoadError } from '../loadError.ts'
import { loadWithLabs } from '../loadPage.ts'
import { type AppState, appState, isDrag, type Range, type Run, setAppState } from '../state.ts'
import type { Advance } from './automaticPace.ts'
import { changeView } from './changeView.ts'
import { cursorTime, lastEvent, markedRange, seek, withoutSweep } from './view.ts'

/** The selectable paces, in real milliseconds per simulated second. */
export const paces: readonly number[] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000]

export const setPace = (pace: number | undefined): void => setAppState({ pace })

/** Starts or pauses playback. Rewinds first if the user has not placed the cursor, or if it is at the end of the range to play, or outside it. */
export function playOrPause(): void {
  const { playing, run } = appState()
  if (run === undefined) return
  if (playing) return setAppState({ playing: false })
  const { from, to } = rangeToPlay(appState(), run)
  const cursor = cursorTime(appState())
  // Until the user has moved the cursor, it is at the result.
  const isUnmoved = appState().view.chosen.playhead === undefined && appState().view.chosen.selected === undefined
  if (isUnmoved || cursor < from || cursor >= to) seek(from)
  changeView((state) => ({ playing: true, playedTo: cursorTime(state), ...withoutSweep(state) }))
  const playback = ++lastPlayback
  requestAnimationFrame((now) => playFrame(playback, now, now))
}

/** Starts a healthy system that is there to be broken, if it is at its start. With reduced motion, it waits for Play. */
export function playIfLive(): void {
  const { draft, playing } = appState()
  const { tab, playhead } = appState().view.chosen
  if (invitationOf(draft.scenario) && tab === 'cluster' && playhead === 0 && !playing && !prefersReducedMotion())
    playOrPause()
}

/** Unless a range is marked, the automatic speed plays what the first view shows. */
function rangeToPlay(state: AppState, run: Run): Range {
  const { opens } = state.view.fitted
  const { range } = state.view.chosen
  const { pace } = state
  const to = pace === undefined && range === opens && !state.view.fitted.kept ? range?.to : undefined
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
        setAppState({ playing: false })
        reportLoadError(error)
      },
    )
  return at
}

function playFrame(playback: number, before: number, now: number): void {
  const state = appState()
  const { playing, pace, run, playedTo } = state
  const { playhead } = state.view.chosen
  if (!playing || run === undefined || playback !== lastPlayback) return
  // The clock waits while the user chooses a fault, and until its run has arrived.
  const isWaiting =
    useFaultMenu.getState().request || (run.edits < state.edits && !isDrag(state.gesture) && !state.notice)
  if (isWaiting) return void requestAnimationFrame((later) => playFrame(playback, now, later))
  const range = rangeToPlay(state, run)
  // If the user moved the cursor since the last frame, continue from there.
  const from = playhead === shownAt(run, playedTo, range) ? playedTo : cursorTime(state)
  const next =
    pace === undefined ? advanceOnceLoaded(state, range, from, now - before) : from + ((now - before) * 1000) / pace
  const isOver = next >= range.to && markedRange(state) === undefined
  const at = next < range.to ? next : isOver ? range.to : range.from + ((next - range.to) % (range.to - range.from))
  seek(isOver ? at : shownAt(run, at, range))
  setAppState({ playedTo: at, playing: !isOver })
  requestAnimationFrame((later) => playFrame(playback, now, later))
}

/** With reduced motion, the cursor jumps from event to event. */
const shownAt = (run: Run, at: number, { from }: Range): number =>
  prefersReducedMotion() ? Math.max(lastEventTime(run, at), from) : Math.floor(at)

/** The time of the cursor in ms, with a fraction that places the messages on their links. */
export const exactCursor = (state: AppState): number =>
  state.playing && !prefersReducedMotion() ? state.playedTo : cursorTime(state) + STILL

/** The time of the last event at or before `at` in any variant. */
function lastEventTime(run: Run, at: number): number {
  const moments = run.traces.map((trace) => {
    const row = lastEvent(trace, at)
    return row === undefined ? 0 : timeOfRow(trace, row)
  })
  return moments.reduce((a, b) => Math.max(a, b), 0)
}
