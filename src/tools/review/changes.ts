// Explains the changes that a review proposes: what each one gains, what it costs, and whether an upgrade would do too.
// For example, a longer delivery timeout gets the result
// "Benefit: if a follower stalls, no records fail (today, 21 records fail)".
//
// The search (causes/valueSearch.ts) has already chosen the changes, which are in `search.chosen`.
//
// The system has one variant, with index 0.

import { describeTriedChange } from '../../analysis/advice/changeWords.ts'
import type { FailureRequirement, Probes } from '../../analysis/advice/requirements/probes.ts'
import { adviceOfSearch, type SearchedAdvice } from '../../analysis/advice/requirements/searchedAdvice.ts'
import { type Chosen, candidatesIn, stepsOf, type ValueSearch } from '../../analysis/advice/requirements/valueSearch.ts'
import type { Advice, Cost } from '../../analysis/results/analysis.ts'
import { applyValueChanges } from '../../analysis/results/applied.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { setSwitch } from '../../base/scenario/switches.ts'
import { describeBenefitIn, describeReasonIn } from './benefit.ts'
import type { ReviewSearch } from './corrections.ts'
import { failureScenarioOf } from './failureCases.ts'
import type { ComparedFailure } from './failureComparison.ts'
import { costsInFailures, type FailureCost, isListed, shownMeasuresOf } from './failureCosts.ts'
import { asClause } from './findings.ts'
import { describeAsCondition } from './words.ts'

/** The advice names this many costs for each measure. The list of failures shows the others. */
const COSTS_PER_MEASURE = 2

type CostWithCause = { readonly cost: Cost; readonly cause: Chosen }

/** Returns an advice for each change of the search. `failures` have the full tests without any change and with all of them. */
export function* adviceOfReview(search: ReviewSearch, failures: readonly ComparedFailure[]): Experiment<Advice[]> {
  const listedFailures = failures.filter(isListed)
  const drafts = yield* draftAdvice(search, failures)
  const namedCosts = listNamedCosts(failures, drafts)
  const costsWithCauses = yield* together(namedCosts.map((cost) => findCauseOfCost(search, cost)))
  const upgradeNotes = yield* findUpgradeNotes(search)
  const warning = describeNewlyUntested(listedFailures)

  const costsOf = (chosen: Chosen): Cost[] =>
    costsWithCauses.filter(({ cause }) => cause === chosen).map(({ cost }) => cost)

  const forRequirements = drafts.map((draft): Advice => {
    const { need: draftedNeed, chosen, gain: _, withOthers, ...draftedAdvice } = draft
    // The search gives each change one need that is missed without it. If there is only one change, it explains all gains,
    // so the largest one can be shown.
    const need = drafts.length === 1 ? findLargestGain(search, draftedNeed, failures) : draftedNeed
    const failure = failures[need.failureIndex]
    const benefit = describeBenefitIn(failure, need)
    const result = benefit
      ? `${benefit}${describeSharing(draft, drafts)}`
      : describeReasonIn(failure, need, drafts.length > 1 ? withOthers : undefined)
    const notes = [warning, draft.note, upgradeNotes.get(chosen)].filter(Boolean)

    const isVerified = !warning && failure.after.statusAt(need.index) === 'holds'
    return {
      ...draftedAdvice,
      result,
      shortResult: result,
      lacksBenefit: benefit === undefined,
      note: notes.join(' ') || undefined,
      ...(isVerified && {
        verified: 'This change was tested in every failure, together with any other proposed changes.',
      }),
      costs: withOtherMeasures(costsOf(chosen), draft.costs),
    }
  })

  const forFindings = search.chosen
    .filter(({ need }) => !need)
    .map((chosen) => adviseOnFinding(search, chosen, costsOf(chosen), warning))
  return [...forRequirements, ...forFindings.filter((advice) => advice !== undefined)]
}

/** Adds the costs from the search's few runs, unless the full tests have a figure for all their measures. */
function withOtherMeasures(tested: readonly Cost[], probed: readonly Cost[]): Cost[] {
  const testedIds = tested.flatMap(({ measures }) => measures)
  const isRepeated = ({ measures }: Cost): boolean =>
    measures.length > 0 && measures.every((id) => testedIds.includes(id))
  return [...tested, ...probed.filter((cost) => !isRepeated(cost))]
}

/** Returns the advice for a fix of the configuration check, or undefined if other changes have replaced all its values. */
function adviseOnFinding(
  search: ReviewSearch,
  { change }: Chosen,
  measuredCosts: readonly Cost[],
  warning: string | undefined,
): Advice | undefined {
  const finding = search.fixes.find((fix) => fix.change === change)?.finding
  const settings = stepsOf(search.chosen).filter((step) => change.settings.includes(step))
  if (!finding || settings.length === 0) return undefined

  const apply = (scenario: Scenario, variant: number): Scenario => applyValueChanges(scenario, variant, settings)
  const described = describeTriedChange({ scenario: search.changed, settings, apply, costs: [] })
  const result = `This is proposed because ${asClause(finding)}`
  // An advice must name one requirement. This one keeps them all, so it takes the first.
  const [{ requirement }] = search.probes.needs
  return {
    ...described,
    measure: requirement.id,
    requirement: formatRequirement(requirement),
    result,
    shortResult: result,
    lacksBenefit: true,
    note: warning,
    costs: [...measuredCosts, ...described.costs],
  }
}

/** Returns the costs that remain where a change limits the harm of the others, and then the largest in each measure. */
function listNamedCosts(failures: readonly ComparedFailure[], drafts: readonly SearchedAdvice[]): FailureCost[] {
  const isAboutNeed = ({ id, tests }: FailureCost): boolean =>
    drafts.some(({ need }) => need.requirement.id === id && tests.includes(failures[need.failureIndex].after))
  const listedFailures = failures.filter(isListed)
  const costsByMeasure = shownMeasuresOf(failures).map((id) => costsInFailures(listedFailures, id))
  const largest = costsByMeasure.flatMap((costs) => costs.slice(0, COSTS_PER_MEASURE))
  return [...new Set([...costsByMeasure.flat().filter(isAboutNeed), ...largest])]
}

/** Returns the search's own advice. Its costs get the worst values of the full tests, which its few probes can miss. */
function draftAdvice(search: ValueSearch, failures: readonly ComparedFailure[]): Experiment<SearchedAdvice[]> {
  const listedFailures = failures.filter(isListed)
  const shownMeasures = shownMeasuresOf(failures)
  return adviceOfSearch(search, {
    costsOf(failureIndex, measureId) {
      // `adviceOfReview` adds the costs in the shown measures by itself. A failure that the review does not list has no costs.
      if (shownMeasures.includes(measureId) || !listedFailures.includes(failures[failureIndex])) return []
      return costsInFailures([failures[failureIndex]], measureId).map(({ cost }) => cost)
    },
  })
}

/** Returns a sentence to add to a benefit that several changes bring together, or an empty string. */
function describeSharing(draft: SearchedAdvice, drafts: readonly SearchedAdvice[]): string {
  const sharesNeed = drafts.some((other) => other.need === draft.need && other.chosen !== draft.chosen)
  return sharesNeed ? '. This result also needs another of the proposed changes' : ''
}

/**
 * Returns the need that shows a single change best. Such a change explains each gain, so this is the need that was worst
 * in the same measure as `draftedNeed`, and that now holds.
 */
function findLargestGain(
  { probes }: ValueSearch,
  draftedNeed: FailureRequirement,
  failures: readonly ComparedFailure[],
): FailureRequirement {
  const measureId = draftedNeed.requirement.id
  const worstValueToday = (need: FailureRequirement): number =>
    failures[need.failureIndex].before.worst.get(measureId)?.reading.value ?? 0

  let largest = draftedNeed
  for (const need of probes.failingIn(failures.map((failure) => failure.before))) {
    const isFixed =
      need.requirement.id === measureId && failures[need.failureIndex].after.statusAt(need.index) === 'holds'
    if (isFixed && worstValueToday(need) > worstValueToday(largest)) largest = need
  }
  return largest
}

/** Repeats the run of a cost without each change in turn. The cause is the change without which that run is best. */
function* findCauseOfCost(
  { system, chosen }: ValueSearch,
  { cost, id: measureId, tests: [test], worst }: FailureCost,
): Experiment<CostWithCause> {
  if (chosen.length === 1) return { cause: chosen[0], cost }
  // For each change, run the worst case (`where`) of the cost with all the other changes.
  const results = yield chosen.map((omitted) => {
    const otherChanges = chosen.filter((change) => change !== omitted)
    const scenario = failureScenarioOf(applyValueChanges(system, 0, stepsOf(otherChanges)), test.failure)
    return test.cases.trialOf(worst.where, scenario, [measureId])
  })
  const values = results.map(({ measured }) => measured?.readings[measureId]?.value ?? Infinity)
  const bestIndex = values.indexOf(Math.min(...values))
  return { cause: chosen[bestIndex], cost }
}

/**
 * Returns a sentence for each change that only works around a bug of the release. An upgrade also brings other defaults,
 * so without that change the probes must pass both with the bug fix alone and with the whole upgrade.
 */
function* findUpgradeNotes({ probes, system, chosen, unmet }: ValueSearch): Experiment<Map<Chosen, string>> {
  const notes = new Map<Chosen, string>()
  const metNeeds = probes.needs.filter((need) => !unmet.includes(need))
  for (const { remedy, changes } of candidatesIn(probes.model, system)) {
    // If a remedy is an upgrade, `fixes` names the switch that its bug fix turns on.
    const bugFix = remedy.fixes
    if (!bugFix) continue
    const [upgrade] = changes
    const newRelease = upgrade.scenario.variants[0].kafka
    const bugs = formatList(fixesBetween(bugFix, system.variants[0].kafka, newRelease))
    const note = `This change works around ${bugs}. After an upgrade to Kafka ${newRelease}, the worst runs pass without the change.`

    for (const change of chosen) {
      // Without a need of its own, nothing shows what the change is for.
      if (!change.need) continue
      // Changes that already have a note are left out too, so that the user can drop all of them after the upgrade.
      const remainingChanges = chosen.filter((other) => other !== change && !notes.has(other))
      const withoutChange = applyValueChanges(system, 0, stepsOf(remainingChanges))
      const fixedSystems = [setSwitch(withoutChange, 0, bugFix, true), upgrade.apply(withoutChange, 0)]
      // The change's own need takes fewer runs than all needs, so it comes first.
      if (!(yield* meetAll(probes, fixedSystems, [change.need]))) continue
      if (yield* meetAll(probes, fixedSystems, metNeeds)) notes.set(change, note)
    }
  }
  return notes
}

/** Returns whether each of the systems meets each of the needs in the probes. */
function* meetAll(
  probes: Probes,
  systems: readonly Scenario[],
  needs: readonly FailureRequirement[],
): Experiment<boolean> {
  const resultsBySystem = yield* together(systems.map((system) => probes.probe(system, needs)))
  return resultsBySystem.flat().every(({ isMet }) => isMet)
}

/** Returns a warning if a requirement holds today, but is not tested with the changes. */
function describeNewlyUntested(failures: readonly ComparedFailure[]): string | undefined {
  const conditions = failures.filter(isNewlyUntested).map(({ after }) => describeAsCondition(after.failure))
  if (conditions.length === 0) return undefined
  return `The changes may not be safe. With them, the review can no longer confirm your requirements ${formatList(conditions, 'or')}. Find out why before you apply them.`
}

/**
 * Returns whether a failure, or one of its measures, holds today and is not tested with the changes. Without an id, `statusFor`
 * is about the whole failure.
 */
function isNewlyUntested({ before, after }: ComparedFailure): boolean {
  if (before.statusFor() === 'holds' && after.statusFor() === 'not tested') return true
  return after.required.some(({ id }) => before.statusFor(id) === 'holds' && after.statusFor(id) === 'not tested')
}
