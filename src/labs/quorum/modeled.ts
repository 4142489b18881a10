// The texts that tell the user what the quorum model covers and what it leaves out.

import type { ModeledFact } from '../../analysis/results/modeled.ts'

export const modeledQuorum: readonly ModeledFact[] = [
  {
    title: 'Roles and epochs',
    models:
      'All states and transitions of QuorumState in each release. The log and the vote survive a restart. A voter grants its vote only if the candidate’s log is up to date, by last epoch and end offset.',
    leavesOut:
      'Adding and removing voters at runtime (kraft.version=1), directory IDs, and bootstrap servers that are not voters.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Raft thread',
    models:
      'Each node has 1 thread that works in Kafka’s order. It handles 1 message, checks its timers, sends the requests that are due, and waits. A message that arrives during the wait is handled before the timers are checked. A timer that expires in the same millisecond comes first.',
    leavesOut: 'CPU time, disk writes and fsync. Processing takes no time.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Fetch and long polling',
    models:
      'A Fetch without new data waits at the leader for 500 ms (MAX_FETCH_WAIT_MS, not configurable). New records complete it early. Since Kafka 4.1, a new high watermark does too. A state transition of the leader can fail it. Only a valid Fetch counts for check-quorum.',
    leavesOut:
      'FetchSnapshot, and the record that an idle controller writes every 500 ms (metadata.max.idle.interval.ms). That record shortens most waits in a real cluster.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Requests between nodes',
    models:
      'At most 1 request to each node is in flight, with a timeout and a backoff. Bootstrap nodes are chosen at random, as in each release. A message arrives after the latency, is lost, or fails with a connection reset.',
    leavesOut: 'TCP and the connections of KafkaNetworkChannel, including their setup and backoff.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Random numbers',
    models:
      'Each node has separate random sequences for the election timeout, the election backoff and the first bootstrap node.',
    leavesOut: '',
    held: 'recordings of KafkaRaftClient',
  },
]

export const quorumLimitations: readonly string[] = [
  'A fetch timeout of 0 and durations of more than 1 day follow Kafka’s source code. No recording covers them.',
  'Since Kafka 4.0, a follower stores its vote with its leader. If it voted for itself, it restarts as a candidate. This rule is taken from Kafka’s source code only.',
  'A leader without a high watermark rejects UpdateRaftVoter with REQUEST_TIMED_OUT. This rule is taken from Kafka’s source code only.',
  'Since Kafka 3.9.1, a voter can send a Fetch to itself while it looks for the leader. This request has the default latency, although it would not leave the host.',
  'The quorum has no brokers or clients. The effect of a missing leader on them is not modeled.',
  'In Kafka 3.7, an observer with an expired fetch timer picks a random node in every iteration of a busy loop. The simulator does this once per millisecond.',
]
