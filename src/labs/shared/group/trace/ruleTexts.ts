// The explanation and source of each consumer group rule.

import { createRuleTextLookup, type RuleIds, type RuleTexts } from '../../../../base/core/trace/rules.ts'

/** The type requires a text for every rule. */
export const groupRuleTexts: RuleTexts<RuleIds<typeof import('../../../../simulation/group/trace/rules.ts')>> = {
  'group-at-start': {
    source: 'the scenario',
    description: 'The consumers that run from the start already form a stable group.',
  },
  'group-steady': {
    source: 'the simulator',
    description: 'A long run skips the time in which only polls, heartbeats and commits repeat.',
  },
  processing: {
    source: 'the scenario',
    description:
      'The application calls poll() again when it has processed its batch. Only then can the consumer revoke partitions or join the group.',
  },
  'session-timeout': {
    source: 'GroupMetadataManager (GroupCoordinator before 4.0)',
    description:
      'The coordinator removes a member when no heartbeat arrives within the session timeout. It does not remove a member just because the member’s connection is closed.',
  },
  'rebalance-timeout': {
    source: 'GroupMetadataManager; KIP-62',
    description:
      'The coordinator waits for a member for at most the rebalance timeout. That is max.poll.interval.ms, or session.timeout.ms before Kafka 0.10.1.',
  },
  'initial-rebalance-delay': {
    source: 'GroupMetadataManager (GroupCoordinator before 4.0)',
    description:
      'The first rebalance of an empty group waits for more members. It waits again while new ones arrive, up to the rebalance timeout.',
  },
  'assignment-interval': {
    source: 'KIP-1263',
    description: 'The coordinator computes at most one new assignment per second. It does so when a heartbeat arrives.',
  },
  'new-member': {
    source: 'GroupMetadataManager',
    description: 'A consumer that has started or was removed joins as a new member.',
  },
  'static-return': {
    source: 'KIP-345',
    description: 'A static member that returns within the session timeout keeps its assignment.',
  },
  'left-group': {
    source: 'GroupMetadataManager',
    description:
      'When a member says that it is leaving, the coordinator removes it at once, and does not wait for the session timeout.',
  },
  'members-changed': {
    source: 'GroupMetadataManager',
    description: 'A rebalance starts when a member joins, leaves or is removed.',
  },
  'all-joined': {
    source: 'GroupMetadataManager; ClassicGroup',
    description: 'The coordinator holds all JoinGroup responses until every member has joined or is removed.',
  },
  'assignment-complete': {
    source: 'GroupMetadataManager; KIP-848',
    description:
      'In the classic protocol, one consumer (the group leader) computes the assignment, and the members get it in their SyncGroup responses. In the consumer protocol, the coordinator computes it, and the members get it in their heartbeat responses.',
  },
  'heartbeat-interval': {
    source: 'AbstractCoordinator; KIP-848',
    description:
      'The coordinator cannot contact a member. The member learns of a change from the response to its next heartbeat.',
  },
  'max-poll-interval': {
    source: 'AbstractCoordinator.HeartbeatThread; AbstractHeartbeatRequestManager.poll; KIP-62',
    description:
      'A background thread checks the time since the last poll(). With the consumer protocol, the check can wait for the next heartbeat. When max.poll.interval.ms expires, the consumer stops its heartbeats and leaves the group. A static member (one with group.instance.id) does not leave, and stays until its session times out.',
  },
  'max-poll-records': {
    source: 'KafkaConsumer.poll',
    description:
      'One poll() returns the records that are available. Since Kafka 0.10.0, it returns at most max.poll.records. A backlog therefore makes batches longer.',
  },
  'join-backoff': {
    source: 'AbstractCoordinator.joinGroupIfNeeded',
    description: 'A consumer that has lost its coordinator waits for the retry backoff before it joins again.',
  },
  'join-group': {
    source: 'AbstractCoordinator.joinGroupIfNeeded; KIP-848',
    description: 'A consumer joins the group and applies its assignment inside poll().',
  },
  'eager-revoke': {
    source: 'ConsumerCoordinator.onJoinPrepare',
    description:
      'In an eager rebalance, each member revokes all its partitions before it joins, even those that it gets back.',
  },
  'incremental-revoke': {
    source: 'KIP-429; KIP-848',
    description:
      'A member revokes only the partitions that move, and keeps reading the others. The new owner gets a partition only after it is revoked.',
  },
  'acknowledge-assignment': {
    source: 'KIP-848',
    description: 'A member acknowledges a new assignment with a heartbeat, without waiting for the heartbeat interval.',
  },
  'not-a-member': {
    source: 'ConsumerCoordinator',
    description:
      'Only a member of the current generation can commit offsets. A removed consumer loses its partitions and must join again.',
  },
  'consumer-closing': {
    source: 'KafkaConsumer.close; KIP-345',
    description:
      'With auto-commit, close() commits the offsets. That takes at most 30 s or request.timeout.ms. The consumer then leaves the group, if it knows its coordinator. A static member (one with group.instance.id) stays, and keeps its partitions until its session times out.',
  },
  'remain-in-group': {
    source: 'AbstractCoordinator.close; CloseOptions',
    description:
      'close() does not send LeaveGroup if the consumer has internal.leave.group.on.close=false (Kafka 0.10.2.2 to 4.1), or is closed with REMAIN_IN_GROUP (since Kafka 4.1). Kafka Streams closes its consumers this way by default.',
  },
  'since-auto-commit': {
    source: 'ConsumerCoordinator',
    description:
      'The new owner of a partition starts at the committed offset. Auto-commit runs only inside poll() and close(), and covers only the records of earlier polls.',
  },
  'fetch-retransmitted': {
    source: 'Linux tcp_retransmit_timer; RFC 6298',
    description:
      'TCP sends a lost message again, and doubles its pause after each attempt. So the connection works again only at the first attempt after the cut.',
  },
  'consumer-fetch-timed-out': {
    source: 'NetworkClient.handleTimedOutRequests',
    description: 'The consumer closes the connection of a Fetch that has had no response for its request timeout.',
  },
  'consumer-reconnected': {
    source: 'Linux tcp_retransmit_timer; NetworkClient.handleTimedOutConnections',
    description:
      'The consumer has closed its connection during the cut. A new one opens with the first connection request (SYN) after the cut, and TCP pauses longer and longer between those.',
  },
  'stored-at-poll': {
    source: 'rd_kafka_update_app_pos',
    description:
      'librdkafka stores an offset when poll() returns its record. A timer can commit it before the application has processed that record.',
  },
  'since-sync-commit': {
    source: 'KafkaConsumer.commitSync',
    description:
      'The new owner of a partition starts at the committed offset, so it repeats a batch that was not committed.',
  },
  'slow-commit': {
    source: 'KafkaConsumer.commitSync',
    description: 'commitSync() blocks until the coordinator responds. The application does not poll in that time.',
  },
  'session-limits': {
    source: 'group.min.session.timeout.ms, group.max.session.timeout.ms',
    description:
      'The coordinator rejects a session timeout outside its limits. poll() throws InvalidSessionTimeoutException, and the application closes the consumer.',
  },
  'new-member-timeout': {
    source: 'GroupCoordinatorConfig.CLASSIC_GROUP_NEW_MEMBER_JOIN_TIMEOUT_MS; KAFKA-7610',
    description:
      'The coordinator removes a new member whose JoinGroup has waited for 5 min. You cannot change this time.',
  },
  'commit-first': {
    source: 'ConsumerCoordinator.onJoinPrepare; AbstractMembershipManager.maybeReconcile',
    description:
      'With auto-commit, a member commits before it joins or changes its assignment. poll() returns records in the meantime, so the next step can wait for another batch.',
  },
  'poll-blocks': {
    source: 'KafkaConsumer.poll; KAFKA-8421',
    description:
      'Before Kafka 2.5, poll() does not return records during a rebalance, even from the partitions that the consumer keeps.',
  },
  'no-coordinator': {
    source: 'ConsumerCoordinator.poll; KAFKA-8421',
    description:
      'A consumer gives up on a coordinator that has not responded for as long as the session timeout. Before Kafka 2.5, poll() then does not return records until the consumer has found a coordinator again.',
  },
  'commit-timeout': {
    source: 'KafkaConsumer.commitSync; KIP-266',
    description:
      'commitSync() throws a TimeoutException after default.api.timeout.ms. The simulated application catches it and polls again.',
  },
  'skipped-poll-event': {
    source: 'Observed in recordings of 4.4.0; probably AsyncKafkaConsumer.maybeClearPreviousInflightPoll',
    description:
      'Since Kafka 4.2, with the consumer protocol, a poll() that finds buffered records does not always restart the poll timer. Two batches must then fit into max.poll.interval.ms. This may be a bug in Kafka.',
  },
  'own-session-timeout': {
    source: 'rd_kafka_cgrp_session_timeout_check',
    description:
      'After session.timeout.ms without a successful heartbeat, librdkafka stops reading and forgets its member ID. It then joins as a new member.',
  },
  'join-interval': {
    source: 'rd_kafka_cgrp_join_state_serve',
    description: 'librdkafka tries to join once a second. After a rejected JoinGroup, it waits for 2 s.',
  },
  prefetched: {
    source: 'KafkaConsumer.poll; AbstractCoordinator.markCoordinatorUnknown',
    description:
      'A removed consumer can still get records from poll() until it learns that it was removed. Since Kafka 1.0, a classic consumer first reconnects to the coordinator, and reads its backlog meanwhile.',
  },
}

export const textOf = createRuleTextLookup(groupRuleTexts)
