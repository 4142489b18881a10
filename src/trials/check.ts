// A setup is 1 variant with fixed values and 1 set of faults. It is run in many cases: with other seeds, with later
// starts of its faults, and in the lab's other arrangements. The work is bounded by a count of events.

import { faultsOf, withoutFaults } from '../analysis/changes.ts'
import { movableFaults, withFaultsLater } from '../analysis/conditions.ts'
import type { Readings } from '../core/measure.ts'
import { ceilToSeconds } from '../core/time.ts'
import { type Trace, timeOfRow } from '../core/trace/trace.ts'
import { labOf } from '../labs/index.ts'
import type { Condition } from '../labs/model.ts'
import type { Experiment, Trial, TrialResult } from '../results/trial.ts'
import { faultsEndOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { limits } from '../scenario/scenario.ts'
import type { Question } from '../sweep/question.ts'
import { holds } from './requirement.ts'
import type { Case, Tally, TestedRun } from './tally.ts'
import { merged, tallyOf } from './tally.ts'
import { trialOf } from './tester.ts'

/** A run that takes more events is stopped, and shows nothing. */
export const MAX_RUN_EVENTS = 300_000
/** A full test has this many seeds, and as many start times as the events allow in each arrangement. */
const SEEDS = 50
const SEED_EVENTS = 300_000
const START_EVENTS = 700_000
const DRIFT_EVENTS = 1_500_000
const MIN_CASES = 3
const MIN_STARTS = 10
/** A run goes on for at least this long after its last fault, in ms. */
const AFTER_FAULTS_MS = 10_000
/** Its multiples are spread evenly over a period, however many there are. */
const GOLDEN_FRACTION = 0.618_033_988_75

/** Something to run in a setup. */
export type Job = { readonly setup: Setup; readonly case: Case; readonly isSample?: boolean }

export class Setup {
  /** One per requirement, once there is a run. */
  tallies: readonly Tally[] = []
  /** By requirement, the delays and arrangements at which it fails with the scenario's own seed. */
  private readonly failing: Case[][]
  private readonly done = new Set<string>()
  events = 0
  /** The runs that met a requirement, but whose outcome was still open at their end. */
  openRuns = 0
  /** Whether the runs were too large to start the faults at every event. */
  skipsEvents = false
  /** The readings of the scenario as it is. */
  own: Readings | undefined
  /** What the full test covered, once it was made. `step` is the time between 2 start times in ms. */
  full: { readonly seeds: number; readonly step: number } | undefined

  /** The faults start within this many ms after their own time. It is 1 if none can move. */
  readonly period: number
  /** Whether the period is that of several timers together. Then only the starts next to an event are tested. */
  readonly isDrifting: boolean
  /** Whether a fault stays at 0 ms, because it is part of the setup. */
  readonly hasFixedFault: boolean
  readonly arrangements: readonly Condition[]
  readonly hasSeeds: boolean
  private readonly movable: readonly number[]
  private readonly hasFixedLength: boolean

  constructor(
    private readonly question: Question,
    readonly scenario: Scenario,
  ) {
    const verification = question.model.verification?.(scenario)
    // An input that is an axis must keep its value.
    const isAxis = (id: RegExp): boolean => question.axes.some(({ input }) => id.test(input.id))
    const isPinned = isAxis(/^fault\.\d+\.(start|end)$/)
    this.movable = verification && !isPinned ? movableFaults(scenario, verification) : []
    this.hasFixedFault = !isPinned && this.movable.length < faultsOf(scenario).length
    this.period =
      verification && this.movable.length > 0 ? Math.max(verification.period, verification.driftTime ?? 0) : 1
    this.isDrifting = this.period > 1 && verification?.driftTime !== undefined
    this.arrangements = verification?.arrangements ?? []
    this.hasSeeds = verification !== undefined && !isAxis(/^seed$/)
    this.hasFixedLength = labOf(scenario).steps !== undefined || isAxis(/^until$/)
    this.failing = question.requirements.map(() => [])
  }

  get runs(): number {
    return this.tallies[0]?.runs ?? 0
  }

  /** The scenario as it is. */
  first(): Job[] {
    return this.jobsOf([{ arrangement: 0, delay: 0, seed: this.scenario.seed }], true)
  }

  /** Up to `count` cases in each arrangement, as far as `events` allow. Each has its own seed and start. */
  sample(count: number, events: number): Job[] {
    const { seed } = this.scenario
    const cases = Array.from({ length: this.affordable(count, events, MIN_CASES) }, (_, n) => ({
      delay: Math.floor(((n * GOLDEN_FRACTION) % 1) * this.period),
      seed: this.hasSeeds ? (seed + n) % (limits.seed + 1) : seed,
    }))
    return this.jobsOf(this.inAllArrangements(cases), true)
  }

  /** The start times that are `step` ms apart. */
  starts(step: number, seed = this.scenario.seed): Job[] {
    const cases = Array.from({ length: Math.ceil(this.period / step) }, (_, n) => ({ delay: n * step, seed }))
    return this.jobsOf(this.inAllArrangements(cases))
  }

  /** Cases that failed with another value. */
  repeat(cases: readonly Case[]): Job[] {
    return this.jobsOf(
      cases.filter(({ arrangement, delay }) => delay < this.period && arrangement <= this.arrangements.length),
    )
  }

  /** A few cases in which a requirement fails. With a value nearby, they are the most likely to fail too. */
  witnesses(requirement: number): Case[] {
    const { failed, worst } = this.tallies[requirement]
    const all = this.failing[requirement].toSorted((a, b) => a.arrangement - b.arrangement || a.delay - b.delay)
    return failed > 0 ? [worst, ...[0, all.length >> 1, all.length - 1].flatMap((n) => all[n] ?? [])] : []
  }

  /**
   * Tests all seeds, and all start times with the scenario's own seed. If the runs are too large for that, it tests
   * fewer. For the worst seed and those of `hints`, it tries other starts and narrows in on the worst.
   */
  *testFully(hints: readonly Case[]): Experiment<void> {
    const seeds = this.hasSeeds ? this.affordable(SEEDS, SEED_EVENTS, MIN_CASES) : 1
    const step = Math.ceil(this.period / this.affordable(this.period, START_EVENTS, MIN_STARTS))
    yield* runJobs(this.sample(seeds, Infinity))
    yield* runJobs(this.isDrifting ? yield* this.startsAtEvents() : this.starts(step))
    const coarse = Math.max(step, Math.ceil(this.period / MIN_STARTS))
    const suspects = (): Case[] => [...this.tallies.map(({ worst }) => worst), ...hints]
    yield* runJobs(suspects().flatMap(({ seed }) => this.starts(coarse, seed)))
    for (let distance = coarse; distance > 1; ) {
      distance = Math.ceil(distance / 2)
      const around = ({ delay, ...rest }: Case): Case[] =>
        [delay - distance, delay + distance].flatMap((near) => (near < 0 ? [] : { ...rest, delay: near }))
      yield* runJobs(this.repeat(suspects().flatMap(around)))
    }
    this.full = { seeds, step }
  }

  /** The trace of the scenario as it is. Undefined if it reaches a limit. */
  *trace(): Experiment<Trace | undefined> {
    const [{ measured }] = yield [
      { ...this.trialOf({ arrangement: 0, delay: 0, seed: this.scenario.seed }), withTrace: true },
    ]
    return measured?.trace
  }

  /** Between 2 events of a run without the faults, a later start only shifts the result. So the extremes are at the events. */
  private *startsAtEvents(): Experiment<Job[]> {
    const { seed, world } = this.scenario
    const first = Math.min(...this.movable.map((n) => world.faults[n].at))
    const length = { until: Math.min(first + this.period, limits.untilMs), extend: false }
    const healthy = this.inAllArrangements([{ delay: 0, seed }]).map((each) => ({
      scenario: withoutFaults({ ...this.scenarioOf(each), until: 'auto' }, this.movable),
      withTrace: true,
    }))
    const results = yield healthy.map((each) => trialOf(this.question.model, each, length, MAX_RUN_EVENTS))
    return results.flatMap(({ measured: { trace } = {} }, arrangement) => {
      const times = trace ? Array.from({ length: trace.rows }, (_, row) => timeOfRow(trace, row) - first) : []
      const delays = [...new Set(times.flatMap((at) => [at, at + 1]))].filter((delay) => delay >= 0)
      const stride = Math.ceil(delays.length / this.affordable(delays.length, DRIFT_EVENTS, MIN_STARTS))
      this.skipsEvents ||= stride > 1 || !trace
      return this.repeat(delays.filter((_, n) => n % stride === 0).map((delay) => ({ arrangement, delay, seed })))
    })
  }

  trialOf(tested: Case): Trial {
    const scenario = this.scenarioOf(tested)
    const own = scenario.until === 'auto' ? 0 : scenario.until
    const enough = Math.min(ceilToSeconds(faultsEndOf(scenario) + AFTER_FAULTS_MS), limits.untilMs)
    const length = this.hasFixedLength ? { until: own, extend: false } : { until: Math.max(own, enough), extend: true }
    const open: Scenario = this.hasFixedLength ? scenario : { ...scenario, until: 'auto' }
    return trialOf(this.question.model, { scenario: open }, length, MAX_RUN_EVENTS)
  }

  record({ case: tested, isSample = false }: Job, { events, measured }: TrialResult): void {
    const { arrangement, delay, seed } = tested
    const until = measured?.until
    const scenario = (): Scenario => ({ ...this.scenarioOf(tested), until: until ?? 'auto' })
    const isStart = seed === this.scenario.seed
    if (this.runs === 0) this.own = measured?.readings
    this.events += events
    const passes = this.question.requirements.some((each) => holds(each, measured?.readings[each.id]))
    this.openRuns += Number(passes && !measured?.isSettled)
    this.tallies = this.question.requirements.map((requirement, n) => {
      const run: TestedRun = {
        ...{ arrangement, delay, seed, scenario },
        reading: measured?.readings[requirement.id],
        reachesLimit: !measured,
        condition: this.arrangements[arrangement - 1],
      }
      const tally = tallyOf(requirement, run, isStart, isSample)
      if (tally.failedStarts > 0) this.failing[n].push(tested)
      return this.tallies[n] ? merged(requirement, this.tallies[n], tally) : tally
    })
  }

  scenarioOf({ arrangement, delay, seed }: Case): Scenario {
    const arranged = this.arrangements[arrangement - 1]?.apply(this.scenario) ?? this.scenario
    return { ...(delay > 0 ? withFaultsLater(arranged, this.movable, delay) : arranged), seed }
  }

  /** How many cases per arrangement the events allow, between `least` and `most`. */
  private affordable(most: number, events: number, least: number): number {
    const cost = this.events / this.runs
    return Math.min(most, Math.max(least, Math.floor(events / cost)))
  }

  private inAllArrangements(cases: readonly Omit<Case, 'arrangement'>[]): Case[] {
    return [0, ...this.arrangements].flatMap((_, arrangement) => cases.map((each) => ({ ...each, arrangement })))
  }

  /** Leaves out the cases that were given out before. The caller must run the others. */
  private jobsOf(cases: readonly Case[], isSample = false): Job[] {
    return cases.flatMap(({ arrangement, delay, seed }) => {
      const key = `${arrangement} ${delay} ${seed}`
      if (this.done.has(key)) return []
      this.done.add(key)
      return { setup: this, case: { arrangement, delay, seed }, isSample }
    })
  }
}

/** The page handles input between batches. */
const BATCH_SIZE = 64

export function* runJobs(jobs: readonly Job[]): Experiment<void> {
  for (let from = 0; from < jobs.length; from += BATCH_SIZE) {
    const batch = jobs.slice(from, from + BATCH_SIZE)
    const results = yield batch.map((job) => job.setup.trialOf(job.case))
    batch.forEach((job, n) => job.setup.record(job, results[n]))
  }
}
