// Builds the lanes of the partitions, the consumers and the coordinator, and chooses the initial view.

import { countLane, rangeOfRows } from '../../../base/core/lanes/countLane.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import {
  builderAtOnce,
  createLaneBuilder,
  isPartialAt,
  type LaneBuilder,
  type LaneLevel,
  type RowPass,
} from '../../../base/core/lanes/laneBuilder.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { hasRule, restFieldsOf, subjectOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { InitialView } from '../../../base/runs/labEngine.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import type { GroupSeries } from '../../../simulation/group/trace/events.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import { LEFT_GROUP } from '../../../simulation/group/trace/rules.ts'
import { skippedLanesOf } from '../../shared/group/skippedRecords.ts'
import { analyzeRun } from '../results/analysis.ts'
import { isOverloaded } from '../results/lag.ts'
import { lagLane, repeatLane } from './amounts.ts'
import { ConsumerLane } from './consumer.ts'
import { CoordinatorLane } from './coordinator.ts'
import { membersLane } from './members.ts'
import { othersLane } from './others.ts'
import { PartitionLanes } from './partitions.ts'
import { skipLane } from './skips.ts'

/** If more consumers than this are involved, only the first and that of the longest gap are main ones. */
const MAX_MAIN_CONSUMERS = 3
/** Bounds the height of the canvas. A larger group also has one lane for all consumers but the main ones. */
const MAX_CONSUMER_LANES = 20
/** The padding on each side of the initial view, as a fraction of its length. */
const PAD = 0.15

/** The lanes of one run. `opens` is absent if all partitions are always read. */
export function groupLanes(
  trace: Trace,
  world: GroupWorld,
  level: LaneLevel = 'all',
): { builder: LaneBuilder; opens?: InitialView } {
  const opens = initialViewOf(trace, world)
  const builder = isPartialAt(level, trace)
    ? builderAtOnce(() => partialGroupOf(trace, world))
    : createLaneBuilder(new GroupLanePass(trace, world), trace)
  return { builder, ...(opens && { opens }) }
}

const partialGroupOf = (trace: Trace, world: GroupWorld): LaneGroup => ({
  // The lengths of gaps are the result, and folds would shrink the longest ones.
  toScale: true,
  periods: trace.periods ?? [],
  state: membersLane(trace, world),
  isPartial: true,
  lanes: [],
})

function initialViewOf(trace: Trace, world: GroupWorld): InitialView | undefined {
  const { longestGap, rebalances, removals, repeats, gaps } = analyzeRun(trace, world)
  if (!longestGap) return undefined
  const { heartbeatInterval } = world.config
  const length = Math.max(lengthOf(longestGap), heartbeatInterval)
  const pad = Math.max(Math.round(length * PAD), heartbeatInterval)
  const events = rangeOfRows(trace, [...rebalances, ...removals, ...repeats, gaps[0].startRow])
  const { commits } = trace.series as GroupSeries
  return {
    rank: length,
    at: longestGap.from,
    from: Math.max(longestGap.from - pad, 0),
    to: Math.min(longestGap.to + pad, trace.until),
    counted: isOverloaded(world)
      ? { from: 0, to: trace.until }
      : events && { from: Math.min(events.from, commits[1] ?? events.from), to: events.to + pad },
  }
}

/** The consumers in the order of their timeouts, followed by those with a fault or a long batch. */
function involvedConsumers(trace: Trace, world: GroupWorld): number[] {
  const { removals, pollTimeouts, faults, longBatches } = analyzeRun(trace, world)
  const expiries = removals.filter((row) => !hasRule(trace, row, LEFT_GROUP))
  const consumersOf = (rows: readonly number[]): number[] =>
    rows.toSorted((a, b) => a - b).map((row) => subjectOf(trace, row) - kind.FIRST_CONSUMER_SUBJECT)
  const ranked = [...consumersOf([...expiries, ...pollTimeouts]), ...consumersOf([...faults, ...longBatches])]
  return [...new Set(ranked)].filter((consumer) => consumer >= 0)
}

class GroupLanePass implements RowPass {
  private readonly partitions: PartitionLanes
  private readonly consumers: readonly (ConsumerLane | undefined)[]
  private readonly mainConsumers: readonly number[]

  private readonly coordinator: CoordinatorLane

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
  ) {
    const involved = involvedConsumers(trace, world)

    const { consumer = -1 } = analyzeRun(trace, world).longestGap ?? {}
    const named = [involved[0] ?? 0, ...(involved.includes(consumer) ? [consumer] : [])]
    this.mainConsumers = involved.length > MAX_MAIN_CONSUMERS || involved.length === 0 ? named : involved
    this.partitions = new PartitionLanes(trace, world)
    const ranked = [...new Set([...this.mainConsumers, ...involved, ...world.consumers.keys()])]
    const built = ranked.slice(0, MAX_CONSUMER_LANES)
    this.consumers = world.consumers.map((_, index) =>
      built.includes(index) ? new ConsumerLane(trace, index) : undefined,
    )
    this.coordinator = new CoordinatorLane(trace)
  }

  row(row: number, at: number, subject: number, what: number, why: number): void {
    const consumer = subject - kind.FIRST_CONSUMER_SUBJECT
    if (what === kind.REMOVED) this.partitions.release(at, row, consumer)
    else if (what === kind.REVOKED || what === kind.LOST)
      this.partitions.release(at, row, consumer, restFieldsOf(this.trace, row))
    if (what === kind.READING) this.partitions.read(at, row, consumer)
    else if (consumer >= 0) this.consumers[consumer]?.row(row, at, what, why)
    else this.coordinator.row(row, at, what)
  }

  finish(): LaneGroup {
    const { trace, world, mainConsumers } = this
    const { gaps, longestGap, skips, rebalances } = analyzeRun(trace, world)
    // One partition stands for the longest gap, and one for each consumer that is shown.
    const ofConsumers = mainConsumers.map((consumer) => gaps.find((gap) => gap.consumer === consumer))
    const partitions = [longestGap, ...ofConsumers].flatMap((gap) => gap?.partitions[0] ?? [])
    const count = world.consumers.length
    const isLarge = count > MAX_CONSUMER_LANES
    return {
      ...partialGroupOf(trace, world),
      isPartial: false,
      lanes: [
        ...this.partitions.finish(gaps, partitions),
        ...this.consumers.flatMap((lane, index) => lane?.finish(isLarge && !mainConsumers.includes(index)) ?? []),
        ...(isLarge ? [othersLane(trace, count, mainConsumers)] : []),
        this.coordinator.finish(),
        countLane(trace, 'rebalance', rebalances),
        repeatLane(trace, gaps),
        ...skippedLanesOf(trace),
        lagLane(trace, world),
        ...(skips.length > 0 ? [skipLane(this.trace, skips)] : []),
      ],
    }
  }
}
