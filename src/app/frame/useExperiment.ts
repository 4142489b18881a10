import { useEffect, useState } from 'react'
import { errorMessage } from '../../base/core/errorMessage.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { performInPool } from '../state/analysis.ts'

/** It starts when it has not changed for this long in ms, so that it does not slow down a drag. */
const PAUSE_MS = 250

type Outcome<Result> = { readonly result?: Result; readonly error?: string }

/** `report` shows a result so far. */
type Start<Result> = (report: (result: Result) => void) => Experiment<Result>

/** Runs an experiment in the pool. Empty until it has a result. Another function starts it again, so the caller memoizes it. */
export function useExperiment<Result>(start: Start<Result> | undefined): Outcome<Result> {
  const [last, setLast] = useState<Outcome<Result> & { readonly start: unknown }>()
  useEffect(() => {
    if (!start) return undefined
    const stop = new AbortController()
    const report = (result: Result): void => setLast({ start, result })
    const run = (): Promise<unknown> =>
      performInPool(start(report), stop.signal).then(
        report,
        (error) => stop.signal.aborted || setLast({ start, error: errorMessage(error) }),
      )
    const timer = setTimeout(run, PAUSE_MS)
    return () => {
      clearTimeout(timer)
      stop.abort()
    }
  }, [start])
  return start && last?.start === start ? last : {}
}
