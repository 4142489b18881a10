// Finds changes from a single run of the first failures that miss a requirement, so that the user has something to work with in seconds.
// They can be incomplete, or harm another failure. The real search (search.ts) takes nothing from here.

import { stepsOf } from '../../analysis/advice/requirements/valueSearch.ts'
import type { ValueChange } from '../../analysis/results/applied.ts'
import type { LabModel } from '../../analysis/results/labModel.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { ReviewSearch } from './corrections.ts'
import { labReviewOf } from './failures.ts'
import type { FailureTest } from './failureTest.ts'

/** Empty if no first run fails. `system` has 1 variant, and its locks. `tests` are today's. */
export function* firstDraftOf(
  model: LabModel,
  system: Scenario,
  tests: readonly FailureTest[],
): Experiment<ValueChange[]> {
  const likely = tests.filter(({ failure }) => labReviewOf(system).likelyIds.includes(failure.id))
  // Try the failures that usually miss a requirement, and then all failures.
  for (const some of [likely, tests]) {
    const ran = yield* together(some.map((test) => test.runFirst()))
    const failing = ran.filter((test) => test.statusFor() === 'fails')
    if (failing.length === 0) continue
    const search = new ReviewSearch(model, system, failing)
    search.probes.learnFrom(failing)
    yield* search.run(search.probes.failingIn(failing))
    return stepsOf(search.chosen)
  }
  return []
}
