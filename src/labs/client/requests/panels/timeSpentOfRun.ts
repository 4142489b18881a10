// The lives of a run's records: read when somebody asks, at once for as many as most questions have, else in pieces between which the page
// goes on.

import type { Run } from '../../../../app/state/state.ts'
import { RunLifetimes } from '../timeSpent/lifetimes.ts'

/** Records that are read in any case while the page waits. */
const INITIAL_RECORDS = 20
/** How long it waits for more, in ms. */
const TIME_SLICE_MS = 10
/** Records that are read between two looks at the clock. */
const RECORDS_PER_STEP = 5

const lifetimeCache = new WeakMap<Run, readonly RunLifetimes[]>()

/** The lives in each variant. In a run of many records they may not be all read yet. */
export function lifetimesOf(run: Run): readonly RunLifetimes[] {
  const found = lifetimeCache.get(run)
  if (found) return found
  const lives = run.answers.map(({ trace }) => new RunLifetimes(trace))
  lifetimeCache.set(run, lives)
  for (const each of lives) each.advance(INITIAL_RECORDS)
  advanceLifetimes(lives)
  return lives
}

/** Reads on for a moment. */
export function advanceLifetimes(lives: readonly RunLifetimes[]): void {
  const start = performance.now()
  for (const each of lives)
    while (!each.isDone) {
      if (performance.now() - start > TIME_SLICE_MS) return
      each.advance(RECORDS_PER_STEP)
    }
}
