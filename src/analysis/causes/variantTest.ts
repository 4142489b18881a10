// Finds the causes and the near misses of one variant, starting from its samples (sampleRun.ts). The causes are those of
// the drawn run, which can be another case than the scenario's own.

import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { NearMiss, Sometimes, VariantAnswer } from '../results/analysis.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { isBad, rankSeverity } from '../results/measures.ts'
import { isStopped, type Run } from '../results/run.ts'
import { nearMissesOf } from '../trials/nearMiss.ts'
import { Tester } from '../trials/tester.ts'
import { type CauseFinding, findCause } from './cause.ts'
import { writeCauseExplanation } from './explanation.ts'
import { findFixedBehavior } from './releases.ts'
import type { SampledVariant } from './sampleRun.ts'
import { isWide, type Sample, worstOf } from './samples.ts'
import {
  type BaseRun,
  type CauseSubject,
  isMinorWait,
  isSameWait,
  missesRequirement,
  prepareBaseRun,
  subjectInCase,
  subjectsOf,
} from './subject.ts'

/** The events that the search for causes may take, if the variant is the only one. */
const CAUSE_BUDGET = 1_000_000
/** A large variant gets at least this many runs instead: for a main cause, and for that of another problem. */
const LEAST_RUNS = { cause: 40, sideCause: 8 }
const CONFIRMING_CASES = { usual: 6, large: 2 }

export class VariantTest {
  /** The variant alone, in the scenario's own case. The samples are relative to that. */
  readonly scenario: Scenario
  readonly samples: readonly Sample[]
  nearMisses: readonly NearMiss[] = []
  readonly testers: { readonly seeds: Tester; readonly cause: Tester }
  /** By the id of the measure that was searched. */
  private readonly findings = new Map<string, CauseFinding>()
  private ofOtherRuns: VariantAnswer['explanations'] = {}
  /** By the id of the measure in the table. */
  private readonly subjects: ReadonlyMap<string, CauseSubject>

  /** Starts the test of a variant in the drawn run. The search for causes gets this share of the budget. */
  static *begin(run: Run, sampled: SampledVariant, share: number): Experiment<VariantTest> {
    const { baseRun } = sampled
    const drawsOtherCase = run.chosenCase !== undefined && !isStopped(run, baseRun.index)
    return new VariantTest(run, sampled, drawsOtherCase ? yield* prepareBaseRun(run, baseRun.index) : baseRun, share)
  }

  private constructor(
    private readonly run: Run,
    private readonly sampled: SampledVariant,
    drawnBaseRun: BaseRun,
    share: number,
  ) {
    this.subjects = subjectsOf(run, drawnBaseRun)
    this.scenario = sampled.baseRun.scenario
    this.samples = sampled.samples
    const { length, cost } = this.subject
    this.testers = { seeds: sampled.tester, cause: new Tester(run.model, length, cost, share * CAUSE_BUDGET) }
  }

  /** What is explained first: the measure that the variant's row leads with. */
  get subject(): CauseSubject {
    return [...this.subjects.values()][0]
  }

  get keys(): readonly string[] {
    return [...this.findings.values()].flatMap(({ keys }) => keys)
  }

  /** Starts from the run with the longest wait, since that has the smallest margin. */
  *findNearMisses(): Experiment<void> {
    const { samples, sampled, run, subject } = this
    // A result that has already gone wrong is no near miss.
    if (!subject.isTime && isBad(subject.base.readings[subject.measure])) return
    const worst = worstOf(samples, labOf(run.scenario).measures, subject.measure)
    const tested = worst.index === 0 ? { ...worst, seed: this.scenario.seed } : worst
    this.nearMisses = yield* nearMissesOf(
      sampled.cases,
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
    const hasProblem = Object.values(run.readings[this.subject.index]).some(isBad)
    return { ...(hasProblem ? {} : ofOtherRuns), ...Object.fromEntries(own), ...ofOtherRuns }
  }

  /** If other cases have a problem that the shown run lacks, a typical one of them gets a cause too. */
  *explainOtherRuns({ id, example, share, reading }: Sometimes): Experiment<void> {
    const subject = yield* subjectInCase(this.run.model, this.sampled.baseRun, example, id)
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
  *findCauses(): Experiment<void> {
    const { firstSamples } = this.sampled
    const drawnIndex = this.run.chosenCase?.index ?? 0
    const others = firstSamples.filter(({ index }) => index > 0 && index !== drawnIndex)
    const drawnReadings = this.run.readings[this.subject.index]
    const mainId = chooseMainMeasure(this.run)
    for (const subject of this.subjects.values()) {
      const { measure } = subject
      if (this.findings.has(measure)) continue
      const isMain = subject === this.subject || measure === mainId || missesRequirement(this.run.scenario, subject)
      if (!isMain && isMinorWait(subject)) continue
      const same = [...this.subjects.values()].find(
        (other) => this.findings.has(other.measure) && isSameWait(subject, other),
      )
      const alike = others.filter(
        ({ readings }) => rankSeverity(readings[measure]) >= rankSeverity(drawnReadings[measure]),
      )
      const leastRuns = isMain ? LEAST_RUNS.cause : LEAST_RUNS.sideCause
      const finding =
        (same && this.findings.get(same.measure)) ??
        (yield* this.findCause(subject, isWide(firstSamples, measure) ? alike : [], leastRuns))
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
    const found = yield* findCause(subject, tester, { scenario: this.scenario, samples })
    return { ...found, behavior: yield* findFixedBehavior(subject, tester) }
  }
}
