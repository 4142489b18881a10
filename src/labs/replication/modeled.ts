// What the replication model covers and leaves out, as shown on the page "What is modeled".

import type { ModeledFact } from '../../analysis/results/modeled.ts'

/** One entry per topic. */
export const modeledPartition: readonly ModeledFact[] = [
  {
    title: 'Replicas and the high watermark',
    models:
      'The partition has three replicas. Each has a log, and knows up to which offset records are committed (its high watermark). The leader learns that a follower has a record only from that follower’s next fetch. Followers leave and join the ISR. As in each release, a write is acknowledged, is rejected, or fails after the leader has appended it.',
    leavesOut:
      'Time: the steps have an order, but no duration. Batches, record sizes, more partitions and more replicas. Since Kafka 0.10.2, a follower that has caught up can delay a commit even before it is in the ISR, which is not simulated either.',
    held: 'schedules of two models',
  },
  {
    title: 'Elections and truncation',
    models:
      'The simulator has clean, unclean and preferred leader elections, and elections from the eligible leader replicas (KIP-966). After a leader change, a follower truncates its log as its release does: to its high watermark, to the end of a leader epoch (KIP-101), or to where the logs differ (KIP-279).',
    leavesOut:
      'A slow or failed controller. Eligible leader replicas after a clean shutdown. From 0.8.2 to 2.0.0 with unclean election disabled, a follower halts if its log is longer than the leader’s. The simulator truncates that log instead.',
    held: 'schedules of real brokers',
  },
  {
    title: 'Crashes',
    models:
      'A crashed broker keeps the high watermark (the committed offset) that it last wrote to disk. A step can also make it lose the end of its log. The controller detects the crash in a separate step.',
    leavesOut:
      'Controlled shutdown, which moves leadership first. An isolated leader that does not know it was replaced is simulated as a crash after its last write.',
    held: 'schedules of real brokers',
  },
  {
    title: 'Promises',
    models:
      'The search tries every sequence of steps within the stated bounds, shortest first, and with the replicas in every order. If a requirement is violated, you can open a shortest sequence that violates it. Otherwise, the requirement holds within the bounds.',
    leavesOut:
      'Sequences of steps beyond the bounds. With more records or more crashes, a requirement that holds here can be violated.',
    held: 'searches of two models',
  },
]

/** Known differences from real Kafka. */
export const partitionLimitations: readonly string[] = [
  'In the Replication lab, the producer sends each record once. A retry appears as a new record, while a real log would contain the same record twice.',
  'KRaft controllers from 3.0 to 3.8 ignore unclean.leader.election.enable=true. The simulator applies the setting in these releases too.',
]
