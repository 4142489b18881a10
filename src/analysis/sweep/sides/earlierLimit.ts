// Finds out whether another timeout ends a delay before the chosen one can. Times are in ms.
//
// For example, a producer that has lost all its brokers drops its metadata, so send() fails after max.block.ms. Then no
// delivery timeout gets the records through an outage of 90 s. The run that shows it is the same one with a longer max.block.ms.

import type { Experiment } from '../../../base/runs/trial.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { LabModel } from '../../results/labModel.ts'
import { MARGIN, ROUND_TIMES } from '../../results/remedy.ts'
import type { Case } from '../../trials/cases.ts'
import { ceilToStep } from '../../trials/round.ts'
import { harmfulRunOf } from './longestDelay.ts'
import type { Sides } from './tradeOff.ts'

/** A delay of `delay` does harm with the present value of `input`, but not with `enough`. */
export type EarlierLimit = { readonly input: Input; readonly delay: number; readonly enough: number }

/** `harmfulCase` is a run of `system` in which a delay of `delayMs` does harm. Undefined if the lab's other timer does not explain that. */
export function* findEarlierLimit(
  model: LabModel,
  system: Scenario,
  sides: Sides,
  delayMs: number,
  harmfulCase: Case,
): Experiment<EarlierLimit | undefined> {
  const timerId = sides.tradeOff.delay.alsoLimitedBy
  const timer = model.timers?.(system, 0).find(({ id, absence }) => id === timerId && !absence)
  const input = timer?.input ? inputOf(system, timer.input) : undefined
  if (!input) return undefined

  const leastMs = MARGIN * delayMs
  const enough = ROUND_TIMES.find((time) => time >= leastMs) ?? ceilToStep(leastMs)
  if (Number(input.get(system, 0)) >= enough) return undefined
  const harmfulRun = yield* harmfulRunOf(model, input.set(system, [0], enough), sides, delayMs, [harmfulCase])
  return harmfulRun ? undefined : { input, delay: delayMs, enough }
}
