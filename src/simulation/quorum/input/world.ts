// The compiled input of a quorum run, built from a scenario or a recording. Times are in ms of simulated time. Nodes
// are identified by id, as in controller.quorum.voters.

import type { Instant, Ms } from '../../../base/core/time.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { KernelTimers } from '../../../base/kafka/kernel/types.ts'
import type { QuorumBehavior } from './behavior.ts'

/** The settings that all nodes share. The letters are their symbols in formulas. */
export type QuorumConfig = {
  /** F: controller.quorum.fetch.timeout.ms. */
  readonly fetchTimeout: Ms
  /** E: controller.quorum.election.timeout.ms. */
  readonly electionTimeout: Ms
  /** X: controller.quorum.election.backoff.max.ms. */
  readonly electionBackoffMax: Ms
  /** Q: controller.quorum.request.timeout.ms. */
  readonly requestTimeout: Ms
  /** B: controller.quorum.retry.backoff.ms. */
  readonly retryBackoff: Ms
  /** controller.quorum.append.linger.ms. */
  readonly appendLinger: Ms
  /** metadata.max.idle.interval.ms. With 0, the leader writes no periodic record. */
  readonly idleInterval: Ms
  /** W: how long a Fetch may wait at the leader (KafkaRaftClient.MAX_FETCH_WAIT_MS). Not configurable. */
  readonly maxFetchWait: Ms
}

/** The network client waits this long before it connects again (KafkaRaftManager.buildNetworkClient). Not configurable. */
export const RECONNECT_BACKOFF_MS = 50

export const messageKinds = [
  'Fetch',
  'Vote',
  'PreVote',
  'BeginQuorumEpoch',
  'EndQuorumEpoch',
  'UpdateRaftVoter',
] as const
export type RequestKind = (typeof messageKinds)[number]
/** A request or a response. */
export type MessageKind = RequestKind | `${RequestKind} answer`

export const isResponse = (message: string): boolean => message.endsWith(' answer')
export const isVoteResponse = (message: string): boolean => message === 'Vote answer' || message === 'PreVote answer'

/** The one-way latency of a link from `at` until the link's next entry. */
export type Latency = { readonly from: number; readonly to: number; readonly at: Instant; readonly latency: Ms }

/**
 * Drops messages from `from` to `to` that are sent at `at` <= t < `until`. `fault` is the index in the scenario, or -1
 * in a recording.
 */
export type LinkCut = {
  readonly from: number
  readonly to: number
  readonly at: Instant
  readonly until: Instant
  readonly fault: number
}

/**
 * Drops the nth message of a kind on a link. The count starts with 1 at `since` and includes lost messages. `toldAfter`
 * models a connection reset: the sender gets BROKER_NOT_AVAILABLE that long after sending the request. If it is
 * undefined, the loss is silent.
 */
export type RaftMessageLoss = {
  readonly from: number
  readonly to: number
  readonly message: MessageKind
  readonly nth: number
  readonly since: Instant
  /** Only a message sent before this instant is dropped. NEVER means no limit. */
  readonly until: Instant
  readonly toldAfter: Ms | undefined
  readonly fault: number
}

/** An action on a node. `resumes` says whether it handles its timers or its inbox first after a pause. */
export type NodeEvent = { readonly at: Instant; readonly node: number; readonly fault: number } & (
  | { readonly what: 'pause'; readonly until: Instant; readonly resumes: 'timers' | 'inbox' }
  | { readonly what: 'resign' | 'append' | 'shutdown' | 'stop' | 'start' }
)

/**
 * Only writes the start and end of a fault to the trace. Cuts, losses and events apply its effect. Its events belong
 * to `node`.
 */
export type QuorumFaultEvent = {
  readonly at: Instant
  readonly until: Instant
  readonly node: number
  readonly what: Word
  readonly index: number
  /** The affected links, or undefined if the fault affects the node itself. */
  readonly hits?: CompiledFaultTarget
}

/**
 * `peer` is the other end, or undefined for all other nodes. `way` is relative to the fault's node. `message` and `nth`
 * identify the lost message.
 */
export type CompiledFaultTarget = {
  readonly peer: number | undefined
  readonly way: 'both' | 'out' | 'in'
  readonly message?: MessageKind
  readonly nth?: number
}

/**
 * The initial state. `steady`: the first voter leads epoch 1, all logs are equal, and each follower has just received a
 * response and fetches again. `elected`: the first voter wins epoch 1 at time 0 with all votes. A recording supplies
 * the state of each node.
 */
export type QuorumStart = 'steady' | 'elected' | RecordedStart

/** The `start` field of a recording. Fields that a role does not have are absent. Null means none or never. */
export type RecordedStart = {
  readonly nodes: { readonly [id: string]: RecordedNode }
  /**
   * The messages in transit at time 0: arrival time, sender, receiver, recorded kind, sequence number, then the fields
   * of that kind.
   */
  readonly wire: readonly (readonly unknown[])[]
}

export type RecordedNode = {
  /** Null if the process has not started yet. */
  readonly role: string | null
  readonly epoch?: number
  readonly leader?: number | null
  readonly voted?: number | null
  readonly logEnd: number
  readonly logEpoch: number
  readonly hw?: number | null
  readonly wake?: number | null
  readonly fetchTimer?: number
  readonly updateVoterTimer?: number | null
  readonly hasFetched?: boolean | null
  readonly hasUpdatedLeader?: boolean | null
  readonly electionTimer?: number | null
  readonly epochStart?: number
  readonly quorumTimer?: number
  readonly tickTimer?: number | null
  readonly fetched?: readonly number[]
  /** By voter: end offset, last fetch, acknowledged. */
  readonly replicas?: { readonly [id: string]: readonly [number | null, number | null, boolean] }
  /** The destination and send time of each in-flight request. */
  readonly awaiting?: readonly (readonly [number, number])[]
}

export type QuorumInput = { readonly quorum: QuorumWorld; readonly seed: number }

export type QuorumWorld = {
  readonly lab: 'quorum'
  readonly until: Instant
  readonly behavior: QuorumBehavior
  readonly config: QuorumConfig
  /** False if the Raft threads use the network directly, as in the recordings of KafkaRaftClient. */
  readonly hasNetworkClients: boolean
  /** It retransmits the messages and SYNs that a cut drops. The recordings of KafkaRaftClient have no TCP, so a cut loses them. */
  readonly kernel?: KernelTimers
  readonly voters: readonly number[]
  readonly observers: readonly number[]
  /** The default one-way latency, also from a node to itself. `latencies` overrides it. */
  readonly latency: Ms
  readonly latencies: readonly Latency[]
  readonly cuts: readonly LinkCut[]
  readonly losses: readonly RaftMessageLoss[]
  /** Sorted by `at`. Simultaneous events run in list order. */
  readonly events: readonly NodeEvent[]
  readonly faults: readonly QuorumFaultEvent[]
  readonly start: QuorumStart
  /** With a steady start: how much later than the first follower the last one fetches, at first and after new records. */
  readonly followerOffset?: Ms
  readonly eventLimit: number
}
