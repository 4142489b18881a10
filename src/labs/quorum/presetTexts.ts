// What the search and the explanation know about each preset. No first screen needs it.

import { type PresetTexts, QUESTIONS, TO_BREAK, WHICH_VALUE } from '../../base/scenario/preset.ts'

// The headings of search results.
const TOO_MANY_ELECTIONS = 'Too many elections'
const TIMEOUT_TOO_SHORT = 'The fetch timeout is too short'
const LEADER_UNAVAILABLE = 'The leader is unavailable'
const FOLLOWER_PROBLEM = 'A follower is late or cannot find the leader'

// Log messages of KafkaRaftClient and LeaderState that people search for.
const CANDIDATE_LOG = 'Become candidate due to fetch timeout'
const PROSPECTIVE_LOG = 'Transitioning to Prospective state due to fetch timeout'
const CHECK_QUORUM_LOG = 'Did not receive fetch request from the majority of the voters'
const fetchTimeoutLogs: readonly string[] = [CANDIDATE_LOG, PROSPECTIVE_LOG]

export const presetTexts: PresetTexts = {
  observer: {
    problem: FOLLOWER_PROBLEM,
    keywords: ['NOT_LEADER_OR_FOLLOWER', 'FENCED_LEADER_EPOCH', 'KAFKA-19354'],
    background:
      'An observer copies the metadata log but does not vote, and a new leader does not announce itself to observers. If the old leader stops answering, the observer asks random nodes until one of them names the new leader.',
  },
  'update-raft-voter': {
    problem: FOLLOWER_PROBLEM,
    keywords: ['KIP-853', 'KAFKA-16926'],
    background:
      'UpdateRaftVoter is the request in which a follower tells the leader about itself. A follower sends only one request at a time to the leader, so its next Fetch has to wait for the response.',
  },
  'spinning-follower': {
    problem: FOLLOWER_PROBLEM,
    keywords: ['high CPU usage', 'spin', 'KIP-853'],
    background:
      'A follower sends only one request at a time to the leader. In Kafka 4.1, if it is time to send UpdateRaftVoter while a Fetch is still unanswered, the follower’s Raft thread does not sleep. It checks again and again, which uses CPU time.',
  },
  'far-apart': {
    problem: QUESTIONS,
    keywords: ['stretch cluster', 'multi region', 'cross region', 'KRaft latency', 'controller GC pause'],
    background:
      'The leader holds a Fetch until its next record, which it writes every 500 ms. The fetch timeout must cover that wait, a round trip, and the leader’s longest pause. But with a longer timeout, the followers also replace a failed leader later.',
  },
  'thousand-at-200': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [...fetchTimeoutLogs, 'KIP-996', 'KIP-1236'],
    background:
      'Each Fetch response restarts the follower’s fetch timer. The leader answers when it has something new, and writes a record every 500 ms. The margin is the time that is left on the timer when the response arrives. In this example, one response never arrives. If only a packet were lost, TCP would send it again, and the response would just be late.',
  },
  'fetch-timeout-and-records': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: [...fetchTimeoutLogs, 'KIP-1236', 'NoOpRecord', 'metadata.max.idle.interval.ms'],
    background:
      'The leader holds a Fetch until it has something new. The active controller writes an empty record every 500 ms, so a follower on a fast network waits almost that long for each response. With a shorter fetch timeout, all followers time out together, and agree to an election.',
  },
  'idle-log-or-records': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: ['KIP-1236', 'KIP-835', 'NoOpRecord', 'metadata.max.idle.interval.ms'],
    background:
      'On an idle log, a Fetch takes 500 ms plus a round trip. A controller with default settings is never idle, because it writes an empty record every 500 ms. Distant followers then find a new record with each Fetch, and wait only for the round trip.',
  },
  'short-fetch-timeout': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: ['KIP-1236'],
    background:
      'When a follower times out, it first asks the other voters whether they would vote for it (a pre-vote). The leader says no, but a follower that has also timed out says yes. Two of the three voters are a majority, so an election starts.',
  },
  'half-the-fetch-timeout': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: ['KIP-1236', 'KAFKA-16926'],
    background:
      'A leader announces itself with BeginQuorumEpoch. Since Kafka 4.2, it repeats this request only to voters that have not fetched for half the fetch timeout. If the voter already follows this leader, the repeated request does not change anything.',
  },
  'kip-1236-lost-messages': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: ['KIP-1236'],
    background:
      'A follower sends only one Fetch at a time. If that Fetch is lost, the follower waits for the request timeout before it sends another. The leader’s repeated announcement (BeginQuorumEpoch) does not restart the follower’s fetch timer.',
  },
  'minimum-fetch-timeout': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: ['KIP-1236'],
    background:
      'When the leader has no new records, a Fetch takes 500 ms plus a round trip. If the response arrives in the same millisecond in which the fetch timeout expires, it is too late.',
  },
  'kip-1236-readings': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: [PROSPECTIVE_LOG, 'KIP-1236'],
    background:
      'KIP-1236 proposes a minimum of 1000 ms for the fetch timeout. That is twice the 500 ms for which a leader without new records waits before it answers a Fetch. The KIP’s example does not state a fetch timeout, but it mentions a fetch timer of 500 ms, so we use that value. Real Kafka differs from the example in three ways. Only a response restarts the timer, a follower sends only one Fetch at a time, and the leader repeats its announcement (BeginQuorumEpoch) after half the fetch timeout.',
  },
  'kip-1236-pre-vote': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: [PROSPECTIVE_LOG, 'KIP-996', 'KIP-1236'],
    background:
      'With pre-vote (KIP-996), a follower that times out does not start an election at once. It first asks the other voters whether they would vote for it. The leader says no, and so do the followers that have fetched from the leader.',
  },
  'one-lost-answer': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [...fetchTimeoutLogs, 'KIP-996'],
    background:
      'A follower sends only one Fetch at a time. It retries a lost Fetch on a new connection, after one or two times controller.quorum.request.timeout.ms. The retry helps only if its response arrives before the fetch timeout expires.',
  },
  'two-request-timeouts': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [...fetchTimeoutLogs, 'Disconnecting from node due to request timeout'],
    background:
      'A controller’s network thread sleeps for one request timeout, but gives up on a request only after more than that. If it wakes up on time, it sleeps for a second request timeout. So the fetch timeout must cover two request timeouts and the retry.',
  },
  'begin-quorum-epoch': {
    problem: FOLLOWER_PROBLEM,
    keywords: [...fetchTimeoutLogs, 'heartbeat', 'KAFKA-16536', 'KAFKA-16926'],
    background:
      'Since Kafka 3.9, the leader repeats its announcement (BeginQuorumEpoch), so that every voter can find it. If a follower already knows the leader, the announcement does not restart its fetch timer.',
  },
  'begin-quorum-epoch-lost-first': {
    problem: FOLLOWER_PROBLEM,
    keywords: ['Completed transition to Unattached', 'KAFKA-17030'],
    background:
      'A new leader announces itself to the voters with BeginQuorumEpoch. Since Kafka 3.9.1, a voter that does not know the leader also sends Fetch requests, and the responses tell it who the leader is.',
  },
  'return-of-a-node': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [CANDIDATE_LOG, 'FENCED_LEADER_EPOCH', 'network partition', 'KIP-996'],
    background:
      'Each election has a number, the epoch. In old releases, a voter that is cut off keeps starting elections, so its epoch grows. When the voter returns, the leader sees the higher epoch and steps down. With pre-vote (KIP-996), the voter first needs a majority to agree to an election, so its epoch stays the same.',
  },
  'leader-cut-off': {
    problem: LEADER_UNAVAILABLE,
    keywords: [
      'active controller crash',
      'controller down',
      'controller failover',
      ...fetchTimeoutLogs,
      CHECK_QUORUM_LOG,
      'network partition',
      'failover',
      'KAFKA-15489',
    ],
    background:
      'The followers start an election after the fetch timeout. In every release, random timers decide how long the election takes. The old leader resigns if it does not get Fetch requests from a majority of the voters for 1.5 times the fetch timeout.',
  },
  'bound-249-250': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: [...fetchTimeoutLogs, CHECK_QUORUM_LOG, 'KIP-1236'],
    background:
      'When the leader has no new records, a Fetch takes 500 ms plus a round trip. If that sum reaches the fetch timeout, the followers time out although nothing has failed.',
  },
  'below-the-bound': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: [PROSPECTIVE_LOG, CHECK_QUORUM_LOG, 'lower bound'],
    background:
      'When the leader has no new records, a Fetch takes 500 ms plus a round trip. So the shortest fetch timeout that works depends on the latency. A fixed minimum cannot take that into account.',
  },
  'asymmetric-latency': {
    problem: TIMEOUT_TOO_SHORT,
    keywords: [...fetchTimeoutLogs, 'asymmetric latency'],
    background:
      'The fetch timer runs from one Fetch response to the next. In that time, the Fetch travels to the leader, waits there for new records, and its response travels back.',
  },
  'leader-pause': {
    problem: LEADER_UNAVAILABLE,
    keywords: [...fetchTimeoutLogs, 'GC pause'],
    background:
      'When the leader pauses, each follower’s fetch timer is already running. The leader must continue early enough for its Fetch response to arrive before that timer expires.',
  },
  'clean-resign': {
    problem: LEADER_UNAVAILABLE,
    keywords: ['Completed transition to ResignedState', 'NOT_LEADER_OR_FOLLOWER', 'EndQuorumEpoch'],
    background:
      'A leader that resigns tells the other voters, and lists its preferred successors (EndQuorumEpoch). The first successor starts an election at once, without waiting for its fetch timeout.',
  },
  'one-way-cuts': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [...fetchTimeoutLogs, 'asymmetric network partition', 'split brain', 'KIP-996'],
    background:
      'A Fetch and its response need both directions of a link, so the follower times out if either direction is cut. Whether the leader then loses its role depends on which voters receive the follower’s Vote requests. It also depends on whether the follower must first ask for their agreement to an election (pre-vote).',
  },
  'five-voters': {
    problem: LEADER_UNAVAILABLE,
    keywords: [CHECK_QUORUM_LOG, 'check-quorum', 'KAFKA-15489'],
    background:
      'A leader checks that a majority of voters, counting itself, has fetched within 1.5 times the fetch timeout. If too few have fetched, the leader resigns.',
  },
  'churn-with-pre-vote': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [...fetchTimeoutLogs, 'leader churn', 'KIP-996'],
    background:
      'Before an election, a voter asks the others whether they would vote for it (a pre-vote). A follower says no if it still follows a leader that it has fetched from, or if its own log is more recent. But if all followers time out together, they say yes to each other.',
  },
  'one-slow-follower': {
    problem: TOO_MANY_ELECTIONS,
    keywords: [...fetchTimeoutLogs, 'KIP-996'],
    background:
      'In old releases, a single follower that times out starts an election, which makes the leader step down. With pre-vote (KIP-996), the follower must first ask the other voters. The leader says no, and so do the followers that still fetch from it.',
  },
  'sweep-kip-1236': {
    problem: WHICH_VALUE,
    keywords: ['KIP-1236', 'sweep'],
    background:
      'When the leader has no new records, it waits 500 ms before it answers a Fetch. The fetch timeout must cover that wait and a round trip.',
  },
  'sweep-fetch-timeout': {
    problem: WHICH_VALUE,
    keywords: ['KIP-1236', 'sweep'],
    background:
      'A follower cannot tell whether the leader has paused or crashed. With a longer fetch timeout, the leader can pause for longer, but a crashed leader is also replaced later.',
  },
  'break-quorum': {
    problem: TO_BREAK,
    keywords: ['playground', 'sandbox'],
    background:
      'A follower starts an election when its fetch timeout expires. A candidate needs the votes of a majority.',
  },
}
