// Finds out whether another timeout ends a delay before the chosen one can. Times are in ms.
//
// For example, a producer that has lost all its brokers drops its metadata, so send() blocks until max.block.ms expires. Then no
// delivery timeout gets the records through an outage of 90 s. The run that shows it is the same one with a longer max.block.ms.

import type { Experiment } from '../../../base/runs/trial.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { LabModel } from '../../results/labModel.ts'
import { MARGIN, ROUND_TIMES } from '../../results/remedy.ts'
import type { Case } from '../../trials/cases.ts'
import { ceilToStep, floorToStep } from '../../trials/round.ts'
import { harmfulRunOf } from './longestDelay.ts'
import type { EarlierLimit, Sides } from './tradeOff.ts'

/** `harmfulCase` is a run of `system` in which a delay of `delayMs` does harm. Undefined if the lab's other timer does not explain that. */
export function* findEarlierLimit(
  model: LabModel,
  system: Scenario,
  sides: Sides,
  delayMs: number,
  harmfulCase: Case,
): Experiment<EarlierLimit | undefined> {
  const input = tooShortInputOf(model, system, sides, delayMs)
  if (!input) return undefined
  const enough = enoughFor(delayMs, sides)
  const harmfulRun = yield* harmfulRunOf(model, input.set(system, [0], enough), sides, delayMs, [harmfulCase])
  return harmfulRun ? undefined : { input, delay: delayMs, enough }
}

/** Returns the input of the lab's other timer, if `system` has that timer, and its value has no margin above the delay. */
export function tooShortInputOf(model: LabModel, system: Scenario, sides: Sides, delayMs: number): Input | undefined {
  const timerId = sides.tradeOff.delay.alsoLimitedBy
  const timer = model.timers?.(system, 0).find(({ id, absence }) => id === timerId && !absence)
  const input = timer?.input ? inputOf(system, timer.input) : undefined
  return input && Number(input.get(system, 0)) < enoughFor(delayMs, sides) ? input : undefined
}

/** Returns a round value with a margin above the delay. It stays below the user's limit, because it also delays the error. */
function enoughFor(delayMs: number, { limit = Infinity }: Sides): number {
  const leastMs = MARGIN * delayMs
  const roundMs = ROUND_TIMES.find((time) => time >= leastMs) ?? ceilToStep(leastMs)
  const halfwayMs = (delayMs + limit) / 2
  return delayMs < halfwayMs && halfwayMs < roundMs ? floorToStep(halfwayMs) : roundMs
}
