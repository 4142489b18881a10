// The command's pool. A thread has to load and compile the simulation again, so only long work uses threads.

import { availableParallelism } from 'node:os'
import { parentPort, Worker } from 'node:worker_threads'
import { runTrialsHere } from '../../analysis/results/runScenario.ts'
import { createJobHost } from '../../analysis/workers/jobHost.ts'
import { LARGE_TRIAL_EVENTS, Pool } from '../../analysis/workers/pool.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { KnownTrials } from '../../base/runs/knownTrials.ts'
import type { Trial, TrialResult } from '../../base/runs/trial.ts'

/**
 * Threads start once the work has taken this many events. Most analyses are done before. With 2 cores, the compiler and
 * the garbage collector already use the second one, so threads pay off only for large runs.
 */
const EVENTS_BEFORE_THREADS = 600_000

const MAX_THREADS = 8

/** The script that calls `serveJobs` in a thread. Undefined if the command does not run from a bundle. */
let threadScript: URL | undefined

export function enableThreads(script: URL): void {
  threadScript = script
}

/** Makes this thread a worker of the pool. */
export function serveJobs(): void {
  parentPort?.on(
    'message',
    createJobHost((response) => parentPort?.postMessage(response)),
  )
}

function createPool(script: URL): Pool {
  return new Pool(
    (onResponse, onError) => {
      const thread = new Worker(script).on('message', onResponse).on('error', (error) => onError(errorMessage(error)))
      return { post: (request) => thread.postMessage(request), terminate: () => void thread.terminate() }
    },
    Math.min(availableParallelism(), MAX_THREADS),
  )
}

/** Runs trials in this thread at first, and then in the pool. With `isLong`, the pool has all of them. The results are the same. */
export function createTrialRunner({ isLong = false } = {}): {
  run(trials: readonly Trial[]): Promise<readonly TrialResult[]>
  close(): void
} {
  let [events, runs] = [0, 0]
  let pool = isLong && threadScript && availableParallelism() > 1 ? createPool(threadScript) : undefined
  // Each thread keeps only its own trials.
  const known = new KnownTrials()
  const runInPool = (threads: Pool, trials: readonly Trial[]): Promise<readonly TrialResult[]> =>
    known.runUnlessKnown(trials, (missing) => threads.runTrials(missing, undefined, { isLong }))
  return {
    async run(trials) {
      const isWorthIt = availableParallelism() > (events > LARGE_TRIAL_EVENTS * runs ? 1 : 2)
      if (threadScript && events > EVENTS_BEFORE_THREADS && isWorthIt) pool ??= createPool(threadScript)
      const results = pool ? await runInPool(pool, trials) : runTrialsHere(trials)
      events += results.reduce((sum, each) => sum + each.events, 0)
      runs += results.length
      return results
    },
    close: () => pool?.close(),
  }
}
