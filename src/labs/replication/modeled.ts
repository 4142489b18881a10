// What the replication model covers and leaves out, as shown on the page "What is modeled".

import type { ModeledFact } from '../../analysis/results/modeled.ts'

/** One entry per topic. */
export const modeledPartition: readonly ModeledFact[] = [
  {
    title: 'Replicas and the high watermark',
    models:
      'One partition has 3 replicas. Each has a log with leader epochs, a log end offset and a high watermark. The leader learns a follower’s offset 1 fetch late. Followers leave and join the ISR. Writes are acknowledged, are rejected or fail after the append, as in each release.',
    leavesOut:
      'Time (steps have an order but no duration). Batches, record sizes, more partitions and more replicas. Caught-up followers outside the ISR that hold back the high watermark (since 0.10.2).',
    held: 'schedules of two models',
  },
  {
    title: 'Elections and truncation',
    models:
      'Clean, unclean and preferred leader elections, and elections from the eligible leader replicas (KIP-966). Followers truncate to their high watermark, to the end of an epoch (KIP-101), or to where the logs diverge (KIP-279).',
    leavesOut:
      'A slow or failed controller. Eligible leader replicas after a clean shutdown. From 0.8.2 to 2.0.0 with unclean election disabled, a follower halts if its log is longer than the leader’s. The simulator truncates that log instead.',
    held: 'schedules of real brokers',
  },
  {
    title: 'Crashes',
    models:
      'A crashed broker keeps its last checkpointed high watermark. The schedule can also make it lose the end of its log. The controller detects the crash in a separate step.',
    leavesOut:
      'Controlled shutdown, which moves leadership first. An isolated leader that does not know it was replaced is modeled as a crash after its last write.',
    held: 'schedules of real brokers',
  },
  {
    title: 'Promises',
    models:
      'A breadth-first search checks every schedule within the stated bounds, for every assignment order. A violated promise has a shortest counterexample that you can open. Other promises hold within the bounds.',
    leavesOut: 'Schedules beyond the bounds. More records or crashes can violate a promise that holds here.',
    held: 'searches of two models',
  },
]

/** Known differences from real Kafka. */
export const partitionLimitations: readonly string[] = [
  'In the Replication lab, the producer sends each record once. A retry appears as a new record, while a real log would contain the same record twice.',
  'KRaft controllers from 3.0 to 3.8 ignore unclean.leader.election.enable=true. The simulator honors it.',
]
