// Runs two systems in the same cases of one situation. These are the first cases of its table, so a link can draw each.
//
// Most changes have no effect at all in most situations, which a few cases show. Only a difference gets more of them.

import type { Experiment } from '../../../base/runs/trial.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { variantAlone } from '../../../base/scenario/variantWorld.ts'
import type { RepeatedRun } from '../../results/analysis.ts'
import type { LabModel } from '../../results/labModel.ts'
import type { CasePair } from '../../results/outcomes/beyondChance.ts'
import { areResultsEqual, pairCases } from '../../results/outcomes/beyondChance.ts'
import { findLargeChange, isMark, isSeriousHarm, judge } from '../../results/outcomes/judge.ts'
import type { Situation } from '../../results/remedy.ts'
import type { Case } from '../../trials/cases.ts'
import { Cases } from '../../trials/cases.ts'
import { listSharedCases } from '../../trials/sharedCases.ts'

/** `index` is that of the case in the table of the situation. */
export type PairedCase = { readonly index: number; readonly readings: CasePair }

/** A stage has as many cases as its events allow for one system, within these bounds. */
type Stage = { readonly events: number; readonly least: number; readonly most: number }
const SCREENING: Stage = { events: 12_000, least: 2, most: 12 }
const USUAL: Stage = { events: 0, least: 8, most: 8 }
const CLOSE_CALL: Stage = { events: 60_000, least: 8, most: 48 }
/** A failure in more than this share of the first cases counts as the typical result. */
const CLEAR_MAJORITY = 2 / 3

/** Returns the ids of the measures that are compared in a situation. */
export function listJudgedMeasures(scenario: Scenario, { measure, endsInError }: Situation): string[] {
  return endsInError ? [measure] : labOf(scenario).outcomes.map(({ id }) => id)
}

/** Returns the cases in which both variants of a scenario have a result. It is empty if their runs reach a limit. */
export function* runPairedCases(model: LabModel, scenario: Scenario, situation: Situation): Experiment<PairedCase[]> {
  const sides = [0, 1].map((variant) => new Cases(model, variantAlone(scenario, variant)))
  const allCases = listSharedCases(model, scenario, CLOSE_CALL.most)
  const paired: PairedCase[] = []
  let triedCount = 0
  let cost = 1

  function* runUpTo(count: number): Experiment<void> {
    const added = allCases.slice(triedCount, count)
    if (added.length === 0) return
    const results = yield added.flatMap((testCase) => sides.map((cases) => cases.trialOf(testCase)))
    cost = Math.max(cost, ...results.map(({ events }) => events))
    for (const [position, testCase] of added.entries()) {
      const index = triedCount + position
      const [before, after] = results
        .slice(2 * position, 2 * position + 2)
        .map(({ measured }): RepeatedRun[] => (measured ? [{ index, readings: measured.readings, end: measured }] : []))
      const [readings] = pairCases(scenario, before, after)
      if (readings && !(yield* isRaced(sides, testCase, readings))) paired.push({ index, readings })
    }
    triedCount += added.length
  }
  const runStage = ({ events, least, most }: Stage): Experiment<void> =>
    runUpTo(Math.min(most, Math.max(least, Math.floor(events / cost))))
  const listPairs = (): CasePair[] => paired.map(({ readings }) => readings)

  yield* runUpTo(SCREENING.least)
  if (paired.length === 0) return paired
  yield* runStage(SCREENING)
  if (areResultsEqual(scenario, listPairs())) return paired
  yield* runStage(USUAL)
  if (listJudgedMeasures(scenario, situation).some((id) => isCloseCall(scenario, id, listPairs())))
    yield* runStage(CLOSE_CALL)
  return paired
}

/** Returns whether a measure differs in some cases, but not clearly in the typical one. */
function isCloseCall(scenario: Scenario, id: string, cases: readonly CasePair[]): boolean {
  const judgment = judge(scenario, id, cases)
  const measure = labOf(scenario).measures[id]
  const differing = cases.filter(([before, after]) => findLargeChange(measure, before[id], after[id]))
  if (!isMark(judgment)) return differing.length > 0
  // A failure in a third of all runs can be the typical one of a few, and its line would then leave out the share.
  const hasSeriousHarm = differing.some((pair) => pair.some((readings) => isSeriousHarm(measure, readings[id])))
  return judgment.isOfSomeRuns || (hasSeriousHarm && differing.length <= CLEAR_MAJORITY * cases.length)
}

/** Returns whether only one system has a serious harm in a case, and has it from a rare race that both can lose. */
function* isRaced(sides: readonly Cases[], testCase: Case, readings: CasePair): Experiment<boolean> {
  if (!sides.every(({ rareRace }) => rareRace)) return false
  const { measures, outcomes } = labOf(sides[0].scenario)
  const harmedSides = sides.filter((_, side) =>
    outcomes.some(({ id }) => isSeriousHarm(measures[id], readings[side][id])),
  )
  if (harmedSides.length !== 1) return false
  const [{ measured }] = yield [{ ...harmedSides[0].trialOf(testCase), withExtras: true }]
  return Object.values(measured?.readings ?? {}).some((reading) => reading?.isRaced)
}
