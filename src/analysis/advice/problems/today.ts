// The runs in which What to set looks for problems. Unlike the run on the screen, each lasts until its outcome is known.

import type { Experiment, Measurement } from '../../../base/runs/trial.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { JudgedLine } from '../../answer/lines.ts'
import { CASES_BY_STAGE } from '../../answer/situationRuns.ts'
import type { LabModel } from '../../results/labModel.ts'
import { type Case, Cases, isSameCase } from '../../trials/cases.ts'
import { addsFailure, type OptionTest } from '../findValue.ts'
import { judgeChange, listTableCases } from '../judgeChange.ts'
import type { TriedChange } from '../remedies/triedChange.ts'

export type TodaysRun = Measurement & { readonly where: Case }

export type TodaysRuns = {
  readonly cases: Cases
  /** The cases in which a change is judged. The first is the scenario as it is. */
  readonly tried: readonly Case[]
  readonly example: Case | undefined
  /** How many of those each stage of the judge has. */
  readonly stages: readonly number[]
  /** The runs of the first stage, without any that reach a limit. */
  readonly runs: readonly TodaysRun[]
  /** A run takes so many events that further tests use fewer cases. */
  readonly isLarge: boolean
}

const LARGE_RUN_EVENTS = 15_000
/** A problem that only some runs have needs more cases from the start. Runs up to this size can afford them. */
const SMALL_RUN_EVENTS = 2000

/** `scenario` has one variant. `example` is a case with a problem that only some have, and becomes the second. */
export function* runToday(model: LabModel, scenario: Scenario, example?: Case): Experiment<TodaysRuns> {
  const cases = new Cases(model, scenario)
  const [first, ...others] = listTableCases(cases)
  const tried = example
    ? [first, example, ...others.filter((other) => !isSameCase(other, example))]
    : [first, ...others]
  const [{ events }] = yield [cases.trialOf(first)]
  const stages = example && events <= SMALL_RUN_EVENTS ? CASES_BY_STAGE.slice(1) : CASES_BY_STAGE
  const results = yield tried.slice(0, stages[0]).map((where) => cases.trialOf(where))
  const runs: TodaysRun[] = []
  for (const [index, { measured }] of results.entries()) if (measured) runs.push({ ...measured, where: tried[index] })
  return { cases, tried, example, stages, runs, isLarge: events > LARGE_RUN_EVENTS }
}

/** Returns the lines of an option in the user's own situation. There are none if a run reaches a limit. */
export function* judgeOption(
  { cases, tried, stages }: TodaysRuns,
  { scenario }: TriedChange,
  askedIds: readonly string[] = [],
): Experiment<JudgedLine[]> {
  return (yield* judgeChange(cases, scenario, { tried, stages, askedIds })) ?? []
}

/** Returns a test that an option can be run in the user's own situation, and adds no failure there unless it `mayFail`. */
export const addsNoFailure = (today: TodaysRuns, mayFail = false): OptionTest<TriedChange> =>
  function* (option) {
    const lines = yield* judgeOption(today, option)
    return lines.length > 0 && (mayFail || !lines.some(addsFailure))
  }
