// The work on one variant of a review: today's rows, and either the user's proposal or our search. Each step can be resumed.

import { type Experiment, together } from '../../base/runs/trial.ts'
import type { FoundChanges, ProposalTest } from './proposalTest.ts'
import type { RowComparison } from './rowComparison.ts'
import { isListed } from './rowCosts.ts'
import type { RowTest } from './rowTest.ts'
import { ProposalSearch } from './search.ts'
import type { Today } from './today.ts'

/** The state of one variant's review. "Today" is the system without the proposed changes. */
export class VariantWork {
  constructor(
    readonly today: Today,
    private readonly changes: ProposalTest | ProposalSearch,
  ) {}

  get search(): ProposalSearch | undefined {
    return this.changes instanceof ProposalSearch ? this.changes : undefined
  }

  /** The test of the changes that are shown. Undefined until there is a draft. */
  get shown(): ProposalTest | undefined {
    return this.changes instanceof ProposalSearch ? this.changes.shown : this.changes
  }

  get found(): FoundChanges | undefined {
    return this.changes instanceof ProposalSearch
      ? this.changes.found
      : this.changes.changes({ isOwn: true, isDraft: false })
  }

  get rows(): readonly RowComparison[] {
    return this.shown?.rows ?? this.today.unchanged
  }

  /** The finished tests of both sides, in all rows or in the row with this id. */
  finishedTests(id?: string): RowTest[] {
    const rows = this.rows.flatMap(({ result }) => result ?? []).filter(isListed)
    const tests = new Set([...rows.map(({ before }) => before), ...rows.map(({ after }) => after)])
    return [...tests].filter(({ failure }) => failure.id === (id ?? failure.id))
  }

  /** Runs the first case of each row. Without a draft, it then looks for missed requirements in a few more runs. */
  *begin(): Experiment<void> {
    yield* together(this.today.accepted.map((test) => test.runFirst()))
    if (!this.shown) yield* together(this.today.accepted.map((test) => test.runSample()))
  }

  *testRow(id: string | undefined): Experiment<void> {
    const row = this.rows.find(({ before }) => before.failure.id === id)
    if (row) yield* row.test()
  }

  *testAll(): Experiment<void> {
    yield* together(this.today.accepted.map((test) => test.runSample()))
    yield* this.changes.test()
  }
}
