// The work on one variant of a review: today's failures, and either the user's proposal or our search. Each step can be resumed.

import { type Experiment, together } from '../../base/runs/trial.ts'
import type { FailureComparison } from './failureComparison.ts'
import { isListed } from './failureComparison.ts'
import type { FailureTest } from './failureTest.ts'
import type { FoundChanges, ProposalTest } from './proposalTest.ts'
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

  get comparisons(): readonly FailureComparison[] {
    return this.shown?.comparisons ?? this.today.unchanged
  }

  /** The finished tests of both sides, in all failures or in the failure with this id. */
  finishedTests(id?: string): FailureTest[] {
    const failures = this.comparisons.flatMap(({ result }) => result ?? []).filter(isListed)
    const tests = new Set([...failures.map(({ before }) => before), ...failures.map(({ after }) => after)])
    return [...tests].filter(({ failure }) => failure.id === (id ?? failure.id))
  }

  /** Runs the first case of each failure, so that each line of the list has figures. */
  *runFirstCases(): Experiment<void> {
    yield* together(this.today.accepted.map((test) => test.runFirst()))
  }

  /** Without a draft, looks for missed requirements in a few more runs. */
  *sampleIfNoDraft(): Experiment<void> {
    if (!this.shown) yield* together(this.today.accepted.map((test) => test.runSample()))
  }

  *testFailure(id: string | undefined): Experiment<void> {
    const comparison = this.comparisons.find(({ before }) => before.failure.id === id)
    if (comparison) yield* comparison.test()
  }

  *testAll(): Experiment<void> {
    yield* together(this.today.accepted.map((test) => test.runSample()))
    yield* this.changes.test()
  }

  /** The changes must be final. */
  *checkChanges(): Experiment<void> {
    if (this.shown) yield* this.shown.check()
  }
}
