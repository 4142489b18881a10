// The texts that tell the user what the group model covers and what it leaves out.

import type { ModeledFact } from '../../results/modeled.ts'
import type { GroupFaultKind } from './scenario/world.ts'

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

export const modeledGroupFaults: { readonly [kind in GroupFaultKind]: Pick<ModeledFact, 'title' | 'models'> } = {
  crash: {
    title: 'A consumer crashes',
    models: 'The process ends without committing or leaving the group. It restarts when the fault ends.',
  },
  close: {
    title: 'A consumer is closed',
    models:
      'The consumer finishes its batch, commits and leaves the group. A static member keeps its partitions until its session expires. The consumer restarts when the fault ends.',
  },
  start: {
    title: 'A new consumer starts',
    models: 'The consumer does not run before this time. Then it joins the group.',
  },
  pause: {
    title: 'A consumer pauses',
    models: 'The whole process pauses, as in a long garbage collection. That includes the heartbeat thread.',
  },
  'slow batch': {
    title: 'A batch is slow',
    models:
      'The next batch takes as long as the fault lasts, regardless of its size. Without an end, the application hangs. To slow down every batch, raise the time per record.',
  },
  'cut link': {
    title: 'A consumer’s link is cut',
    models: 'The consumer reaches no broker. Its requests and their responses arrive when the fault ends.',
  },
  'slow link': {
    title: 'A consumer’s link is slow',
    models: 'Messages to and from the coordinator have extra latency. Of overlapping faults, the slowest counts.',
  },
  'move coordinator': {
    title: 'The coordinator moves',
    models:
      'The whole group has no coordinator, but continues to read. When the fault ends, another broker has loaded the group, and all session timers restart.',
  },
}

export const groupLimitations: readonly string[] = [
  'Consumer groups have no FindCoordinator requests, request timeouts or TCP backoff. A real consumer can take longer to recover from a cut link or a coordinator move. No recording covers these faults or slow links.',
  'A group reads 1 topic, and its consumers and its broker have the same release. The old consumers were recorded with a 3.9.1 broker.',
  'With the consumer protocol, a static member that restarts after a crash waits until its old session expires. A real one fails with UNRELEASED_INSTANCE_ID until then.',
  'Share groups, regular-expression subscriptions, group.max.size, rack-aware assignment, Kafka Streams and Kafka Connect are not modeled.',
  'A group’s run of more than 30 minutes skips the time in which nothing changes. The Skipped time lane shows where. Later heartbeats and commits can shift, as with another random seed.',
]
