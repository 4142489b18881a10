// What the consumers, the partitions and the coordinator of a group are at each instant, from one pass over the trace.
// Times are in ms, and consumers are identified by their index.

import { arrayOf } from '../../../base/core/arrays.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { History } from '../../../drawing/cluster/history.ts'
import { logEndAt } from '../../../simulation/group/consumer/records.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import { union, without } from '../../../simulation/group/partitions.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import { AT_START, LEFT_GROUP, SLOW_COMMIT, STATIC_RETURN } from '../../../simulation/group/trace/rules.ts'
import { groupStatesOf, type ShownGroupState } from '../../shared/group/trace/groupStates.ts'
import { removesOldMember } from '../../shared/group/trace/oldMembers.ts'

export type ConsumerState = {
  readonly activity: kind.ConsumerActivity
  /** The event that began the activity, or -1 before its first start. */
  readonly event: EventIndex
  /** When its process started. A session from before then is that of a former process. */
  readonly startedAt: number
  /** The partitions that its process takes for its own, and those of them that it reads. */
  readonly assigned: readonly number[]
  readonly reading: readonly number[]
  /** Whether the coordinator has it as a member, and how and when that last ended. */
  readonly isMember: boolean
  readonly removal?: { readonly at: number; readonly hasLeft: boolean }
  /** When its last batch of at least 1 s started. */
  readonly batchAt: number
  /** The records that it has processed for the second time. */
  readonly repeated: number
}

export const NO_OWNER = -1

type PartitionState = {
  readonly owner: number
  readonly readers: number
  readonly unreadSince: number
  readonly readSince: number
}

type CoordinatorState = {
  readonly state: ShownGroupState
  readonly event: EventIndex
  readonly generation: number
  /** When it last had something new to tell the members in a heartbeat response. */
  readonly newsAt: number
}

export class GroupHistory {
  readonly coordinator = new History<CoordinatorState>({ state: 'Empty', event: -1, generation: 0, newsAt: 0 })
  readonly consumers: readonly History<ConsumerState>[]
  readonly partitions: readonly History<PartitionState>[]
  /** By consumer, when it last took a long batch or began a slow commit, in ms. */
  private readonly tookBatchAt: number[] = []
  private readonly progress: readonly History<{ readonly offset: number }>[]

  constructor(
    private readonly trace: Trace,
    private readonly world: GroupWorld,
  ) {
    const unstarted = { event: -1, startedAt: 0, assigned: [], reading: [], isMember: false, batchAt: -1, repeated: 0 }
    this.consumers = world.consumers.map(() => new History<ConsumerState>({ activity: 'down', ...unstarted }))
    this.partitions = arrayOf(
      world.partitions,
      () => new History({ owner: NO_OWNER, readers: 0, unreadSince: 0, readSince: 0 }),
    )
    this.progress = arrayOf(world.partitions, () => new History({ offset: 0 }))
    const { progress } = trace.series as kind.GroupSeries
    for (let i = 0; i < progress.length; i += 3)
      this.progress[progress[i + 1]].update(progress[i], { offset: progress[i + 2] })
    const states = new Map(groupStatesOf(trace).map(({ event, state }) => [event, state]))
    for (let event = 0; event < trace.eventCount; event++) {
      const state = states.get(event)
      if (state) this.coordinator.update(timeOf(trace, event), { state, event })
      const consumer = subjectOf(trace, event) - kind.FIRST_CONSUMER_SUBJECT
      if (consumer >= 0) this.readConsumer(event, timeOf(trace, event), consumer)
      else this.readCoordinator(event, timeOf(trace, event))
    }
  }

  /** The records of some partitions that have arrived and are in no finished batch. 0 while their reader keeps up. */
  lagAt(at: number, partitions: readonly number[]): number {
    const end = logEndAt(this.world, at)
    return partitions.reduce((lag, each) => lag + Math.max(0, end - this.progress[each].at(at).offset), 0)
  }

  partitionsAt(at: number, matches: (state: PartitionState) => boolean): number[] {
    return [...this.partitions.keys()].filter((each) => matches(this.partitions[each].at(at)))
  }

  /** The instants at which any state but the lag changes, in no order. */
  instants(): number[] {
    return [this.coordinator, ...this.consumers, ...this.partitions].flatMap(({ times }) => times)
  }

  private readCoordinator(event: EventIndex, at: number): void {
    const { trace, coordinator } = this
    if (kindOf(trace, event) === kind.TARGET)
      coordinator.update(at, { generation: fieldOf(trace, event, 'epoch'), newsAt: at })
    if (kindOf(trace, event) === kind.STATE)
      coordinator.update(at, { generation: fieldOf(trace, event, 'generation'), newsAt: at })
  }

  private readConsumer(event: EventIndex, at: number, index: number): void {
    const { trace } = this
    const consumer = this.consumers[index]
    const last = consumer.latest
    if (kindOf(trace, event) === kind.LONG_BATCH || hasRule(trace, event, SLOW_COMMIT)) this.tookBatchAt[index] = at
    switch (kindOf(trace, event)) {
      case kind.ACTIVITY:
        if (last.activity === 'down' && last.event >= 0) consumer.update(at, { startedAt: at, assigned: [] })
        return consumer.update(at, { activity: wordAt(trace, event, 'activity') as kind.ConsumerActivity, event })
      case kind.READING:
        return this.changeReading(at, index, restFieldsOf(trace, event))
      case kind.ASSIGNED: {
        const added = restFieldsOf(trace, event)
        const isMember = last.isMember || hasRule(trace, event, AT_START)
        if (isMember) for (const each of added) this.partitions[each].update(at, { owner: index })
        return consumer.update(at, { isMember, assigned: union(last.assigned, added) })
      }
      case kind.REVOKED:
      case kind.LOST:
        this.release(at, index, restFieldsOf(trace, event))
        return consumer.update(at, { assigned: without(last.assigned, restFieldsOf(trace, event)) })
      case kind.ADDED:
        // A static member takes over the session of its former process.
        return consumer.update(at, { isMember: true, ...(hasRule(trace, event, STATIC_RETURN) && { startedAt: 0 }) })
      case kind.REMOVED: {
        const all = [...this.partitions.keys()]
        if (removesOldMember(trace, event)) return this.release(at, index, without(all, last.assigned))
        this.release(at, index, all)
        return consumer.update(at, { isMember: false, removal: { at, hasLeft: hasRule(trace, event, LEFT_GROUP) } })
      }
      case kind.BATCH:
      case kind.LONG_BATCH:
        return consumer.update(at, { batchAt: at })
      case kind.REPEATED:
        return consumer.update(at, { repeated: last.repeated + fieldOf(trace, event, 'records') })
    }
  }

  private changeReading(at: number, index: number, reading: readonly number[]): void {
    const consumer = this.consumers[index]
    for (const each of without(reading, consumer.latest.reading)) {
      const { readers, readSince } = this.partitions[each].latest
      this.partitions[each].update(at, { readers: readers + 1, readSince: readers === 0 ? at : readSince })
    }
    for (const each of without(consumer.latest.reading, reading)) {
      const { readers, readSince, unreadSince } = this.partitions[each].latest
      // As in results/gaps.ts, a reader that stops in the ms in which it started ends no wait, unless it took a batch.
      const continuesWait = readSince === at && this.tookBatchAt[index] !== at
      this.partitions[each].update(at, { readers: readers - 1, unreadSince: continuesWait ? unreadSince : at })
    }
    consumer.update(at, { reading })
  }

  private release(at: number, owner: number, partitions: readonly number[]): void {
    const owned = partitions.filter((each) => this.partitions[each].latest.owner === owner)
    for (const each of owned) this.partitions[each].update(at, { owner: NO_OWNER })
    if (owned.length > 0 && this.world.config.protocol === 'consumer') this.coordinator.update(at, { newsAt: at })
  }
}
