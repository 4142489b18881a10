// The texts that tell the user what the quorum model covers and what it leaves out.

import type { ModeledFact } from '../../analysis/results/modeled.ts'

export const modeledQuorum: readonly ModeledFact[] = [
  {
    title: 'Roles and epochs',
    models:
      'The simulator has all states and transitions of each release’s QuorumState. The log and the vote survive a restart. A voter grants its vote only if the candidate’s log is at least as recent as its own. It compares the epoch of the last record first, and then the end offset.',
    leavesOut:
      'Adding and removing voters at runtime (kraft.version=1), directory IDs, and bootstrap servers that are not voters.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Raft thread',
    models:
      'Each node has one thread, which works in the same order as Kafka’s. It handles one message, checks its timers, sends the requests that are due, and waits. A message that arrives during the wait is handled before the timers are checked. But if a timer expires in the very millisecond in which a message arrives, the timer comes first.',
    leavesOut: 'CPU time, disk writes and fsync. Processing takes no time.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Fetch and long polling',
    models:
      'If the leader has no new records, it waits 500 ms before it answers a Fetch (MAX_FETCH_WAIT_MS, not configurable). It answers earlier if new records arrive, and since Kafka 4.1 also if more records have been committed. If the leader loses its role, it can answer with an error. When the leader checks that it still has a majority, it counts only valid Fetch requests.',
    leavesOut: 'FetchSnapshot.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'The periodic record',
    models:
      'A leader becomes the active controller when a majority has its first record. It then writes an empty record every 500 ms (metadata.max.idle.interval.ms), which ends the wait of each Fetch.',
    leavesOut: 'All other metadata records, which would end a wait even sooner.',
    held: 'real steady quorums',
  },
  {
    title: 'Requests between nodes',
    models:
      'A node sends one request at a time to each other node. Each request has a timeout, and a backoff follows if it fails. Bootstrap nodes are chosen at random, as in each release. A message arrives after the latency, is lost, or fails with a connection reset. After a cut, TCP sends a lost message again on the kernel’s schedule.',
    leavesOut: 'The order of messages on a connection. A stopped node is silent instead of refusing connections.',
    held: 'recordings of KafkaRaftClient',
  },
  {
    title: 'Connections after a request timeout',
    models:
      'The network client closes the connection of an unanswered request after one or two request timeouts, and a retry waits for that. Real controllers needed two for 3 of 76 lost responses in Kafka 3.7.2, and for 15 of 76 in 4.4.0. The simulation tosses a coin, which overstates that for Kafka 3.7. The new connection takes 50 ms and two round trips. Across a cut link, it waits until one of its SYNs gets through. Its attempts last about 10 s, 20 s and then 30 s, and the kernel pauses longer and longer within each.',
    leavesOut:
      'The first connection to a node, a new one after a reset or a restart, TLS and SASL. The setup timeout always has its default, and we have not checked a cut link against real controllers. A real request also waits while an earlier one to that node is in flight. Here it waits only if the earlier one has timed out, or if a cut link has dropped it or its response.',
    held: 'real lost Fetches',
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
  'A fetch timeout of 0 and durations of more than 1 day follow Kafka’s source code. We have not compared them with real Kafka.',
  'Since Kafka 4.0, a follower stores its vote with its leader. If it voted for itself, it restarts as a candidate. This rule is taken from Kafka’s source code only.',
  'A leader that does not yet know which records are committed rejects UpdateRaftVoter with REQUEST_TIMED_OUT. This rule is taken from Kafka’s source code only.',
  'Since Kafka 3.9.1, a voter can send a Fetch to itself while it looks for the leader. This request has the default latency, although it would not leave the host.',
  'The quorum has no brokers or clients. The simulator does not show what a missing leader means for them.',
  'In Kafka 3.7, an observer with an expired fetch timer picks a random node in every iteration of a busy loop. The simulator does this once per millisecond.',
]
