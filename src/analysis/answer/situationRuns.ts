// Runs all columns of a comparison in the same cases of one situation. These are the first cases of its own table, so a
// link can draw each of them.
//
// Most changes have a clear effect or none, which a few cases show. Only a situation that they leave open gets more.

import type { Reading } from '../../base/core/measure.ts'
import { mapReadings } from '../../base/runs/laterOutcome.ts'
import { type Experiment, type Measurement, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { variantAlone } from '../../base/scenario/variantWorld.ts'
import { withKnownEnds } from '../causes/sampleRun.ts'
import type { RepeatedRun } from '../results/analysis.ts'
import type { LabModel } from '../results/labModel.ts'
import { isInMillis } from '../results/measures.ts'
import type { CasePair } from '../results/outcomes/beyondChance.ts'
import { pairCases } from '../results/outcomes/beyondChance.ts'
import type { OutcomeJudgment } from '../results/outcomes/judge.ts'
import { countWideChangesIn, differsInTypicalRun, isMark, isUndecided, judge } from '../results/outcomes/judge.ts'
import { type Case, Cases } from '../trials/cases.ts'
import { listSharedCases } from '../trials/sharedCases.ts'
import type { Situation } from './situations.ts'

export type SituationRuns = {
  readonly situation: Situation
  /** The runs of each column, in the same cases. They are empty for a column or a situation that is not tested. */
  readonly runs: readonly (readonly RepeatedRun[])[]
  /** Judges a measure in the column at this position. Undefined if its runs cannot be compared with those of the first. */
  judgeColumn(id: string, column: number): OutcomeJudgment | undefined
  /** Returns whether the times of a measure are shown in milliseconds. */
  isExact(id: string): boolean
}

/** The events that are left for the runs of a comparison. */
export type EventBudget = { events: number }

/** The number of cases after each stage. Two cases would miss a loss that half of all runs have in one of four tries. */
export const CASES_BY_STAGE = [8, 24, 48]
/** A later stage is left out if a column would then take more events than this, so that other situations get theirs. */
const MAX_EVENTS_PER_COLUMN = 250_000
/** The last stage is run only for a lead of this many standard deviations, which twice the cases can confirm. */
const PROMISING_LEAD = 1.5

/** `variants` has the variant of each column, or undefined for a column that is not tested. The first is tested. */
export function runSituation(
  model: LabModel,
  situation: Situation,
  variants: readonly (number | undefined)[],
  budget: EventBudget,
): Experiment<SituationRuns> {
  const { scenario } = situation
  const allCases = listSharedCases(model, scenario, Math.max(...CASES_BY_STAGE))
  const columns = variants.map((variant) =>
    variant === undefined ? undefined : new Cases(model, variantAlone(scenario, variant)),
  )
  const lineIds = labOf(scenario).lines.measures.map(({ id }) => id)
  return runColumns(situation, columns, allCases, budget, { stages: CASES_BY_STAGE, askedIds: lineIds })
}

/** The number of cases after each stage, and the ids of the measures that are worth a further stage while they are open. */
export type CaseEffort = { readonly stages: readonly number[]; readonly askedIds: readonly string[] }

/** Runs each column in the first of `allCases`. */
export function* runColumns(
  situation: Situation,
  columns: readonly (Cases | undefined)[],
  allCases: readonly Case[],
  budget: EventBudget,
  { stages, askedIds }: CaseEffort,
): Experiment<SituationRuns> {
  const { scenario } = situation
  const runs = columns.map((): RepeatedRun[] => [])
  const sides = [...columns.entries()]
    .filter((entry): entry is [number, Cases] => entry[1] !== undefined)
    .map(([column, cases]) => ({ runs: runs[column], cases }))
  let triedCount = 0
  let spentEvents = 0

  function* runUpTo(count: number): Experiment<void> {
    const added = allCases.slice(triedCount, count)
    const results = yield added.flatMap((each) => sides.map(({ cases }) => cases.trialOf(each)))
    for (const [position, testCase] of added.entries()) {
      const measurements = results
        .slice(position * sides.length, (position + 1) * sides.length)
        .map(({ measured }) => measured)
      if (!measurements.every((measured) => measured !== undefined)) continue
      for (const [side, { runs: ofSide, cases }] of sides.entries()) {
        const timing = { hasHostTiming: cases.hasAssumedTiming(testCase), hasAssumedOdds: cases.hasAssumedOdds }
        ofSide.push({ ...timing, ...toRun(scenario, triedCount + position, measurements[side]) })
      }
    }
    const events = results.reduce((sum, result) => sum + result.events, 0)
    triedCount += added.length
    spentEvents += events
    budget.events -= events
  }
  const estimateEvents = (count: number): number => (count * spentEvents) / triedCount
  const canAfford = (count: number): boolean => estimateEvents(count - triedCount) <= budget.events

  if (budget.events > 0) yield* runUpTo(1)
  const [leastCount, ...laterCounts] = stages
  if (runs[0].length === 0 || !canAfford(leastCount))
    return judged(
      situation,
      runs.map(() => []),
    )
  yield* runUpTo(leastCount)
  for (const count of laterCounts) {
    const isAffordable = canAfford(count) && estimateEvents(count) <= MAX_EVENTS_PER_COLUMN * sides.length
    const isLastStage = count === laterCounts.at(-1)
    const isOpenIn = (option: readonly RepeatedRun[]): boolean =>
      isOpen(scenario, askedIds, pairCases(scenario, runs[0], option), isLastStage)
    if (!isAffordable || !sides.slice(1).some((side) => isOpenIn(side.runs))) break
    yield* runUpTo(count)
  }
  const isOpenEverywhere = sides.every((side) => side.runs.every(({ end }) => !end?.isSettled))
  // It matters whether a wait ever ends only if it does end in some runs, and following a run can take as long as the rest.
  if (!isOpenEverywhere) yield* together(sides.map((side) => followOpenRuns(side.cases, allCases, side.runs)))
  return judged(situation, runs)
}

/** Follows the first open one of some runs until no timer is left, and marks in all of them what never ends. */
function* followOpenRuns(cases: Cases, allCases: readonly Case[], runs: RepeatedRun[]): Experiment<void> {
  const open = runs.find(({ end }) => !end?.isSettled)
  if (!open) return
  const [{ measured }] = yield [{ ...cases.trialOf(allCases[open.index]), isFollowed: true }]
  const later = measured?.followed?.later
  if (!later) return
  // A total time also grows without end if its waits keep coming back. Only a wait that lasts the whole time never ends.
  const lastsThroughout = (id: string, { value }: Reading): boolean =>
    (later.readings[id]?.value ?? 0) - value >= later.until - measured.until
  const known = mapReadings(measured.readings, (reading, id) => {
    const { isEndless: _, ...open } = reading
    return labOf(cases.scenario).measures[id].isTotal && !lastsThroughout(id, reading) ? open : reading
  })
  for (const [position, run] of runs.entries()) runs[position] = withKnownEnds(run, known)
}

/** A time that adds up all its waits is only a lower bound while those go on. */
function toRun(scenario: Scenario, index: number, { readings, until, isSettled }: Measurement): RepeatedRun {
  const { measures } = labOf(scenario)
  const asLowerBound = (reading: Reading, id: string): Reading =>
    measures[id].isTotal && reading.severity !== 'none' ? { ...reading, atLeast: true } : reading
  return { index, readings: isSettled ? readings : mapReadings(readings, asLowerBound), end: { until, isSettled } }
}

function judged(situation: Situation, runs: SituationRuns['runs']): SituationRuns {
  const { scenario } = situation
  const casesByColumn = runs.map((ofColumn) => pairCases(scenario, runs[0], ofColumn))
  return {
    situation,
    runs,
    judgeColumn: (id, column) => judgeInCatalog(scenario, id, casesByColumn[column]),
    isExact: (id) => isInMillis({ scenario, readings: runs.flat().map(({ readings }) => readings) }, id),
  }
}

/**
 * A harm in a few runs can be one that both sides have, and that one of them has missed by luck. Further runs tell that
 * in the user's own situation (causes/rareHarms.ts). Here, such a harm leaves its situation undecided.
 */
const judgeInCatalog = (scenario: Scenario, id: string, cases: readonly CasePair[]): OutcomeJudgment =>
  judge(scenario, id, cases, [id])

/** Returns whether more cases could change a line. */
function isOpen(scenario: Scenario, ids: readonly string[], cases: readonly CasePair[], needsLead: boolean): boolean {
  return ids.some((id) => {
    const judgment = judgeInCatalog(scenario, id, cases)
    if (isMark(judgment)) return judgment.isOfSomeRuns && !needsLead
    if (isUndecided(scenario, id, cases)) return true
    if (labOf(scenario).lines.measures.some((line) => line.id === id && line.class === 'means')) return false
    const { better, worse } = countWideChangesIn(scenario, id, cases)
    if (needsLead) return Math.abs(better - worse) > PROMISING_LEAD * Math.sqrt(better + worse)
    return better + worse > 0 || differsInTypicalRun(scenario, id, cases)
  })
}
