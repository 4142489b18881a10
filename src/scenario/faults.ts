// Types for faults of a broker, node or link. The labs define the kinds and their effects.

/** The name to show for a stored message type: `Fetch response` for `Fetch answer`. */
export const messageLabel = (message: string): string => message.replace(/answer$/, 'response')

/** The direction of a one-way link fault, relative to the fault's node. */
export const linkDirections = ['to broker', 'from broker'] as const

/** How a host is found to be unreachable: ARP gets no reply, or a router or firewall sends an ICMP error. */
export const unreachableBy = ['ARP', 'ICMP net', 'ICMP host', 'ICMP port'] as const

/** The Kafka errors that a broker can return for PRODUCE. All but the last are retriable. */
export const produceErrors = [
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS',
  'INVALID_TOPIC_EXCEPTION',
] as const

/** The requests that a partly unresponsive broker still responds to. Each value includes those before it. */
export const stillServedRequests = ['API versions', 'API versions and METADATA', 'all but PRODUCE'] as const

/** What a paused raft thread handles first when it resumes. */
export const resumeOrders = ['timers', 'inbox'] as const

/**
 * A fault of one broker from `at` to `until`, in ms. Without `until` it is permanent. `node` is an index into
 * world.nodes. If that broker does not exist, the fault is kept but has no effect.
 */
export type Fault = {
  readonly at: number
  /**
   * Also absent for instantaneous faults (`forget connections`, and in a quorum `resign`, `append` and `shut down`).
   */
  readonly until?: number
  /** A key of the lab's `faults`. Kinds are stored in links and files, so they never change. */
  readonly kind: string
  readonly node: number
  /** For link and message faults in a quorum: the index of the other node. Default: all other nodes. */
  readonly peer?: number
  /** The affected address of the broker's host name (1-based). Default: all addresses. */
  readonly address?: number
  /** For `cut link` and `slow link`: the direction. Default: both. */
  readonly way?: (typeof linkDirections)[number]
  /** For `unreachable`: how it is reported. Default: ICMP host. A `wrong address` without it refuses connections. */
  readonly by?: (typeof unreachableBy)[number]
  /** For `slow link`: the extra one-way latency in ms. Default: DEFAULT_EXTRA_LATENCY. */
  readonly slower?: number
  /**
   * For `lose message`: the message type. Default: a request or, in a quorum, a Fetch that the node sends. `nth`
   * selects the n-th such message since `at` (1-based, counted per peer in a quorum). Default: the first.
   */
  readonly message?: string
  readonly nth?: number
  /**
   * For `lose message`: the sender's connection resets this many ms after it sent the request. If absent, the loss is
   * silent.
   */
  readonly toldAfter?: number
  /** For `pause`: what a quorum node handles first when it resumes. Default: its timers. */
  readonly resumes?: (typeof resumeOrders)[number]
  /** For `mute`: the requests that still get a response. Default: none. */
  readonly answers?: (typeof stillServedRequests)[number]
  /**
   * For `take over`: the partition that the broker leads from then on. Default: all. With `no leader`, the partitions
   * that it leads have no leader.
   */
  readonly partition?: number
  /** For `answer error`: the error to return. Default: NOT_ENOUGH_REPLICAS. */
  readonly error?: (typeof produceErrors)[number]
  /**
   * For `forget connections`: if true, the next segment gets an RST (a crash). By default it is dropped (a firewall
   * that lost the flow's state). For `wrong address`: if false, SYNs are dropped instead of refused.
   */
  readonly resets?: boolean
  /** For `drop idle`: how long a connection can be idle, in ms. Default: DEFAULT_IDLE_LIMIT. */
  readonly idleFor?: number
  readonly on: boolean
}

/** The default extra one-way latency of a slow link, in ms. */
export const DEFAULT_EXTRA_LATENCY = 100

/** The default idle time after which a load balancer drops a connection, in ms. */
export const DEFAULT_IDLE_LIMIT = 240_000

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
  'idleFor',
] as const

export type FaultFieldName = (typeof faultFields)[number]
