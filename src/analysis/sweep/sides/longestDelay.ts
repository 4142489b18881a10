// Finds the longest delay that a timeout outlasts.
//
// It is shorter than the timeout, and depends on when the delay starts. A session of 45 s runs from the last heartbeat. With
// one every 3 s, a pause that starts just before the next has only 42 s. So each length is tried at many starts.

import type { Experiment } from '../../../base/runs/trial.ts'
import { MAX_DELAY_MS } from '../../../base/scenario/declared/optional.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { LabModel } from '../../results/labModel.ts'
import { type Case, Cases } from '../../trials/cases.ts'
import { CaseCheck, ROUND_VALUE_STARTS, runJobs } from '../../trials/check.ts'
import { requireAbsence } from '../../trials/requirement.ts'
import { ceilToStep, floorToStep, roundValueBetween } from '../../trials/round.ts'
import { statusOfTally, type TestedRun } from '../../trials/tally.ts'
import { SAMPLE } from '../findRanges.ts'
import { inDelay } from './sides.ts'
import { hasUsualDelay } from './situationWords.ts'
import type { Sides } from './tradeOff.ts'

/** The longest harmless delay and the shortest harmful one, as round values in ms. `outlasted` is undefined if even a system without a delay has the harm. */
export type DelayBound = {
  readonly outlasted: number | undefined
  readonly harmful: number
  readonly harmfulRun: TestedRun
}

/** The starts within a period of the lab's timers, and the seeds, with which each length is tried first. */
const [STARTS, SEEDS] = [12, 6]
/** No delay is tried that is longer than this multiple of the timeout. */
const MAX_FACTOR = 2

/**
 * `system` has 1 variant, whose timeout is `timeout` ms. With `shouldVerify`, the outlasted length gets the full test.
 * Undefined if no length does harm, or if the runs cannot tell.
 */
export function* findDelayBound(
  model: LabModel,
  system: Scenario,
  sides: Sides,
  timeout: number,
  { shouldVerify = true } = {},
): Experiment<DelayBound | undefined> {
  let harmful = Math.min(ceilToStep(MAX_FACTOR * timeout), MAX_DELAY_MS)
  const first = yield* findHarmfulRun(model, system, sides, harmful)
  if (!first) return undefined
  let worst = first
  /** If a length does harm, it becomes the shortest harmful one. */
  function* findHarm(length: number, isFull = false): Experiment<boolean> {
    const run = yield* findHarmfulRun(model, system, sides, length, [worst], isFull)
    if (run) [worst, harmful] = [run, length]
    return run !== undefined
  }
  // The lengths without harm so far, the longest first. If the full test finds harm after all, the next one takes over.
  const outlasted = (yield* findHarm(0)) ? [] : [0]
  while (outlasted.length > 0) {
    const middle = roundValueBetween(outlasted[0], harmful)
    if (middle !== undefined) {
      if (!(yield* findHarm(middle))) outlasted.unshift(middle)
    } else if (shouldVerify && (yield* findHarm(outlasted[0], true))) outlasted.shift()
    else break
  }
  // As in a safe range, runs that pass do not show that the lab's usual delay may be as long as the timeout.
  const mostMs = hasUsualDelay(sides) ? floorToStep(timeout - 1) : Infinity
  return { outlasted: outlasted.length > 0 ? Math.min(outlasted[0], mostMs) : undefined, harmful, harmfulRun: worst }
}

/** A run in which a delay of `length` ms does harm, if one is found. `hints` are the cases that did with another length. */
export function* findHarmfulRun(
  model: LabModel,
  system: Scenario,
  sides: Sides,
  length: number,
  hints: readonly Case[] = [],
  isFull = false,
): Experiment<TestedRun | undefined> {
  const check = new CaseCheck(
    new Cases(model, inDelay(system, sides, length)),
    [requireAbsence(system, sides.tradeOff.delay.measure)],
    { isVerdict: false },
  )
  const fails = (): boolean => statusOfTally(check.tallyOf(0)) === 'fails'
  yield* runJobs([...check.first(), ...check.repeat(hints)])
  if (!fails())
    yield* runJobs([...check.starts(Math.ceil(check.cases.period / STARTS)), ...check.sample(SEEDS, SAMPLE[1])])
  if (!fails() && isFull) yield* check.testFully(hints, { mostStarts: ROUND_VALUE_STARTS })
  return fails() ? check.tallyOf(0).worst : undefined
}
