// Tests one set of changes in all failures of a review, and says what it fixes and what it breaks. The changes can be the
// user's proposal, a draft, or a result of the search.
//
// For example, a user proposes `delivery.timeout.ms=60000`. If records fail today while a follower stalls, and no longer
// do with that value, the advice says "The system now meets the requirements if a follower stalls".

import { describeChange } from '../../analysis/advice/changeWords.ts'
import { proposeIn } from '../../analysis/answer/proposal.ts'
import type { TestedStatus } from '../../analysis/results/notes/untested.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import { type ComparedFailure, FailureComparison, isListed } from './failureComparison.ts'
import { FAILURES_AT_ONCE, type FailureTest, failureTestsOf } from './failureTest.ts'
import { findRisks } from './findings.ts'
import type { Proposed } from './proposal.ts'
import type { ReviewQuestion } from './question.ts'
import { resumable } from './resumable.ts'
import type { Today } from './today.ts'
import type { Changes, ReviewAdvice, SettingFinding, Unmet } from './types.ts'
import { describeAsCondition, describeRequirement, formatFailureCount } from './words.ts'

/** What is known about the changes, apart from their failures. */
export type FoundChanges = Omit<Changes, 'failures' | 'recommended'>

/** A sentence names this many failures. More are only counted. */
const MAX_NAMED_FAILURES = 3

/** The test of one set of changes. `changes` can be called at any time, and returns what is known so far. */
export class ProposalTest {
  /** The tests with the changes, by failure. Without a change, they are today's. */
  readonly tests: readonly FailureTest[]
  /**
   * The comparisons with today, by failure. If Kafka rejects today's settings or the changes, those are not run, and the other
   * settings take their place. It is empty if Kafka rejects both.
   */
  readonly comparisons: readonly FailureComparison[]
  /** Whether there are changes that can be run. */
  readonly hasChanges: boolean
  /** The comparison of today with the changes, if both can be run. */
  private readonly comparison: Scenario | undefined

  /** The findings with the changes. Undefined until `check` has ended. */
  checked: readonly SettingFinding[] | undefined
  readonly check = resumable(() => this.checkChanges())

  constructor(
    private readonly question: ReviewQuestion,
    private readonly today: Today,
    readonly proposed: Proposed,
  ) {
    const { steps: newValues, system, failures, rejection } = proposed
    const isAccepted = rejection === undefined
    const isAsToday = isAccepted && newValues.length === 0
    this.hasChanges = isAccepted && newValues.length > 0
    const canCompare = this.hasChanges && today.rejection === undefined
    this.comparison = canCompare ? proposeIn(withWorld(today.system, { faults: [] }), newValues) : undefined
    this.tests = isAsToday ? today.tests : failureTestsOf(question, system, failures)
    // `today.unchanged` is empty if Kafka rejects today's settings. A failure is then compared with itself.
    this.comparisons = this.hasChanges
      ? this.tests.map((test, failureIndex) => new FailureComparison(test, today.unchanged.at(failureIndex)))
      : today.unchanged
  }

  private *checkChanges(): Experiment<void> {
    const { system, failures } = this.proposed
    this.checked = this.hasChanges
      ? yield* findRisks(this.question, system, failures, this.today.system)
      : yield* this.today.check()
  }

  /** Gives each failure a few runs with the changes, which show most problems. */
  *sample(): Experiment<FailureTest[]> {
    return yield* together(this.comparisons.map(({ after }) => after.runSample()))
  }

  /** Tests all failures in full. Those that already fail, today or with the changes, come first. */
  *test(): Experiment<void> {
    yield* this.sample()
    const failing = this.comparisons.filter(
      ({ before, after }) => before.statusFor() === 'fails' || after.statusFor() === 'fails',
    )
    const otherFailures = this.comparisons.filter((comparison) => !failing.includes(comparison))
    const experiments = [...failing, ...otherFailures].map((comparison) => comparison.test())
    yield* together(experiments, FAILURES_AT_ONCE)
  }

  /**
   * Returns what is known so far. All values are in one advice, because nothing has tested them one by one. `isOwn` says
   * that the changes are the user's, and `isDraft` that the search can still replace them.
   */
  changes(origin: Pick<Changes, 'isOwn' | 'isDraft'>): FoundChanges {
    const { proposal, system, rejection } = this.proposed
    const advice = this.hasChanges ? [this.buildAdvice()] : []
    const isUsersValidProposal = origin.isOwn && !rejection
    const latestTests = this.comparisons.map((comparison) => comparison.result?.after ?? comparison.after)
    const unmet = isUsersValidProposal ? latestTests.flatMap(listUnmetRequirements) : []
    return { ...origin, proposal, system, rejection, advice, unmet, comparison: this.comparison }
  }

  /** Returns the advice for all values. It is about the failures that have their verdicts so far. */
  private buildAdvice(): ReviewAdvice {
    const { system, steps: newValues } = this.proposed
    const finishedFailures = this.comparisons.map(({ result }) => result).filter((result) => result !== undefined)
    const isFinished = finishedFailures.length === this.comparisons.length
    // Some failures are listed only if they miss a requirement. Those that are not listed have no part in the advice.
    const listedFailures = finishedFailures.filter(isListed)

    const isVerified = isFinished && listedFailures.every(({ after }) => after.statusFor() === 'holds')
    return {
      ...describeChange(system, newValues),
      reason: this.describeFixed(listedFailures, isFinished),
      warning: this.describeBroken(listedFailures),
      verified: isVerified ? 'These values were tested in every failure.' : undefined,
    }
  }

  /** Returns which failures the changes fix. It is empty while none is fixed, but one still could be. */
  private describeFixed(failures: readonly ComparedFailure[], isFinished: boolean): string {
    const fixed = failures.filter(
      (failure) => failure.after.statusFor() === 'holds' && this.statusToday(failure) !== 'holds',
    )
    if (fixed.length > 0) return `The system now meets the requirements ${nameFailures(fixed)}`
    // A quick review confirms nothing, but it does show which problems are gone from its runs.
    const improved = failures.filter(
      (failure) => failure.after.statusFor() === 'not tested' && this.statusToday(failure) === 'fails',
    )
    if (improved.length > 0) return `The runs no longer miss a requirement ${nameFailures(improved)}`
    return isFinished ? 'This does not fix any failure' : ''
  }

  /** Returns warnings about the failures whose verdict is worse than today's. */
  private describeBroken(failures: readonly ComparedFailure[]): string | undefined {
    const newlyFailing = failures.filter(
      (failure) => failure.after.statusFor() === 'fails' && this.statusToday(failure) !== 'fails',
    )
    // A failure has a `warning` if today's settings fail in one of the new timings too. The changes do not break such a failure.
    const broken = newlyFailing.filter((failure) => !failure.warning)
    const untested = failures.filter(
      (failure) => failure.after.statusFor() === 'not tested' && this.statusToday(failure) === 'holds',
    )

    const warnings: string[] = []
    if (broken.length > 0) warnings.push(`The proposal is not safe. It breaks a requirement ${nameFailures(broken)}.`)
    if (untested.length > 0)
      warnings.push(`With the proposal, the review can no longer confirm your requirements ${nameFailures(untested)}.`)
    return warnings.length > 0 ? warnings.join(' ') : undefined
  }

  /** If Kafka rejects today's settings, each failure misses a requirement today. */
  private statusToday({ before }: ComparedFailure): TestedStatus | undefined {
    return this.today.rejection === undefined ? before.statusFor() : 'fails'
  }
}

/** Returns `if a broker crashes and if a follower stalls`, or `in 4 failures`. */
function nameFailures(failures: readonly ComparedFailure[]): string {
  if (failures.length > MAX_NAMED_FAILURES) return `in ${formatFailureCount(failures.map(({ after }) => after))}`
  return formatList(failures.map(({ after }) => describeAsCondition(after.failure)))
}

function listUnmetRequirements(test: FailureTest): Unmet[] {
  if (test.runs === 0) return []
  const failing = test.required.filter((_, index) => test.statusAt(index) === 'fails')
  return failing.map((requirement) => ({
    failure: test.failure.id,
    requirement: formatRequirement(requirement),
    sentences: [`Your proposal does not meet the requirement “${describeRequirement(requirement)}”.`],
  }))
}
