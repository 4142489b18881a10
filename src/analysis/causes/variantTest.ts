// The runs that test one variant, in the order in which their results are needed.

import { memoize } from '../../base/core/memoize.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { NearMiss, Sometimes, VariantAnswer } from '../results/analysis.ts'
import { statedMeasures } from '../results/headline/topics.ts'
import type { ForcedChoice } from '../results/labModel.ts'
import { comparedOf } from '../results/mainMeasure.ts'
import { isBad, rankSeverity } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { Cases, seedsFor } from '../trials/cases.ts'
import { nearMissesOf } from '../trials/nearMiss.ts'
import { Tester } from '../trials/tester.ts'
import { type CauseFinding, findCause } from './cause.ts'
import { writeCauseExplanation } from './explanation.ts'
import { detectRace, joinRace } from './race.ts'
import { findFixedBehavior } from './releases.ts'
import { addSamples, isWide, type PlannedSample, type Sample, worstOf } from './samples.ts'
import {
  type CauseSubject,
  isMinorWait,
  isSameWait,
  missesRequirement,
  shownLengthOf,
  subjectInCase,
  subjectsOf,
} from './subject.ts'

/** The events that each part may take, if the variant is the only one. */
const BUDGET = { seeds: 600_000, cause: 1_000_000, race: 50_000 }
/** A large variant gets at least this many runs instead: for its ranges, for a main cause, for that of another problem, and for a race. */
const LEAST_RUNS = { seeds: 11, cause: 40, sideCause: 8, race: 2 }

/** The number of runs without a forced choice, if the budget allows them. Their counts then read as percentages. */
const RELEASED_RUNS = 100

/** The search for a cause chooses the seeds that confirm its results from this many. */
const SEARCH_SEEDS = 12
const CONFIRMING_CASES = { usual: 6, large: 2 }

export class VariantTest {
  samples: readonly Sample[]
  nearMisses: readonly NearMiss[] = []
  readonly testers: { readonly seeds: Tester; readonly cause: Tester }
  /** By the id of the measure that was searched. */
  private readonly findings = new Map<string, CauseFinding>()
  private ofOtherRuns: VariantAnswer['explanations'] = {}
  private readonly cases: Cases
  private hasRace = false

  /** `subjects` are by the id of the measure in the table. */
  private constructor(
    private readonly run: Run,
    private readonly subjects: ReadonlyMap<string, CauseSubject>,
    share: number,
  ) {
    const { length, cost, base, index } = this.subject
    // Other seeds get the length that the user would see with them.
    const asShown = {
      until: shownLengthOf(run, index),
      extend: run.scenario.until === 'auto' && base.isSettled && !run.longer,
    }
    this.testers = {
      seeds: new Tester(run.model, asShown, cost, Math.max(share * BUDGET.seeds, LEAST_RUNS.seeds * cost)),
      cause: new Tester(run.model, length, cost, share * BUDGET.cause),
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
    yield* test.findCauses()
    yield* test.lookForRace()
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
    this.samples = yield* addSamples(
      this.cases,
      this.testers.seeds,
      this.samples,
      count,
      this.hasRace ? joinRace : undefined,
    )
  }

  /** Returns further runs, in which Kafka makes the choice that the scenario forces. They have a budget of their own. */
  *sampleWithout(forced: ForcedChoice): Experiment<readonly Sample[]> {
    const { cost } = this.subject
    const count = RELEASED_RUNS * cost <= BUDGET.seeds ? RELEASED_RUNS : this.samples.length
    const tester = this.createTester(Math.max(BUDGET.seeds, count * cost))
    const release = memoize(forced.release)
    const adapt = (planned: PlannedSample): PlannedSample => {
      const released: PlannedSample = { ...planned, arrange: (scenario) => planned.arrange(release(scenario)) }
      return this.hasRace ? joinRace(released) : released
    }
    // The shown run has the forced choice, so it is not one of them.
    const [, ...samples] = yield* addSamples(this.cases, tester, [this.samples[0]], count + 1, adapt)
    return samples
  }

  /** Returns a tester for runs like the samples, with a budget of its own in events. */
  private createTester(budget: number): Tester {
    const { model, length, cost } = this.testers.seeds
    return new Tester(model, length, cost, budget)
  }

  /** If two deadlines race, the samples start again, with both delays of `select()`. */
  private *lookForRace(): Experiment<void> {
    const { samples, cases, subject } = this
    const tester = this.createTester(Math.max(BUDGET.race, LEAST_RUNS.race * subject.cost))
    this.hasRace = yield* detectRace(cases.scenario, samples, tester)
    if (!this.hasRace) return
    this.samples = samples.slice(0, 1)
    this.testers.seeds.allowAtLeast(LEAST_RUNS.seeds)
  }

  /** Starts from the run with the longest wait, since that has the smallest margin. */
  *findNearMisses(): Experiment<void> {
    const { samples, cases, run, subject } = this
    // A result that has already gone wrong is no near miss.
    if (!subject.isTime && isBad(subject.base.readings[subject.measure])) return
    const worst = worstOf(samples, labOf(run.scenario).measures, subject.measure)
    const tested = worst.index === 0 ? { ...worst, seed: subject.scenario.seed } : worst
    this.nearMisses = yield* nearMissesOf(
      cases,
      tested,
      samples.map(({ readings }) => readings),
    )
  }

  /** By the id of the measure. If the shown run has no problem and other runs do, theirs comes first. */
  explanations(): VariantAnswer['explanations'] {
    const { run, ofOtherRuns } = this
    const own = [...this.subjects].flatMap(([id, subject]) => {
      const finding = this.findings.get(subject.measure)
      return finding ? [[id, writeCauseExplanation(run.model, subject, finding)] as const] : []
    })
    const hasProblem = Object.values(this.samples[0].readings).some(isBad)
    return { ...(hasProblem ? {} : ofOtherRuns), ...Object.fromEntries(own), ...ofOtherRuns }
  }

  /** If other cases have a problem that the shown run lacks, a typical one of them gets a cause too. */
  *explainOtherRuns({ id, example, share, reading }: Sometimes): Experiment<void> {
    const subject = yield* subjectInCase(this.run.model, this.subject, example, id)
    if (!subject) return
    const alike = this.samples.filter(
      (each) => each !== example && (each.readings[id]?.value ?? 0) >= reading.value / 2,
    )
    const finding = yield* this.findCause(subject, alike, LEAST_RUNS.cause)
    const { sentence, ...rest } = writeCauseExplanation(this.run.model, subject, finding)
    // Its numbers are those of another trace, so they link to no event.
    const unlinked = sentence.map((piece) => (typeof piece === 'string' || piece.as === 'code' ? piece : piece.text))
    const inShownRun = this.findings.get(id)?.cause ?? { kind: 'none', inputs: [] }
    this.ofOtherRuns = {
      [id]: { ...rest, inShownRun, sentence: [`In ${share}: `, ...unlinked] },
    }
  }

  /** A wait is searched once, whatever measures it. The headline's results and missed requirements get the most trials. */
  private *findCauses(): Experiment<void> {
    const [own, ...others] = this.samples
    const stated = statedMeasures(this.run, comparedOf(this.run))
    for (const subject of this.subjects.values()) {
      const { measure } = subject
      if (this.findings.has(measure)) continue
      const isMain =
        subject === this.subject || stated.includes(measure) || missesRequirement(this.run.scenario, subject)
      if (!isMain && isMinorWait(subject)) continue
      const same = [...this.subjects.values()].find(
        (other) => this.findings.has(other.measure) && isSameWait(subject, other),
      )
      const alike = others.filter(
        ({ readings }) => rankSeverity(readings[measure]) >= rankSeverity(own.readings[measure]),
      )
      const leastRuns = isMain ? LEAST_RUNS.cause : LEAST_RUNS.sideCause
      const finding =
        (same && this.findings.get(same.measure)) ??
        (yield* this.findCause(subject, isWide(this.samples, measure) ? alike : [], leastRuns))
      if (isMain || finding.cause.kind !== 'none') this.findings.set(measure, finding)
    }
  }

  /** `alike` are other cases with the same problem. A large variant has fewer of them. */
  private *findCause(subject: CauseSubject, alike: readonly Sample[], leastRuns: number): Experiment<CauseFinding> {
    const tester = this.testers.cause
    tester.length = subject.length
    tester.allowAtLeast(leastRuns)
    const samples = alike.slice(
      0,
      tester.allows(LEAST_RUNS.cause + 2 * CONFIRMING_CASES.usual) ? CONFIRMING_CASES.usual : CONFIRMING_CASES.large,
    )
    const found = yield* findCause(subject, tester, { scenario: this.subject.scenario, samples })
    return { ...found, behavior: yield* findFixedBehavior(subject, tester) }
  }
}
