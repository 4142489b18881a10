// Runs work whose priorities can change, in small chunks of trials.
//
// The work is an experiment that calls resumable steps, the most urgent first. After each chunk, it is started again from
// the top. The finished steps then return at once, so the next chunk is from whichever step is most urgent now. For
// example, the user selects the tenth failure while the third is tested. The next chunk is from the tenth failure, and the third
// continues later where it stopped.

import { groupBy } from '../../base/core/groupBy.ts'
import { type KnownTrials, keyOfTrial } from '../../base/runs/knownTrials.ts'
import type { Experiment, Trial, TrialResult } from '../../base/runs/trial.ts'

/** It keeps 8 workers busy, and a new selection waits for only about 2 s on 2 cores. */
const CHUNK = 16
/** Building a trial takes about 1 ms, even if its result is known. A pause after this many lets the page handle input. */
const KNOWN_BETWEEN_PAUSES = 64

export class Scheduler {
  /** The results for the batches that are waiting. `known` can drop a result, or refuse one with a trace. */
  private readonly results = new WeakMap<Trial, TrialResult>()

  constructor(private readonly known: KnownTrials) {}

  /** Calls `report` before each chunk. An empty chunk is only a pause. */
  *run(startWork: () => Experiment<unknown>, report: () => void): Experiment<void> {
    for (;;) {
      const batch = this.firstOpenBatch(startWork())
      if (!batch) return
      const missing = batch.filter((trial) => !this.resultOf(trial))
      const chunk = [...groupBy(missing, keyOfTrial).values()].slice(0, CHUNK)
      report()
      const found = yield chunk.map(([trial]) => trial)
      for (const [n, equalTrials] of chunk.entries()) {
        this.known.add(equalTrials[0], found[n])
        for (const trial of equalTrials) this.results.set(trial, found[n])
      }
    }
  }

  /** Advances the work as far as its results are known. Undefined if it has ended. */
  private firstOpenBatch(work: Experiment<unknown>): readonly Trial[] | undefined {
    let delivered = 0
    for (let step = work.next([]); !step.done; ) {
      const results = step.value.flatMap((trial) => this.resultOf(trial) ?? [])
      if (results.length < step.value.length || delivered >= KNOWN_BETWEEN_PAUSES) return step.value
      delivered += results.length
      step = work.next(results)
    }
    return undefined
  }

  private resultOf(trial: Trial): TrialResult | undefined {
    const result = this.results.get(trial) ?? this.known.get(trial)
    if (result) this.results.set(trial, result)
    return result
  }
}
