// Playing: the cursor runs at the chosen pace, to the end of the run, or round and round within what is marked.

import { timeOfRow } from '../../../core/trace/trace.ts'
import { type AppState, appState, type Range, type Run, setAppState } from '../state.ts'
import { cursorTime, lastEvent, markedRange, seek } from './view.ts'

/** Fixed paces, in ms of a viewer's time for a second of the run, by 1, 2 and 5. */
export const paces: readonly number[] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000]

export const setPace = (pace: number): void => setAppState({ pace })

/** Starts or stops. It begins anew where it would end at once: at the end of the run, or of what is marked. */
export function playOrPause(): void {
  const { playing, run } = appState()
  if (run === undefined) return
  if (playing) return setAppState({ playing: false })
  const { from, to } = rangeToPlay(appState(), run)
  const cursor = cursorTime(appState())
  if (cursor < from || cursor >= to) seek(from)
  setAppState({ playing: true })
  requestAnimationFrame((now) =>
    playFrame({ frameAt: now, at: cursorTime(appState()), shown: cursorTime(appState()) }, now),
  )
}

const rangeToPlay = (state: AppState, run: Run): Range => markedRange(state) ?? { from: 0, to: run.scenario.until }

/** Where playing stood in the frame before: its own clock, with the fractions that the cursor cannot show, and what the cursor showed. */
type Tick = { readonly frameAt: number; readonly at: number; readonly shown: number }

function playFrame(before: Tick, now: number): void {
  const { playing, pace, run } = appState()
  if (!playing || run === undefined) return
  const cursor = cursorTime(appState())
  // Whoever took the cursor elsewhere in the meantime is followed.
  const from = cursor === before.shown ? before.at : cursor
  const { at, back } = wrapped(from, from + ((now - before.frameAt) * 1000) / pace, markedRange(appState()))
  const over = at >= run.scenario.until
  seek(over || !prefersReducedMotion() ? at : Math.max(lastEventTime(run, at), back ?? cursor))
  if (over) return setAppState({ playing: false })
  const shown = cursorTime(appState())
  requestAnimationFrame((later) => playFrame({ frameAt: now, at, shown }, later))
}

/** The next instant of the clock; at the end of what is marked it goes `back` to its start. */
function wrapped(from: number, at: number, loop: Range | undefined): { at: number; back?: number } {
  if (loop === undefined || from > loop.to || at < loop.to) return { at }
  return { at: loop.from + ((at - loop.to) % (loop.to - loop.from)), back: loop.from }
}

/** Whether the cursor goes from event to event, as who wishes for less motion sees it. */
const prefersReducedMotion = (): boolean => window.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? false

/** The last instant, until then, at which something happened in any variant. */
function lastEventTime(run: Run, at: number): number {
  const moments = run.answers.map(({ trace }) => {
    const row = lastEvent(trace, at)
    return row === undefined ? 0 : timeOfRow(trace, row)
  })
  return moments.reduce((a, b) => Math.max(a, b), 0)
}
