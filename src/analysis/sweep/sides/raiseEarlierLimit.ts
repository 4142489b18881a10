// Raises another timeout for a sweep of both sides, if no value of the chosen one could outlast the delay without that.
// The answer then names both settings. `verify` does not do this, because it tests the user's values as they are.

import type { Experiment } from '../../../base/runs/trial.ts'
import type { SweepQuestion, SweptVariant } from '../question.ts'
import { findEarlierLimit, findTooShortTimeout } from './earlierLimit.ts'
import { findHarmfulRun } from './longestDelay.ts'

/** Returns the variant with the other timeout raised, or as it is if the runs show no need. */
export function* raiseEarlierLimit(
  { model, sides, axes }: SweepQuestion,
  variant: SweptVariant,
): Experiment<SweptVariant> {
  if (!sides?.length || !findTooShortTimeout(model, variant.scenario, sides, sides.length)) return variant
  const [{ input, to: longestMs }] = axes
  const patient = input.set(variant.scenario, [0], longestMs)
  const harmfulRun = yield* findHarmfulRun(model, patient, sides, sides.length, [], true)
  if (!harmfulRun) return variant

  const raised = yield* findEarlierLimit(model, patient, sides, sides.length, harmfulRun)
  if (!raised) return variant
  return { ...variant, raised, scenario: raised.input.set(variant.scenario, [0], raised.enough) }
}
