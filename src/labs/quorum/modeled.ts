// The texts that tell the user what the quorum model covers and what it leaves out.

import type { ModeledFact } from '../../results/modeled.ts'
import type { QuorumFaultKind } from './scenario/world.ts'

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

export const modeledQuorumFaults: {
  readonly [kind in QuorumFaultKind]: Pick<ModeledFact, 'title' | 'models' | 'leavesOut'>
} = {
  'lose message': {
    title: 'A message is lost',
    models:
      'The fault drops the nth message of a type on a link, counted from its start. Messages that are lost for other reasons count too. The next request waits for the request timeout, or for the retry backoff after a connection reset.',
    leavesOut: '',
  },
  'cut link': {
    title: 'A link between nodes is cut',
    models: 'Messages sent in a cut direction during the fault are lost. Messages that are already in transit arrive.',
    leavesOut: '',
  },
  'slow link': {
    title: 'A link between nodes is slow',
    models:
      'Messages sent during the fault have extra latency. Overlapping faults add up. A message can overtake a slower one.',
    leavesOut: '',
  },
  pause: {
    title: 'A node pauses',
    models:
      'The whole process is suspended. It handles no messages and completes no waiting Fetch. When it resumes, it first completes the overdue Fetch requests. Then it handles its timers or its queued messages.',
    leavesOut: '',
  },
  stop: {
    title: 'A node stops',
    models:
      'The node loses its waiting Fetch requests, timers, in-flight requests and high watermark. It restarts with its log and its vote when the fault ends. Responses to its earlier requests are lost.',
    leavesOut: 'The loss of unflushed data. The whole log is on disk.',
  },
  'shut down': {
    title: 'A node shuts down',
    models:
      'A leader resigns first. The node exits when it has notified the other voters or knows the next leader, after 5 s at most.',
    leavesOut: '',
  },
  resign: {
    title: 'A leader resigns',
    models: 'The leader fails all waiting Fetch requests and sends its preferred successors to the other voters.',
    leavesOut: '',
  },
  append: {
    title: 'A record is appended',
    models:
      'The leader appends the record after controller.quorum.append.linger.ms. That completes every waiting Fetch.',
    leavesOut: 'Transactions, and batches larger than one record.',
  },
}

export const quorumLimitations: readonly string[] = [
  'A fetch timeout of 0 and durations of more than 1 day follow Kafka’s source code. No recording covers them.',
  'Since Kafka 4.0, a follower stores its vote with its leader. If it voted for itself, it restarts as a candidate. This rule is taken from Kafka’s source code only.',
  'A leader without a high watermark rejects UpdateRaftVoter with REQUEST_TIMED_OUT. This rule is taken from Kafka’s source code only.',
  'The quorum has no brokers or clients. The effect of a missing leader on them is not modeled.',
  'In Kafka 3.7, an observer with an expired fetch timer picks a random node in every iteration of a busy loop. The simulator does this once per millisecond.',
]
