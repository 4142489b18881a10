// Finds the requirements that the proposed changes meet with too little to spare, so that the search can do better.
// For example, a shorter lag time ends a stall after 14.9 s, and records fail after 15 s. Each run passes, but a slightly
// longer stall would not.
//
// A deadline is a setting that lets records wait for longer, such as `delivery.timeout.ms`.
//
// In each function, `tests` has the tests with the changes by the index of their failure, and can lack some.

import type { FailureRequirement } from '../../analysis/advice/requirements/probes.ts'
import {
  AIMED_SHARE,
  type Candidate,
  type Chosen,
  candidatesIn,
  stepOf,
  stepsOf,
  type ValueSearch,
  withoutMargin,
} from '../../analysis/advice/requirements/valueSearch.ts'
import { MARGIN } from '../../analysis/results/remedy.ts'
import type { Case } from '../../analysis/trials/cases.ts'
import { isSameCase } from '../../analysis/trials/cases.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'
import type { FailureTest, WorstRun } from './failureTest.ts'

type TestsByFailure = readonly (FailureTest | undefined)[]

const NOTE_ON_MARGIN =
  'If you make only the other changes, less than a fifth of this timeout is left as a safety margin.'

/** Returns whether a wait stays within its required limit, but not within the 90% of it that the search aims for. */
export function isBarelyMet({ index, requirement }: FailureRequirement, test: FailureTest | undefined): boolean {
  const limitsWait = requirement.measure.unit === 'ms' && requirement.operator.startsWith('<')
  if (!limitsWait || test?.statusAt(index) !== 'holds') return false
  const longestWaitMs = test.tallyOf(index).most
  return longestWaitMs > AIMED_SHARE * requirement.limit
}

/**
 * Returns the needs that are met, but would fail if the chosen deadlines were a fifth shorter.
 *
 * A count of failed records is 0 in each run that holds, so it does not tell which run came closest. The run with the
 * longest outage is used instead. Its case is added to the probes of the search. A case that they already have is not
 * reported again.
 */
export function* probeDeadlines(search: ValueSearch, tests: TestsByFailure): Experiment<FailureRequirement[]> {
  const { probes, chosen, system } = search
  const deadlines = chosen.filter(({ candidate }) => isDeadline(candidate))

  // Find the needs whose longest outage is near a deadline, in a case that the probes do not have yet.
  const closeCalls: { need: FailureRequirement; where: Case }[] = []
  for (const need of probes.needs) {
    const test = tests[need.failureIndex]
    const outage = findLongestOutage(system, test)
    if (!outage || test?.statusAt(need.index) === 'fails') continue
    const isKnownCase = probes.cases[need.failureIndex].some((known) => isSameCase(known, outage.where))
    if (isKnownCase) continue
    const isNearDeadline = deadlines.some((deadline) => mayBeTooShort(deadline, need, outage.reading.value))
    if (isNearDeadline) closeCalls.push({ need, where: outage.where })
  }
  for (const { need, where } of closeCalls) probes.add(need.failureIndex, where)

  // Probe those needs with each deadline a fifth shorter. If Kafka rejects such values, there is nothing to test.
  const tighterChanges = chosen.map((change) => (deadlines.includes(change) ? withoutMargin(change) : change))
  const tighterSystem = search.systemWith(tighterChanges)
  if (configRejectionsOf(tighterSystem).length > 0) return []
  const closeNeeds = closeCalls.map(({ need }) => need)
  const results = yield* probes.probe(tighterSystem, closeNeeds)
  return closeNeeds.filter((_, index) => !results[index].isMet)
}

/**
 * Returns whether a deadline is worth a probe. A record also waits for the backlog before it, so an outage of half the
 * deadline can already be too long.
 */
function mayBeTooShort(deadline: Chosen, need: FailureRequirement, outageMs: number): boolean {
  if (!canFix(deadline.candidate, need)) return false
  const deadlineMs = Number(deadline.change.settings[0].to)
  return 2 * outageMs > deadlineMs
}

/**
 * Returns a longer deadline as a further change, if the other changes make one of `failingNeeds` hold with less than a
 * fifth of today's deadline to spare.
 */
export function deadlineForMargin(
  { probes, system, chosen }: ValueSearch,
  failingNeeds: readonly FailureRequirement[],
  tests: TestsByFailure,
): Chosen | undefined {
  const candidates = candidatesIn(probes.model, system)
  // A last resort is a remedy that is tried only if nothing else helps, so it is not spent on a margin.
  const deadline = candidates.find((candidate) => isDeadline(candidate) && !candidate.remedy.isLastResort)
  if (!deadline) return undefined
  // `stepOf` returns the setting that a candidate changes, and `stepsOf` all settings that some changes have.
  const setting = stepOf(deadline)
  const isAlreadyChanged = stepsOf(chosen).some(({ id }) => id === setting.id)
  if (isAlreadyChanged) return undefined

  function safeDeadlineMsFor(need: FailureRequirement): number {
    const outageMs = findLongestOutage(system, tests[need.failureIndex])?.reading.value ?? 0
    return MARGIN * outageMs
  }
  const fixedNeeds = failingNeeds.filter(
    (need) => canFix(deadline, need) && tests[need.failureIndex]?.statusAt(need.index) === 'holds',
  )
  const [tightestNeed] = fixedNeeds.sort((a, b) => safeDeadlineMsFor(b) - safeDeadlineMsFor(a))
  if (!tightestNeed) return undefined
  const safeDeadlineMs = safeDeadlineMsFor(tightestNeed)
  const todaysDeadlineMs = Number(setting.from)
  if (safeDeadlineMs <= todaysDeadlineMs) return undefined

  // The changes are in ascending order, so this finds the smallest value that is long enough.
  const change = deadline.changes.find(({ settings }) => Number(settings[0].to) >= safeDeadlineMs)
  if (!change) return undefined
  const remedy = { ...deadline.remedy, noteFor: () => NOTE_ON_MARGIN }
  return { candidate: { ...deadline, remedy }, change, need: tightestNeed }
}

/** Returns the run of a failure in which writes stop for longest. That is the first of the lab's waits. */
function findLongestOutage(system: Scenario, test: FailureTest | undefined): WorstRun | undefined {
  const [outageId] = labReviewOf(system).waits
  return test?.worst.get(outageId)
}

/** Returns whether a candidate raises a deadline. The lab marks a larger buffer in the same way, but that is not a time. */
function isDeadline(candidate: Candidate): boolean {
  return candidate.remedy.isDeadline === true && stepOf(candidate).input.bounds?.unit === 'ms'
}

/** Returns whether the lab lists the need's measure among those whose problem the remedy can remove. */
function canFix({ remedy }: Candidate, { requirement }: FailureRequirement): boolean {
  return remedy.avoids?.includes(requirement.id) ?? false
}
