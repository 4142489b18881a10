// The runs that test one variant, in the order in which their results are needed.

import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { NearMiss, VariantAnswer } from '../results/analysis.ts'
import { rankOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { Cases, seedsFor } from '../trials/cases.ts'
import { nearMissesOf } from '../trials/nearMiss.ts'
import { Tester } from '../trials/tester.ts'
import type { CauseFinding } from './cause.ts'
import { CauseFinder, preferring } from './cause.ts'
import { explanationOf } from './explanation.ts'
import type { VariantGap } from './gap.ts'
import { fixedBehaviorOf } from './releases.ts'
import type { Sample } from './samples.ts'
import { addSamples, isWide, worstOf } from './samples.ts'
import type { CauseSubject } from './subject.ts'
import { shownLengthOf, subjectsOf } from './subject.ts'

/** The events that each part may take, if the variant is the only one. */
const BUDGET = { seeds: 600_000, cause: 1_000_000 }
/** A large variant gets at least this many runs for each part instead. */
const LEAST_RUNS = { seeds: 11, cause: 24 }

/** The search for a cause chooses the seeds that confirm its results from this many. */
const SEARCH_SEEDS = 12
const CONFIRMING_SEEDS = 6

export class VariantTest {
  samples: readonly Sample[]
  nearMisses: readonly NearMiss[] = []
  readonly testers: { readonly seeds: Tester; readonly cause: Tester }
  /** By the id of the measure that was searched. */
  private readonly findings = new Map<string, CauseFinding>()
  private readonly cases: Cases

  /** `subjects` are by the id of the measure in the table. */
  private constructor(
    private readonly run: Run,
    private readonly subjects: ReadonlyMap<string, CauseSubject>,
    share: number,
  ) {
    const { length, cost, base, index } = this.subject
    // Other seeds get the length that the user would see with them.
    const asShown = { until: shownLengthOf(run, index), extend: run.scenario.until === 'auto' && base.isSettled }
    this.testers = {
      seeds: new Tester(run.model, asShown, cost, Math.max(share * BUDGET.seeds, LEAST_RUNS.seeds * cost)),
      cause: new Tester(
        run.model,
        length,
        cost,
        Math.max(share * BUDGET.cause, LEAST_RUNS.cause * cost),
        [...subjects.values()].map(({ measure }) => measure),
      ),
    }
    // A variant with a seed of its own gets the same other cases as the rest.
    this.cases = new Cases(run.model, { ...this.subject.scenario, seed: run.scenario.seed })
    this.samples = [{ ...this.cases.first(1)[0], index: 0, arrange: (same) => same, readings: run.readings[index] }]
  }

  /** Finds the causes, with this share of the budget. Undefined if the variant's run has no result. */
  static *begin(run: Run, index: number, share: number): Experiment<VariantTest | undefined> {
    const subjects = yield* subjectsOf(run, index)
    if (!subjects) return undefined
    const test = new VariantTest(run, subjects, share)
    yield* test.addSeeds(SEARCH_SEEDS)
    yield* test.search()
    return test
  }

  /** What is explained first: the measure that the variant's row leads with. */
  get subject(): CauseSubject {
    return [...this.subjects.values()][0]
  }

  get keys(): readonly string[] {
    return [...this.findings.values()].flatMap(({ keys }) => keys)
  }

  *addSeeds(count: number = seedsFor(this.subject.cost)): Experiment<void> {
    this.samples = yield* addSamples(this.cases, this.testers.seeds, this.samples, count)
  }

  /** Starts from the run with the longest wait, since that has the smallest margin. */
  *findNearMisses(): Experiment<void> {
    const { samples, cases, run, subject } = this
    const worst = worstOf(samples, labOf(run.scenario).measures, subject.measure)
    const tested = worst.index === 0 ? { ...worst, seed: subject.scenario.seed } : worst
    this.nearMisses = yield* nearMissesOf(
      cases,
      tested,
      samples.map(({ readings }) => readings),
    )
  }

  /** `gap` is that to the other compared variant. */
  explanations(gap?: VariantGap, isWorse = false): VariantAnswer['explanations'] {
    const ofGap = gap?.differences.map(({ id }) => id) ?? []
    const ofMain = this.findings.get(this.subject.measure)?.cause.inputs.slice(0, 1) ?? []
    const all = [...this.subjects].map(([id, subject]) => {
      const found = this.findings.get(subject.measure) as CauseFinding
      // The workload is not named for a problem that follows from the main one.
      const ids = found.cause.kind === 'input' ? [...ofGap, ...ofMain] : ofGap
      return [id, explanationOf(this.run.model, subject, preferring(found, ids, isWorse && gap?.measure === id))]
    })
    return Object.fromEntries(all)
  }

  /** The likely causes of all measures come first, because a large scenario may use up the budget. */
  private *search(): Experiment<void> {
    const tester = this.testers.cause
    const distinct = new Map([...this.subjects.values()].map((subject) => [subject.measure, subject]))
    const finders = [...distinct.values()].map((subject) => ({ subject, finder: new CauseFinder(subject, tester) }))
    for (const { subject, finder } of finders) {
      tester.length = subject.length
      yield* finder.begin()
    }
    const [own, ...others] = this.samples
    for (const { subject, finder } of finders) {
      const { measure, length } = subject
      const alike = others.filter(({ readings }) => rankOf(readings[measure]) >= rankOf(own.readings[measure]))
      tester.length = length
      const found = yield* finder.finish(
        isWide(this.samples, measure) && tester.allows(CONFIRMING_SEEDS) ? alike.slice(0, CONFIRMING_SEEDS) : [],
      )
      this.findings.set(measure, { ...found, behavior: yield* fixedBehaviorOf(subject, tester) })
    }
  }
}
