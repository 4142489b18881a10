// The user is choosing a timeout that must outlast a passing delay. This file finds out whether another timeout expires
// first, so that no value of the chosen one can help. That other timeout is the "earlier limit".
//
// For example, a producer that has lost all its brokers drops its metadata, so send() blocks until max.block.ms expires.
// With max.block.ms at 60 s, no delivery timeout gets the records through an outage of 90 s. To prove that, the failing
// run is repeated with a longer max.block.ms. If the harm is then gone, max.block.ms was the cause.

import type { Experiment } from '../../../base/runs/trial.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { LabModel } from '../../results/labModel.ts'
import { MARGIN, ROUND_TIMES } from '../../results/remedy.ts'
import type { Case } from '../../trials/cases.ts'
import { ceilToStep, floorToStep } from '../../trials/round.ts'
import { findHarmfulRun } from './longestDelay.ts'
import type { EarlierLimit, Sides } from './tradeOff.ts'

/**
 * Returns the other timeout that explains why a delay of `delayMs` does harm, with a value that is long enough. Returns
 * undefined if there is none. `system` is a scenario with one variant, and `harmfulCase` is a timing that has the harm.
 */
export function* findEarlierLimit(
  model: LabModel,
  system: Scenario,
  sides: Sides,
  delayMs: number,
  harmfulCase: Case,
): Experiment<EarlierLimit | undefined> {
  const otherTimeout = findTooShortTimeout(model, system, sides, delayMs)
  if (!otherTimeout) return undefined

  const enoughMs = chooseLongerValue(delayMs, sides.limit)
  const raisedSystem = otherTimeout.set(system, [0], enoughMs)
  const stillHarmfulRun = yield* findHarmfulRun(model, raisedSystem, sides, delayMs, [harmfulCase])
  if (stillHarmfulRun) return undefined
  return { input: otherTimeout, delay: delayMs, enough: enoughMs }
}

/** Returns the other timeout that the lab names, if `system` has it and its value has no margin above the delay. */
export function findTooShortTimeout(
  model: LabModel,
  system: Scenario,
  sides: Sides,
  delayMs: number,
): Input | undefined {
  const otherTimerId = sides.tradeOff.delay.alsoLimitedBy
  const timers = model.timers?.(system, 0) ?? []
  // A timer has an `absence` if this variant lacks it. Its `input` is the setting that decides its length.
  const otherTimer = timers.find((timer) => timer.id === otherTimerId && !timer.absence)
  if (!otherTimer?.input) return undefined

  const otherTimeout = inputOf(system, otherTimer.input)
  if (!otherTimeout) return undefined
  const currentMs = Number(otherTimeout.get(system, 0))
  return currentMs < chooseLongerValue(delayMs, sides.limit) ? otherTimeout : undefined
}

/**
 * Returns a round value in ms with a margin above the delay, such as 120 s for 90 s. A longer timeout also postpones the
 * error after a real failure, so the value goes at most halfway to the user's limit for that wait.
 */
function chooseLongerValue(delayMs: number, limitMs = Infinity): number {
  const withMarginMs = MARGIN * delayMs
  const roundMs = ROUND_TIMES.find((timeMs) => timeMs >= withMarginMs) ?? ceilToStep(withMarginMs)
  const halfwayToLimitMs = (delayMs + limitMs) / 2
  // If the limit is not above the delay, no value can meet both, so the limit is ignored.
  const isTooCloseToLimit = delayMs < halfwayToLimitMs && halfwayToLimitMs < roundMs
  return isTooCloseToLimit ? floorToStep(halfwayToLimitMs) : roundMs
}
