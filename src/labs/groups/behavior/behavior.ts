// The behavior of consumers and their coordinator that differs between releases, as named switches.

export type GroupBehavior = {
  /** A background thread sends heartbeats and checks the poll timer. Since 0.10.1 (KIP-62). */
  readonly heartbeatThread: boolean
  /** Every heartbeat is up to retry.backoff.ms late. Since 0.11.0.1, only one during a batch is (KAFKA-5512). */
  readonly lateHeartbeats: boolean
  /** A heartbeat that coincides with an auto-commit can miss a rebalance. Recorded in 0.9. */
  readonly missedRebalance: boolean
  /** After its session has expired, a classic consumer closes the connection to the coordinator. Since 1.0. */
  readonly reconnectsToCoordinator: boolean
  /** A new dynamic member gets its ID first and joins again with it. Since 2.2 (KIP-394). */
  readonly memberIdRequired: boolean
  /** onPartitionsLost exists, close() revokes, and empty sets are not revoked. Since 2.4 (KIP-429). */
  readonly lostCallback: boolean
  /** The consumer protocol computes at most 1 target assignment per second. Since 4.3 (KIP-1263). */
  readonly batchedAssignment: boolean
  /** The classic coordinator applies its default limits for session timeouts. Off, so that any value can be tried. */
  readonly sessionLimits: boolean
  /** The classic coordinator removes a new member whose JoinGroup has waited for 5 min. Since 2.1.1 (KAFKA-7610). */
  readonly newMemberTimeout: boolean
  /** A classic poll() returns records during a rebalance and without a coordinator. Since 2.5 (KAFKA-8421). */
  readonly nonBlockingPoll: boolean
  /** The rebalance timeout also removes a member that sends no SyncGroup. Since 2.8.1 (KAFKA-12890). */
  readonly syncTimeout: boolean
  /** poll() does not wait for the auto-commit before a JoinGroup. Since 3.2 (KAFKA-13310). */
  readonly asyncJoinCommit: boolean
  /** An eager consumer keeps reading during that commit. In 3.2.1 and 3.2.2 (KAFKA-14196). */
  readonly eagerReadsDuringCommit: boolean
  /** With the consumer protocol, a poll() that finds buffered records can skip its poll event. Since 4.2. */
  readonly skipsPollEvent: boolean
  /** With the consumer protocol, only a poll() starts a revocation. Since 4.2.1 (KAFKA-20332). */
  readonly revokesInPoll: boolean
  /** With the consumer protocol, only a poll() applies an assignment, even without a listener. Since 4.3. */
  readonly assignsInPoll: boolean
}
