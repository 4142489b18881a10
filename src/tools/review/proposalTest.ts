// Tests one set of changes in all rows of a review, and says what it fixes and what it breaks. The changes can be the
// user's proposal, a draft, or a result of the search.
//
// For example, a user proposes `delivery.timeout.ms=60000`. If records fail today while a follower stalls, and no longer
// do with that value, the advice says "The system now meets the requirements if a follower stalls".

import { describeTriedChange } from '../../analysis/causes/change.ts'
import type { Advice, Cost } from '../../analysis/results/analysis.ts'
import { applyValueChanges } from '../../analysis/results/applied.ts'
import type { TestedStatus } from '../../analysis/results/notes/untested.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Proposed } from './proposal.ts'
import type { ReviewQuestion } from './question.ts'
import { type ComparedRow, RowComparison } from './rowComparison.ts'
import { costsInRows, isListed, shownMeasuresOf } from './rowCosts.ts'
import { ROWS_AT_ONCE, type RowTest, rowTestsOf } from './rowTest.ts'
import type { Today } from './today.ts'
import type { Changes, Unmet } from './types.ts'
import { describeAsCondition, describeRequirement, formatRowCount } from './words.ts'

/** What is known about the changes, apart from their rows. */
export type FoundChanges = Omit<Changes, 'rows' | 'recommended'>

/** A sentence names this many rows. More are only counted. */
const MAX_NAMED_ROWS = 3

/** The test of one set of changes. `changes` can be called at any time, and returns what is known so far. */
export class ProposalTest {
  /** The tests with the changes, by row. Without a change, they are today's. */
  readonly tests: readonly RowTest[]
  /**
   * The comparisons with today, by row. If Kafka rejects today's settings or the changes, those are not run, and the other
   * settings take their place. It is empty if Kafka rejects both.
   */
  readonly rows: readonly RowComparison[]
  /** Whether there are changes that can be run. */
  readonly hasChanges: boolean

  constructor(
    question: ReviewQuestion,
    private readonly today: Today,
    readonly proposed: Proposed,
  ) {
    const { steps: newValues, system, failures, rejection } = proposed
    const isAccepted = rejection === undefined
    const isAsToday = isAccepted && newValues.length === 0
    this.hasChanges = isAccepted && newValues.length > 0
    this.tests = isAsToday ? today.tests : rowTestsOf(question, system, failures)
    // `today.accepted` has today's tests, and is empty if Kafka rejects today's settings. A row is then compared with
    // itself. `today.unchanged` has each of today's tests compared with itself.
    this.rows = this.hasChanges
      ? this.tests.map((test, row) => new RowComparison(today.accepted.at(row) ?? test, test))
      : today.unchanged
  }

  /** Gives each row a few runs with the changes, which show most problems. */
  *sample(): Experiment<RowTest[]> {
    return yield* together(this.rows.map(({ after }) => after.runSample()))
  }

  /** Tests all rows in full. Those that already fail, today or with the changes, come first. */
  *test(): Experiment<void> {
    yield* this.sample()
    const failingRows = this.rows.filter(
      ({ before, after }) => before.statusFor() === 'fails' || after.statusFor() === 'fails',
    )
    const otherRows = this.rows.filter((row) => !failingRows.includes(row))
    const experiments = [...failingRows, ...otherRows].map((row) => row.test())
    yield* together(experiments, ROWS_AT_ONCE)
  }

  /**
   * Returns what is known so far. All values are in one advice, because nothing has tested them one by one. `isOwn` says
   * that the changes are the user's, and `isDraft` that the search can still replace them.
   */
  changes(origin: Pick<Changes, 'isOwn' | 'isDraft'>): FoundChanges {
    const { proposal, system, rejection } = this.proposed
    const advice = this.hasChanges ? [this.buildAdvice()] : []
    const isUsersValidProposal = origin.isOwn && !rejection
    const latestTests = this.rows.map((row) => row.result?.after ?? row.after)
    const unmet = isUsersValidProposal ? latestTests.flatMap(listUnmetRequirements) : []
    return { ...origin, proposal, system, rejection, advice, unmet }
  }

  /** Returns the advice for all values. It is about the rows that have their verdicts so far. */
  private buildAdvice(): Advice {
    const { system, steps: newValues } = this.proposed
    const change = describeTriedChange({
      scenario: system,
      settings: newValues,
      apply: (scenario, variant) => applyValueChanges(scenario, variant, newValues),
      costs: [],
    })
    const finishedRows = this.rows.map(({ result }) => result).filter((result) => result !== undefined)
    const isFinished = finishedRows.length === this.rows.length
    // Some rows are listed only if they fail. Those that are not listed have no part in the advice.
    const listedRows = finishedRows.filter(isListed)

    const result = this.describeGain(listedRows, isFinished)
    const isVerified = isFinished && listedRows.every(({ after }) => after.statusFor() === 'holds')
    // An advice must name one measure and one requirement. This one is about all of them, so it takes the first.
    const [firstRequirement] = this.tests[0].required
    return {
      ...change,
      measure: firstRequirement.id,
      requirement: formatRequirement(firstRequirement),
      result,
      shortResult: result,
      note: this.describeDrawbacks(listedRows),
      ...(isVerified && { verified: 'These values were tested in every failure.' }),
      costs: [...listCosts(listedRows), ...change.costs],
    }
  }

  /** Returns which rows the changes fix. It is empty while none is fixed, but one still could be. */
  private describeGain(rows: readonly ComparedRow[], isFinished: boolean): string {
    const fixed = rows.filter((row) => row.after.statusFor() === 'holds' && this.statusToday(row) !== 'holds')
    if (fixed.length > 0) return `The system now meets the requirements ${nameRows(fixed)}`
    return isFinished ? 'This does not fix any failure' : ''
  }

  /** Returns warnings about the rows whose verdict is worse than today's. */
  private describeDrawbacks(rows: readonly ComparedRow[]): string | undefined {
    const newlyFailing = rows.filter((row) => row.after.statusFor() === 'fails' && this.statusToday(row) !== 'fails')
    // A row has a `warning` if today's settings fail in one of the new timings too. The changes do not break such a row.
    const broken = newlyFailing.filter((row) => !row.warning)
    const untested = rows.filter((row) => row.after.statusFor() === 'not tested' && this.statusToday(row) === 'holds')

    const warnings: string[] = []
    if (broken.length > 0) warnings.push(`The proposal is not safe. It breaks a requirement ${nameRows(broken)}.`)
    if (untested.length > 0)
      warnings.push(`With the proposal, the review can no longer confirm your requirements ${nameRows(untested)}.`)
    return warnings.length > 0 ? warnings.join(' ') : undefined
  }

  /** If Kafka rejects today's settings, each row fails today. */
  private statusToday({ before }: ComparedRow): TestedStatus | undefined {
    return this.today.rejection === undefined ? before.statusFor() : 'fails'
  }
}

/** Returns `if a broker crashes and if a follower stalls`, or `in 4 failures`. */
function nameRows(rows: readonly ComparedRow[]): string {
  if (rows.length > MAX_NAMED_ROWS) return `in ${formatRowCount(rows.map(({ after }) => after))}`
  return formatList(rows.map(({ after }) => describeAsCondition(after.failure)))
}

/** Returns what gets worse in these rows, measure by measure. */
function listCosts(rows: readonly ComparedRow[]): Cost[] {
  if (rows.length === 0) return []
  const rowCosts = shownMeasuresOf(rows).flatMap((measureId) => costsInRows(rows, measureId))
  return rowCosts.map(({ cost }) => cost)
}

function listUnmetRequirements(test: RowTest): Unmet[] {
  if (test.runs === 0) return []
  const failing = test.required.filter((_, index) => test.statusAt(index) === 'fails')
  return failing.map((requirement) => ({
    failure: test.failure.id,
    requirement: formatRequirement(requirement),
    sentences: [`Your proposal does not meet the requirement “${describeRequirement(requirement)}”.`],
  }))
}
