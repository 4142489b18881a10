// Finds the entries of "What to set": the changes that runs confirm, each with its effect and its cost.
//
// A remedy is a change that a lab suggests, with several values to try. For example, records fail while a broker is paused.
// The remedy of a longer delivery timeout is tried with one value after another, and the first that works gives an entry
// such as "Delivery timeout 60 s" with the result "Failed: 801 → 0".
//
// Each value is compared with the unchanged variant in the same cases. A case is a seed and a start time for the faults.

import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Advice, VariantAnswer } from '../results/analysis.ts'
import { ownerOf } from '../results/applied.ts'
import { compareReadings, rankEnding, thresholds } from '../results/compare.ts'
import { isBad } from '../results/measures.ts'
import type { Remedy } from '../results/remedy.ts'
import type { Run } from '../results/run.ts'
import { Baseline } from '../trials/compare.ts'
import { faultsOf } from '../trials/faults.ts'
import { findAvoidingOption } from './advice/avoid.ts'
import {
  COMPARED_CASES,
  type ConfirmedChange,
  confirmRemedies,
  isDrastic,
  type RemedySearch,
} from './advice/confirm.ts'
import { buildEntries } from './advice/entries.ts'
import { findReducingOption } from './advice/reduce.ts'
import { orderByGain } from './adviceOrder.ts'
import { remediesFor } from './causeRemedies.ts'
import { listOtherDefault } from './changes.ts'
import { deadlineRemedies, newSettingRemedies, upgradeRemedies } from './resultRemedies.ts'
import { adviceForRequirements } from './searchedAdvice.ts'
import { describeSideEffects } from './sideEffects.ts'
import { findSoonerError } from './soonerError.ts'

/** The variant that gets advice. */
type AdviceRequest = {
  readonly run: Run
  readonly variant: number
  /** The variant alone. */
  readonly scenario: Scenario
  readonly answer: VariantAnswer
  /** Its runs without a change. */
  readonly baseline: Baseline
  /** The id of the headline's measure. */
  readonly mainMeasure: string
}

type Findings = {
  readonly changes: readonly ConfirmedChange[]
  /** All remedies that were considered, in the order of preference. */
  readonly remedies: readonly Remedy[]
  /** Those that the lab lists, and those for a setting that is a cause. The others are upgrades or unusual values. */
  readonly usualRemedies: readonly Remedy[]
}

/** If only some runs have the problem, it takes more cases to see what helps them. */
const CASES_FOR_RARE_PROBLEM = 36
/** The place of a change that goes before all remedies in their order. */
const FIRST_PLACE = -1

/** Returns what to set for a variant of a run, the best first. `answer` is what the tests say about that variant. */
export function* adviceFor(run: Run, variant: number, answer: VariantAnswer): Experiment<Advice[]> {
  const scenario = withOnlyVariant(run.scenario, variant)
  let entries = yield* adviceForRequirements(run.model, scenario, run.scenario.requirements ?? [])
  if (entries.length === 0) entries = yield* adviceForProblems(run, variant, answer)
  return entries.map((advice) => withSideEffects(advice, scenario))
}

function withSideEffects(advice: Advice, scenario: Scenario): Advice {
  const notes = [advice.note, describeSideEffects(scenario, advice)].filter(Boolean)
  return { ...advice, note: notes.length > 0 ? notes.join(' ') : undefined }
}

/** Returns the confirmed remedies for the problems of a variant, the best first. */
function* adviceForProblems(run: Run, variant: number, answer: VariantAnswer): Experiment<Advice[]> {
  const scenario = withOnlyVariant(run.scenario, variant)
  // Other seeds can have a problem that the run on the screen lacks.
  const hiddenProblem = answer.sometimes?.isShown ? undefined : answer.sometimes
  const caseCount = hiddenProblem ? CASES_FOR_RARE_PROBLEM : COMPARED_CASES
  const baseline = yield* Baseline.of(run.model, scenario, caseCount, hiddenProblem?.example)

  const [firstMeasure] = Object.keys(answer.explanations)
  const isShownRunBad = isBad(baseline.runs[0]?.readings[firstMeasure])
  const mainMeasure = hiddenProblem && !isShownRunBad ? hiddenProblem.id : firstMeasure
  const request: AdviceRequest = { run, variant, scenario, answer, baseline, mainMeasure }

  const findings = yield* findChanges(request)
  if (findings.changes.length === 0) return []
  const findPlace = (change: ConfirmedChange): number => placeByPreference(change, findings, request)
  const changes = findings.changes.toSorted((a, b) => findPlace(a) - findPlace(b))
  const entries = yield* buildEntries(changes, { run, variant, baseline, mainMeasure, firstMeasure, hiddenProblem })
  return orderByGain(entries).map(({ advice }) => advice)
}

/** Tries the remedies in rounds, from the usual ones to the last resorts. Each round adds to the confirmed changes. */
function* findChanges({ run, variant, scenario, answer, baseline, mainMeasure }: AdviceRequest): Experiment<Findings> {
  const usualRemedies = remediesFor(run.model, scenario, answer.explanations)
  const fittedToDeadline = deadlineRemedies(baseline, answer)
  const upgrades = upgradeRemedies(run, variant)
  const searches = [findAvoidingOption, findReducingOption]
  let changes = yield* confirmRemedies(baseline, usualRemedies, searches, [])
  changes = yield* confirmRemedies(baseline, [...upgrades, ...fittedToDeadline], searches, changes)

  // Nobody upgrades for a problem that a setting of the present release solves.
  const problems = Object.keys(answer.explanations)
  const newSettings = changes.every(isDrastic) ? newSettingRemedies(run.model, scenario, problems) : []
  changes = yield* confirmRemedies(baseline, newSettings, searches, changes)

  // If nothing helps, the application should at least get its error sooner.
  if (!changes.some(improvesOutcome)) {
    const search = searchForSoonerError(mainMeasure)
    changes = yield* confirmRemedies(baseline, [...usualRemedies, ...newSettings], [search], changes)
  }
  return {
    changes: changes.filter((change) => usualRemedies.includes(change.remedy) || !preventsRecovery(change)),
    remedies: [...usualRemedies, ...fittedToDeadline, ...upgrades, ...newSettings],
    usualRemedies,
  }
}

function searchForSoonerError(mainMeasure: string): RemedySearch {
  return function* (baseline, remedy, listOptions) {
    const change = yield* findSoonerError(baseline, remedy, listOptions, mainMeasure)
    return change && { ...change, remedy }
  }
}

/** Returns whether a change removes its problem, or lets a wait end in a better way, such as a success instead of an error. */
function improvesOutcome({ move }: ConfirmedChange): boolean {
  return move.is.value === 0 || rankEnding(move.is) < rankEnding(move.was)
}

/** Returns whether a wait no longer ends with a change, under any of the faults that its costs are measured with. */
function preventsRecovery({ costs }: ConfirmedChange): boolean {
  return costs.some(({ moves }) => moves.some(({ was, is }) => is.atLeast && !was.atLeast))
}

/** Returns a number that is lower for a preferred change. This order decides between changes with similar gains. */
function placeByPreference(change: ConfirmedChange, findings: Findings, request: AdviceRequest): number {
  const { changes, remedies, usualRemedies } = findings
  const { scenario, answer, mainMeasure } = request

  // An unusual value or an upgrade goes before a usual setting only with a clearly better result.
  if (!usualRemedies.includes(change.remedy)) {
    const isClearlyBest = changes.every((other) => other === change || hasBetterWorstCase(change, other, mainMeasure))
    if (isClearlyBest) return FIRST_PLACE
  }

  // Without a fault, a longer limit would only hide the user's value that makes a healthy system fail.
  const [setting] = change.settings
  const changesCause = setting.id === answer.explanations[mainMeasure]?.cause.inputs[0]
  const correctsUsersValue = changesCause && listOtherDefault(scenario, setting.input).length > 0
  const isVerified = change.verified !== undefined
  if (correctsUsersValue && isVerified && faultsOf(scenario).length === 0) return FIRST_PLACE

  // A change of the design removes the root cause, so it need not work in every run.
  if (isVerified || ownerOf(scenario, setting.id) === 'design') return remedies.indexOf(change.remedy)
  return changesCause ? remedies.length : remedies.length + 1
}

/** Returns whether the worst case of a measure is clearly better with one change than with another. */
function hasBetterWorstCase(change: ConfirmedChange, other: ConfirmedChange, measureId: string): boolean {
  const worst = change.moves.find(({ id }) => id === measureId)?.after.at(-1)
  const otherWorst = other.moves.find(({ id }) => id === measureId)?.after.at(-1)
  if (!worst || !otherWorst) return false
  const measure = labOf(change.scenario).measures[measureId]
  return compareReadings(measure, otherWorst, worst, thresholds.otherCase) === 'better'
}
