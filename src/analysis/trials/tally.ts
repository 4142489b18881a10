// What the runs of one value show about one requirement. Only sums and the worst run are kept.

import type { Reading } from '../../base/core/measure.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Arrangement } from '../results/labModel.ts'
import type { Case } from './cases.ts'
import type { Requirement } from './requirement.ts'
import { excessOf, holds } from './requirement.ts'

export type TestedRun = Case & {
  /** Undefined if the run reached a limit, or if the measure does not apply to it. */
  readonly reading: Reading | undefined
  readonly reachesLimit: boolean
  readonly condition: Arrangement | undefined
  /** This run with its length, as a scenario with 1 variant. */
  scenario(): Scenario
}

export type Tally = {
  readonly runs: number
  readonly failed: number
  /** Of these, the runs with the scenario's own seed. They differ in the start of the faults or in the arrangement. */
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

export function tallyOf(requirement: Requirement, run: TestedRun, isStart: boolean, isSample: boolean): Tally {
  const value = run.reading?.value
  const failed = Number(!holds(requirement, run.reading))
  return {
    runs: 1,
    failed,
    starts: Number(isStart),
    failedStarts: isStart ? failed : 0,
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
  const isWorse = a.failed > 0 === b.failed > 0 ? excess(b) > excess(a) : b.failed > 0
  return {
    runs: a.runs + b.runs,
    failed: a.failed + b.failed,
    starts: a.starts + b.starts,
    failedStarts: a.failedStarts + b.failedStarts,
    hasOneArrangement: a.hasOneArrangement && b.hasOneArrangement,
    least: Math.min(a.least, b.least),
    most: Math.max(a.most, b.most),
    sample: b.sample.length > 0 ? [...a.sample, ...b.sample] : a.sample,
    worst: isWorse ? b.worst : a.worst,
  }
}
