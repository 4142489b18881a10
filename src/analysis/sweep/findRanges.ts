// Finds the ranges of the first axis in which the requirements hold. Each requirement has its own boundaries, so a
// narrow range between 2 failing values is found too.

import { lengthOf } from '../../base/core/range.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type CaseCheck, type FullTestPlan, type Job, ROUND_VALUE_STARTS, runJobs } from '../trials/check.ts'
import { roundValueBetween } from '../trials/round.ts'
import type { Tally } from '../trials/tally.ts'
import { hasInput, ownPositionOf, type SweepAxis } from './axis.ts'
import { gridOf } from './grid.ts'
import { checksOf, holdsAt, type Points, type SweepPoint, sampleAll, witnessesOf } from './points.ts'
import type { Question } from './question.ts'
import { FAILURE, tradeOffIn } from './sides/sides.ts'
import { sidesGridOf } from './sides/sidesAxis.ts'

/** About the most values that a line starts with. */
export const LINE_VALUES = 33
/** This many values show the shape of a line. */
const SKETCHED_VALUES = 6
/** Each value is first tested with this many cases, within these events. */
export const SAMPLE = [20, 30_000] as const
/** The events for the search of the boundaries, and then for full tests of the values between them. */
const SEARCH_EVENTS = 25_000_000
const BETWEEN_EVENTS = 1_500_000
/** A value that fails in at most this share of its runs fails by chance. */
const RARE_SHARE = 0.1
/** If the failing values around a range are less than this factor apart, it has only a few round values. */
const SLIVER_FACTOR = 1.2
/** A wait that differs by this share of the timeout shows in the curve. */
const VISIBLE_SHARE = 0.02

/** Both positions are part of it. */
export type Span = { readonly from: number; readonly to: number }

export class SweepLine {
  /** The variant with its own values. */
  readonly own: SweepPoint
  readonly ownPosition: number | undefined
  /** False if the search ran out of events, so that a boundary is known only roughly. */
  isExact = true
  private readonly tested = new Map<number, SweepPoint>()
  private readonly grid: readonly number[]
  /** The indexes of all requirements. */
  private readonly requirements: readonly number[]

  constructor(
    private readonly points: Points,
    readonly variant: Scenario,
    private readonly axis: SweepAxis | undefined,
  ) {
    this.own = points.at(variant, [])
    this.ownPosition = axis && ownPositionOf(axis, variant)
    this.requirements = [...points.question.requirements.keys()]
    this.grid = axis ? firstPositionsOf(points.question, axis, variant) : []
  }

  /** Whether the failure of a timeout ends with none of the tested values, as when no other consumer can take over. */
  get isFailureEndless(): boolean {
    const { sides, requirements } = this.points.question
    if (!sides) return false
    const { id, mustSucceed } = requirements[FAILURE]
    const neverEnds = (check: CaseCheck): boolean => {
      const reading = check.own?.[id]
      const lacksRecovery = Boolean(reading?.atLeast || (mustSucceed && reading?.fails))
      const { failed, runs, untested } = check.tallyOf(FAILURE)
      return lacksRecovery && failed === runs && (untested === 0 || check.tallyOf(FAILURE).worst.isCutShort)
    }
    const checks = [...this.tested.values()].flatMap((point) => point.checks[FAILURE] ?? [])
    const hasResult = checks.some((check) => check.tallyOf(FAILURE).untested === 0)
    return hasResult && (checks.every(neverEnds) || alwaysFailsAtSameTime(checks, id))
  }

  /** The indexes of the requirements that bound a safe range. */
  private get binding(): number[] {
    const ignored = this.isFailureEndless ? FAILURE : undefined
    return this.requirements.filter((n) => n !== ignored && !this.points.question.requirements[n].isOnlyShown)
  }

  /** The tested positions in ascending order, each with its point. */
  get entries(): (readonly [position: number, point: SweepPoint])[] {
    return [...this.tested].sort(([a], [b]) => a - b)
  }

  /** The ranges in which these requirements have held at each tested position, unless that was luck. */
  spansOf(requirements: readonly number[] = this.binding): Span[] {
    const spans: Span[] = []
    let from: number | undefined
    for (const [at, point] of this.entries) {
      const holds = requirements.every((n) => holdsAt(point, n))
      if (holds) spans.splice(from === undefined ? spans.length : -1, 1, { from: from ?? at, to: at })
      from = holds ? (from ?? at) : undefined
    }
    return this.axis?.list
      ? spans
      : spans.filter((span) => !spans.some((other) => this.isLuckNextTo(span, other, requirements)))
  }

  /**
   * Whether a range holds only by luck: it is the narrower of 2, and the values between them fail in a minority of the
   * cases. For both sides of a timeout, those values must fail rarely, unless the range has turned out to be a sliver.
   * Frequent failures have a cause that can end, such as a request that times out just before an election.
   */
  private isLuckNextTo(span: Span, other: Span, requirements: readonly number[]): boolean {
    const isNarrower = (lengthOf(span) - lengthOf(other) || other.from - span.from) < 0
    if (!isNarrower) return false
    const [low, high] = [Math.min(span.to, other.to), Math.max(span.from, other.from)]
    const mustBeRare = this.points.question.sides !== undefined && !this.isSliver(span)
    const failsSeldom = ({ failed, runs }: Tally): boolean =>
      mustBeRare ? failed <= RARE_SHARE * runs : failed < runs / 2
    const isChance = ({ rejection, checks }: SweepPoint): boolean =>
      rejection === undefined && requirements.every((n) => checks[n].every((check) => failsSeldom(check.tallyOf(n))))
    return [...this.tested].every(([at, point]) => at <= low || at >= high || isChance(point))
  }

  /** Whether a range stays narrow, even if it reaches the failing values on both of its sides. */
  private isSliver({ from, to }: Span): boolean {
    const positions = [...this.tested.keys()]
    const below = Math.max(0, ...positions.filter((at) => at < from))
    const above = Math.min(...positions.filter((at) => at > to))
    return above < SLIVER_FACTOR * below
  }

  /** Gives a value the full test, and returns whether all requirements hold. */
  *confirm(at: number): Experiment<boolean> {
    if (!this.tested.has(at)) yield* this.add([at])
    yield* this.testFully(this.untested([at]))
    return this.spansOf().some(({ from, to }) => from <= at && at <= to)
  }

  /** Runs a few positions once, for a first chart. The survey needs these runs anyway. */
  *sketch(): Experiment<void> {
    const stride = Math.ceil(this.grid.length / SKETCHED_VALUES)
    const positions = this.grid.filter((_, n) => n % stride === 0 || n === this.grid.length - 1)
    const added = positions.map((at) => this.points.at(this.variant, [at]))
    yield* runJobs(checksOf([this.own, ...added]).flatMap((check) => check.first()))
    positions.forEach((at, n) => this.tested.set(at, added[n]))
  }

  /** Finds the worst value of a requirement, even if it has failed in each run. Undefined is the variant's own value. */
  *measureFully(at: number | undefined, requirement: number): Experiment<void> {
    if (at !== undefined && !this.tested.has(at)) yield* this.add([at])
    const point = at === undefined ? this.own : this.tested.get(at)
    // The search repeats a failing case only for values that hold. It can also be the worst case of one that fails.
    const failedElsewhere = this.entries.flatMap(([, other]) => witnessesOf(other, requirement))
    for (const check of point?.checks[requirement] ?? []) {
      yield* runJobs(check.repeat(failedElsewhere))
      const hasNoEnd = check.tallyOf(requirement).worst.reading?.atLeast
      if (!check.full && !hasNoEnd) yield* check.testFully([], this.planFor(check))
    }
  }

  /** Tests a sample of cases at each position of the grid. */
  *survey(): Experiment<void> {
    const { axis, ownPosition: at } = this
    yield* sampleAll([this.own], SAMPLE)
    yield* this.add(this.grid)
    if (axis && at !== undefined && at >= axis.from && at <= axis.to) this.tested.set(at, this.own)
  }

  /** Narrows each boundary down to 2 adjacent values, which are round ones for both sides of a timeout, and tests those in full. It adds no value after `events`. */
  *search(onStep: () => void, events: number = SEARCH_EVENTS): Experiment<void> {
    const limit = this.points.events + events
    const isRound = this.points.question.sides !== undefined
    let between = isRound ? 0 : BETWEEN_EVENTS
    yield* this.testFully([this.own])
    for (;;) {
      // A case that fails with one value is the best candidate to fail with its neighbor.
      for (let jobs = this.neighborJobs(); jobs.length > 0; jobs = this.neighborJobs()) yield* runJobs(jobs)
      const middles = this.boundaries().flatMap(([a, b]) =>
        isRound ? (roundValueBetween(a, b) ?? []) : b - a > 1 ? Math.floor((a + b) / 2) : [],
      )
      const edges = this.untested(this.spansOf().flatMap(({ from, to }) => [from, to]))
      if (this.points.events > limit) {
        // A range never ends at a value that lacks the full test.
        this.isExact = middles.length === 0
        if (edges.length === 0) return
        onStep()
        yield* this.testFully(edges)
        continue
      }
      if (middles.length > 0) {
        yield* this.add(middles)
        continue
      }
      // The failing side is tested too, for the share of start times that fail.
      const sides = edges.length > 0 ? edges : this.untested(this.sides())
      // Without events to spare, only a value whose wait depends much on the timing gets the full test.
      const inside = this.untested(this.insideGrid()).filter(
        (point) => this.isSmall || between > 0 || (isRound && checksOf([point]).some((check) => check.mayAddUp)),
      )
      if (sides.length + inside.length === 0) return
      onStep()
      const before = this.points.events
      yield* this.testFully(sides.length > 0 ? sides : [inside[inside.length >> 1]])
      if (sides.length === 0) between -= this.points.events - before
    }
  }

  /** Each side of a timeout has its own check. What that check shows about the other side does not matter. */
  private planFor(check: CaseCheck): FullTestPlan {
    const { sides } = this.points.question
    if (!sides) return {}
    const points = [this.own, ...this.tested.values()]
    const focus = this.requirements.filter((n) => points.some(({ checks }) => checks[n]?.includes(check)))
    const dependsOnChance = tradeOffIn(this.variant, sides).hasChanceAtEnds && focus.includes(FAILURE)
    return { mostStarts: ROUND_VALUE_STARTS, focus, dependsOnChance }
  }

  /** Whether the grid has every value of the axis. */
  private get isSmall(): boolean {
    return this.axis !== undefined && this.grid.length > this.axis.to - this.axis.from
  }

  private *add(positions: readonly number[]): Experiment<void> {
    const added = positions.map((at) => this.points.at(this.variant, [at]))
    yield* sampleAll(added, SAMPLE)
    positions.forEach((at, n) => this.tested.set(at, added[n]))
  }

  /** The pairs of neighbors that differ for a requirement. */
  private boundaries(): (readonly [number, number])[] {
    const { entries } = this
    const spans = this.requirements.map((each) => this.spansOf([each]))
    return entries.slice(1).flatMap(([at, point], n) => {
      const [before, neighbor] = entries[n]
      const differs =
        (point.rejection === undefined) !== (neighbor.rejection === undefined) ||
        spans.some((each) => each.some(({ from, to }) => from === at || to === before))
      return differs ? [[before, at] as const] : []
    })
  }

  /** The values just outside the safe ranges. Without a safe range, the ends of the ranges of each requirement. */
  private sides(): number[] {
    const safe = this.spansOf()
    if (safe.length > 0) return safe.flatMap(({ from, to }) => [from - 1, to + 1])
    return this.requirements.flatMap((n) => this.spansOf([n]).flatMap(({ from, to }) => [from, to]))
  }

  private insideGrid(): number[] {
    return this.spansOf().flatMap(({ from, to }) => this.grid.filter((at) => at > from && at < to))
  }

  private untested(positions: readonly number[]): SweepPoint[] {
    return positions
      .flatMap((at) => this.tested.get(at) ?? [])
      .filter((point) => this.undecidedChecksOf(point).length > 0)
  }

  private neighborJobs(): Job[] {
    return [...this.failingCaseJobs(), ...this.longWaitJobs()]
  }

  /**
   * For both sides of a timeout: a timing that adds much more to the wait with one value is repeated with its neighbors.
   * Otherwise, the curve would dip at each value whose small sample lacks such a timing.
   */
  private longWaitJobs(): Job[] {
    if (!this.points.question.sides || this.isFailureEndless) return []
    const waits = this.entries
      .filter(([, point]) => point.rejection === undefined)
      .map(([at, { checks }]) => {
        const [check] = checks[FAILURE]
        const { most, worst } = check.tallyOf(FAILURE)
        return { check, worst, at, addedMs: most - at }
      })
    return waits.flatMap(({ check, at, addedMs }, n) => {
      const neighbors = [waits[n - 1], waits[n + 1]].filter((near) => near !== undefined)
      const worse = neighbors.filter((near) => near.addedMs > addedMs + VISIBLE_SHARE * at)
      return check.repeat(worse.map(({ worst }) => worst))
    })
  }

  private failingCaseJobs(): Job[] {
    const { entries } = this
    return entries.flatMap(([, point], n) =>
      this.requirements.flatMap((requirement) => {
        if (!holdsAt(point, requirement)) return []
        const cases = [entries[n - 1], entries[n + 1]].flatMap((near) =>
          near ? witnessesOf(near[1], requirement) : [],
        )
        return point.checks[requirement].flatMap((check) => check.repeat(cases))
      }),
    )
  }

  private *testFully(points: readonly SweepPoint[]): Experiment<void> {
    const { entries } = this
    for (const check of new Set(points.flatMap((point) => this.undecidedChecksOf(point)))) {
      const plan = this.planFor(check)
      const { focus = this.requirements } = plan
      const n = entries.findIndex(([, point]) => checksOf([point]).includes(check))
      const near = n < 0 ? [] : entries.slice(Math.max(0, n - 1), n + 2)
      const hints = near.flatMap(([, point]) => focus.flatMap((each) => witnessesOf(point, each)))
      yield* check.testFully(hints, plan)
    }
  }

  /** The checks that lack a full test. One that has failed in every run needs none. */
  private undecidedChecksOf({ checks }: SweepPoint): CaseCheck[] {
    return this.binding.flatMap((n) => checks[n]?.filter((check) => !check.full && check.isUndecided(n)) ?? [])
  }
}

/** Whether another limit ends the wait with an error, whatever the value is. For example, a producer retries until its delivery timeout. */
function alwaysFailsAtSameTime(checks: readonly CaseCheck[], measure: string): boolean {
  const readings = checks.map((check) => check.own?.[measure])
  if (checks.length < SKETCHED_VALUES || !readings.every((reading) => reading?.fails)) return false
  const waitsMs = readings.map((reading) => reading?.value ?? 0)
  return Math.max(...waitsMs) <= (1 + VISIBLE_SHARE) * Math.min(...waitsMs)
}

function firstPositionsOf({ sides }: Question, axis: SweepAxis, variant: Scenario): number[] {
  if (!hasInput(axis, variant)) return [axis.from, axis.to]
  return sides ? sidesGridOf(axis, sides) : gridOf(axis, LINE_VALUES)
}
