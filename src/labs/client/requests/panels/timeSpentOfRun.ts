// Computes the lifetimes of a run's records on demand. Most scenarios finish in the first call. Larger ones continue in
// time slices, so that the page stays responsive.

import type { Run } from '../../../../app/state/state.ts'
import { causeOf, ruleOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { RunLifetimes } from '../timeSpent/lifetimes.ts'

/** The number of records per variant that are always computed synchronously. */
const INITIAL_RECORDS = 20
/** How long one time slice may block the page. */
const TIME_SLICE_MS = 10
/** The number of records computed between two checks of the clock. */
const RECORDS_PER_STEP = 5

const lifetimeCache = new WeakMap<Run, readonly RunLifetimes[]>()

/** The lifetimes for each variant. They may still be incomplete if the run has many records. */
export function lifetimesOf(run: Run): readonly RunLifetimes[] {
  const found = lifetimeCache.get(run)
  if (found) return found
  const lifetimes = run.traces.map((trace) => new RunLifetimes(trace))
  lifetimeCache.set(run, lifetimes)
  for (const each of lifetimes) each.advance(INITIAL_RECORDS)
  advanceLifetimes(lifetimes)
  return lifetimes
}

/** Computes more lifetimes for one time slice. */
export function advanceLifetimes(lifetimes: readonly RunLifetimes[]): void {
  const start = performance.now()
  for (const each of lifetimes)
    while (!each.isDone) {
      if (performance.now() - start > TIME_SLICE_MS) return
      each.advance(RECORDS_PER_STEP)
    }
}

/** Whether a setting ended a record or call. `row` is its last row, or -1. */
export const isEndedBy = (trace: Trace, row: number, key: string): boolean =>
  row >= 0 && [row, causeOf(trace, row)].some((each) => each >= 0 && ruleOf(trace, each).setting === key)
