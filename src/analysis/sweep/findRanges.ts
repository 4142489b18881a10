// Finds the ranges of a sweep's first axis in which the requirements hold, with as few runs as possible.
//
// For example, a user sweeps the fetch timeout from 600 ms to 3000 ms, and requires that there is no election.
//
//   sketch   runs about 6 values once each, for a first chart.
//   survey   gives each value of a grid (600, 700, 800, ...) a small sample of timings. 1300 fails, and 1400 holds.
//   search   halves that gap until 1380 fails and 1381 holds. It then gives 1381 the full test, with hundreds of timings.
//            If that fails after all, the boundary has moved, and the search goes on.
//
// Each requirement has its own boundaries, so a narrow range between two failing values is found too.
//
// Work is counted in simulated events.

import type { Experiment } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type CaseCheck, type FullTestPlan, type Job, ROUND_VALUE_STARTS, runJobs } from '../trials/check.ts'
import { roundValueBetween } from '../trials/round.ts'
import { hasInput, ownPositionOf, type SweepAxis } from './axis.ts'
import { gridOf } from './grid.ts'
import { withoutLuckyRanges } from './luckyRanges.ts'
import { repeatFailingCases, repeatLongWaits } from './neighborJobs.ts'
import { checksOf, holdsAt, type PlacedPoint, type Points, type SweepPoint, sampleAll, witnessesOf } from './points.ts'
import type { SweepQuestion } from './question.ts'
import { isFailureEndless } from './sides/endlessFailure.ts'
import { DELAY, FAILURE } from './sides/sides.ts'
import { chooseSidesGrid } from './sides/sidesAxis.ts'

/** The grid of a line has about this many values at most. */
export const LINE_VALUES = 33
/** This many values show the shape of a line. */
const SKETCHED_VALUES = 6
/** Each value is first tested with up to 20 timings, within 30,000 events. */
export const SAMPLE = [20, 30_000] as const
/** The events for the search of the boundaries. */
const SEARCH_EVENTS = 25_000_000
/** The events for full tests of values inside the safe ranges, once the boundaries are known. */
const INSIDE_EVENTS = 1_500_000

/** A range of positions. Both ends are part of it. */
export type Span = { readonly from: number; readonly to: number }

/** The sweep of one variant along the first axis. Without an axis, it only tests the variant's own values. */
export class SweepLine {
  /** The variant with its own values. */
  readonly own: SweepPoint
  readonly ownPosition: number | undefined
  /** False if the search ran out of events, so that a boundary is known only roughly. */
  isExact = true
  /** The points that have runs, by position. */
  private readonly tested = new Map<number, SweepPoint>()
  private readonly grid: readonly number[]
  /** The indexes of all requirements. */
  private readonly requirements: readonly number[]

  constructor(
    private readonly points: Points,
    readonly variant: Scenario,
    private readonly axis: SweepAxis | undefined,
  ) {
    // `at` takes a position for each axis. Without any, the variant keeps its own values.
    this.own = points.at(variant, [])
    this.ownPosition = axis && ownPositionOf(axis, variant)
    this.requirements = [...points.question.requirements.keys()]
    this.grid = axis ? chooseGrid(points.question, axis, variant) : []
  }

  /** The tested positions in ascending order, each with its point. */
  get entries(): PlacedPoint[] {
    return [...this.tested].sort(([a], [b]) => a - b)
  }

  /** Whether no tested value of the timeout ends the failure, as when no other consumer can take over from a killed one. */
  get isFailureEndless(): boolean {
    if (!this.isAboutBothSides) return false
    const checks = [...this.tested.values()].flatMap((point) => point.checks[FAILURE] ?? [])
    return isFailureEndless(checks, this.points.question.requirements[FAILURE])
  }

  private get isAboutBothSides(): boolean {
    return this.points.question.sides !== undefined
  }

  /**
   * The indexes of the requirements that bound a safe range. One that `isOnlyShown` is just measured for the chart. A
   * failure that no value ends is left out too, or no value would be safe.
   */
  private get boundingRequirements(): number[] {
    const decisive = this.requirements.filter((index) => !this.points.question.requirements[index].isOnlyShown)
    return this.isFailureEndless ? decisive.filter((index) => index !== FAILURE) : decisive
  }

  /** Returns the ranges in which these requirements have held at each tested position. By default, the safe ranges. */
  spansOf(requirements: readonly number[] = this.boundingRequirements): Span[] {
    const tested = this.entries
    const spans: { from: number; to: number }[] = []
    let previousHolds = false
    for (const [position, point] of tested) {
      const holds = requirements.every((index) => holdsAt(point, index))
      if (holds && previousHolds) spans[spans.length - 1].to = position
      else if (holds) spans.push({ from: position, to: position })
      previousHolds = holds
    }
    if (this.axis?.list) return spans
    return withoutLuckyRanges(spans, { tested, requirements, isAboutBothSides: this.isAboutBothSides })
  }

  /** Runs a few positions once, for a first chart. The survey needs these runs anyway. */
  *sketch(): Experiment<void> {
    const stride = Math.ceil(this.grid.length / SKETCHED_VALUES)
    const positions = this.grid.filter((_, index) => index % stride === 0 || index === this.grid.length - 1)
    const added = positions.map((position) => this.points.at(this.variant, [position]))
    yield* runJobs(checksOf([this.own, ...added]).flatMap((check) => check.first()))
    positions.forEach((position, index) => this.tested.set(position, added[index]))
  }

  /** Tests a sample of timings with the variant's own value, and at each position of the grid. */
  *survey(): Experiment<void> {
    const { axis, ownPosition } = this
    yield* sampleAll([this.own], SAMPLE)
    yield* this.addPositions(this.grid)
    if (!axis || ownPosition === undefined) return
    if (axis.from <= ownPosition && ownPosition <= axis.to) this.tested.set(ownPosition, this.own)
  }

  /**
   * Narrows each boundary down to two adjacent values, and tests those in full. Any test can move a boundary, so each round
   * starts again from what is known. After `events`, it adds no further value. `onStep` is called before each full test.
   */
  *search(onStep: () => void, events: number = SEARCH_EVENTS): Experiment<void> {
    const eventLimit = this.points.events + events
    let insideEventsLeft = this.isAboutBothSides ? 0 : INSIDE_EVENTS
    yield* this.testFully([this.own])
    for (;;) {
      yield* this.repeatCasesOfNeighbors()
      const middles = this.findMiddlesOfBoundaries()
      const isOutOfEvents = this.points.events > eventLimit
      if (isOutOfEvents) {
        this.isExact = middles.length === 0
      } else if (middles.length > 0) {
        yield* this.addPositions(middles)
        continue
      }

      // A range never ends at a value that lacks the full test, even if the events are used up.
      const safeEnds = this.selectUndecided(listEnds(this.spansOf()))
      if (safeEnds.length > 0) {
        onStep()
        yield* this.testFully(safeEnds)
        continue
      }
      const rareFailureJobs = this.listRareFailureJobs()
      if (rareFailureJobs.length > 0) {
        yield* runJobs(rareFailureJobs)
        continue
      }
      if (isOutOfEvents) return

      // The failing side is tested too, for the share of start times that fail.
      const outsidePoints = this.selectUndecided(this.listPositionsOutside())
      if (outsidePoints.length > 0) {
        onStep()
        yield* this.testFully(outsidePoints)
        continue
      }

      const insidePoint = this.chooseInsidePoint(insideEventsLeft)
      if (!insidePoint) return
      onStep()
      const eventsBefore = this.points.events
      yield* this.testFully([insidePoint])
      insideEventsLeft -= this.points.events - eventsBefore
    }
  }

  /** Gives a value the full test, and returns whether it is safe. */
  *confirm(position: number): Experiment<boolean> {
    if (!this.tested.has(position)) yield* this.addPositions([position])
    yield* this.testFully(this.selectUndecided([position]))
    return this.spansOf().some(({ from, to }) => from <= position && position <= to)
  }

  /**
   * Finds the worst value of a requirement's measure at a position, or at the own value if that is undefined. The search
   * skips the full test where each run has failed, so this makes up for it.
   */
  *measureFully(position: number | undefined, requirement: number): Experiment<void> {
    if (position !== undefined && !this.tested.has(position)) yield* this.addPositions([position])
    const point = position === undefined ? this.own : this.tested.get(position)
    // The search repeats failing cases only at values that hold. Such a case can also be the worst one here.
    const failedElsewhere = this.entries.flatMap(([, other]) => witnessesOf(other, requirement))
    for (const check of point?.checks[requirement] ?? []) {
      yield* runJobs(check.repeat(failedElsewhere))
      // If a wait outlasts its run (`atLeast`), no further run can be worse.
      const hasNoEnd = check.tallyOf(requirement).worst.reading?.atLeast
      if (!check.full && !hasNoEnd) yield* check.testFully([], this.planFullTest(check))
    }
  }

  /** Adds points to the line, each with a sample of timings. */
  private *addPositions(positions: readonly number[]): Experiment<void> {
    const added = positions.map((position) => this.points.at(this.variant, [position]))
    yield* sampleAll(added, SAMPLE)
    positions.forEach((position, index) => this.tested.set(position, added[index]))
  }

  /** Repeats the bad timings of each value with its neighbors, until no new ones turn up. */
  private *repeatCasesOfNeighbors(): Experiment<void> {
    for (;;) {
      const jobs: Job[] = repeatFailingCases(this.entries, this.requirements)
      if (this.isAboutBothSides && !this.isFailureEndless) jobs.push(...repeatLongWaits(this.entries))
      if (jobs.length === 0) return
      yield* runJobs(jobs)
    }
  }

  /**
   * Returns further cases for the ends of a timeout's safe range. Users quote those ends, and a value right next to a
   * failing one often fails too, but in too few runs for the full test to notice. Only the requirement that fails beyond an
   * end is tested there.
   */
  private listRareFailureJobs(): Job[] {
    if (!this.isAboutBothSides) return []
    const tested = this.entries
    const jobs: Job[] = []
    for (const end of listEnds(this.spansOf())) {
      const index = tested.findIndex(([position]) => position === end)
      const [, endPoint] = tested[index]
      const nearbyPoints = tested.slice(Math.max(0, index - 1), index + 2).map(([, point]) => point)
      for (const requirement of this.boundingRequirements) {
        const failsNearby = nearbyPoints.some((point) => witnessesOf(point, requirement).length > 0)
        if (failsNearby) jobs.push(...endPoint.checks[requirement].flatMap((check) => check.nextRareFailureRound()))
      }
    }
    return jobs
  }

  /** Returns the next positions to test: one between each two neighbors that differ for a requirement, if there is room. */
  private findMiddlesOfBoundaries(): number[] {
    const tested = this.entries
    const spans = this.requirements.flatMap((index) => this.spansOf([index]))
    const middles: number[] = []
    for (let index = 1; index < tested.length; index++) {
      const [low, lowPoint] = tested[index - 1]
      const [high, highPoint] = tested[index]
      // A boundary lies between the two if Kafka rejects only one of them, or if a range starts at `high` or ends at `low`.
      const isOnlyOneRejected = (lowPoint.rejection === undefined) !== (highPoint.rejection === undefined)
      const isEndOfSpan = spans.some(({ from, to }) => from === high || to === low)
      if (!isOnlyOneRejected && !isEndOfSpan) continue
      if (!isOnlyOneRejected && this.isTooShortAnyway(lowPoint, highPoint)) continue
      const middle = this.isAboutBothSides ? roundValueBetween(low, high) : wholeValueBetween(low, high)
      if (middle !== undefined) middles.push(middle)
    }
    return middles
  }

  /**
   * A very short timeout can also prolong the failure, as when healthy brokers keep getting fenced. Where that ends does not
   * matter if the delay rules out both values. Such runs never settle, so narrowing it down would take half of a sweep.
   */
  private isTooShortAnyway(low: SweepPoint, high: SweepPoint): boolean {
    if (!this.isAboutBothSides || holdsAt(low, FAILURE)) return false
    return !holdsAt(low, DELAY) && !holdsAt(high, DELAY)
  }

  /** Returns the positions just outside the safe ranges. Without a safe range, the ends of each requirement's ranges. */
  private listPositionsOutside(): number[] {
    const safeRanges = this.spansOf()
    if (safeRanges.length > 0) return safeRanges.flatMap(({ from, to }) => [from - 1, to + 1])
    return this.requirements.flatMap((index) => listEnds(this.spansOf([index])))
  }

  /** Returns the next point for a full test: the middle one of the grid's undecided points inside the safe ranges. */
  private chooseInsidePoint(eventsLeft: number): SweepPoint | undefined {
    const positions = this.spansOf().flatMap(({ from, to }) => this.grid.filter((at) => from < at && at < to))
    const gridHasEveryValue = this.axis !== undefined && this.grid.length > this.axis.to - this.axis.from
    const candidates = this.selectUndecided(positions).filter((point) => {
      if (gridHasEveryValue || eventsLeft > 0) return true
      // Without events to spare, a value gets the full test only if its wait varies much, and would miss the limit if a
      // rare timing made it occur twice (`mayAddUp`).
      return this.isAboutBothSides && checksOf([point]).some((check) => check.mayAddUp)
    })
    return candidates.at(Math.floor(candidates.length / 2))
  }

  /** Returns the points at these positions that have been sampled, and that still need a full test. */
  private selectUndecided(positions: readonly number[]): SweepPoint[] {
    const points = positions.map((position) => this.tested.get(position)).filter((point) => point !== undefined)
    return points.filter((point) => this.listUndecidedChecks(point).length > 0)
  }

  /** Returns the checks of a point that lack a full test. One that has failed in every run needs none. */
  private listUndecidedChecks(point: SweepPoint): CaseCheck[] {
    return this.boundingRequirements.flatMap((index) => {
      // A point whose value is rejected has no checks.
      const checks = point.checks[index] ?? []
      return checks.filter((check) => !check.full && check.isUndecided(index))
    })
  }

  /** Gives the points their full tests. The timings that have failed at a point or next to it are hints where to look. */
  private *testFully(points: readonly SweepPoint[]): Experiment<void> {
    const testedPoints = this.entries.map(([, point]) => point)
    const undecidedChecks = new Set(points.flatMap((point) => this.listUndecidedChecks(point)))
    for (const check of undecidedChecks) {
      const plan = this.planFullTest(check)
      const requirements = plan.focus ?? this.requirements
      const index = testedPoints.findIndex((point) => checksOf([point]).includes(check))
      const nearbyPoints = index < 0 ? [] : testedPoints.slice(Math.max(0, index - 1), index + 2)
      const hints = nearbyPoints.flatMap((point) => requirements.flatMap((required) => witnessesOf(point, required)))
      yield* check.testFully(hints, plan)
    }
  }

  /**
   * Returns how a full test spends its runs. Only a sweep of both sides needs such a plan. Each side has its own check, and
   * `focus` has the requirements that use this check. Elections, heartbeats or jitter decide the wait after
   * the failure, so more seeds are worth more than more start times.
   */
  private planFullTest(check: CaseCheck): FullTestPlan {
    const { sides } = this.points.question
    if (!sides) return {}
    const points = [this.own, ...this.tested.values()]
    const focus = this.requirements.filter((index) => points.some(({ checks }) => checks[index]?.includes(check)))
    return { mostStarts: ROUND_VALUE_STARTS, focus, dependsOnChance: focus.includes(FAILURE) }
  }
}

/** Returns the positions that a line starts with. A variant that lacks the input gets only the ends of the axis. */
function chooseGrid({ sides }: SweepQuestion, axis: SweepAxis, variant: Scenario): number[] {
  if (!hasInput(axis, variant)) return [axis.from, axis.to]
  return sides ? chooseSidesGrid(axis, sides) : gridOf(axis, LINE_VALUES)
}

function listEnds(spans: readonly Span[]): number[] {
  return spans.flatMap(({ from, to }) => [from, to])
}

function wholeValueBetween(low: number, high: number): number | undefined {
  return high - low > 1 ? Math.floor((low + high) / 2) : undefined
}
