// Compares adjacent variants on demand. Typical runs are compared at once. Long runs continue in slices, so that the
// page stays responsive.

import { Comparison } from '../../results/firstDifference.ts'
import type { Run } from './state.ts'

/** The number of events compared synchronously. This takes a few milliseconds. */
const MAX_SYNC_EVENTS = 20_000

const cache = new WeakMap<Run, readonly Comparison[]>()

/** The comparison of each variant with the next. For a long run, they may not be done yet. */
export function comparisonsOf(run: Run): readonly Comparison[] {
  const found = cache.get(run)
  if (found) return found
  const traces = run.answers.map(({ trace }) => trace)
  const comparisons = traces.slice(1).map((trace, i) => new Comparison(traces[i] as typeof trace, trace))
  for (const comparison of comparisons) comparison.advance(MAX_SYNC_EVENTS)
  cache.set(run, comparisons)
  return comparisons
}
