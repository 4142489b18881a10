// What can go wrong with a broker, a node or a link: the shape of a fault. Which kinds there are, and what each does, is for the labs to say.

/** Kinds of faults. Each lab adds its own to this interface, as to `Workloads`. */
// biome-ignore lint/suspicious/noEmptyInterface: labs fill it.
export interface FaultKinds {}
export type FaultKind = FaultKinds[keyof FaultKinds]

/** Messages that can be lost one by one. Each lab adds its own. */
// biome-ignore lint/suspicious/noEmptyInterface: labs fill it.
export interface LosableMessages {}
export type LosableMessage = LosableMessages[keyof LosableMessages]

/** Which way a link is cut or slow, where it is not both: to the node of the fault, or from it. */
export const linkDirections = ['to broker', 'from broker'] as const

/** Who says that a host is unreachable: nobody answers ARP, or a router or firewall answers with an ICMP error. */
export const unreachableBy = ['ARP', 'ICMP net', 'ICMP host', 'ICMP port'] as const

/** What a broker may answer PRODUCE with, by Kafka's names: all but the last may be retried. */
export const produceErrors = [
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS',
  'INVALID_TOPIC_EXCEPTION',
] as const

/** Which requests a broker that is mute still answers, where there are such: it may be stuck in one place only. */
export const stillServedRequests = ['API versions', 'all but PRODUCE'] as const

/** What a paused raft thread takes first when it goes on. */
export const resumeOrders = ['timers', 'inbox'] as const

/**
 * What goes wrong with one broker from `at` to `until` (absent: for ever), in ms. `node`: index in world.nodes; a fault of a broker
 * that is not there (any more) is kept and does nothing.
 */
export type Fault = {
  readonly at: number
  /** Absent, too, for what happens in a moment (`forget connections`; in a quorum `resign`, `append`, `shut down`). */
  readonly until?: number
  readonly kind: FaultKind
  readonly node: number
  /** A quorum's links and messages: only those between the node and this one, an index too; absent: all others. */
  readonly peer?: number
  /** Only this address of the broker's name, counted from 1; absent: all of them. */
  readonly address?: number
  /** cut link, slow link: which way; absent: both. */
  readonly way?: (typeof linkDirections)[number]
  /** unreachable: by whose word; absent: ICMP host. */
  readonly by?: (typeof unreachableBy)[number]
  /** slow link: so much more latency, one way, in ms; absent: SLOWER. */
  readonly slower?: number
  /**
   * lose message: which; absent: request, of a quorum Fetch, which the node sends. And the how-manieth since `at`, from 1, of a quorum to
   * each peer; absent: the first.
   */
  readonly message?: LosableMessage
  readonly nth?: number
  /** lose message: the sender's connection resets, so that it is told so long after it sent a request, in ms; absent: nobody is told. */
  readonly toldAfter?: number
  /** pause: what the node of a quorum takes first when it goes on; absent: its timers. */
  readonly resumes?: (typeof resumeOrders)[number]
  /** mute: which requests it still answers; absent: none. */
  readonly answers?: (typeof stillServedRequests)[number]
  /** take over: the broker leads this partition from then on; absent: every partition. `no leader`: those that it leads have none. */
  readonly partition?: number
  /** answer error: with which; absent: NOT_ENOUGH_REPLICAS. */
  readonly error?: (typeof produceErrors)[number]
  /** forget connections: the next segment is answered by RST (a crash), or by nothing (a firewall that forgot the flow; absent). */
  readonly resets?: boolean
  readonly on: boolean
}

/** How much slower a slow link is that does not say so, one way, in ms. */
export const DEFAULT_EXTRA_LATENCY = 100

/** The fields that only some kinds have, in the order in which they are written. */
export const faultFields = [
  'peer',
  'way',
  'by',
  'slower',
  'message',
  'nth',
  'toldAfter',
  'resumes',
  'resets',
  'answers',
  'partition',
  'error',
] as const
export type FaultField = (typeof faultFields)[number]
