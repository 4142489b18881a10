// Tests one set of changes in all rows: the user's proposal, a draft, or a result of the search.

import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { changeOf } from '../causes/change.ts'
import type { Advice } from '../results/analysis.ts'
import { withSteps } from '../results/applied.ts'
import type { TestedStatus } from '../results/notes/untested.ts'
import { formatRequirement } from '../trials/requirement.ts'
import type { Proposed } from './proposal.ts'
import type { ReviewQuestion } from './question.ts'
import { RowComparison } from './rowComparison.ts'
import { costsInRows, isListed, shownMeasuresOf } from './rowCosts.ts'
import { ROWS_AT_ONCE, type RowTest, rowTestsOf } from './rowTest.ts'
import type { Today } from './today.ts'
import type { Changes, Unmet } from './types.ts'
import { conditionOf } from './words.ts'

/** What is known about the changes, apart from their rows. */
export type FoundChanges = Omit<Changes, 'rows' | 'recommended'>

export class ProposalTest {
  /** The tests with the changes. Without a change, they are today's. */
  readonly tests: readonly RowTest[]
  /** A side that Kafka rejects is not run, and the other side takes its place here. Empty if neither is run. */
  readonly rows: readonly RowComparison[]
  /** Whether there are changes that can be run. */
  readonly hasChanges: boolean

  constructor(
    question: ReviewQuestion,
    private readonly today: Today,
    readonly proposed: Proposed,
  ) {
    const { steps, system, failures, rejection } = proposed
    this.hasChanges = steps.length > 0 && rejection === undefined
    this.tests = steps.length === 0 && rejection === undefined ? today.tests : rowTestsOf(question, system, failures)
    this.rows = this.hasChanges
      ? this.tests.map((test, row) => new RowComparison(today.accepted.at(row) ?? test, test))
      : today.unchanged
  }

  /** All values are in 1 advice, because nothing has tested them one by one. */
  changes(whose: Pick<Changes, 'isOwn' | 'isDraft'>): FoundChanges {
    const { proposal, system, rejection } = this.proposed
    const tests = whose.isOwn && !rejection ? this.rows.map((row) => (row.result ?? row).after) : []
    const advice = this.hasChanges ? [this.advice()] : []
    return { ...whose, proposal, system, rejection, advice, unmet: tests.flatMap(unmetIn) }
  }

  /** A few runs of each row come first. They show most failures. */
  *sample(): Experiment<RowTest[]> {
    return yield* together(this.rows.map(({ after }) => after.runSample()))
  }

  /** The rows that fail on either side come first. */
  *test(): Experiment<void> {
    yield* this.sample()
    const fails = ({ before, after }: RowComparison): number =>
      Number([before, after].some((test) => test.statusFor() === 'fails'))
    const rows = this.rows.toSorted((a, b) => fails(b) - fails(a))
    yield* together(
      rows.map((row) => row.test()),
      ROWS_AT_ONCE,
    )
  }

  /** It is about the rows that have their verdicts so far. */
  private advice(): Advice {
    const { system, steps } = this.proposed
    const change = changeOf({
      scenario: system,
      settings: steps,
      apply: (scenario, variant) => withSteps(scenario, variant, steps),
      costs: [],
    })
    const [required] = this.tests[0].required
    const isTested = this.rows.every(({ result }) => result)
    const rows = this.rows.flatMap(({ result }) => result ?? []).filter(isListed)
    const moved = (to: TestedStatus, isFrom: (status: TestedStatus | undefined) => boolean): RowTest[] =>
      rows.flatMap(({ before, after }) =>
        after.statusFor() === to && isFrom(this.today.rejection === undefined ? before.statusFor() : 'fails')
          ? after
          : [],
      )
    const fixed = moved('holds', (status) => status !== 'holds')
    // A row with a warning has a run that fails today too.
    const warned = rows.flatMap(({ after, warning }) => (warning ? after : []))
    const broken = moved('fails', (status) => status !== 'fails').filter((test) => !warned.includes(test))
    const noLongerTested = moved('not tested', (status) => status === 'holds')
    const noGain = isTested ? 'This does not fix any failure' : ''
    const result = fixed.length > 0 ? `Meets the requirements ${conditionsOf(fixed)}` : noGain
    const warnings = [
      broken.length > 0 && `The proposal is not safe. Unlike today, a requirement fails ${conditionsOf(broken)}.`,
      noLongerTested.length > 0 &&
        `A requirement that holds today is not tested with the proposal ${conditionsOf(noLongerTested)}.`,
    ].filter(Boolean)
    const costs = rows.length > 0 ? shownMeasuresOf(rows).flatMap((id) => costsInRows(rows, id)) : []
    return {
      ...change,
      measure: required.id,
      requirement: formatRequirement(required),
      result,
      shortResult: result,
      note: warnings.join(' ') || undefined,
      ...(isTested && rows.every(({ after }) => after.statusFor() === 'holds') && { verified: 'Tested in each row.' }),
      costs: [...costs.map(({ cost }) => cost), ...change.costs],
    }
  }
}

/** More conditions than this are only counted. */
const MAX_NAMED = 3

const conditionsOf = (tests: readonly RowTest[]): string =>
  tests.length > MAX_NAMED
    ? `in ${formatCount(tests.length, 'more row')}`
    : formatList(tests.map(({ failure }) => conditionOf(failure)))

const unmetIn = (test: RowTest): Unmet[] =>
  test.required
    .filter((_, n) => test.runs > 0 && test.statusAt(n) === 'fails')
    .map(formatRequirement)
    .map((requirement) => ({
      failure: test.failure.id,
      requirement,
      sentences: [`Your proposal does not meet ${requirement}.`],
    }))
