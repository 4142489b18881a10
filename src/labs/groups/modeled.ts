// The texts that tell the user what the group model covers and what it leaves out.

import type { ModeledFact } from '../../results/modeled.ts'

export const modeledGroup: readonly ModeledFact[] = [
  {
    title: 'Classic protocol',
    models:
      'The coordinator has a session timer for each member. A rebalance waits until all members have joined, or until the rebalance timeout. Eager consumers revoke all partitions first. Cooperative consumers revoke only those that move, which takes a second rebalance.',
    leavesOut: 'Other assignors than RangeAssignor and CooperativeStickyAssignor, and the time that callbacks take.',
    held: 'real groups',
  },
  {
    title: 'Consumer protocol',
    models:
      'The coordinator computes the assignment (KIP-848). Each member learns its part from a heartbeat response. A partition moves after its owner has acknowledged the revocation.',
    leavesOut: 'The choice of the broker’s assignor, and migration between the protocols.',
    held: 'real groups',
  },
  {
    title: 'Polls and commits',
    models:
      'Each partition gets records at a constant rate. The application processes a batch and polls again. A new owner starts at the committed offset, so it processes the records after that offset again.',
    leavesOut: 'The duration and the byte limits of a fetch, the timeout of commitSync(), commitAsync(), and pause().',
    held: 'real groups',
  },
  {
    title: 'Unread partitions',
    models:
      'A partition is unread if it has no owner, or if its owner is down, paused, cut off or in a long batch. A batch is long if a fault slows it down, or if it exceeds the time allowed between polls. A commitSync() also counts if it waits for a moving coordinator, or for 1 s or more on a slow link.',
    leavesOut: 'Consumer lag. A consumer that falls behind still counts as reading.',
    held: 'tables',
  },
]

export const groupLimitations: readonly string[] = [
  'Consumer groups have no FindCoordinator requests, request timeouts or TCP backoff. A real consumer can take longer to recover from a cut link or a coordinator move. No recording covers these faults or slow links.',
  'A group reads 1 topic, and its consumers and its broker have the same release. The old consumers were recorded with a 3.9.1 broker.',
  'With the consumer protocol, a static member that restarts after a crash waits until its old session expires. A real one fails with UNRELEASED_INSTANCE_ID until then.',
  'Share groups, regular-expression subscriptions, group.max.size, rack-aware assignment, Kafka Streams and Kafka Connect are not modeled.',
  'A group’s run of more than 30 minutes skips the time in which nothing changes. The Skipped time lane shows where. Later heartbeats and commits can shift, as with another random seed.',
]
