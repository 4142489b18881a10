// The texts that tell the user what the failover model covers and what it leaves out.

import type { ModeledFact } from '../../analysis/results/modeled.ts'

export const modeledFailover: readonly ModeledFact[] = [
  {
    title: 'Detection',
    models:
      'A broker that is killed, frozen or offline is fenced (treated as failed) when its session expires. A restarted broker cannot register before that. With KRaft, it exits if it cannot register within initial.broker.registration.timeout.ms, and is restarted at once. A controlled shutdown moves the leaders first, and waits at most 5 min for a KRaft controller. A broker gives up on a silent controller only when its heartbeat times out. The last two rules are taken from Kafka’s source. A new KRaft controller restarts the brokers’ sessions, and in Kafka 4.0 also those of fenced brokers. A single controller holds no election, so after a long freeze it fences each broker, even its own, until the next heartbeat. The quorum’s timeouts decide how long the election of a controller takes. Since 3.7, a controller without a majority resigns.',
    leavesOut:
      'Failures of ZooKeeper and of its controller, and the latency of requests to a controller. A real controller that has lost its majority can still decide to fence a broker until it resigns. If it is elected again, that decision takes effect, and writes resume up to one session timeout sooner. After a freeze of the only controller, a heartbeat can also arrive just before the check, as it did after 3 of 11 freezes of Kafka 4.4.',
    held: 'real failovers',
  },
  {
    title: 'Elections',
    models:
      'The controller prefers an in-sync replica as the new leader, then an eligible leader replica (ELR), and then the last leader. In an unclean election, it can choose any replica. Each broker applies a change after its own delay. Until then, a replaced leader accepts writes. A follower that learns of the change before the new leader does waits for replica.fetch.backoff.ms. By default, the controller checks every 5 min whether a partition can return to its preferred leader. That rule is taken from Kafka’s source.',
    leavesOut:
      'Reassignments. With KRaft up to 3.9, the check of the preferred leaders comes a whole interval after a leader has moved. Another topic can start that timer sooner.',
    held: 'real failovers',
  },
  {
    title: 'Replication',
    models:
      'Followers fetch with long polls and truncate to the leader’s log. With acks=all, a write waits for the whole ISR, and blocks the later requests of its connection. The leader removes a follower that lags. Up to 2.6, an isolated leader then waits for ZooKeeper, and blocks the writes and reads of the first partition that it checks.',
    leavesOut:
      'Bandwidth, and the time that a message takes to transfer. We only calculate whether the socket buffers and the size of a Fetch allow the rate at the given latency. The startup time and the catch-up time are inputs, and do not depend on the size of a log. A real leader can block a partition of another topic instead, including the offsets topic.',
    held: 'real failovers',
  },
  {
    title: 'Consumers',
    models:
      'The group works as in the Consumer groups lab. Each consumer has its own connections, metadata and request timeout, and fetches up to the high watermark. The coordinator leads an offsets partition with its own replicas and the min.insync.replicas of the cluster. The application calls poll() with a timeout of 500 ms. When a frozen coordinator wakes up, the random seed decides how many consumers it removes before it handles their waiting heartbeats. It does that even if it was replaced. With auto-commit, close() waits for its commit before it leaves.',
    leavesOut:
      'Fetching from followers, byte limits, OffsetFetch, other groups on the offsets partition, and joins at a replaced coordinator. An offline coordinator is treated like a frozen one, although a real offline coordinator always lets its sessions expire.',
    held: 'real failovers',
  },
  {
    title: 'Consumers of librdkafka',
    models:
      'A classic consumer ends its own session after session.timeout.ms without a successful heartbeat. It stops reading and joins as a new member, and then waits until a new coordinator has removed its old membership. A heartbeat times out after the session timeout, or after a shorter socket.timeout.ms. A poll returns one record.',
    leavesOut:
      'librdkafka’s own rules for the consumer protocol. The rules of the Java client are used instead. Polls within 100 ms are simulated as one poll. A rebalance waits for the next poll, as it does with a rebalance callback. The limits of its fetch queue.',
    held: 'recordings of librdkafka',
  },
  {
    title: 'Zones',
    models:
      'A message between two zones has the latency between zones, if that is set. Brokers, controllers and consumers are placed in the zones in turn, and the producer is in the last zone.',
    leavesOut:
      'Different distances between the zones, and a producer that fails with its zone. No latency delays a message between a broker and the controller, or the election after a controller has failed. To include those, raise the metadata delay and the election time.',
    held: 'tables',
  },
  {
    title: 'Measures',
    models:
      'An outage lasts while records of a partition wait and none is acknowledged. Records are counted in the log of the last leader, at the end of the run. The producer works as in the Requests lab.',
    leavesOut: 'The order of records.',
    held: 'tables',
  },
]

export const failoverLimitations: readonly string[] = [
  'The metadata delay and its spread depend on the machines, and so does the number of records that a controlled shutdown loses with acks=1. Each broker keeps its delay for the whole run.',
  'During a cooperative rebalance, commitSync() fails after each batch. Here all failures during one join count as one failed commit, so a real application sees more of them.',
  'A killed broker keeps its whole log. The Replication lab also covers a loss of unflushed records.',
  'One producer is simulated, and a Java producer has the same release as the brokers. If you have several producers, the counts of that one are multiplied. Real producers differ by chance. In Kafka 2.7 to 3.0, having several would also shorten the outage after a follower leaves the ISR.',
  'A large run is reduced: it simulates fewer partitions and consumers, and one simulated record stands for many real ones. Its typical times are within 1 s or 10% of an exact run, and its counts within 25%, unless they are shown as rough.',
]
