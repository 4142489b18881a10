// The texts that tell the user what the failover model covers and what it leaves out.

import type { ModeledFact } from '../../analysis/results/modeled.ts'

export const modeledFailover: readonly ModeledFact[] = [
  {
    title: 'Detection',
    models:
      'A broker is fenced when its session ends, whether it was killed, paused or cut off. A new process cannot register before that. With KRaft, it exits after initial.broker.registration.timeout.ms, and is restarted at once. A controlled shutdown moves the leaders first, and waits at most 5 min for a KRaft controller. A broker leaves an unresponsive controller only when its heartbeat times out. These 2 timeouts are taken from Kafka’s source. A new KRaft controller starts the sessions again, in 4.0 also those of fenced brokers. The timeouts of the quorum decide the time of its election. Since 3.7, a controller without a majority resigns.',
    leavesOut:
      'Failures of ZooKeeper and of its controller, and the latency of requests to a controller. A real controller can still fence a broker until it resigns. If it is elected again, that counts, and writes resume up to a session sooner.',
    held: 'real failovers',
  },
  {
    title: 'Elections',
    models:
      'The candidates are the ISR, then the ELR, then the last leader, and with an unclean election any replica. Each broker applies a change after its own delay. Until then, a replaced leader accepts writes. A follower that is ahead of the new leader backs off for replica.fetch.backoff.ms.',
    leavesOut: 'Preferred leader elections, which by default move a leader back within 5 min, and reassignments.',
    held: 'real failovers',
  },
  {
    title: 'Replication',
    models:
      'Followers fetch with long polls and truncate to the leader’s log. With acks=all, a write waits for the whole ISR, and blocks the later requests of its connection. The leader removes a follower that lags. Up to 2.6, an isolated leader then waits for ZooKeeper, and blocks the writes and reads of the first partition that it checks.',
    leavesOut:
      'Bandwidth. The startup time and the catch-up time are inputs, and do not depend on the size of a log. A real leader can block a partition of another topic instead, including the offsets topic.',
    held: 'real failovers',
  },
  {
    title: 'Consumers',
    models:
      'The group is that of Consumer groups. Each consumer has its own connections, metadata and request timeout, and fetches up to the high watermark. The coordinator leads an offsets partition with its own replicas and the min.insync.replicas of the cluster. The application calls poll() with 500 ms. When a paused coordinator resumes, the seed decides how many overdue sessions expire before the waiting heartbeats, even if it was replaced. With auto-commit, close() waits for its commit before it leaves.',
    leavesOut:
      'Fetching from followers, byte limits, OffsetFetch, other groups on the offsets partition, and joins at a replaced coordinator. A coordinator that drops all packets counts as paused, although a real one always expires its sessions.',
    held: 'real failovers',
  },
  {
    title: 'Consumers of librdkafka',
    models:
      'A classic consumer ends its own session after session.timeout.ms without a successful heartbeat. It stops reading and joins as a new member, which waits until a new coordinator has removed the old one. A heartbeat times out after the session timeout, or after a shorter socket.timeout.ms. A poll returns 1 record.',
    leavesOut:
      'Its own membership in the consumer protocol, which follows the Java client. Polls within 100 ms are joined into one. A rebalance waits for the next poll, as it does with a rebalance callback. The limits of its fetch queue.',
    held: 'recordings of librdkafka',
  },
  {
    title: 'Measures',
    models:
      'An outage lasts while records of a partition wait and none is acknowledged. Records are counted in the log of the last leader, at the end of the run. The producer is that of the Requests lab.',
    leavesOut: 'The order of records.',
    held: 'tables',
  },
]

export const failoverLimitations: readonly string[] = [
  'The metadata delay and its spread depend on the machines, and so does the number of records that a controlled shutdown loses with acks=1. Each broker keeps its delay for the whole run.',
  'During a cooperative rebalance, commitSync() fails after each batch. The failures of one join count as 1 failed commit, so a real application sees more.',
  'A killed broker keeps its whole log. The Replication lab also covers a loss of unflushed records.',
  'One producer is simulated, and a Java producer has the same release as the brokers. With several, its counts are multiplied. Real producers differ by chance, and would shorten the outage of Kafka 2.7 to 3.0 after an ISR shrink.',
  'A large run is reduced: it simulates fewer partitions and consumers, and 1 record counts as many. Its typical times are within 1 s or 10% of an exact run, and its counts within 25%, unless they are shown as rough.',
]
