// Runs the trials of the page's analysis in the pool. They would take the processor from playback, so they wait for its end.

import { pool } from '../../analysis/workers/pagePool.ts'
import { KnownTrials } from '../../base/runs/knownTrials.ts'
import type { Trial, TrialResult } from '../../base/runs/trial.ts'
import { stateWhere, useAppState } from './state.ts'

/** Each worker keeps only its own trials, and the next edit can send today's to another one. This holds several comparisons. */
const knownTrials = new KnownTrials(3_000_000)

/** Trials that playback interrupts run again after it. Rejects if a run fails or the signal is aborted. */
export async function runWhilePaused(trials: readonly Trial[], signal: AbortSignal): Promise<readonly TrialResult[]> {
  await stateWhere(({ playing }) => !playing || signal.aborted)
  signal.throwIfAborted()
  const attempt = new AbortController()
  const abort = (): void => attempt.abort()
  const stop = useAppState.subscribe(({ playing }) => playing && abort())
  signal.addEventListener('abort', abort)
  try {
    return await knownTrials.runUnlessKnown(trials, (missing) => pool.runTrials(missing, attempt.signal))
  } catch (error) {
    if (!attempt.signal.aborted) throw error
    return runWhilePaused(trials, signal)
  } finally {
    stop()
    signal.removeEventListener('abort', abort)
  }
}
