// The behavior of consumers and their coordinator that differs between releases, as named switches.

export type GroupBehavior = {
  /** A background thread sends heartbeats and checks the poll timer. Since 0.10.1 (KIP-62). */
  readonly heartbeatThread: boolean
  /** A heartbeat is up to retry.backoff.ms late. Recorded in 0.10.1, and assumed up to 1.1. */
  readonly lateHeartbeats: boolean
  /** A heartbeat that coincides with an auto-commit can miss a rebalance. Recorded in 0.9. */
  readonly missedRebalance: boolean
  /** A new dynamic member gets its ID first and joins again with it. Since 2.2 (KIP-394). */
  readonly memberIdRequired: boolean
  /** onPartitionsLost exists, close() revokes, and empty sets are not revoked. Since 2.4 (KIP-429). */
  readonly lostCallback: boolean
  /** The consumer protocol computes at most 1 target assignment per second. Since 4.3 (KIP-1263). */
  readonly batchedAssignment: boolean
  /** The classic coordinator applies its default limits for session timeouts. Off, so that any value can be tried. */
  readonly sessionLimits: boolean
}
