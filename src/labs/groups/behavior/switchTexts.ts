// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../../base/scenario/lab.ts'
import type { GroupBehavior } from '../../../simulation/group/input/behavior.ts'

export const switchTexts: { readonly [name in keyof GroupBehavior]: SwitchTexts } = {
  heartbeatThread: {
    help: 'A background thread sends heartbeats and checks max.poll.interval.ms. Without that thread, only poll() sends heartbeats, so session.timeout.ms also limits a batch.',
    source: 'KIP-62',
  },
  lateHeartbeats: {
    help: 'The heartbeat thread sends each heartbeat up to retry.backoff.ms late. Otherwise poll() wakes the thread, so only a heartbeat during a batch can be late.',
    source: 'AbstractCoordinator.pollHeartbeat; KAFKA-5512',
  },
  missedRebalance: {
    help: 'A heartbeat that coincides with an auto-commit is sometimes lost. The consumer then detects a rebalance one heartbeat later.',
    source: 'ConsumerNetworkClient.poll; observed in recordings of 0.9',
  },
  reconnectsToCoordinator: {
    help: 'After its session has expired, a classic consumer connects to the coordinator again. It keeps fetching meanwhile, so it reads the backlog before it learns that it was removed.',
    source: 'AbstractCoordinator.markCoordinatorUnknown',
  },
  memberIdRequired: {
    help: 'A new dynamic member first gets its ID with MEMBER_ID_REQUIRED and joins again. That takes one more round trip.',
    source: 'KIP-394',
  },
  lostCallback: {
    help: 'A removed consumer calls onPartitionsLost, and close() calls onPartitionsRevoked. Older releases call onPartitionsRevoked before every join, even without partitions.',
    source: 'KIP-429',
  },
  batchedAssignment: {
    help: 'With the consumer protocol, the coordinator computes at most one target assignment per second. Older releases compute it after each change.',
    source: 'KIP-1263; observed in recordings of 4.4',
  },
  sessionLimits: {
    help: 'With the classic protocol, a JoinGroup fails if session.timeout.ms is outside the broker’s limits, and the consumer stops. Every real broker checks its limits. With this switch off, a limit applies only if you have changed it.',
    source: 'group.min.session.timeout.ms, group.max.session.timeout.ms',
  },
  newMemberTimeout: {
    help: 'The classic coordinator removes a new member whose JoinGroup has waited for 5 min. The consumer then joins again.',
    source: 'KAFKA-7610',
  },
  nonBlockingPoll: {
    help: 'With the classic protocol, poll() returns records during a cooperative rebalance and while the consumer has no coordinator. Older releases do not return records at those times.',
    source: 'KafkaConsumer.poll; KAFKA-8421',
  },
  syncTimeout: {
    help: 'If a member has joined but does not send SyncGroup, the coordinator removes it after the rebalance timeout. With this switch off, the coordinator waits for the member’s session timeout.',
    source: 'GroupCoordinator.onExpirePendingSync; KAFKA-12890',
  },
  asyncJoinCommit: {
    help: 'poll() does not wait for the auto-commit before a JoinGroup. A cooperative consumer gets another batch, and joins in the next poll().',
    source: 'ConsumerCoordinator.onJoinPrepare; KAFKA-13310, KAFKA-14024',
  },
  eagerReadsDuringCommit: {
    help: 'An eager consumer also gets another batch during the asynchronous commit before a join. The next owner processes that batch again.',
    source: 'ConsumerCoordinator.onJoinPrepare; KAFKA-14196',
  },
  skipsPollEvent: {
    help: 'With the consumer protocol and a backlog, only every second poll() restarts the poll timer, commits or starts a reconciliation. In each of our recordings of Kafka 4.4.0, some consumers behaved like this. In the simulation, all consumers do. It may be a bug in Kafka.',
    source: 'Observed in recordings of 4.4.0; probably AsyncKafkaConsumer.maybeClearPreviousInflightPoll',
  },
  revokesInPoll: {
    help: 'With the consumer protocol, a revocation starts in the next poll(). Older releases start it at once if auto-commit is off.',
    source: 'AbstractMembershipManager.maybeReconcile; KAFKA-20332',
  },
  assignsInPoll: {
    help: 'With the consumer protocol, a new assignment is applied in poll(). Older releases need that poll() only to call a rebalance listener.',
    source: 'ConsumerMembershipManager.signalPartitionsAssigned',
  },
}
