// Tests a failure today and with changes, so that the 2 sides can be compared.
//
// Each side has its own test, with its own timings. For example, writes stop for up to 41 s in today's test of a stall. With
// a longer delivery timeout, another test finds 44 s, and the change would seem to cost 3 s. So the worst case of each measure
// on either side also runs on the other, and a change is blamed only for what it changes in the same cases.
//
// These runs go to copies of the tests. They can make the changes fail. They never change today's verdict or its figures,
// which must not depend on a proposal.

import { type Case, keyOfCase } from '../../analysis/trials/cases.ts'
import { withLaterOutcomes } from '../../analysis/trials/check.ts'
import { formatRequirement, measuresNeededBy } from '../../analysis/trials/requirement.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { FailureTest } from './failureTest.ts'
import { resumable } from './resumable.ts'

export type ComparedFailure = {
  /** Today's test. It is the same for each proposal. */
  readonly before: FailureTest
  /** Today's test, with the worst cases of the changes too. */
  readonly extended: FailureTest
  readonly after: FailureTest
  /** The cases that both sides have run. */
  readonly shared: readonly Case[]
  /** A sentence, if such a case misses a requirement today although today's own test does not fail. */
  readonly warning: string | undefined
}

/** Returns whether a failure is in the review's list. Some failures are listed only if they miss a requirement, today or with the changes. */
export function isListed({ before, after }: Pick<ComparedFailure, 'before' | 'after'>): boolean {
  if (!before.failure.isListedOnlyIfFailing) return true
  return before.statusFor() === 'fails' || after.statusFor() === 'fails'
}

export class FailureComparison {
  /** Undefined until `test` has ended. */
  result: ComparedFailure | undefined
  readonly test = resumable(() => (this.today ? this.compareWith(this.today) : this.completeAlone()))

  /** `today` is the same failure without the changes. Without it, `after` stands for both sides. */
  constructor(
    readonly after: FailureTest,
    private readonly today?: FailureComparison,
  ) {}

  get before(): FailureTest {
    return this.today?.after ?? this.after
  }

  private *completeAlone(): Experiment<ComparedFailure> {
    const test = (yield* this.after.finish()).copy()
    const shared = yield* shareWorstCases([test])
    this.result = { before: test, extended: test, after: test, shared, warning: undefined }
    return this.result
  }

  private *compareWith(today: FailureComparison): Experiment<ComparedFailure> {
    // Today comes first, because its results can be reused for a longer delivery timeout (runs/knownTrials.ts).
    const { before } = yield* today.test()
    const extended = before.copy()
    const after = (yield* this.after.finish()).copy()
    const shared = yield* shareWorstCases([extended, after])
    const keepsVerdict = extended.statusFor() === before.statusFor()
    this.result = { before, extended, after, shared, warning: keepsVerdict ? undefined : describeNewFailure(extended) }
    return this.result
  }
}

/** A case that is the worst on one side, and the ids of the measures that both sides need in it. */
type WorstCase = { readonly where: Case; readonly measures: readonly string[] }

/** A picture draws a whole run. So a case that it can draw needs all measures, even if its test ran it without consumers. */
function worstCasesOf({ worst, required, scenario }: FailureTest): WorstCase[] {
  const isDrawn = (id: string): boolean =>
    Boolean(labOf(scenario).measures[id].place) || measuresNeededBy(required).includes(id)
  return [...worst].map(([id, { where }]) => ({ where, measures: isDrawn(id) ? [...worst.keys()] : [id] }))
}

/** Adds runs to the tests until each has the worst cases of all, and returns those cases. */
function* shareWorstCases(tests: readonly FailureTest[]): Experiment<Case[]> {
  // A run that reaches a limit has no readings, so a case is tried again only if it needs more measures.
  const tried = new Set<string>()
  for (;;) {
    const byCase = [...groupBy(tests.flatMap(worstCasesOf), ({ where }) => keyOfCase(where))]
    const triedBefore = tried.size
    for (const [side, test] of tests.entries()) {
      const missing = byCase.flatMap(([key, same]) => {
        const measures = [...new Set(same.flatMap((each) => each.measures))]
        const attempt = [side, key, measures.length].join()
        if (tried.has(attempt) || measures.every((id) => test.readingsByCase.get(key)?.[id])) return []
        tried.add(attempt)
        return { where: same[0].where, measures }
      })
      yield* addRuns(test, missing)
    }
    if (tried.size === triedBefore) return byCase.map(([, [{ where }]]) => where)
  }
}

function* addRuns(test: FailureTest, cases: readonly WorstCase[]): Experiment<void> {
  const required = measuresNeededBy(test.required)
  const trials = cases.map(({ where, measures }) =>
    test.cases.trialOf(where, test.scenario, [...measures, ...required]),
  )
  const jobs = cases.map(({ where }) => ({ check: test, case: where }))
  const results = yield* withLaterOutcomes(jobs, trials, yield trials)
  for (const [n, { where }] of cases.entries()) {
    const isNew = !test.readingsByCase.has(keyOfCase(where))
    if (isNew) test.record(jobs[n], results[n])
    else test.recordValues(where, results[n])
  }
}

function describeNewFailure(test: FailureTest): string | undefined {
  const missed = test.required.filter((_, n) => test.statusAt(n) === 'fails').map(formatRequirement)
  return missed.length > 0
    ? `While it tested the changes, the review found an extra run in which today’s settings do not meet ${formatList(missed)}. Today’s result does not include that run.`
    : undefined
}
