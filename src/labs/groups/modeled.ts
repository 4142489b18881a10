// The texts that tell the user what the group model covers and what it leaves out.

import type { ModeledFact } from '../../analysis/results/modeled.ts'

export const modeledGroup: readonly ModeledFact[] = [
  {
    title: 'Classic protocol',
    models:
      'The coordinator has a session timer for each member. A rebalance waits until all members have joined, or until the rebalance timeout. Eager consumers revoke all partitions first. Cooperative consumers revoke only those that move, which takes a second rebalance. From 2.5, they keep reading, so each step of a join can wait for a batch.',
    leavesOut: 'Assignors other than RangeAssignor and CooperativeStickyAssignor, and the time that callbacks take.',
    held: 'real groups',
  },
  {
    title: 'Consumer protocol',
    models:
      'The coordinator computes the assignment (KIP-848). Each member learns its part from a heartbeat response. A partition moves after its owner has acknowledged the revocation. The start of a revocation and each call of the rebalance listener take a poll of their own.',
    leavesOut:
      'The choice of the broker’s assignor, and migration between the protocols. A real consumer sometimes does two of these steps in one poll, and then finishes one batch sooner.',
    held: 'real groups',
  },
  {
    title: 'Polls and commits',
    models:
      'Each partition gets records at a constant rate. The application processes a batch and polls again. A new owner starts at the committed offset, so it processes the records after that offset again. After a consumer has lost all its partitions, its polls begin with its first partition again.',
    leavesOut:
      'The duration and the byte limits of a fetch, commitAsync(), and pause(). Each poll begins with the next partition, while a real consumer first returns all the records that it has fetched from one partition.',
    held: 'real groups',
  },
  {
    title: 'librdkafka',
    models:
      'A poll returns one record. Auto-commit runs in the background, and by default also commits the record that is being processed. A consumer ends its own session if no heartbeat succeeds.',
    leavesOut:
      'librdkafka’s own rules for the consumer protocol. The rules of the Java client are used instead. With auto-commit, polls within 100 ms are simulated as one poll.',
    held: 'tables',
  },
  {
    title: 'Unread partitions',
    models:
      'A partition is unread if it has no owner, or if its owner is down, frozen, cut off, in a long batch or about to revoke it. A batch is long if a fault slows it down, or if it exceeds the time allowed between polls. A commitSync() also counts if it waits for a moving coordinator, or for 1 s or more on a slow link.',
    leavesOut: 'Consumer lag. A consumer that falls behind still counts as reading.',
    held: 'tables',
  },
]

export const groupLimitations: readonly string[] = [
  'This lab does not simulate FindCoordinator requests, or the first connection of a consumer. After a cut link, a connection waits for TCP’s next retransmission. After the request timeout, a new connection waits for its next SYN. The request timeout, the setup timeout and the reconnect backoff always have their defaults. A real consumer can take longer to recover from a long cut or a coordinator move. We have not checked these faults, or slow links, against real consumers.',
  'Before 1.0 and with the consumer protocol, a consumer that wakes from a long pause reads only one more record per partition. A real one reads more if its next fetch returns before its heartbeat.',
  'A moving coordinator does not respond, so a consumer notices it after its session timeout. If the broker refuses connections, a real consumer before 2.5 stops reading sooner.',
  'A cooperative consumer of 3.2.0 with auto-commit may never finish its commit before a join (KAFKA-14024). Here it behaves as in 3.2.1.',
  'A group reads one topic, and its consumers and its broker have the same release. The old consumers were recorded with a 3.9.1 broker.',
  'With the consumer protocol, a static member that restarts after a crash waits until its old session expires. A real one fails with UNRELEASED_INSTANCE_ID until then.',
  'A close without leaving has the same effect in every release and protocol. A real classic consumer can do it from 0.10.2.2. With the consumer protocol, 4.0 always leaves. From 4.1 it accepts REMAIN_IN_GROUP, but the source code of 4.1 to 4.3 suggests that it may still leave. We have not checked this fault against real consumers.',
  'Share groups, regular-expression subscriptions, group.max.size, rack-aware assignment, Kafka Streams and Kafka Connect are not modeled.',
  'A group’s run of more than 30 minutes skips the time in which nothing changes. The list of events shows where. Later heartbeats and commits can shift, as with another random seed.',
]
