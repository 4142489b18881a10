// The input of a failover run. Times are in ms, and brokers are identified by their index.

import type { KindValues } from '../../../base/scenario/faults.ts'
import type { ClientInput, ClientWorld, ProducerWorld } from '../../../models/client/compile/world.ts'
import type { GroupWorld } from '../../../models/group/scenario/world.ts'
import type { ClusterBehavior } from '../behavior/behavior.ts'
import type { ClusterFaultKind } from '../faults.ts'
import type { Failover } from './types.ts'

/** The values in force under the variant's release and mode. */
export type ClusterConfig = {
  readonly waitsForIsr: boolean
  readonly minIsr: number
  readonly allowsUnclean: boolean
  readonly hasElr: boolean
  /** Of KRaft or of ZooKeeper, which limits it. */
  readonly sessionTimeout: number
  /** With ZooKeeper, the time between pings. */
  readonly heartbeatInterval: number
  /** The time between 2 checks of the sessions. 0 if a session ends exactly. */
  readonly sessionCheckInterval: number
  readonly lagTime: number
  readonly fetchBackoff: number
}

export type ClusterFault = KindValues & {
  /** Its index in the result of `faultsByBroker`. */
  readonly index: number
  readonly kind: ClusterFaultKind
  readonly broker: number
  readonly at: number
  /** Infinity if it has no end. */
  readonly until: number
}

export type Controllers = {
  readonly count: number
  readonly active: number
  /** Of separate controllers. `index` is that of the fault. */
  readonly outages: readonly (Pick<ClusterFault, 'index' | 'at' | 'until'> & {
    readonly controller: number
    readonly endsProcess: boolean
  })[]
}

/** For each of a broker's periodic timers, an instant at which it fires. */
export type Phases = { readonly heartbeat: number; readonly sessionCheck: number; readonly lagCheck: number }

export type Startup = {
  /** Its first attempt to register, and when it has loaded its logs. */
  readonly asksAt: number
  readonly readyAt: number
  /** The time from its registration to the heartbeat that unfences it. */
  readonly unfenceDelay: number
}

/** The durations that depend on the machine. A run takes them from its inputs, and a replay from the recording. */
export type Timing = {
  startup(broker: number, now: number): Startup
  /** How long a broker takes to apply the controller's metadata, or to catch up with it after a pause. */
  metadataDelay(broker: number, isResuming: boolean): number
  /** When a follower that is outside the ISR and starts to fetch now has caught up. */
  caughtUpAt(broker: number, now: number, isBehind: boolean): number
  /** When a controlled shutdown ends. If absent, the protocol decides. */
  readonly shutdownEndsAt?: number | undefined
}

export type GroupInput = {
  readonly world: GroupWorld
  /** By consumer: its settings, and the brokers as it sees them. */
  readonly clients: readonly ClientWorld[]
  /** The replicas of the group's offsets partition. The first one is the coordinator at the start. */
  readonly offsetsReplicas: readonly number[]
  readonly fetchMaxWait: number
  /** offsets.commit.timeout.ms. */
  readonly writeTimeout: number
}

export type FailoverInput = ClientInput & {
  /** Its calls are added when the length of the run is known. */
  readonly producer: ProducerWorld
  readonly workload: Required<Failover>
  readonly firstRecordAt: number
  /** One way, between brokers. */
  readonly latency: number
  /** The replicas of each partition. The first one leads at the start. */
  readonly assignments: readonly (readonly number[])[]
  readonly config: ClusterConfig
  readonly behavior: ClusterBehavior
  readonly brokers: readonly number[]
  /** Undefined if the controller never fails. */
  readonly controllers: Controllers | undefined
  /** The enabled faults that affect the cluster, sorted by `at`. */
  readonly faults: readonly ClusterFault[]
  /** Absent without consumers. */
  readonly group?: GroupInput
  /** Only a replay has these. Otherwise the seed and the workload decide. `phases` is by broker. */
  readonly phases?: readonly Phases[]
  readonly timing?: Timing
  readonly metadataAge?: number
}

/**
 * The longest wait for an acknowledgment in a healthy cluster. A first record needs a connection, API_VERSIONS, its
 * PRODUCE and a fetch: 4 round trips and 2 responses.
 */
export function usualWaitOf({ world, latency, producer }: FailoverInput): number {
  const slack = 10
  return producer.config.linger + 8 * latency + 2 * world.hosts[0].conditions[0][0].service + slack
}

/** The replicas of the topic's partitions, and then those of the offsets partition. */
export const allAssignmentsOf = ({ assignments, group }: FailoverInput): FailoverInput['assignments'] =>
  group ? [...assignments, group.offsetsReplicas] : assignments
