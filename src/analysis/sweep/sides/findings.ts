// What a sweep of both sides knows besides its ranges. These are only facts: the folder `answer` puts them into words.

import type { Timer } from '../../../base/core/timers.ts'
import { type Experiment, together } from '../../../base/runs/trial.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { Cases } from '../../trials/cases.ts'
import { CaseCheck, runJobs } from '../../trials/check.ts'
import { statusOfTally, type TestedRun } from '../../trials/tally.ts'
import type { SweepLine } from '../findRanges.ts'
import type { SweepPoint } from '../points.ts'
import type { SweepQuestion } from '../question.ts'
import { type Conflict, findConflict } from './conflict.ts'
import { findEarlierLimit } from './earlierLimit.ts'
import { type DelayBound, findDelayBound } from './longestDelay.ts'
import { DELAY, FAILURE, inDelay, inRelatedFailure, tradeOffIn } from './sides.ts'
import type { EarlierLimit, Sides } from './tradeOff.ts'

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
  /** A run with a rare timing that no value rules out. It has not decided the range. `at` is its value in ms. */
  readonly rareRace: { readonly at: number; readonly run: TestedRun } | undefined
  /** A similar failure that misses the limit with the suggested value, and the timer that decides it. */
  readonly relatedFailure: { readonly timer: Timer; readonly run: TestedRun } | undefined
  /** For the delivery timeout: the tested records per second, a higher rate, and whether the suggested value outlasts the delay with that. */
  readonly busier: { readonly rate: number; readonly higherRate: number; readonly holds: boolean } | undefined
  /** Another timeout that keeps the suggested value, or else the user's, from outlasting a longer delay. */
  readonly earlierLimit: EarlierLimit | undefined
  /** If each value that outlasts the delay misses the limit: where the time goes, and what else helps. */
  readonly conflict: Conflict | undefined
}

/** What only backs a remark is run in up to this many cases, within these events. */
const REMARK_SAMPLE = [20, 60_000] as const
const BUSIER_FACTOR = 10

/**
 * `line` is the finished search of a variant that has the timeout. `suggestedMs` has passed its full test. `compromiseMs` is
 * the best value if none is safe.
 */
export function* findSides(
  question: SweepQuestion,
  sides: Sides,
  line: SweepLine,
  suggestedMs: number | undefined,
  compromiseMs: number | undefined,
): Experiment<SidesFindings> {
  const { isFailureEndless } = line
  const suggestedPoint = line.entries.find(([at]) => at === suggestedMs)?.[1]
  const systemWith = (at: number): Scenario => question.axes[0].input.set(line.variant, [0], at)

  function* findValue(at: number | undefined, point: SweepPoint | undefined): Experiment<ValueFindings | undefined> {
    const check = point?.checks[FAILURE]?.[0]
    if (!at || !check) return undefined
    const hasLength = sides.length !== undefined
    const delayBound = hasLength ? yield* findDelayBound(question.model, systemWith(at), sides, at) : undefined
    return { at, worstWait: check.tallyOf(FAILURE).worst, delayBound }
  }

  function* explainHarm(findings: ValueFindings | undefined): Experiment<EarlierLimit | undefined> {
    if (!findings?.delayBound) return undefined
    const { harmful, harmfulRun } = findings.delayBound
    return yield* findEarlierLimit(question.model, systemWith(findings.at), sides, harmful, harmfulRun)
  }

  const [suggested, own] = yield* together([
    findValue(suggestedMs, suggestedPoint),
    findValue(line.ownPosition, line.own),
  ])
  const meetsLimit = suggested && sides.limit !== undefined && !isFailureEndless
  return {
    suggested,
    own,
    isFailureEndless,
    rareRace: rareRaceOf(line),
    relatedFailure: meetsLimit ? yield* findRelatedFailure(question, sides, systemWith(suggested.at)) : undefined,
    busier: suggested && (yield* tryBusierProducer(question, sides, systemWith(suggested.at))),
    earlierLimit: yield* explainHarm(suggested ?? own),
    conflict: compromiseMs === undefined ? undefined : yield* findConflict(question, sides, line, compromiseMs),
  }
}

/** Returns the race with the longest wait. One with a safe value comes first, because a reader could choose that value. */
function rareRaceOf(line: SweepLine): SidesFindings['rareRace'] {
  const races: NonNullable<SidesFindings['rareRace']>[] = []
  for (const [at, { checks }] of line.entries) {
    const run = checks[FAILURE]?.[0].rareRaceOf(FAILURE)
    if (run) races.push({ at, run })
  }
  races.sort((a, b) => (b.run.reading?.value ?? 0) - (a.run.reading?.value ?? 0))
  const safe = line.spansOf()
  return races.find(({ at }) => safe.some(({ from, to }) => from <= at && at <= to)) ?? races.at(0)
}

/** Undefined if the lab declares no related failure, if that meets the limit in `system`, or if its wait has no end. */
function* findRelatedFailure(
  { model, requirements }: SweepQuestion,
  sides: Sides,
  system: Scenario,
): Experiment<SidesFindings['relatedFailure']> {
  const timerId = tradeOffIn(system, sides).related?.timer
  const timer = model.timers?.(system, 0).find(({ id, input, absence }) => id === timerId && input && !absence)
  if (!timer) return undefined
  const check = new CaseCheck(new Cases(model, inRelatedFailure(system, sides)), [requirements[FAILURE]], {
    isVerdict: false,
  })
  yield* runJobs(check.first())
  yield* runJobs(check.sample(...REMARK_SAMPLE))
  const tally = check.tallyOf(0)
  const missesLimit = statusOfTally(tally) === 'fails' && !tally.worst.reading?.atLeast
  return missesLimit ? { timer, run: tally.worst } : undefined
}

/**
 * A busy producer has a queue of requests, so its oldest record has used up more of the delivery timeout when an outage
 * begins. Its buffer also fills sooner. Undefined for another timeout, or if the system has no record rate.
 */
function* tryBusierProducer(
  { model, requirements }: SweepQuestion,
  sides: Sides,
  system: Scenario,
): Experiment<SidesFindings['busier']> {
  const rateInput = inputOf(system, 'rate')
  if (sides.timer.id !== 'delivery' || !rateInput || sides.length === 0) return undefined
  const rate = Number(rateInput.get(system, 0))
  const higherRate = Math.min(BUSIER_FACTOR * rate, limits.recordsPerSecond)
  const busier = inDelay(rateInput.set(system, [0], higherRate), sides)
  const check = new CaseCheck(new Cases(model, busier), [requirements[DELAY]], { isVerdict: false })
  yield* runJobs(check.first())
  yield* runJobs(check.sample(...REMARK_SAMPLE))
  return { rate, higherRate, holds: check.tallyOf(0).failed === 0 }
}
