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
        'It is longer than the fetch timeout, so the followers of an isolated leader usually start their election first. Without a majority, that leader commits nothing meanwhile.',
      log: 'Did not receive fetch request from the majority of the voters within 3000ms.',
      default: '1.5 × the fetch timeout',
      since: 'Kafka 3.7',
      kip: 'KAFKA-15489',
      source: 'LeaderState.timeUntilCheckQuorumExpires',
    },
    request: requestHelp(behavior),
    'begin-epoch': {
      starts: 'when a voter becomes the leader, and again each time that it expires.',
      stops: 'when the leader loses its role.',
      expiry:
        behavior.beginQuorumEpoch === 'stale voters'
          ? 'The leader announces itself to each voter that has not fetched within this interval.'
          : 'The leader announces itself to each voter.',
      relation: 'It lets a voter find the leader. It does not reset the fetch timeout of a voter that already follows.',
      default: 'half of the fetch timeout',
      since: 'Kafka 3.9',
      kip: 'KAFKA-16536',
      source: 'KafkaRaftClient.maybeSendBeginQuorumEpochRequests',
      tooShort: example('half-the-fetch-timeout', 0, 'repeats', 'The leader announces itself again to a healthy voter'),
    },
    'election-backoff': {
      starts: 'when a candidate is rejected by a majority, or its election timeout expires.',
      stops: 'when the candidate learns of a leader or of a newer epoch.',
      expiry: behavior.preVote === 'asked' ? 'The voter asks for pre-votes again.' : 'The voter starts a new election.',
      relation:
        'It is random, and its range doubles with each lost election. Since Kafka 4.1, a candidate only waits for its election timeout.',
      default: 'up to 1 s',
      ...origin,
      source: 'KafkaRaftClient.binaryExponentialElectionBackoffMs',
      sourceIn: null,
    },
    'successor-backoff': {
      starts: 'when a follower gets EndQuorumEpoch from a leader that resigns.',
      stops: 'when the follower learns of a newer epoch.',
      expiry: 'The follower starts an election.',
      relation:
        'It replaces the fetch timeout. The first successor in the leader’s list does not wait. The others wait for up to controller.quorum.election.backoff.max.ms.',
      default: '0 to 1 s, by the place in that list',
      ...origin,
      source: 'KafkaRaftClient.endEpochElectionBackoff',
    },
    'fetch-wait': {
      starts: 'when a Fetch arrives, and the leader has nothing new for it.',
      stops: `when the leader has new records${behavior.earlyAnswer === 'records or mark' ? ' or a new high watermark' : ''}, or loses its role.`,
      expiry: 'The leader sends an empty response, which resets the follower’s fetch timeout.',
      relation:
        'The follower’s fetch timeout and request timeout run meanwhile. Both must be longer than this wait plus a round trip.',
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
          'A voter asks the others for pre-votes. It raises the epoch and becomes a candidate only if a majority agrees. An observer only looks for the leader.',
        log: 'Transitioning to Prospective state due to fetch timeout',
      }
    : {
        expiry:
          'A voter raises the epoch and becomes a candidate, which makes even a healthy leader step down. An observer only looks for the leader.',
        log: 'Become candidate due to fetch timeout',
      }),
  relation: `It must cover the long poll of ${FETCH_WAIT_MAX} ms, a round trip and the longest pause. It detects a failed leader, and the election timeout then limits each round of votes. The leader’s check-quorum timeout is 1.5 times as long.`,
  ...origin,
  source: 'FollowerState.hasFetchTimeoutExpired; KafkaRaftClient.pollFollowerAsVoter',
  tooShort: example('short-fetch-timeout', 0, 'elections', 'The followers replace a healthy leader'),
  tooLong: example('leader-cut-off', 1, 'leaderless', 'An isolated leader is replaced late'),
})

function electionHelp({ preVote, candidateBackoff }: QuorumBehavior): TimerHelp {
  const asksFirst = preVote === 'asked'
  const hasBackoff = candidateBackoff !== 'none'
  const retry = `A candidate tries again${hasBackoff ? ' after a backoff' : ''}${asksFirst ? ', with pre-votes first' : ''}.`
  const others = asksFirst
    ? 'A voter that got too few pre-votes returns to its last leader, or waits again. One that only waited asks for pre-votes.'
    : 'Any other voter becomes a candidate.'
  return {
    starts: `when a voter asks for ${asksFirst ? 'pre-votes or votes' : 'votes'}, or knows no leader.`,
    stops: 'when the voter wins, or learns of a leader.',
    expiry: `${retry} ${others}`,
    relation:
      'It does not detect a failed leader: the fetch timeout does. Each wait is random, between 1 and 2 times the setting, so that a split vote is unlikely to repeat.',
    log: hasBackoff
      ? 'Election has timed out, backing off for 100ms'
      : 'Election was not granted, transitioning to prospective',
    ...origin,
    source: 'QuorumState.randomElectionTimeoutMs; KafkaRaftClient.pollCandidate',
    tooLong: example('leader-cut-off', 0, 'leaderless', 'A failed round of votes delays the new leader'),
  }
}

const requestHelp = ({ requestSlots }: QuorumBehavior): TimerHelp => ({
  starts: 'when a node sends a request, such as Fetch or Vote. It has only 1 in flight to each other node.',
  stops: 'when the response arrives, or the connection fails.',
  expiry:
    requestSlots === 'by node'
      ? 'The node sends a new request, and ignores a late response.'
      : 'The node can send a new request. The timeout does not wake its thread, so that can happen much later.',
  relation:
    'By default, it equals the fetch timeout, so a lost Fetch is retried too late. A shorter one helps, if it still covers the long poll and a round trip.',
  log: '[RaftManager id=2] Disconnecting from node 1 due to request timeout.',
  ...origin,
  source: 'RequestManager.hasRequestTimedOut; NetworkClient.handleTimedOutRequests',
  tooLong: example('one-lost-answer', 1, 'elections', 'One lost response causes an election'),
})
