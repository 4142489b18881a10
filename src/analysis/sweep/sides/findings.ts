// What a sweep of both sides knows besides its ranges. These are only facts: the folder `answer` puts them into words.

import type { Timer } from '../../../base/core/timers.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import type { TestedRun } from '../../trials/tally.ts'
import type { PointFinding } from '../points.ts'
import type { Question, SweptVariant } from '../question.ts'
import { type DelayBound, delayBoundOf } from './longestDelay.ts'
import { FAILURE } from './sides.ts'

/** What one value of the timeout does on both sides. */
export type ValueFindings = {
  /** The value in ms. */
  readonly at: number
  /** The run with the longest wait after the failure. */
  readonly worstWait: TestedRun
  /** The longest delay that the value outlasts. Undefined if the delay has no length, or if the runs cannot tell. */
  readonly delayBound: DelayBound | undefined
}

export type SidesFindings = {
  /** A round value inside a safe range of this variant, which has passed the full test. */
  readonly suggested: ValueFindings | undefined
  /** The user's own value. Undefined if Kafka rejects it. */
  readonly own: ValueFindings | undefined
  /** No value ends the failure in this system, as with a single consumer. The safe ranges then follow from the delay alone. */
  readonly isFailureEndless: boolean
  /** Elections or jitter decide the ends of the safe range, so an end can fail in about 2% of the runs. */
  readonly hasChanceAtEnds: boolean
  /** A run with a rare timing that no value rules out. It has not decided the range. `at` is its value in ms. */
  readonly rareRace: { readonly at: number; readonly run: TestedRun } | undefined
  /** A similar failure that misses the limit with the suggested value, and the timer that decides it. */
  readonly relatedFailure: { readonly timer: Timer; readonly run: TestedRun } | undefined
}

/** Undefined if the question is not about both sides, or if the variant lacks the timeout. `suggested` is in ms. */
export function* findSides(
  { model, sides, axes }: Question,
  variant: SweptVariant & {
    hasInput: boolean
    own: PointFinding | undefined
    ownPosition: number | undefined
    values: readonly (PointFinding & { at: number })[]
  },
  suggested: number | undefined,
): Experiment<SidesFindings | undefined> {
  if (!sides || !variant.hasInput) return undefined
  const found: (ValueFindings | undefined)[] = []
  const ofSuggested = variant.values.find(({ at }) => at === suggested)
  for (const { at, tallies = [] } of [{ ...ofSuggested }, { ...variant.own, at: variant.ownPosition }]) {
    const system = at === undefined ? undefined : axes[0].input.set(variant.scenario, [0], at)
    const canBound = system && at && sides.length !== undefined && tallies.length > 0
    const delayBound = canBound ? yield* delayBoundOf(model, system, sides, at) : undefined
    found.push(at && tallies.length > 0 ? { at, worstWait: tallies[FAILURE].worst, delayBound } : undefined)
  }
  return {
    suggested: found[0],
    own: found[1],
    isFailureEndless: false,
    hasChanceAtEnds: false,
    rareRace: undefined,
    relatedFailure: undefined,
  }
}
