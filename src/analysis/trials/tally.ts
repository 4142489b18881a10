// What the runs of one value show about one requirement. Only sums and the worst run are kept.

import type { Reading } from '../../base/core/measure.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Arrangement } from '../results/labModel.ts'
import { statusOf, type TestedStatus } from '../results/notes/untested.ts'
import type { Doubt, Requirement } from '../results/requirementTypes.ts'
import type { Case } from './cases.ts'
import { asksForEnd, excessOf, holds, isBroken } from './requirement.ts'

export type TestedRun = Case & {
  /** Undefined if the run reached a limit, or if the measure does not apply to it. */
  readonly reading: Reading | undefined
  readonly reachesLimit: boolean
  /** It ended before its outcome was known, because a longer run takes too many events. */
  readonly isCutShort: boolean
  /** It ended before this problem, for which it was heading. */
  readonly outlook?: string | undefined
  readonly doubts?: readonly Doubt[]
  readonly condition: Arrangement | undefined
  /** This run with its length, as a scenario with 1 variant. */
  scenario(): Scenario
}

/** Sums up the runs of a check for one requirement. */
export type Tally = {
  readonly runs: number
  /** The runs in which the requirement does not hold, and of these, the ones that cannot tell. */
  readonly failed: number
  readonly untested: number
  /** The runs with the scenario's own seed. They differ in the start of the faults or in the arrangement. */
  readonly starts: number
  readonly failedStarts: number
  /** Whether all runs have the cluster as it is, and no other arrangement. */
  readonly hasOneArrangement: boolean
  /** The range of the measure. `least` is above `most` if no run has a value. */
  readonly least: number
  readonly most: number
  /** The values of the runs that were chosen before any result was known. */
  readonly sample: readonly number[]
  readonly worst: TestedRun
}

/** A run that was cut short fails only if what it has shown so far already does. */
function statusIn(requirement: Requirement, run: TestedRun): TestedStatus {
  const { reading, reachesLimit, isCutShort, outlook, doubts = [] } = run
  if (!reading) return asksForEnd(requirement) && !reachesLimit ? 'holds' : 'not tested'
  if (doubts.length > 0) return doubts.some(({ effect }) => effect === 'fails') ? 'fails' : 'not tested'
  if (!isCutShort && !outlook) return holds(requirement, reading) ? 'holds' : 'fails'
  return statusOf({ fails: isBroken(requirement, reading), isTested: false })
}

export const statusOfTally = ({ failed, untested }: Tally): TestedStatus =>
  statusOf({ fails: failed > untested, isTested: untested === 0 })

/** The same runs, of a scenario whose faults have no effect. Only a failure says something then. */
export const asUntested = (tally: Tally): Tally =>
  statusOfTally(tally) === 'fails' ? tally : { ...tally, failed: tally.runs, untested: tally.runs }

export function tallyOf(requirement: Requirement, run: TestedRun, isStart: boolean, isSample: boolean): Tally {
  // If a wait only has to end, its length would only lead to a search for the worst run.
  const value = asksForEnd(requirement) ? undefined : run.reading?.value
  const status = statusIn(requirement, run)
  const failed = Number(status !== 'holds')
  return {
    runs: 1,
    failed,
    untested: Number(status === 'not tested'),
    starts: Number(isStart),
    failedStarts: Number(isStart && status === 'fails'),
    hasOneArrangement: run.arrangement === 0,
    least: value ?? Infinity,
    most: value ?? -Infinity,
    sample: isSample && value !== undefined ? [value] : [],
    worst: run,
  }
}

/** Of equally bad runs, that of `a` stays the worst. */
export function merged(requirement: Requirement, a: Tally, b: Tally): Tally {
  const excess = ({ worst: { reading } }: Tally): number => (reading ? excessOf(requirement, reading.value) : -Infinity)
  const [rankOfA, rankOfB] = [a, b].map((each) => ['holds', 'not tested', 'fails'].indexOf(statusOfTally(each)))
  const isWorse = rankOfA === rankOfB ? excess(b) > excess(a) : rankOfB > rankOfA
  return {
    runs: a.runs + b.runs,
    failed: a.failed + b.failed,
    untested: a.untested + b.untested,
    starts: a.starts + b.starts,
    failedStarts: a.failedStarts + b.failedStarts,
    hasOneArrangement: a.hasOneArrangement && b.hasOneArrangement,
    least: Math.min(a.least, b.least),
    most: Math.max(a.most, b.most),
    sample: b.sample.length > 0 ? [...a.sample, ...b.sample] : a.sample,
    worst: isWorse ? b.worst : a.worst,
  }
}
