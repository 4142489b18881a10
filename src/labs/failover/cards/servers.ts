// The brokers, their partitions and the controllers at each instant. All cards of a failover read this. Times are in ms.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { sum } from '../../../base/core/sum.ts'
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
import type { ClusterSource, TimerFilter } from '../../../drawing/cluster/cluster.ts'
import { faultWords } from '../../../drawing/cluster/faults.ts'
import { History } from '../../../drawing/cluster/history.ts'
import { effectOnBroker, type FaultState } from '../../../simulation/cluster/input/faultEffects.ts'
import { allAssignmentsOf, type ClusterFault } from '../../../simulation/cluster/input/world.ts'
import { COORDINATOR_MOVED } from '../../../simulation/cluster/trace/consumerEvents.ts'
import {
  fromBits,
  NO_LEADER,
  PARTITION,
  PROCESS,
  type ProcessState,
  QUORUM,
  ROLE,
  SESSION,
  type SessionState,
} from '../../../simulation/cluster/trace/events.ts'
import type { FailoverRun } from '../results/failoverRun.ts'
import type { Period } from '../results/periods.ts'
import { brokerName, lacksMajority } from '../trace/queries.ts'
import { type BrokerGroup, brokerGroupsOf } from './brokerGroups.ts'

/** `leads` has the partitions that the broker itself takes to be its own. */
type Broker = { readonly process: ProcessState; readonly leads: readonly number[]; readonly event: EventIndex }
/** `isRefused`: a new process has tried to register since the state began. */
type Session = { readonly state: SessionState; readonly since: number; readonly isRefused?: boolean }
type Partition = { readonly leader: number; readonly isr: readonly number[] }
type Quorum = { readonly active: number; readonly hasMajority: boolean; readonly event: EventIndex }

export class Servers {
  readonly names: readonly string[]
  readonly groups: readonly BrokerGroup[]
  readonly brokers: readonly History<Broker>[]
  readonly sessions: readonly History<Session>[]
  /** The partitions as the controller has them. The offsets partition is last. */
  readonly partitions: readonly History<Partition>[]
  readonly quorum: History<Quorum>
  /** The broker that has the consumer group. */
  readonly coordinator: History<number>
  readonly realPartitions: number

  constructor(
    readonly source: ClusterSource,
    readonly run: FailoverRun,
  ) {
    const { trace, input } = run
    const { brokers, workload, group, scale } = input
    const assignments = allAssignmentsOf(input)
    this.names = brokers.map((broker) => brokerName(trace, broker))
    this.groups = brokerGroupsOf(source, input, this.names)
    this.realPartitions = sum(scale.partitions)
    this.brokers = brokers.map((broker) => {
      const leads = assignments.flatMap(([leader], partition) => (leader === broker ? partition : []))
      return new History<Broker>({ process: 'running', leads, event: -1 })
    })
    this.sessions = brokers.map(() => new History<Session>({ state: 'unfenced', since: 0 }))
    this.partitions = assignments.map((isr) => new History({ leader: isr[0], isr }))
    this.quorum = new History<Quorum>({
      active: Math.min(workload.activeController, workload.controllers) - 1,
      hasMajority: true,
      event: -1,
    })
    this.coordinator = new History(group && !group.world.lacksOffsetsTopic ? group.offsetsReplicas[0] : NO_LEADER)
    for (const event of eventsOfKind(trace, PROCESS, ROLE)) this.readBroker(event)
    for (const event of eventsOfKind(trace, SESSION, PARTITION, QUORUM)) this.readController(event)
    for (const event of eventsOfKind(trace, COORDINATOR_MOVED))
      this.coordinator.set(timeOf(trace, event), fieldOf(trace, event, 'broker'))
  }

  /** Why a broker does not work. Undefined if it does. */
  outageOf(broker: number, at: number): Words | undefined {
    if (this.brokers[broker].at(at).process === 'down') return this.faultAmong(broker, ['down'], at) ?? 'down'
    return this.faultAmong(broker, ['silent'], at)
  }

  /** Returns `Card.fault` if a fault keeps a broker in one of these states. */
  faultAmong(broker: number, states: readonly FaultState[], at: number): Words | undefined {
    const causesState = ({ kind }: ClusterFault): boolean =>
      states.some((state) => effectOnBroker(kind).state === state)
    const faults = this.faultsOf(broker, at).filter(causesState)
    return faults.length > 0 ? faultWords(faults) : undefined
  }

  serves(broker: number, at: number): boolean {
    return !this.outageOf(broker, at) && this.brokers[broker].at(at).process !== 'starting'
  }

  /** Whether a broker exchanges messages with the other brokers and the controller. */
  works(broker: number, at: number): boolean {
    return this.serves(broker, at) && !this.isIn(broker, 'isolated', at)
  }

  fetches(broker: number, at: number): boolean {
    return this.works(broker, at) && !this.isIn(broker, 'cut', at)
  }

  isIn(broker: number, state: FaultState, at: number): boolean {
    return this.faultsOf(broker, at).some(({ kind }) => effectOnBroker(kind).state === state)
  }

  faultsOf(broker: number, at: number): ClusterFault[] {
    return this.run.input.faults.filter((fault) => fault.broker === broker && fault.at <= at && at < fault.until)
  }

  /** What keeps the cluster from acknowledging a write to a partition. */
  writesAt(partition: number, at: number): Pick<Period, 'state' | 'broker'> {
    const periods = this.run.periods[partition] ?? []
    return periods[countUpTo(periods, at, ({ from }) => from) - 1] ?? { state: 'writable', broker: NO_LEADER }
  }

  /** Whether a broker holds back responses, because a partition that it leads is not replicated. */
  awaitsReplicas(broker: number, at: number): boolean {
    return this.brokers[broker]
      .at(at)
      .leads.some(
        (partition) =>
          this.writesAt(partition, at).state !== 'writable' ||
          this.partitions[partition].at(at).isr.some((each) => !this.fetches(each, at)),
      )
  }

  /** The timers that have run for at least `usual` ms, the next to expire first. Healthy traffic has none. */
  lateAt(at: number, usual: number, filter: TimerFilter): RunningTimer[] {
    return this.source.runningAt(at, filter).filter(({ armedAt }) => at - armedAt >= usual)
  }

  private readBroker(event: EventIndex): void {
    const { trace } = this.run
    const { host = 0 } = subjectAt(trace, event)
    const [at, broker] = [timeOf(trace, event), this.brokers[host]]
    if (hasKind(trace, event, PROCESS)) {
      const process = wordAt(trace, event, 'state') as ProcessState
      broker.update(at, { process, event, ...(process === 'down' && { leads: [] }) })
    } else {
      const partition = fieldOf(trace, event, 'partition')
      const others = broker.latest.leads.filter((each) => each !== partition)
      broker.update(at, { event, leads: fieldOf(trace, event, 'leader') === host ? [...others, partition] : others })
    }
  }

  private readController(event: EventIndex): void {
    const { trace } = this.run
    const at = timeOf(trace, event)
    const field = (name: string): number => fieldOf(trace, event, name)
    this.quorum.update(at, { event })
    if (hasKind(trace, event, QUORUM))
      this.quorum.update(at, { active: field('active'), hasMajority: !lacksMajority(trace, event) })
    else if (hasKind(trace, event, PARTITION))
      this.partitions[field('partition')].set(at, { leader: field('leader'), isr: fromBits(field('isr')) })
    else {
      const state = wordAt(trace, event, 'state') as SessionState
      this.sessions[field('broker')].update(
        at,
        state === 'refused' ? { isRefused: true } : { state, since: at, isRefused: false },
      )
    }
  }
}
