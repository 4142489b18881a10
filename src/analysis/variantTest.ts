// The runs that test one variant, in the order in which their results are needed.

import type { VariantAnalysis } from '../results/analysis.ts'
import { measureOf, rankOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import type { Experiment } from '../results/trial.ts'
import { together } from '../results/trial.ts'
import { Cases, seedsFor } from '../trials/cases.ts'
import { Tester } from '../trials/tester.ts'
import { adviceFor } from './advice.ts'
import type { Finding } from './cause.ts'
import { CauseFinder } from './cause.ts'
import { variationOf } from './chance.ts'
import type { Sample } from './samples.ts'
import { addSamples, isWide, spreadOf } from './samples.ts'
import type { Subject } from './subject.ts'
import { subjectOf } from './subject.ts'

/** The events that each part may take, if the variant is the only one. */
const BUDGET = { seeds: 600_000, cause: 800_000 }
/** The first reason rests on this many seeds, if a run has at most `SMALL_RUN` events. */
const FIRST_SEEDS = 5
const SMALL_RUN = 2000
/** The search for the cause chooses the seeds that confirm its results from this many. */
const SEARCH_SEEDS = 12
const CONFIRMING_SEEDS = 6

export class VariantTest {
  samples: readonly Sample[]
  finding!: Finding
  readonly testers: { readonly seeds: Tester; readonly cause: Tester }
  private readonly cases: Cases
  private readonly finder: CauseFinder
  private isSearched = false
  private hasTriedSeeds = false

  private constructor(
    private readonly run: Run,
    readonly subject: Subject,
    share: number,
  ) {
    const { scenario, length, cost, base, index } = subject
    // Other seeds get the length that the user would see with them.
    const asShown = { until: run.until, extend: run.scenario.until === 'auto' && base.isSettled }
    this.testers = {
      seeds: new Tester(run.model, asShown, cost, share * BUDGET.seeds),
      cause: new Tester(run.model, length, cost, share * BUDGET.cause),
    }
    // A variant with a seed of its own gets the same other cases as the rest.
    this.cases = new Cases(run.model, { ...scenario, seed: run.scenario.seed })
    this.finder = new CauseFinder(subject, this.testers.cause)
    this.samples = [{ ...this.cases.first(1)[0], index: 0, arrange: (same) => same, readings: run.readings[index] }]
  }

  /** Finds the cause, with this share of the budget. Undefined if the variant's run is too large or has no result. */
  static *begin(run: Run, index: number, share: number): Experiment<VariantTest | undefined> {
    const subject = yield* subjectOf(run, index, (share * BUDGET.cause) / 4)
    if (!subject) return undefined
    const test = new VariantTest(run, subject, share)
    const [found] = yield* together([test.finder.begin(), test.addSeeds(subject.cost <= SMALL_RUN ? FIRST_SEEDS : 1)])
    test.finding = found ?? (yield* test.search())
    return test
  }

  /** Runs all changes, unless that is done. */
  *tryChanges(): Experiment<void> {
    if (!this.isSearched) this.finding = yield* this.search()
  }

  /** Runs all seeds, unless that is done. */
  *trySeeds(): Experiment<void> {
    if (!this.hasTriedSeeds) yield* this.addSeeds(seedsFor(this.subject.cost))
    this.hasTriedSeeds = true
  }

  /** Looks for what to set, and sums up. */
  *finish(): Experiment<VariantAnalysis> {
    const { run, subject, finding, samples } = this
    const main = measureOf(run)
    return {
      cause: finding.cause,
      spread: spreadOf(samples, main),
      range: variationOf(run.scenario, samples, main)?.range,
      changes: yield* adviceFor(run.model, { ...subject.scenario, until: run.scenario.until }),
    }
  }

  private *search(): Experiment<Finding> {
    this.isSearched = true
    yield* this.addSeeds(SEARCH_SEEDS)
    const { measure } = this.subject
    const [own, ...others] = this.samples
    const alike = others.filter(({ readings }) => rankOf(readings[measure]) >= rankOf(own.readings[measure]))
    return yield* this.finder.finish(isWide(this.samples, measure) ? alike.slice(0, CONFIRMING_SEEDS) : [])
  }

  private *addSeeds(count: number): Experiment<void> {
    this.samples = yield* addSamples(this.cases, this.testers.seeds, this.samples, count)
  }
}
