// Finds the first value of a remedy with which a problem is gone completely.
//
// For example, records fail during a pause of 20 s, and the remedy is a longer delivery timeout. Each option is first
// screened in one run with a margin, that is, with a pause of 25 s. An option that passes must then work with many
// seeds and fault times.

import type { Measure, Reading } from '../../../base/core/measure.ts'
import type { Experiment, Measurement } from '../../../base/runs/trial.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { rankEnding } from '../../results/compare.ts'
import { isProblem } from '../../results/measures.ts'
import { MARGIN, type Remedy } from '../../results/remedy.ts'
import type { Case } from '../../trials/cases.ts'
import { passes } from '../../trials/check.ts'
import { faultsOf } from '../../trials/faults.ts'
import { holds, requireAbsence } from '../../trials/requirement.ts'
import { findValue, keepsHealthy } from '../findValue.ts'
import { isRaised, type TriedChange } from '../remedies/triedChange.ts'
import { type ConfirmedChange, REPEATED_COUNT } from './confirm.ts'
import { describeVerification, withMargin } from './margin.ts'
import { addsNoFailure, judgeOption, type TodaysRuns } from './today.ts'

/** The id of a measure, and a case in which it shows a problem. */
type FoundProblem = { readonly id: string; readonly where: Case }

const CONFIRMING_CASES = 24

/** Returns the first option with which a problem is gone in all tested cases, with and without the margin. */
export function* findAvoidingOption(
  today: TodaysRuns,
  remedy: Remedy,
  listOptions: () => TriedChange[],
): Experiment<ConfirmedChange | undefined> {
  const { model, scenario } = today.cases
  const problem = findProblemToAvoid(today, remedy)
  if (!problem) return undefined
  const { id: problemId, where } = problem
  // This is the requirement that the problem does not occur, such as "no records fail".
  const absence = requireAbsence(scenario, problemId)

  /** The quick test: returns whether the problem is gone in the one case that showed it, with the margin. */
  function* screens(option: TriedChange): Experiment<boolean> {
    const [{ measured }] = yield [today.cases.trialOf(where, withMargin(option.scenario))]
    const readings = measured?.readings ?? {}
    // A record that is still pending has not failed yet, so the absence of the problem is not enough. The exception is
    // a remedy with `mayFail`, which is meant to fail a write that would otherwise be lost.
    const harmfulIds = Object.keys(readings).filter((id) => !labOf(scenario).measures[id]?.isHarmless)
    const endsWell = remedy.mayFail || !harmfulIds.some((id) => failsOrStaysOpen(readings[id]))
    return endsWell && holds(absence, readings[problemId])
  }

  // A rare timing that defeats one value often defeats the next, and then saves its other runs.
  const failedCases: Case[] = []

  /** The thorough test: returns whether the problem is gone in many cases. */
  function* confirms(option: TriedChange): Experiment<boolean> {
    for (const harder of listHarderScenarios(option)) {
      const passesWithMargin = yield* passes(model, harder, [absence], CONFIRMING_CASES, failedCases)
      if (!passesWithMargin) return false
    }
    // `full` stands for all cases of the `verify` command, which take too long if each run is large.
    return yield* passes(model, option.scenario, [absence], today.isLarge ? CONFIRMING_CASES : 'full', failedCases)
  }

  const options = listOptions()
  if (options.length > 2 && !remedy.mayFail) {
    // If the largest change does not help, the others are not tried.
    const doesLargestHelp = yield* screens(options[options.length - 1])
    if (!doesLargestHelp) return undefined
  }
  const tests = [screens, addsNoFailure(today, remedy.mayFail), keepsHealthy(model, scenario), confirms]
  const option = yield* findValue(options, tests)
  if (!option) return undefined
  const lines = yield* judgeOption(today, option)
  return { ...option, remedy, lines, measure: problemId, verified: describeVerification(scenario) }
}

/** Returns the first of the problems that a remedy is for, among those that the unchanged variant has in any case. */
function findProblemToAvoid({ cases, runs }: TodaysRuns, remedy: Remedy): FoundProblem | undefined {
  const { measures } = labOf(cases.scenario)
  const ids = (remedy.avoids ?? []).filter((id) => id in measures)
  for (const id of ids) {
    for (const run of runs) {
      const occurs = showsProblem(measures[id], run.readings[id], remedy)
      if (occurs && !isHarmlessAndOver(cases.scenario, id, run)) return { id, where: run.where }
    }
  }
  return undefined
}

/**
 * Returns whether a reading is something to avoid. A wait is only that if it fails or does not end, however long it is.
 */
function showsProblem(measure: Measure, reading: Reading | undefined, remedy: Remedy): boolean {
  if (measure.unit === 'ms') return failsOrStaysOpen(reading)
  if (isProblem(measure, reading)) return true
  // Some remedies are also for a count that is no problem in itself, such as the rebalances of a deployment.
  return remedy.avoidsOrdinary === true && isRepeated(reading)
}

/** Returns whether a measure counts only a few harmless expiries, in a run that has a fault and settles after it. */
function isHarmlessAndOver(scenario: Scenario, id: string, { readings, isSettled }: Measurement): boolean {
  if (!labOf(scenario).measures[id].isHarmless) return false
  const hasFault = faultsOf(scenario).length > 0
  return hasFault && isSettled && !isRepeated(readings[id])
}

/** Returns whether a wait ends in an error, or still goes on when its run ends. A success has the rank 0. */
const failsOrStaysOpen = (reading: Reading | undefined): boolean => rankEnding(reading) > 0
const isRepeated = (reading: Reading | undefined): boolean => (reading?.value ?? 0) >= REPEATED_COUNT

/** Returns the scenarios in which an option must also work. */
function listHarderScenarios({ scenario, settings }: TriedChange): Scenario[] {
  const harderScenarios = [withMargin(scenario)]
  // A longer fault does not always make the wait longer, so it may not test the timeout at all. A raised timeout must
  // therefore also work if it is divided by the margin: 60 s is only offered if 48 s works too.
  const [setting] = settings
  const isLongerTimeout = setting.input.bounds?.unit === 'ms' && isRaised(setting)
  if (isLongerTimeout) harderScenarios.push(setting.input.set(scenario, [0], Math.round(Number(setting.to) / MARGIN)))
  return harderScenarios
}
