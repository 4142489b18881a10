// Helpers for values derived from a run.

import type { Trace } from '../../core/trace/trace.ts'
import type { Run } from './state.ts'

/** Memoizes a function per run. */
export function memoizePerRun<T>(work: (run: Run) => T): (run: Run) => T {
  const known = new WeakMap<Run, { readonly result: T }>()
  return (run) => {
    const found = known.get(run) ?? { result: work(run) }
    known.set(run, found)
    return found.result
  }
}

/** Maps each pair of adjacent variants to a value, dropping undefined results. */
export function mapAdjacentVariants<T>(
  answers: Run['answers'],
  gap: (traces: readonly Trace[], first: number) => T | undefined,
): T[] {
  const traces = answers.map(({ trace }) => trace)
  return traces.slice(1).flatMap((_, first) => gap(traces, first) ?? [])
}
