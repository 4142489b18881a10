// The texts of the timers in timers.ts.

import type { TimerExample, TimerHelp, TimerHelps } from '../../base/core/timerHelp.ts'
import { FETCH_WAIT_MAX } from '../../base/kafka/settings/settings.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { QuorumBehavior } from '../../simulation/quorum/input/behavior.ts'
import { quorumWorldOf } from './results/variantWorlds.ts'
import type { QuorumTimerId } from './timers.ts'

const origin = { since: 'Kafka 2.8', kip: 'KIP-595' }

const example = (preset: string, variant: number, measure: string, text: string): TimerExample => ({
  lab: 'quorum',
  preset,
  variant,
  measure,
  text,
})

export function timerHelp(scenario: Scenario, variant: number): TimerHelps<QuorumTimerId> {
  const { behavior } = quorumWorldOf(scenario, variant)
  return {
    fetch: fetchHelp(behavior),
    election: electionHelp(behavior),
    'check-quorum': {
      starts:
        'when a voter becomes the leader, and again each time that a majority has fetched. The leader counts itself.',
      stops: 'when the leader loses its role.',
      expiry: 'The leader resigns, so it is no longer the active controller.',
      relation:
        'With this timer, the leader checks that it still has a majority. It is longer than the fetch timeout, so the followers of an isolated leader usually start their election first. Meanwhile, the isolated leader cannot commit records.',
      log: 'Did not receive fetch request from the majority of the voters within 3000ms.',
      default: '1.5 × the fetch timeout',
      since: 'Kafka 3.7',
      kip: 'KAFKA-15489',
      source: 'LeaderState.timeUntilCheckQuorumExpires',
    },
    request: requestHelp,
    'begin-epoch': {
      starts: 'when a voter becomes the leader, and again each time that this timer expires.',
      stops: 'when the leader loses its role.',
      expiry:
        behavior.beginQuorumEpoch === 'stale voters'
          ? 'The leader announces itself to each voter that has not fetched within this interval.'
          : 'The leader announces itself to each voter.',
      relation:
        'The announcement lets a voter find the leader. If the voter already follows this leader, its fetch timeout does not start again.',
      default: 'half of the fetch timeout',
      since: 'Kafka 3.9',
      kip: 'KAFKA-16536',
      source: 'KafkaRaftClient.maybeSendBeginQuorumEpochRequests',
      tooShort: example('half-the-fetch-timeout', 0, 'repeats', 'The leader announces itself again to a healthy voter'),
    },
    'election-backoff': {
      starts: 'when a candidate is rejected by a majority, or its election timeout expires.',
      stops: 'when the candidate learns of a leader or of a higher epoch (the number of an election).',
      expiry:
        behavior.preVote === 'asked'
          ? 'The voter asks the others again to agree to an election (pre-vote).'
          : 'The voter starts a new election.',
      relation:
        'The wait is random, and its range doubles with each lost election. Since Kafka 4.1, a candidate only waits for its election timeout.',
      default: 'up to 1 s',
      ...origin,
      source: 'KafkaRaftClient.binaryExponentialElectionBackoffMs',
      sourceIn: null,
    },
    'successor-backoff': {
      starts: 'when the leader tells a follower that it resigns (EndQuorumEpoch).',
      stops: 'when the follower learns of a higher epoch (the number of an election).',
      expiry: 'The follower starts an election.',
      relation:
        'This wait replaces the fetch timeout. The first successor in the leader’s list does not wait. The others wait for up to controller.quorum.election.backoff.max.ms.',
      default: '0 to 1 s, depending on the place in the leader’s list',
      ...origin,
      source: 'KafkaRaftClient.endEpochElectionBackoff',
    },
    'fetch-wait': {
      starts: 'when a Fetch arrives, and the leader has nothing new for it.',
      stops: `when the leader has new records${behavior.earlyAnswer === 'records or mark' ? ' or has committed more records' : ''}, or loses its role.`,
      expiry: 'The leader sends an empty response, which resets the follower’s fetch timeout.',
      relation:
        'The follower’s fetch timeout and request timeout run meanwhile. By default, the leader’s periodic record ends this wait (metadata.max.idle.interval.ms). On an idle log, both timeouts must be longer than the whole wait plus a round trip.',
      default: `${FETCH_WAIT_MAX} ms, which no setting changes`,
      ...origin,
      source: 'KafkaRaftClient.handleFetchRequest',
    },
  }
}

const fetchHelp = ({ preVote }: QuorumBehavior): TimerHelp => ({
  starts: 'when a node becomes a follower, and again with each successful Fetch response.',
  stops: 'when the node no longer follows that leader.',
  ...(preVote === 'asked'
    ? {
        expiry:
          'A voter asks the others whether they would vote for it (pre-vote). It starts an election only if a majority says yes. An observer, which cannot vote, only looks for the leader.',
        log: 'Transitioning to Prospective state due to fetch timeout',
      }
    : {
        expiry:
          'A voter starts an election, which makes even a healthy leader step down. An observer, which cannot vote, only looks for the leader.',
        log: 'Become candidate due to fetch timeout',
      }),
  relation: `This timeout is how a follower detects a failed leader. It must cover the time that the leader holds a Fetch, which is up to ${FETCH_WAIT_MAX} ms, a round trip, and the longest pause. The leader’s check-quorum timeout is 1.5 times as long. Each round of votes has its own limit, the election timeout.`,
  ...origin,
  source: 'FollowerState.hasFetchTimeoutExpired; KafkaRaftClient.pollFollowerAsVoter',
  tooShort: example('fetch-timeout-and-records', 0, 'elections', 'The followers replace a healthy leader'),
  tooLong: example('leader-cut-off', 1, 'leaderless', 'An isolated leader is replaced late'),
})

function electionHelp({ preVote, candidateBackoff }: QuorumBehavior): TimerHelp {
  const asksFirst = preVote === 'asked'
  const hasBackoff = candidateBackoff !== 'none'
  const retry = `A candidate tries again${hasBackoff ? ' after a backoff' : ''}${asksFirst ? ', starting with a pre-vote' : ''}.`
  const others = asksFirst
    ? 'If too few voters have agreed to an election (pre-vote), the voter returns to its last leader or waits again. A voter that was only waiting for a leader starts a pre-vote.'
    : 'Any other voter becomes a candidate.'
  return {
    starts: `when a voter asks for ${asksFirst ? 'pre-votes or votes' : 'votes'}, or knows no leader.`,
    stops: 'when the voter wins, or learns of a leader.',
    expiry: `${retry} ${others}`,
    relation:
      'This timeout does not detect a failed leader, which is the job of the fetch timeout. Each wait is random, between 1 and 2 times the setting, so that two candidates rarely split the votes twice in a row.',
    log: hasBackoff
      ? 'Election has timed out, backing off for 100ms'
      : 'Election was not granted, transitioning to prospective',
    ...origin,
    source: 'QuorumState.randomElectionTimeoutMs; KafkaRaftClient.pollCandidate',
    tooLong: example('leader-cut-off', 0, 'leaderless', 'A failed round of votes delays the new leader'),
  }
}

const requestHelp: TimerHelp = {
  starts: 'when a node sends a request, such as Fetch or Vote. It sends only one request at a time to each other node.',
  stops: 'when the response arrives, or the connection fails.',
  expiry:
    'The node closes the connection, which can take a second request timeout. It then sends the request again on a new connection.',
  relation:
    'By default, this timeout equals the fetch timeout, so a lost Fetch is retried too late. The fetch timeout must cover two request timeouts and the retry. The request timeout must cover a new connection, the leader’s wait for new records and a round trip.',
  log: '[RaftManager id=2] Disconnecting from node 1 due to request timeout.',
  ...origin,
  source: 'RequestManager.hasRequestTimedOut; NetworkClient.handleTimedOutRequests',
  tooLong: example('one-lost-answer', 1, 'elections', 'One lost response causes an election'),
}
