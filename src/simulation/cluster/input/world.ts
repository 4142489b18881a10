// The input of a failover run. Times are in ms, and brokers are identified by their index.

import type { RunInput } from '../../../base/runs/labEngine.ts'
import type { KindValues } from '../../../base/scenario/faults.ts'
import type { ClientInput, ClientWorld, ProducerWorld } from '../../client/input/world.ts'
import type { GroupWorld } from '../../group/input/world.ts'
import { longestLatencyOf, type ZoneNetwork } from '../../network/zones.ts'
import type { ClusterBehavior } from './behavior.ts'
import type { ClusterFaultKind } from './faultEffects.ts'
import type { Scale, SendSteps } from './scale.ts'

/** The values in force under the variant's release and mode. */
export type ClusterConfig = {
  readonly waitsForIsr: boolean
  readonly minIsr: number
  readonly offsetsMinIsr: number
  readonly allowsUnclean: boolean
  readonly hasElr: boolean
  /** Of KRaft or of ZooKeeper, which limits it. */
  readonly sessionTimeout: number
  /** With ZooKeeper, the time between pings. */
  readonly heartbeatInterval: number
  /** The time between 2 checks of the sessions. 0 if a session ends exactly. */
  readonly sessionCheckInterval: number
  /** How long a new process tries to register. Only KRaft uses it. */
  readonly registrationTimeout: number
  readonly lagTime: number
  readonly fetchBackoff: number
  /**
   * The check that returns partitions to their preferred leaders, unless it is off. A periodic one counts its `interval`
   * from the election of the controller, and any other from the moment at which a partition loses that leader.
   */
  readonly leaderCheck: { readonly interval: number; readonly isPeriodic: boolean } | undefined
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
  /** The controllers below this index run in the brokers with the same index. */
  readonly combined: number
  readonly active: number
  /** Of separate controllers. `index` is that of the fault, which is a zone's or a controller's. */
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
  /** The real indexes of the consumers that have a fault of their own, and whether all of them restart in turn. */
  readonly named: readonly number[]
  readonly isRolling: boolean
  /** How many real consumers stop during the run and do not come back. */
  readonly goneConsumers: number
  readonly fetchMaxWait: number
  /** offsets.commit.timeout.ms. */
  readonly writeTimeout: number
}

/** How the producer chooses the partition of a record without a key. */
export type Partitioning = {
  /** A number of records since 3.3. Before that, each new batch has another partition. */
  readonly switchesAfter: number | 'batch'
  /** Infinity if it is off. */
  readonly availabilityTimeout: number
}

/** The sizes and durations of a run. The fields of the failover lab explain each (its scenario/types.ts). */
type ClusterWorkload = {
  readonly kind: 'failover'
  readonly partitions: number
  readonly replicas: number
  readonly zones: number
  readonly controllers: number
  /** With 1, the last controller is in no zone. */
  readonly tiebreakers: number
  readonly activeController: number
  readonly producers: number
  readonly consumers: number
  readonly coordinator: number
  readonly recordEvery: number
  readonly recordSize: number
  readonly timePerRecord: number
  readonly startupTime: number
  readonly catchUpTime: number
  readonly loadTime: number
  readonly tickTime: number
  readonly metadataDelay: number
  readonly metadataSpread: number
  readonly controllerAge: number
  readonly electionTime: number
  readonly electionSpread: number
  readonly rate?: number
  readonly keys: boolean
  readonly oneThread: boolean
  readonly combinedNodes: boolean
  readonly detail: 'automatic' | 'exact' | 'reduced'
  readonly placement: 'in order' | 'kafka' | 'kafka without racks'
  readonly restartWaitsFor: 'ISR' | 'port'
}

export type FailoverInput = ClientInput &
  RunInput & {
    /** It has no calls. `Sends` makes them during the run. */
    readonly producer: ProducerWorld
    /** With the simulated partitions and consumers. `recordEvery` is that of 1 producer, and can be a fraction. */
    readonly workload: ClusterWorkload
    readonly scale: Scale
    /** Undefined in an exact run. */
    readonly steps: SendSteps | undefined
    readonly firstRecordAt: number
    /** The latencies between brokers, and between controllers. Those of a client are in the conditions of its hosts. */
    readonly network: ZoneNetwork
    /** The replicas of each partition. The first one leads at the start. */
    readonly assignments: readonly (readonly number[])[]
    readonly config: ClusterConfig
    readonly behavior: ClusterBehavior
    readonly brokers: readonly number[]
    /** Undefined if the controller never fails. */
    readonly controllers: Controllers | undefined
    readonly election: ElectionTimers
    /** Only KRaft uses it. */
    readonly heartbeatTimeout: HeartbeatTimeout
    /** How long a leader waits for its followers, if that is not the producer's request timeout. */
    readonly ackTimeout?: number | undefined
    /** Undefined if each partition gets its share, as with keys. */
    readonly partitioning: Partitioning | undefined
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
export function usualWaitOf(input: FailoverInput): number {
  const { world, network, producer, steps, scale, workload } = input
  const latency = longestLatencyOf(network)
  const [{ service }] = world.hosts[0].conditions[0]
  const slack = 10
  // In a reduced run, a request can wait for those that the previous one stands for.
  const requests = (steps?.longest ?? 0) / (scale.recordInterval * workload.producers * producer.recordsPerBatch)
  const queued = Math.floor(2 * requests * requestTimeOf(input, 2 * latency, service))
  return producer.config.linger + 8 * latency + 2 * service + slack + queued
}

/**
 * The time in ms between 2 responses on a connection that always has requests to send. A broker handles 1 request at
 * a time, and the producer has a limit of requests in flight. `followerLatency` is the one-way latency to the farthest
 * follower that the broker waits for.
 */
export function requestTimeOf(
  { world, network, config, assignments }: Pick<FailoverInput, 'world' | 'network' | 'config' | 'assignments'>,
  roundTrip: number,
  service: number,
  followerLatency = longestLatencyOf(network),
): number {
  const handling = Math.max(service, config.waitsForIsr && assignments[0].length > 1 ? 2 * followerLatency : 0)
  return Math.max(handling, (roundTrip + handling) / world.config.maxInFlight)
}

/** The replicas of the topic's partitions, and then those of the offsets partition. */
export const allAssignmentsOf = ({ assignments, group }: FailoverInput): FailoverInput['assignments'] =>
  group ? [...assignments, group.offsetsReplicas] : assignments

/** The min.insync.replicas of a partition of `allAssignmentsOf`. */
export const minIsrAt = ({ assignments, config }: FailoverInput, partition: number): number =>
  partition < assignments.length ? config.minIsr : config.offsetsMinIsr

/** The in-sync replicas that a write needs. Since 3.7, the number of replicas limits it (Partition.effectiveMinIsr). */
export function effectiveMinIsr(input: FailoverInput, partition: number, replicas: number): number {
  const given = minIsrAt(input, partition)
  return input.behavior.minIsrHoldsHighWatermark ? Math.min(given, replicas) : given
}

/** The last time at which a fault of a broker or a controller starts or ends. */
export const faultsEndIn = ({ faults, controllers }: FailoverInput): number =>
  Math.max(0, ...[...faults, ...(controllers?.outages ?? [])].map(({ at, until }) => (until < Infinity ? until : at)))

export type GroupedInput = FailoverInput & { readonly group: GroupInput }

/** BrokerServer.shutdown, and since 3.8 KafkaBroker.shutdown. No setting changes it. */
export const SHUTDOWN_TIMEOUT_MS = 300_000

export type HeartbeatTimeout = {
  readonly length: number
  /** The key of the setting that decides the length. Undefined if the socket timeout does. */
  readonly decidedBy: string | undefined
  /** The broker.session.timeout.ms in the broker's own configuration. */
  readonly ownSession: number
}

// Models      how long the KRaft controllers take to elect an active one, from the settings of their quorum.
// Kafka       FollowerState.hasFetchTimeoutExpired; QuorumState.randomElectionTimeoutMs;
//             LeaderState.timeUntilCheckQuorumExpires (KAFKA-15489).
// Leaves out  a second split vote, and timeouts that are so short that a healthy quorum holds elections (unstableQuorum.ts).

/** All are in ms. */
export type ElectionTimers = {
  /** The least time from the failure of the active controller to its successor. */
  readonly least: number
  /** The length of a follower's fetch timer. It ends after `least`. */
  readonly fetchTimeout: number
  /** The least time from the return of a majority, if the fetch timeout has passed by then. */
  readonly retry: number
  /** An election takes up to this much longer. */
  readonly spread: number
  /** An active controller without a majority resigns after this time. Infinity before 3.7. */
  readonly checkQuorum: number
  /** The id of the input that decides `least`. */
  readonly decidedBy: string
}
