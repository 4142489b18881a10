// Says why the review proposes each of its changes, and whether an upgrade would do too. For example, a longer delivery
// timeout "is needed for the requirement “no records fail” if a follower stalls". What all changes gain and cost together is
// in their table (analysis/answer/proposal.ts).
//
// The search has already chosen the changes, which are in `search.chosen`. The system has one variant, with index 0.

import { describeChange } from '../../analysis/advice/changeWords.ts'
import { writeRemedyNote } from '../../analysis/advice/remedies/triedChange.ts'
import type { FailureRequirement, Probes } from '../../analysis/advice/requirements/probes.ts'
import { listNeededChanges, type NeededChange } from '../../analysis/advice/requirements/searchedAdvice.ts'
import { type Chosen, candidatesIn, stepsOf, type ValueSearch } from '../../analysis/advice/requirements/valueSearch.ts'
import { applyValueChanges } from '../../analysis/results/applied.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { setSwitch } from '../../base/scenario/switches.ts'
import type { ReviewSearch } from './corrections.ts'
import { type ComparedFailure, isListed } from './failureComparison.ts'
import { asClause } from './findings.ts'
import type { ReviewAdvice } from './types.ts'
import { describeAsCondition, describeRequirement } from './words.ts'

const VERIFIED = 'This change was tested in every failure, together with any other proposed changes.'

/** Returns an advice for each change of the search. `failures` have the full tests without any change and with all of them. */
export function* adviceOfReview(
  search: ReviewSearch,
  failures: readonly ComparedFailure[],
): Experiment<ReviewAdvice[]> {
  const neededChanges = yield* listNeededChanges(search)
  const upgradeNotes = yield* findUpgradeNotes(search)
  const warning = describeNewlyUntested(failures.filter(isListed))

  const forRequirements = neededChanges.map((change): ReviewAdvice => {
    const { chosen, settings } = change
    // The search gives each change one need that is missed without it. A single change explains all gains, so the largest
    // one can be named.
    const isAlone = neededChanges.length === 1
    const need = isAlone ? findLargestGain(search, change.need, failures) : change.need
    const failure = failures[need.failureIndex]
    const notes = [warning, writeRemedyNote(chosen.candidate.remedy, search.changed), upgradeNotes.get(chosen)]
    const isVerified = !warning && failure.after.statusAt(need.index) === 'holds'
    return {
      ...describeChange(search.changed, settings, notes),
      reason: describeReason(failure, { ...change, need }, isAlone),
      verified: isVerified ? VERIFIED : undefined,
    }
  })
  const forFindings = search.chosen
    .filter(({ need }) => !need)
    .map((chosen) => adviseOnFinding(search, chosen, warning))
  return [...forRequirements, ...forFindings.filter((advice) => advice !== undefined)]
}

/**
 * Some changes only limit the harm of the others. For example, writes go on today if a follower stalls. With acks=all, they
 * stop for too long, unless the lag time is shorter too.
 */
function describeReason(
  { before, after }: ComparedFailure,
  { need, withOthers }: NeededChange,
  isAlone: boolean,
): string {
  const required = `the requirement “${describeRequirement(need.requirement)}” ${describeAsCondition(after.failure)}`
  if (after.statusAt(need.index) === 'fails') return `This change is not enough for ${required}`
  if (before.statusAt(need.index) !== 'holds') return `This change is needed for ${required}`
  const isMetWithout = isAlone || (withOthers.isMet && withOthers.keysToChange.length === 0)
  if (isMetWithout) return `This change adds a safety margin ${describeAsCondition(after.failure)}`
  return `With only the other changes, the system would not meet ${required}`
}

/** Returns the advice for a fix of the configuration check, or undefined if other changes have replaced all its values. */
function adviseOnFinding(
  search: ReviewSearch,
  { change }: Chosen,
  warning: string | undefined,
): ReviewAdvice | undefined {
  const finding = search.fixes.find((fix) => fix.change === change)?.finding
  const settings = stepsOf(search.chosen).filter((step) => change.settings.includes(step))
  if (!finding || settings.length === 0) return undefined
  return {
    ...describeChange(search.changed, settings, [warning]),
    reason: `This is proposed because ${asClause(finding)}`,
  }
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
      const fixedSystems = [
        setSwitch(withoutChange, 0, bugFix, true),
        applyValueChanges(withoutChange, 0, upgrade.settings),
      ]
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
