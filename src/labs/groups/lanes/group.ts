// Builds the lanes of the partitions, the consumers and the coordinator, and chooses the initial view.

import type { LaneGroup } from '../../../core/lanes/lane.ts'
import { createLaneBuilder, type LaneBuilder, type RowPass } from '../../../core/lanes/laneBuilder.ts'
import { FAULT } from '../../../core/trace/eventKinds.ts'
import { rules } from '../../../core/trace/rules.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { ruleOf, subjectOf } from '../../../core/trace/trace.ts'
import type { InitialView } from '../../engine.ts'
import { analyzeRun } from '../results/analysis.ts'
import { lengthOf } from '../results/gaps.ts'
import type { GroupWorld } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { LEFT_GROUP } from '../trace/rules.ts'
import { ConsumerLane } from './consumer.ts'
import { CoordinatorLane } from './coordinator.ts'
import { PartitionLanes } from './partitions.ts'
import { skipLane } from './skips.ts'

/** If more consumers than this are involved, only one is shown at first, together with the coordinator. */
const MAX_MAIN_CONSUMERS = 3
/** The lanes of a longer run would block the page, so the worker always builds all of them. */
const MAX_PARTIAL_ROWS = 10_000
/** The padding on each side of the initial view, as a fraction of its length. */
const PAD = 0.15
/** The initial view covers all gaps and faults if the longest gap then takes at least this fraction of it. */
const MIN_GAP_FRACTION = 0.01

/** The lanes of one run. `opens` is absent if all partitions are always read. */
export function groupLanes(
  trace: Trace,
  world: GroupWorld,
  level: 'main' | 'all' = 'all',
): { builder: LaneBuilder; opens?: InitialView } {
  const opens = initialViewOf(trace, world)
  const pass = new GroupLanePass(trace, world, level === 'main' && trace.rows <= MAX_PARTIAL_ROWS)
  return { builder: createLaneBuilder(pass, trace), ...(opens && { opens }) }
}

function initialViewOf(trace: Trace, world: GroupWorld): InitialView | undefined {
  const { gaps, longestGap } = analyzeRun(trace, world)
  if (!longestGap) return undefined
  const edges = [
    ...gaps.flatMap(({ from, to }) => [from, to]),
    ...world.faults.map(({ at }) => Math.min(at, trace.until)),
  ]
  const all = { from: edges.reduce((a, b) => Math.min(a, b)), to: edges.reduce((a, b) => Math.max(a, b)) }
  const length = Math.max(lengthOf(longestGap), world.config.heartbeatInterval)
  const { from, to } = length >= MIN_GAP_FRACTION * (all.to - all.from) ? all : longestGap
  const pad = Math.max(Math.round((to - from) * PAD), world.config.heartbeatInterval)
  return { rank: length, at: longestGap.from, from: Math.max(from - pad, 0), to: Math.min(to + pad, trace.until) }
}

/** The consumers whose timer expired, followed by those with a fault or a long batch. */
function involvedConsumers(trace: Trace, world: GroupWorld): number[] {
  const { removals, pollTimeouts, faults, longBatches } = analyzeRun(trace, world)
  const expiries = removals.filter((row) => ruleOf(trace, row) !== rules[LEFT_GROUP])
  const consumersOf = (rows: readonly number[]): number[] =>
    rows.map((row) => subjectOf(trace, row) - kind.FIRST_CONSUMER_SUBJECT).sort((a, b) => a - b)
  const ranked = [...consumersOf([...expiries, ...pollTimeouts]), ...consumersOf([...faults, ...longBatches])]
  return [...new Set(ranked)].filter((consumer) => consumer >= 0)
}

class GroupLanePass implements RowPass {
  private readonly partitions: PartitionLanes
  private readonly consumers: readonly (ConsumerLane | undefined)[]
  private readonly mainConsumers: readonly number[]
  private readonly isCrowded: boolean
  private readonly coordinator: CoordinatorLane

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
    private readonly isPartial: boolean,
  ) {
    const involved = involvedConsumers(trace, world)
    this.isCrowded = involved.length > MAX_MAIN_CONSUMERS
    this.mainConsumers = this.isCrowded || involved.length === 0 ? [involved[0] ?? 0] : involved
    this.partitions = new PartitionLanes(trace, world)
    this.consumers = world.consumers.map((_, index) =>
      isPartial && !this.mainConsumers.includes(index) ? undefined : new ConsumerLane(trace, world, index),
    )
    this.coordinator = new CoordinatorLane(trace)
  }

  row(row: number, at: number, subject: number, what: number, why: number): void {
    const consumer = subject - kind.FIRST_CONSUMER_SUBJECT
    if (what === kind.READING) this.partitions.read(at, row, consumer)
    else if (what === kind.REPEATED) this.partitions.repeat(row)
    else if (consumer >= 0) this.consumers[consumer]?.row(row, at, what, why)
    else {
      this.coordinator.row(row, at, what)
      if (what === kind.SKIPPED || what === FAULT) for (const lane of this.consumers) lane?.session.stop(at)
    }
  }

  finish(): LaneGroup {
    const { gaps, skips } = analyzeRun(this.trace, this.world)
    const { isPartial, isCrowded, mainConsumers } = this
    return {
      // The lengths of gaps are the result, and folds would shrink the longest ones.
      toScale: true,
      isPartial,
      lanes: [
        ...this.partitions.finish(gaps, { withDetails: !isPartial }),
        ...this.consumers.flatMap((lane, index) => lane?.finish(mainConsumers.includes(index)) ?? []),
        this.coordinator.finish(isCrowded),
        ...(skips.length > 0 ? [skipLane(this.trace, skips)] : []),
      ],
    }
  }
}
