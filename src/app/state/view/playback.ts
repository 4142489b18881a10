// Playback moves the cursor at the selected pace to the end of the run, or loops within the marked range.

import { timeOfRow } from '../../../core/trace/trace.ts'
import { type AppState, appState, type Range, type Run, setAppState } from '../state.ts'
import { cursorTime, lastEvent, markedRange, seek } from './view.ts'

/** The selectable paces, in real milliseconds per simulated second. */
export const paces: readonly number[] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000]

export const setPace = (pace: number): void => setAppState({ pace })

/** Starts or pauses playback. Rewinds first if the user has not placed the cursor, or if it is at the end of the range to play, or outside it. */
export function playOrPause(): void {
  const { playing, run } = appState()
  if (run === undefined) return
  if (playing) return setAppState({ playing: false })
  const { from, to } = rangeToPlay(appState(), run)
  const cursor = cursorTime(appState())
  // Until the user has moved the cursor, it is at the result.
  const isUnmoved = appState().playhead === undefined && appState().selected === undefined
  if (isUnmoved || cursor < from || cursor >= to) seek(from)
  setAppState({ playing: true })
  requestAnimationFrame((now) =>
    playFrame({ frameAt: now, at: cursorTime(appState()), shown: cursorTime(appState()) }, now),
  )
}

const rangeToPlay = (state: AppState, run: Run): Range => markedRange(state) ?? { from: 0, to: run.until }

/** The previous frame: its timestamp, the playback time including fractions, and the time that the cursor showed. */
type Tick = { readonly frameAt: number; readonly at: number; readonly shown: number }

function playFrame(before: Tick, now: number): void {
  const { playing, pace, run } = appState()
  if (!playing || run === undefined) return
  const cursor = cursorTime(appState())
  // If the user moved the cursor since the last frame, continue from there.
  const from = cursor === before.shown ? before.at : cursor
  const { at, back } = wrapped(from, from + ((now - before.frameAt) * 1000) / pace, markedRange(appState()))
  const over = at >= run.until
  seek(over || !prefersReducedMotion() ? at : Math.max(lastEventTime(run, at), back ?? cursor))
  if (over) return setAppState({ playing: false })
  const shown = cursorTime(appState())
  requestAnimationFrame((later) => playFrame({ frameAt: now, at, shown }, later))
}

/** Wraps the playback time at the end of the marked range. After a wrap, `back` is the start of the range. */
function wrapped(from: number, at: number, loop: Range | undefined): { at: number; back?: number } {
  if (loop === undefined || from > loop.to || at < loop.to) return { at }
  return { at: loop.from + ((at - loop.to) % (loop.to - loop.from)), back: loop.from }
}

/** With reduced motion, the cursor jumps from event to event. */
const prefersReducedMotion = (): boolean => window.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? false

/** The time of the last event at or before `at` in any variant. */
function lastEventTime(run: Run, at: number): number {
  const moments = run.traces.map((trace) => {
    const row = lastEvent(trace, at)
    return row === undefined ? 0 : timeOfRow(trace, row)
  })
  return moments.reduce((a, b) => Math.max(a, b), 0)
}
