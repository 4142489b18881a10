// Tests one failure of a review. A failure holds only after the timings of `verify`, spread over its targets. That takes
// 20 to 80 runs. A test of the search's changes ends early once it misses a requirement.

import type { NearMiss } from '../../analysis/results/analysis.ts'
import { rankEnding } from '../../analysis/results/compare.ts'
import { rankSeverity } from '../../analysis/results/measures.ts'
import type { LabNote } from '../../analysis/results/notes/note.ts'
import { statusOf, type TestedStatus } from '../../analysis/results/notes/untested.ts'
import { MARGIN } from '../../analysis/results/remedy.ts'
import type { Requirement } from '../../analysis/results/requirementTypes.ts'
import { SAMPLE } from '../../analysis/sweep/findRanges.ts'
import type { CaseBudget } from '../../analysis/trials/budget.ts'
import { type Case, type Cases, caseOfKey, keyOfCase } from '../../analysis/trials/cases.ts'
import { CaseCheck, type Job, runJobs, WHOLE_RUNS } from '../../analysis/trials/check.ts'
import { holds, measuresNeededBy, usualRequirementOf } from '../../analysis/trials/requirement.ts'
import { statusOfTally, type Tally } from '../../analysis/trials/tally.ts'
import type { Reading, Readings } from '../../base/core/measure.ts'
import { listUsualMeasures } from '../../base/core/measure.ts'
import { type Experiment, type TrialResult, unless } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { FailureCases } from './failureCases.ts'
import { labReviewOf } from './failures.ts'
import { isAbout, type ReviewQuestion } from './question.ts'
import { resumable } from './resumable.ts'
import type { Failure, FailureResult } from './types.ts'

/** The last runs of a failure's test depend on each other, so a failure alone would leave the pool idle. */
export const FAILURES_AT_ONCE = 3

/** The search around the worst run can take more runs than expected. */
const MAX_OPEN_SHARE = 0.95

export const ONLY_QUICK =
  'A quick review makes only a few runs. Run a full review to confirm that the requirements hold.'
export const NO_REQUIREMENT =
  'None of your requirements applies here. Add a requirement that is not limited to certain faults, or remove this failure.'

/** The run with the largest value of a measure. */
export type WorstRun = {
  readonly where: Case
  readonly reading: Reading
  readonly readings: Readings
}

/** `why` has the sentence about the cause, by the id of a measure. */
export type FailureCause = Pick<FailureResult, 'decidedBy'> & { readonly why: ReadonlyMap<string, string> }

/** The id of a wait that does not end, if there is one. Such a run is long, and no timeout of a client can fix it. */
const endlessWaitIn = (scenario: Scenario, readings: Readings): string | undefined =>
  labReviewOf(scenario).waits.find((id) => readings[id]?.atLeast)

const failuresIn = (tally: Tally | undefined): number => (tally ? tally.failed - tally.untested : 0)

/** All runs of one failure with one set of values. It has one run for each case, and keeps only their readings. */
export class FailureTest extends CaseCheck {
  /** The worst run for each measure, by the id of the measure. */
  readonly worst = new Map<string, WorstRun>()
  /** The runs that miss a requirement, and the same by the id of its measure. A rule does not count. */
  failedRuns = 0
  readonly failedRunsById = new Map<string, number>()
  /** The indexes of the targets that those runs have. */
  readonly failedTargets = new Set<number>()
  isFinal = false
  /** The test goes on after a requirement is missed, because its values are reported in any case. */
  findsWorstValues = false
  /** The readings of each case that has run, by `keyOfCase`. Those of the lab's shortcut lack some measures. */
  readonly readingsByCase = new Map<string, Readings>()
  /** details.ts adds these after the verdict. */
  notes: readonly LabNote[] | undefined
  cause: FailureCause | undefined
  nearMiss: NearMiss | undefined
  /** For a copy: the test that it was made from. */
  original: FailureTest | undefined

  /** `required` apply to this failure. */
  constructor(
    cases: Cases,
    readonly failure: Failure,
    readonly required: readonly Requirement[],
    /** Why no run can show that the failure holds. It then gets only a few. */
    readonly obstacle: string | undefined,
    budget: CaseBudget | undefined,
  ) {
    super(cases, required, { budget })
  }

  override record(job: Job, result: TrialResult): void {
    const earlier = this.tallies
    super.record(job, result)
    const { readings = {} } = result.measured ?? {}
    const missed = this.required.filter(
      (each, n) => failuresIn(this.tallies[n]) > failuresIn(earlier[n]) && !holds(each, readings[each.id]),
    )
    this.failedRuns += Number(missed.length > 0)
    if (missed.length > 0) this.failedTargets.add(job.case.arrangement)
    for (const id of new Set(missed.map((each) => each.id)))
      this.failedRunsById.set(id, (this.failedRunsById.get(id) ?? 0) + 1)
    this.recordValues(job.case, result)
  }

  /** Takes the values of a run, which does not count for the verdict. */
  recordValues(where: Case, { measured }: TrialResult): void {
    const { readings = {} } = measured ?? {}
    this.readingsByCase.set(keyOfCase(where), { ...this.readingsByCase.get(keyOfCase(where)), ...readings })
    for (const [id, reading] of Object.entries(readings))
      if (reading && this.isWorst(id, reading)) this.worst.set(id, { where, reading, readings })
  }

  /**
   * The picture of a failure runs the whole scenario, and must have the failure's figure. A shortcut has the same values unless
   * it never settles. For example, writes that never resume stop for at least 60 s in it, and for 230 s in the whole run.
   */
  override needsWholeRun({ measured }: TrialResult): boolean {
    if (!measured || measured.isSettled) return false
    return listUsualMeasures(labOf(this.scenario).measures).some((id) => {
      const reading = measured.readings[id]
      return reading && this.isWorst(id, reading)
    })
  }

  /** A row also has the figures of measures that no requirement is about, so each open run needs its outcome. */
  override needsLaterOutcome(): boolean {
    return true
  }

  private isWorst(id: string, reading: Reading): boolean {
    const known = this.worst.get(id)?.reading
    return !known || (rankEnding(reading) - rankEnding(known) || reading.value - known.value) > 0
  }

  /** A test with the same runs. Further ones leave this test as it is. */
  copy(): FailureTest {
    const copy = new FailureTest(this.cases, this.failure, this.required, this.obstacle, this.budget)
    copy.continueFrom(this)
    for (const [id, run] of this.worst) copy.worst.set(id, run)
    for (const [id, runs] of this.failedRunsById) copy.failedRunsById.set(id, runs)
    for (const target of this.failedTargets) copy.failedTargets.add(target)
    for (const [key, readings] of this.readingsByCase) copy.readingsByCase.set(key, readings)
    return Object.assign(copy, { failedRuns: this.failedRuns, isFinal: this.isFinal, original: this })
  }

  /** The share of its runs that have been made, from 0 to 1. It is an estimate until the test is final. */
  get shareDone(): number {
    if (this.isFinal) return 1
    return this.runs === 0 ? 0 : Math.min(MAX_OPEN_SHARE, this.runs / this.expectedRuns)
  }

  /** Of a requirement, by its index. */
  statusAt(requirement: number): TestedStatus {
    return statusOfTally(this.tallyOf(requirement))
  }

  /** Of the requirements about a measure, or of all. Undefined without a run or without such a requirement. */
  statusFor(id?: string): TestedStatus | undefined {
    const all =
      this.runs > 0 ? this.required.flatMap((each, n) => (each.id === (id ?? each.id) ? this.statusAt(n) : [])) : []
    if (all.length === 0) return id === undefined && this.runs > 0 ? 'holds' : undefined
    return statusOf({
      fails: all.includes('fails'),
      isTested: !all.includes('not tested') && (id !== undefined || this.obstacle === undefined),
    })
  }

  private get worstReadings(): Readings {
    return Object.fromEntries([...this.worst].map(([id, { reading }]) => [id, reading]))
  }

  private get endlessWait(): string | undefined {
    return endlessWaitIn(this.scenario, this.worstReadings)
  }

  /** The id of the measure that the failure is about: a wait without an end, the most serious harm, or the longest wait. */
  get main(): string | undefined {
    const { measures } = labOf(this.scenario)
    const ids = Object.keys(measures).filter((id) => this.worst.has(id))
    const readingOf = (id: string): Reading => (this.worst.get(id) as WorstRun).reading
    const failing = ids.filter((id) => this.statusFor(id) === 'fails')
    const waits = labReviewOf(this.scenario).waits.filter((id) => ids.includes(id))
    // The reads stop for a little longer than the writes that they wait for.
    const longest = Math.max(...waits.map((id) => readingOf(id).value))
    return (
      this.endlessWait ??
      failing.toSorted((a, b) => rankSeverity(readingOf(b)) - rankSeverity(readingOf(a))).at(0) ??
      waits.find((id) => MARGIN * readingOf(id).value >= longest)
    )
  }

  get worstOfMain(): WorstRun | undefined {
    return this.worst.get(this.main ?? '')
  }

  /**
   * The 3 stages of `verify`. Each includes those before it, and returns the test as it was at the end of that stage. So a
   * caller gets the same result even if another one has taken the test further.
   */
  readonly runFirst = resumable(() => this.firstStage())
  readonly runSample = resumable(() => this.sampleStage())
  readonly finish = resumable(() => this.lastStage())

  private *firstStage(): Experiment<FailureTest> {
    yield* runJobs(this.first())
    return this.copy()
  }

  private *sampleStage(): Experiment<FailureTest> {
    yield* this.runFirst()
    yield* runJobs(this.sample(...SAMPLE))
    return this.copy()
  }

  private *lastStage(): Experiment<FailureTest> {
    yield* this.runSample()
    // A run in which a wait outlasts the usual timers is long, and another run can hardly be worse.
    const hasLongRun = (): boolean => this.endlessWait !== undefined || this.laterOutcomes.hasRuns
    const isDone = (): boolean => this.statusFor() === 'fails' && (!this.findsWorstValues || hasLongRun())
    const fails = (): boolean => this.statusFor() === 'fails'
    const isOpen = this.required.some((_, n) => this.isUndecided(n))
    if (this.obstacle === undefined && isOpen) {
      // Narrowing in on the worst run serves only to find a miss.
      yield* unless(isDone, this.testFully([], fails() ? { focus: [] } : {}))
      yield* unless(fails, this.testCloseTargets())
    } else if (this.obstacle && !isDone()) yield* runJobs(this.sample(WHOLE_RUNS, Infinity))
    this.isFinal = true
    return this
  }

  /**
   * Each target has had only a share of the timings, which can miss a rare one in which a wait occurs twice. So a target
   * gets all timings if twice its longest wait would be too long. The worst target always does, because the row names it,
   * and `verify` tests that target with all of them.
   */
  private *testCloseTargets(): Experiment<void> {
    if (!this.failure.targets) return
    const runs = [...this.readingsByCase].map(([key, readings]) => ({ where: caseOfKey(key), readings }))
    const closeTargets = new Set(
      runs.filter(({ readings }) => this.isCloseCall(readings)).map(({ where }) => where.arrangement),
    )
    closeTargets.add(this.worstOfMain?.where.arrangement ?? 0)
    for (const arrangement of closeTargets)
      yield* runJobs(this.repeat(runs.map(({ where }) => ({ ...where, arrangement }))))
  }
}

/** A failure that no requirement is about is run for its values, but cannot hold. */
export function failureTestsOf(
  { model, requirements, isQuick, budget }: ReviewQuestion,
  system: Scenario,
  failures: readonly Failure[],
): FailureTest[] {
  return failures.map((failure) => {
    const own: Requirement[] = requirements
      .filter((each) => isAbout(each, failure))
      .map((each) => ({ ...each, faults: undefined }))
    // Such a failure exists for its own measures, which must be 0 unless the user says otherwise.
    if (own.length === 0) own.push(...(failure.measures ?? []).map((id) => usualRequirementOf(system, id, 0)))
    const obstacle = labReviewOf(system).obstacleIn(system, failure, measuresNeededBy(own))
    const cases = new FailureCases(model, system, failure)
    return own.length > 0
      ? new FailureTest(cases, failure, own, obstacle ?? (isQuick ? ONLY_QUICK : undefined), budget)
      : new FailureTest(cases, failure, [anyValueOf(system)], NO_REQUIREMENT, budget)
  })
}

const anyValueOf = (system: Scenario): Requirement => ({
  ...usualRequirementOf(system, labReviewOf(system).waits[0], 0),
  operator: '>=',
})
