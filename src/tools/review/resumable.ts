import type { Experiment, Trial, TrialResult } from '../../base/runs/trial.ts'

/**
 * An experiment that runs once, however many callers need it. Each call continues at the batch that the experiment is
 * waiting for, and returns its result. A caller can be dropped at any time, and several can wait for the same batch.
 */
export function resumable<Result>(start: () => Experiment<Result>): () => Experiment<Result> {
  let experiment: Experiment<Result> | undefined
  let step: IteratorResult<readonly Trial[], Result> | undefined
  return function* () {
    experiment ??= start()
    step ??= experiment.next([])
    while (!step.done) {
      const batch: readonly Trial[] = step.value
      const results: readonly TrialResult[] = yield batch
      // Another caller may have delivered this batch meanwhile.
      if (step.value === batch) step = experiment.next(results)
    }
    return step.value
  }
}
