// The simulated consumers and their partitions at each instant. Times are in ms.

import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  subjectAt,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { RunningTimer, Words } from '../../../drawing/cluster/card.ts'
import { faultWords } from '../../../drawing/cluster/faults.ts'
import { History } from '../../../drawing/cluster/history.ts'
import {
  COORDINATOR_FOUND,
  COORDINATOR_LOST,
  DELIVERED,
  READS,
  type ReadState,
} from '../../../simulation/cluster/trace/consumerEvents.ts'
import { NO_LEADER } from '../../../simulation/cluster/trace/events.ts'
import { ACTIVITY, type ConsumerActivity } from '../../../simulation/group/trace/events.ts'
import { consumerName } from '../consumers/results/parts.ts'
import type { ReadRun } from '../consumers/results/readRun.ts'
import { type Belief, beliefsOf } from './clients.ts'
import type { Servers } from './servers.ts'

type Member = {
  readonly index: number
  readonly name: string
  readonly activity: History<ConsumerActivity>
  /** The broker that it takes to be its coordinator, and the leader of each partition. */
  readonly coordinator: History<number>
  readonly leaders: readonly History<Belief>[]
}

/** The fields of a READS event. */
type Reads = {
  readonly state: ReadState
  readonly consumer: number
  readonly broker: number
  readonly event: EventIndex
}

export class Members {
  readonly all: readonly Member[]
  /** These 2 are by partition. A position is the offset after the last record that a poll has returned. */
  readonly reads: readonly History<Reads>[]
  readonly positions: readonly History<number>[]

  constructor(
    private readonly servers: Servers,
    readonly run: ReadRun,
  ) {
    const {
      trace,
      input: { assignments, scale },
    } = run
    this.all = scale.consumers.map((_, index) => ({
      index,
      name: consumerName(trace, index),
      activity: new History<ConsumerActivity>('down'),
      coordinator: new History(servers.coordinator.at(0)),
      leaders: beliefsOf(servers, index, assignments.length),
    }))
    this.reads = assignments.map(
      () => new History<Reads>({ state: 'no consumer', consumer: -1, broker: NO_LEADER, event: -1 }),
    )
    this.positions = assignments.map(() => new History(0))
    const byName = new Map(this.all.map((member) => [member.name, member]))
    for (const event of eventsOfKind(trace, ACTIVITY, COORDINATOR_FOUND, COORDINATOR_LOST)) {
      const [at, member] = [timeOf(trace, event), byName.get(subjectAt(trace, event).name)]
      if (hasKind(trace, event, ACTIVITY))
        member?.activity.set(at, wordAt(trace, event, 'activity') as ConsumerActivity)
      if (hasKind(trace, event, COORDINATOR_FOUND)) member?.coordinator.set(at, fieldOf(trace, event, 'broker'))
      else if (hasKind(trace, event, COORDINATOR_LOST) || member?.activity.latest === 'down')
        member?.coordinator.set(at, NO_LEADER)
    }
    for (const event of eventsOfKind(trace, READS, DELIVERED)) {
      const field = (name: string): number => fieldOf(trace, event, name)
      const [at, partition] = [timeOf(trace, event), field('partition')]
      if (hasKind(trace, event, DELIVERED)) this.positions[partition].set(at, field('to'))
      else
        this.reads[partition].set(at, {
          state: wordAt(trace, event, 'state') as ReadState,
          consumer: field('consumer'),
          broker: field('broker'),
          event,
        })
    }
  }

  /** Why a member does not work. Undefined if it does. */
  faultOf({ index, activity }: Member, at: number): Words | undefined {
    const present = activity.at(at)
    if (present === 'paused') return faultWords([{ kind: 'pause' }])
    const faults = this.run.input.group.world.faults.filter(
      (each) => each.consumer === index && each.at <= at && at < each.until,
    )
    return present === 'down'
      ? (faultWords(faults) ?? 'down')
      : faultWords(faults.filter(({ kind }) => kind === 'cut link'))
  }

  /** The members whose timers the card shows: those without a fault, or else those that are only cut off. */
  shownAt(at: number): Member[] {
    const healthy = this.all.filter((member) => !this.faultOf(member, at))
    return healthy.length > 0
      ? healthy
      : this.all.filter(({ activity }) => !['down', 'paused'].includes(activity.at(at)))
  }

  /** The timers of a rebalance, and the sessions of the members that have failed or have missed a heartbeat. */
  coordinatorTimersAt(at: number): RunningTimer[] {
    const { config, latency } = this.run.input.group.world
    const usual = config.heartbeatInterval + config.retryBackoff + 4 * latency
    const failed = this.all.flatMap((member) => (this.faultOf(member, at) ? member.name : []))
    return this.servers.source
      .runningAt(at, { ids: ['session', 'rebalance', 'initial-delay'], nodes: ['coordinator'] })
      .filter(({ id, armedAt, peer = '' }) => id !== 'session' || at - armedAt > usual || failed.includes(peer))
  }
}
