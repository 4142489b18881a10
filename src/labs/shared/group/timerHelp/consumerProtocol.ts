// The texts of a group's timers with the consumer protocol of KIP-848.

import { examples } from './examples.ts'
import type { ProtocolHelp } from './protocolHelp.ts'

const origin = { since: 'Kafka 4.0', kip: 'KIP-848' }

export const consumerProtocolHelp: ProtocolHelp = {
  session: {
    starts: 'again when the coordinator gets a heartbeat from the member. A commit does not count.',
    stops: 'when the member leaves the group.',
    expiry: 'The coordinator removes the member, and assigns its partitions to the others.',
    relation:
      'You set this timeout and the heartbeat interval on the broker. A consumer that sets session.timeout.ms does not start. A background thread sends the heartbeats, so slow processing counts only against max.poll.interval.ms.',
    log: '[GroupId orders] Member consumer-1 fenced from the group because the member session expired.',
    ...origin,
    source: 'GroupMetadataManager.scheduleConsumerGroupSessionTimeout',
    tooShort: examples.frozenCoordinator,
    tooLong: { ...examples.crash, variant: 2 },
  },
  heartbeat: {
    starts: 'again with each heartbeat.',
    stops: 'early if the member has an assignment to acknowledge.',
    expiry:
      'A background thread sends the next heartbeat. If the consumer has a new assignment, it learns that from the response.',
    relation:
      'You set it on the broker, and it must be shorter than the session timeout. Before a partition can move, first its old owner and then its new owner must send a heartbeat.',
    ...origin,
    source: 'AbstractHeartbeatRequestManager.poll',
  },
  rebalance: {
    starts: 'when the coordinator tells a member to release partitions.',
    stops: 'when the member confirms in a heartbeat that it has released them.',
    expiry:
      'The coordinator removes the member. Until then, only the partitions that move had to wait for this member.',
    relation:
      'It has no setting of its own. The coordinator has a timer for each member, which is as long as that member’s max.poll.interval.ms.',
    log: '[GroupId orders] Member consumer-1 fenced from the group because it failed to transition from epoch 4 within 300000ms.',
    ...origin,
    source: 'GroupMetadataManager.scheduleConsumerGroupRebalanceTimeout',
  },
  'join-backoff': {
    starts: 'when a heartbeat fails, for example because the coordinator is still loading.',
    stops: 'only when it expires.',
    expiry: 'The consumer sends the heartbeat again.',
    ...origin,
    source: 'AbstractHeartbeatRequestManager.onErrorResponse',
  },
  poll: { log: 'Consumer poll timeout has expired.', source: 'AbstractHeartbeatRequestManager.poll' },
  // The TimeoutException of this consumer has no fixed text.
  commit: { source: 'AsyncKafkaConsumer.commitSync' },
}
