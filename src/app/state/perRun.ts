// Helpers for values derived from a run.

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
