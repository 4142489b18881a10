// Searches for one set of changes for a variant, and tests it in all failures.
//
// `ReviewSearch` chooses values from a few cases of each failure, the probes. The full test then looks for a case in which those
// values fail or lack their margin. That case becomes a probe, and the values are chosen again. For example, a stall lasts
// 32 s in the first cases, so a deadline of 45 s seems enough. The full test finds 44 s, and the deadline becomes 60 s.
//
// The user sees a draft meanwhile. Values from a few runs are often replaced a moment later, so the draft stays until
// other values have passed the full test of each failure that misses a requirement today.
//
// It reads only copies of the tests from the end of a stage. So its result is the same whichever failure the page tests first.

import type { FailureRequirement } from '../../analysis/advice/requirements/probes.ts'
import { stepsOf } from '../../analysis/advice/requirements/valueSearch.ts'
import { applyValueChanges, type ValueChange } from '../../analysis/results/applied.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { adviceOfReview } from './changes.ts'
import { asksForChange, ReviewSearch } from './corrections.ts'
import { FAILURES_AT_ONCE, type FailureTest } from './failureTest.ts'
import { firstDraftOf } from './firstDraft.ts'
import { withLocksOf } from './locks.ts'
import { deadlineForMargin, isBarelyMet, probeDeadlines } from './margins.ts'
import { stepsOfDraft } from './proposal.ts'
import { type FoundChanges, ProposalTest } from './proposalTest.ts'
import type { ReviewQuestion } from './question.ts'
import { resumable } from './resumable.ts'
import type { Today } from './today.ts'
import type { Changes } from './types.ts'
import { findUnmetRequirements } from './unmet.ts'

/** After this many choices of values, a further failure is reported as not met. */
const MAX_ROUNDS = 6

/** A part of the test of some changes. It returns the tests by failure, and undefined for a failure that it leaves out. */
type Stage = (proposal: ProposalTest) => Experiment<readonly (FailureTest | undefined)[]>

export class ProposalSearch {
  private readonly system: Scenario
  private readonly values: ReviewSearch
  /** The needs that have failed in any test so far, and those that were retried for too small a margin. */
  private readonly failing = new Set<FailureRequirement>()
  private readonly retried = new Set<FailureRequirement>()
  private rounds = 0
  /** By their values. A draft that the search arrives at too is tested only once. */
  private readonly tests = new Map<string, ProposalTest>()
  /** The latest values of the search, and what is shown until the search ends. */
  private latest: ProposalTest | undefined
  private draft: ProposalTest | undefined
  private isDraft = true
  private explained: Pick<Changes, 'advice' | 'unmet'> | undefined

  readonly test = resumable(() => this.search())
  /** Finds what each change gains and costs, and what remains. */
  readonly explain = resumable(() => this.explainChanges())
  private readonly firstSteps = resumable(() => firstDraftOf(this.question.model, this.system, this.today.accepted))

  constructor(
    private readonly question: ReviewQuestion,
    private readonly today: Today,
  ) {
    this.system = withLocksOf(question.system, today.system)
    this.values = new ReviewSearch(question.model, this.system, today.tests)
  }

  /** The changes to show. Undefined until there is a draft. */
  get shown(): ProposalTest | undefined {
    if (!this.isDraft) return this.latest
    return this.draft?.hasChanges ? this.draft : undefined
  }

  get found(): FoundChanges | undefined {
    const changes = this.shown?.changes({ isOwn: false, isDraft: this.isDraft })
    return changes && { ...changes, ...this.explained }
  }

  /** Shows entries such as `delivery.timeout.ms=60000` until the search's own values have passed the failures that miss a requirement. */
  startWith(entries: readonly string[]): void {
    if (this.today.rejection === undefined) this.offerDraft(stepsOfDraft(this.system, entries))
  }

  *findDraft(): Experiment<void> {
    if (!this.shown && !this.latest) this.offerDraft(yield* this.firstSteps())
  }

  /** Untested values become the draft only if there is none. */
  private offerDraft(steps: readonly ValueChange[]): void {
    if (!this.shown) this.draft = this.testOf(steps)
  }

  private testOf(steps: readonly ValueChange[]): ProposalTest {
    const proposal = steps.map(({ input, to }) => ({ id: input.id, value: to }))
    const key = JSON.stringify(proposal)
    const proposed = {
      proposal,
      steps,
      system: applyValueChanges(this.today.system, 0, steps),
      failures: this.today.failures,
    }
    const test = this.tests.get(key) ?? new ProposalTest(this.question, this.today, proposed)
    this.tests.set(key, test)
    return test
  }

  private *search(): Experiment<ProposalTest> {
    const { accepted } = this.today
    const sample: Stage = (proposal) => proposal.sample()
    const findFailing: Stage = (proposal) =>
      testFailures(proposal, (failureIndex) => [...this.failing].some((need) => need.failureIndex === failureIndex))
    const allFailures: Stage = (proposal) => {
      // These values have passed the other stages.
      this.draft = proposal
      return testFailures(proposal, () => true)
    }

    this.values.offerFixes(yield* this.today.check())
    yield* this.learnFromToday(yield* together(accepted.map((test) => test.runSample())))
    // A draft need not wait for the failures that hold today.
    yield* this.improve([findFailing])
    yield* this.learnFromToday(
      yield* together(
        accepted.map((test) => test.finish()),
        FAILURES_AT_ONCE,
      ),
    )
    yield* this.improve([sample, findFailing, allFailures])
    this.latest ??= this.testOf([])
    yield* this.latest.test()
    this.isDraft = false
    return this.latest
  }

  private *learnFromToday(tests: readonly FailureTest[]): Experiment<void> {
    const hasNewFailure = this.values.probes.failingIn(tests).some((need) => !this.failing.has(need))
    const hasOtherReason = tests.length > 0 && (asksForChange(tests) || this.values.fixes.length > 0)
    if (hasNewFailure || (this.rounds === 0 && hasOtherReason)) yield* this.chooseValues(tests, [])
  }

  /** Takes the latest values through the stages. If a stage leads to new values, it restarts at the first stage. */
  private *improve(stages: readonly Stage[]): Experiment<void> {
    const { values } = this
    let next = 0
    while (this.latest?.hasChanges && next < stages.length && this.rounds < MAX_ROUNDS) {
      const tests = yield* stages[next++](this.latest)
      const barelyMet = [...this.failing].filter(
        (need) => !this.retried.has(need) && isBarelyMet(need, tests[need.failureIndex]),
      )
      const nearDeadline = yield* probeDeadlines(values, tests)
      const fails = values.probes.failingIn(tests).some((need) => !values.unmet.includes(need))
      const forMargin = fails || values.forMargin ? undefined : deadlineForMargin(values, [...this.failing], tests)
      if (!fails && !forMargin && barelyMet.length + nearDeadline.length === 0) continue
      values.forMargin ??= forMargin
      for (const need of barelyMet) this.retried.add(need)
      for (const need of nearDeadline) this.failing.add(need)
      yield* this.chooseValues(tests, barelyMet)
      next = 0
    }
  }

  private *chooseValues(
    tests: readonly (FailureTest | undefined)[],
    barelyMet: readonly FailureRequirement[],
  ): Experiment<void> {
    const { values } = this
    for (const need of values.probes.failingIn(tests)) this.failing.add(need)
    values.probes.learnFrom(tests, barelyMet)
    yield* values.run([...this.failing])
    this.rounds++
    const steps = stepsOf(values.chosen)
    this.latest = this.testOf(steps)
    this.offerDraft(steps)
  }

  private *explainChanges(): Experiment<void> {
    const { values } = this
    const failures = (yield* this.test()).comparisons.flatMap(({ result }) => result ?? [])
    if (this.rounds === 0) return
    const after = failures.map((failure) => failure.after)
    values.probes.learnFrom(after, [...this.failing])
    const [advice, unmet] = yield* together([adviceOfReview(values, failures), findUnmetRequirements(values, after)])
    this.explained = { advice, unmet }
  }
}

function* testFailures({ comparisons }: ProposalTest, isWanted: (failureIndex: number) => boolean): ReturnType<Stage> {
  const wanted = comparisons.filter((_, failureIndex) => isWanted(failureIndex))
  yield* together(
    wanted.map((comparison) => comparison.test()),
    FAILURES_AT_ONCE,
  )
  return comparisons.map((comparison) => (wanted.includes(comparison) ? comparison.result?.after : undefined))
}
