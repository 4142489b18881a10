// Chooses the runs that the picture of a review's failure shows. failureLanes.ts has what they draw, and failureTexts.ts what they say.
//
// A failure, such as "A follower stalls", is tested in many cases. The picture shows one case in up to two bands: with
// today's settings, and with the proposal. So only the changes differ. A case can start its faults later than the failure
// declares them, such as at 24.2 s in place of 10 s. It is drawn that much earlier.
//
// A band is run like the trial that gave the failure its value: for as long, and with the same reduction of a large system.
// A run in the lab can be exact, or end sooner, and so have another figure.

import { NOTICED_MS } from '../../analysis/results/compare.ts'
import type { Requirement } from '../../analysis/results/requirementTypes.ts'
import type { Run } from '../../analysis/results/run.ts'
import type { ShownRun } from '../../analysis/results/view.ts'
import { type Case, Cases, isSameCase } from '../../analysis/trials/cases.ts'
import { holds } from '../../analysis/trials/requirement.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Trial } from '../../base/runs/trial.ts'
import { labOf, partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { FailureCases } from './failureCases.ts'
import { labReviewOf } from './failures.ts'
import { changedResultsOf } from './shownFailures.ts'
import type { FailureResult, Review, VariantReview } from './types.ts'
import { requiredIn } from './words.ts'

/** A band before it is run. */
export type PlannedBand = {
  readonly name: 'Today' | 'Proposed'
  /** It has one variant. */
  readonly scenario: Scenario
  /** How much later than in the failure's declaration its faults start, in ms. */
  readonly delay: number
  /** The index of the failure's target. */
  readonly target: number
}

/** A band after it is run. */
export type RanBand = PlannedBand & { readonly run: ShownRun }

/** The results of the failure with the settings of one band. */
export type DrawnFailure = { readonly name: PlannedBand['name']; readonly failure: FailureResult }

export type DrawnCase = {
  readonly where: Case
  /** The band whose worst case it is. It is absent while the failure is being tested. */
  readonly worstOf?: DrawnFailure
  /** The name of the measure by which it is the worst. Other measures can be worse in other cases. */
  readonly rankedBy?: string
}

/** What the simulation of a band returns. */
type BandOutput = { readonly outcome: Omit<Run, 'model' | 'scenario'>; readonly variants: ShownRun['variants'] }

/** Returns the failure of each band. Today has no band if Kafka rejects its settings, and the proposal none without a change. */
export function drawnFailuresOf(variant: VariantReview, today: FailureResult): DrawnFailure[] {
  const failures: DrawnFailure[] = []
  if (variant.rejection === undefined) failures.push({ name: 'Today', failure: today })
  const proposed = changedResultsOf(variant)?.find(({ failure }) => failure.id === today.failure.id)
  if (proposed) failures.push({ name: 'Proposed', failure: proposed })
  return failures
}

/**
 * Returns whether today's settings and the proposal have each run the worst cases of both. Only then has a failure
 * `sharedRuns`.
 */
export function isCompared(failures: readonly DrawnFailure[]): boolean {
  return failures.length > 0 && failures.every(({ failure }) => failure.sharedRuns)
}

/**
 * Returns the case to draw. That is today's worst, because the list reports its figures. Only if it would hide a problem
 * of the proposal is it the proposal's worst. While the failure is being tested, it is `keptCase`, such as the case before
 * an edit, or else today's worst so far. `failures` must not be empty.
 */
export function drawnCaseOf(
  review: Review,
  failures: readonly DrawnFailure[],
  measureId: string,
  keptCase?: Case,
): DrawnCase {
  const [today, proposed = today] = failures
  const todaysWorst = findWorstCase(today.failure, measureId)
  if (!isCompared(failures)) return { where: keptCase ?? todaysWorst }

  const proposalsWorst = findWorstCase(proposed.failure, measureId)
  const problems = findMissedRequirements(review, proposed.failure, proposalsWorst)
  const visibleProblems = findMissedRequirements(review, proposed.failure, todaysWorst)
  const hidesProblem = problems.some((requirement) => !visibleProblems.includes(requirement))
  const worstOf = hidesProblem ? proposed : today
  const rankedBy = labOf(review.system).measures[chooseRankedMeasure(worstOf.failure, measureId)].column
  return { worstOf, rankedBy, where: hidesProblem ? proposalsWorst : todaysWorst }
}

/** Returns the case with the worst value of a measure. Before any run, that is the failure as it is declared. */
function findWorstCase(failure: FailureResult, measureId: string): Case {
  return failure.outcomes[chooseRankedMeasure(failure, measureId)]?.where ?? caseAsDeclared(failure.declared)
}

/** If a count is 0 in all runs, the worst run is the one with the longest wait. */
function chooseRankedMeasure({ outcomes, declared }: FailureResult, measureId: string): string {
  const worstValueOf = (id: string): number => outcomes[id]?.reading.value ?? 0
  if (worstValueOf(measureId) > 0) return measureId
  return findWaitBesideCount(declared, measureId, worstValueOf) ?? measureId
}

/** Returns the case that changes nothing: the scenario's own cluster, fault times and seed. */
function caseAsDeclared({ seed }: Scenario): Case {
  return { arrangement: 0, delay: 0, seed }
}

/** Returns the requirements that a failure's run misses in one of the cases that both bands have run. */
function findMissedRequirements(review: Review, result: FailureResult, where: Case): Requirement[] {
  const run = result.sharedRuns?.find((sharedRun) => isSameCase(sharedRun.where, where))
  return requiredIn(review, result.failure).filter((requirement) => {
    const reading = run?.readings[requirement.id]
    return reading !== undefined && !holds(requirement, reading)
  })
}

/**
 * Returns the id of the wait that a picture draws beside a count, such as the stop of writes beside the failed records.
 * Returns undefined if the measure is itself a time, or if no wait is long enough to be noticed.
 */
export function findWaitBesideCount(
  scenario: Scenario,
  measureId: string,
  readValue: (measureId: string) => number,
): string | undefined {
  if (labOf(scenario).measures[measureId].unit !== 'count') return undefined
  return labReviewOf(scenario).waits.find((waitId) => readValue(waitId) >= NOTICED_MS)
}

/** Returns the band for one case of a failure. `declared` is the scenario of that failure with the band's settings. */
export function bandOf(
  name: PlannedBand['name'],
  { declared, failure }: Pick<FailureResult, 'declared' | 'failure'>,
  where: Case,
): PlannedBand {
  const cases = new FailureCases(partOf(declared.lab, 'model'), declared, failure)
  // `movable` has the faults that a case can start later. Without any, the delay has no effect, and nothing is drawn
  // earlier.
  const canMoveFaults = cases.movable.length > 0
  return { name, scenario: cases.shown(where), delay: canMoveFaults ? where.delay : 0, target: where.arrangement }
}

/**
 * Returns the trial that runs a band's scenario and keeps its trace. That scenario already has its case, so no other is
 * applied.
 */
export const bandTrialOf = memoize((scenario: Scenario): Trial => {
  const cases = new Cases(partOf(scenario.lab, 'model'), scenario)
  return { ...cases.trialOf(caseAsDeclared(scenario)), withTrace: true, isFollowed: true }
})

/** Returns the band with the result of its simulation. */
export function withRun(band: PlannedBand, { outcome, variants }: BandOutput): RanBand {
  const { scenario } = band
  return { ...band, run: { ...outcome, variants, model: partOf(scenario.lab, 'model'), scenario } }
}

/** Returns the scenario that opens a band in the lab, with the requirements, the note and the locked settings of its failure. */
export function labScenarioOf(band: PlannedBand, failure: FailureResult, measure: string): Scenario {
  const { requirements, note, keep } = failure.scenario
  let scenario: Scenario = { ...band.scenario, measure }
  if (requirements) scenario = { ...scenario, requirements }
  if (note) scenario = { ...scenario, note }
  if (keep) scenario = { ...scenario, keep }
  return scenario
}
