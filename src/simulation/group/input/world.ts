// The input of a consumer group run. Times are in ms, and consumers are identified by their index.

import type { KernelTimers } from '../../../base/kafka/kernel/types.ts'
import type { KindValues } from '../../../base/scenario/faults.ts'
import type { ReconnectWaits } from '../../network/reconnect.ts'
import type { GroupBehavior } from './behavior.ts'
import type { MemberSwitches } from './librdkafka.ts'

export type GroupProtocol = 'eager' | 'cooperative' | 'consumer'

/** The values in force under the variant's release and protocol. */
export type GroupConfig = {
  readonly protocol: GroupProtocol
  readonly sessionTimeout: number
  readonly heartbeatInterval: number
  /** Also the rebalance timeout. The session timeout if the heartbeat thread or the setting does not exist. */
  readonly maxPollInterval: number
  /** Infinity if the release has no limit. */
  readonly maxPollRecords: number
  /** Infinity if periodic commits are off. */
  readonly autoCommitInterval: number
  /** An auto-commit includes the record that the application is processing. Only librdkafka does that. */
  readonly commitsUnfinished?: boolean
  /** 0 if the release has no delay. */
  readonly initialRebalanceDelay: number
  readonly retryBackoff: number
  /** How long commitSync() waits. Infinity before 2.0. */
  readonly commitTimeout: number
}

export type GroupFault = KindValues & {
  /** Its index in the scenario. */
  readonly index: number
  readonly kind: GroupFaultKind
  readonly consumer: number
  readonly at: number
  /** Infinity if it has no end. */
  readonly until: number
  /** The extra one-way latency of a slow link, otherwise 0. */
  readonly slower: number
}

export type ConsumerSetup = {
  /** Stands for group.instance.id. Absent for a dynamic member. */
  readonly instance?: number
  /** It calls commitSync() after each batch instead of using auto-commit. */
  readonly commitsSync: boolean
}

export type GroupTcp = {
  readonly kernel: KernelTimers
  /** The consumer closes the connection of a request that has had no response for this many ms. */
  readonly requestTimeout: number
  readonly reconnectWaits: ReconnectWaits
}

export type GroupWorld = {
  readonly partitions: number
  /** These 2 are per partition. */
  readonly recordEvery: number
  readonly backlog: number
  /** How many records of a partition arrive together. By default, each arrives alone. */
  readonly recordsAtOnce?: number
  /** In ms. It can be a fraction, and so can `recordEvery`. */
  readonly timePerRecord: number
  /** Without a cluster, this many quick polls can be taken as one. By default, none are joined. */
  readonly joinedPolls?: number
  readonly seed: number
  readonly until: number
  readonly eventLimit: number
  /** One way. */
  readonly latency: number
  readonly hasListener: boolean
  readonly consumers: readonly ConsumerSetup[]
  /** The enabled faults of existing consumers, sorted by `at`. */
  readonly faults: readonly GroupFault[]
  readonly config: GroupConfig
  /** The coordinator rejects every JoinGroup because of its session timeout. */
  readonly rejectsSession?: boolean
  /** The IDs of the static members have a random order, as those of dynamic ones have. By default, `instance` is their order. */
  readonly hasRandomInstanceOrder?: boolean
  /** The offsets topic cannot be created, so no consumer finds a coordinator. */
  readonly lacksOffsetsTopic?: boolean
  readonly behavior: GroupBehavior & MemberSwitches
  /** What delays a message after a cut link. A cluster simulates its connections itself, and a replay has no cuts. */
  readonly tcp?: GroupTcp
  /** Only a reduced run of a cluster has it. */
  readonly reduction?: {
    /** A partition that stands for several of a consumer's partitions gets this many polls in a row. */
    readonly pollsPerTurn: number
  }
  /** How late a step is on a real machine. Only a replay has it. `draw` returns a seeded integer in [0, bound). */
  readonly delayOf?: (step: 'first SyncGroup' | 'handover', draw: (bound: number) => number) => number
}

export type GroupFaultKind =
  | 'crash'
  | 'close'
  | 'close without leaving'
  | 'start'
  | 'pause'
  | 'slow batch'
  | 'cut link'
  | 'slow link'
  | 'move coordinator'
  | 'rolling restart'

/** Whether the process is down for the duration of the fault. */
export const endsProcess = (kind: string): boolean => ['crash', 'close', 'close without leaving'].includes(kind)
