// Finds the entries of "What to set": the changes that runs confirm.
//
// For example, records fail while a broker is paused, and the lab suggests a longer delivery timeout. That remedy is
// tried with one value after another, and the first that works gives an entry such as "Delivery timeout 60 s".

import { type Experiment, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Advice } from '../answer/proposal.ts'
import { listOtherDefault } from '../causes/changes.ts'
import type { TestedTable } from '../causes/testTable.ts'
import type { VariantTest } from '../causes/variantTest.ts'
import type { VariantAnswer } from '../results/analysis.ts'
import { ownerOf } from '../results/applied.ts'
import { compareReadings, rankEnding, thresholds } from '../results/compare.ts'
import { isBad } from '../results/measures.ts'
import { ownRunOf } from '../results/outcomes/tableRuns.ts'
import type { Remedy } from '../results/remedy.ts'
import type { Run } from '../results/run.ts'
import { faultsOf } from '../trials/faults.ts'
import { findAvoidingOption } from './problems/avoid.ts'
import { type ConfirmedChange, confirmRemedies, isDrastic, type RemedySearch } from './problems/confirm.ts'
import { findLine, rateChange, readMarkedRuns, writeAdvice } from './problems/entries.ts'
import { orderByGain } from './problems/order.ts'
import { findReducingOption } from './problems/reduce.ts'
import { findSoonerError } from './problems/soonerError.ts'
import { runToday, type TodaysRuns } from './problems/today.ts'
import { remediesFor } from './remedies/causeRemedies.ts'
import { deadlineRemedies, newSettingRemedies, upgradeRemedies } from './remedies/resultRemedies.ts'
import { adviceForRequirements } from './requirements/searchedAdvice.ts'

/** The variant that gets advice. */
type AdviceRequest = {
  readonly run: Run
  readonly variant: number
  /** The variant alone. */
  readonly scenario: Scenario
  /** The causes that were found for its results. `explanations` has them by measure, with the main one first. */
  readonly answer: VariantAnswer
  readonly today: TodaysRuns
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

/** The place of a change that goes before all remedies in their order. */
const FIRST_PLACE = -1

/** Returns what to set for a variant of a run, the best first. `answer` is what the tests say about that variant. */
function* adviceFor(run: Run, variant: number, answer: VariantAnswer): Experiment<Advice[]> {
  const scenario = withOnlyVariant(run.scenario, variant)
  // If the user has set requirements that the variant misses, a change that meets them replaces the usual advice.
  const forRequirements = yield* adviceForRequirements(run.model, scenario, run.scenario.requirements ?? [])
  return forRequirements ? [forRequirements] : yield* adviceForProblems(run, variant, answer)
}

/** Returns the confirmed remedies for the problems of a variant, the best first. */
function* adviceForProblems(run: Run, variant: number, answer: VariantAnswer): Experiment<Advice[]> {
  const scenario = withOnlyVariant(run.scenario, variant)
  // `sometimes` is a problem that only some cases have. It is hidden if the run on the screen is not one of them.
  const hiddenProblem = answer.sometimes?.isShown ? undefined : answer.sometimes
  const today = yield* runToday(run.model, scenario, hiddenProblem?.example)

  const [firstMeasure] = Object.keys(answer.explanations)
  const isShownRunBad = isBad(today.runs[0]?.readings[firstMeasure])
  // The advice is about the hidden problem only if the main result on the screen is fine.
  const mainMeasure = hiddenProblem && !isShownRunBad ? hiddenProblem.id : firstMeasure
  const request: AdviceRequest = { run, variant, scenario, answer, today, mainMeasure }

  const findings = yield* findChanges(request)
  if (findings.changes.length === 0) return []
  const findPlace = (change: ConfirmedChange): number => placeByPreference(change, findings, request)
  const changes = findings.changes.toSorted((a, b) => findPlace(a) - findPlace(b))
  const rated = changes.map((change) => ({ ...rateChange(change, mainMeasure, firstMeasure), change }))
  return orderByGain(rated).map(({ change }) => writeAdvice(run, scenario, change))
}

/** Tries the remedies in rounds, from the usual ones to the last resorts. Each round adds to the confirmed changes. */
function* findChanges({ run, variant, scenario, answer, today, mainMeasure }: AdviceRequest): Experiment<Findings> {
  const usualRemedies = remediesFor(run.model, scenario, answer.explanations)
  // These remedies have unusually short timeouts, which expire before the limit at which a wait fails.
  const fittedToDeadline = deadlineRemedies(today, answer)
  const upgrades = upgradeRemedies(run, variant)
  // A value that removes a problem is looked for first, and then one that only makes it smaller.
  const searches = [findAvoidingOption, findReducingOption]
  let changes = yield* confirmRemedies(today, usualRemedies, searches, [])
  changes = yield* confirmRemedies(today, [...upgrades, ...fittedToDeadline], searches, changes)

  // Nobody upgrades for a problem that a setting of the present release solves. So the settings of newer releases are
  // only tried if nothing was found, or only drastic changes, which affect the whole host or give up a guarantee.
  const problems = Object.keys(answer.explanations)
  const newSettings = changes.every(isDrastic) ? newSettingRemedies(run.model, scenario, problems) : []
  changes = yield* confirmRemedies(today, newSettings, searches, changes)

  // If nothing helps, the application should at least get its error sooner.
  if (!changes.some(improvesOutcome)) {
    const search: RemedySearch = (...request) => findSoonerError(...request, mainMeasure)
    changes = yield* confirmRemedies(today, [...usualRemedies, ...newSettings], [search], changes)
  }
  return { changes, remedies: [...usualRemedies, ...fittedToDeadline, ...upgrades, ...newSettings], usualRemedies }
}

/** Returns whether a change removes its problem, or lets a wait end in a better way, such as a success instead of an error. */
function improvesOutcome(change: ConfirmedChange): boolean {
  const line = findLine(change, change.measure)
  if (!line || change.verified) return true
  const [was, is] = readMarkedRuns(line)
  return !is?.value || rankEnding(is) < rankEnding(was)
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

  // If the system fails without any fault because the user has changed a setting, correcting that setting comes first.
  // A longer limit elsewhere would only hide the mistake. `listOtherDefault` is empty if the setting is at its default.
  const [setting] = change.settings
  const changesCause = setting.id === answer.explanations[mainMeasure]?.cause.inputs[0]
  const correctsUsersValue = changesCause && listOtherDefault(scenario, setting.input).length > 0
  // A verified change has removed its problem in all tested cases.
  const isVerified = change.verified !== undefined
  if (correctsUsersValue && isVerified && faultsOf(scenario).length === 0) return FIRST_PLACE

  // Verified changes keep the order of their remedies. So does a change of the design, such as more replicas: it
  // removes the root cause, so it need not work in every run.
  if (isVerified || ownerOf(scenario, setting.id) === 'design') return remedies.indexOf(change.remedy)
  // The other changes come after all of those, and among them a change of the cause comes first.
  return changesCause ? remedies.length : remedies.length + 1
}

/** Returns whether the worst case of a measure is clearly better with one change than with another. */
function hasBetterWorstCase(change: ConfirmedChange, other: ConfirmedChange, measureId: string): boolean {
  const [worst, otherWorst] = [change, other].map(
    (each) => findLine(each, measureId)?.cells[1]?.distribution.runs.at(-1)?.reading,
  )
  if (!worst || !otherWorst) return false
  const measure = labOf(change.scenario).measures[measureId]
  return compareReadings(measure, otherWorst, worst, thresholds.otherCase) === 'better'
}

/** Returns what to set in each variant, without the tables. It is about the scenario, whichever of its runs is drawn. */
export function findAdvice(run: Run, { table, variants }: TestedTable): Experiment<Advice[][]> {
  function* adviceOf(test: VariantTest | undefined, index: number): Experiment<Advice[]> {
    return test ? yield* adviceFor(ownRunOf(run), index, table.answers[index]) : []
  }
  return together(variants.map(adviceOf))
}
