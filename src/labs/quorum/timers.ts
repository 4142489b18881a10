// The timers of a Raft node. lanes/periods.ts finds their periods in a run.

import { memoize } from '../../base/core/memoize.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { type DeclaredTimer, type Outline, withOutline } from '../../base/core/timerOutline.ts'
import type { Timer, TimerAbsence } from '../../base/core/timers.ts'
import { ELECTION, FETCH, REQUEST, settingKeys } from '../../simulation/quorum/input/settingKeys.ts'
import type { QuorumWorld } from '../../simulation/quorum/input/world.ts'

const outline = {
  Follower: ['fetch', 'successor-backoff'],
  'Controller without a leader': ['election', 'election-backoff'],
  Leader: ['check-quorum', 'begin-epoch', 'fetch-wait'],
  'Each node': ['request'],
} as const satisfies Outline

export type QuorumTimerId = (typeof outline)[keyof typeof outline][number]

export const timersOf = memoize(({ behavior, config, voters }: QuorumWorld): readonly Timer[] => {
  const owner = 'setting'
  const interval = { owner, isInterval: true } as const
  const lacks = (isMissing: boolean): TimerAbsence | undefined => (isMissing ? 'not in this release' : undefined)
  const [fetch, election] = [config.fetchTimeout, config.electionTimeout].map((ms) => formatDuration(ms))
  const timers: (DeclaredTimer & { readonly id: QuorumTimerId })[] = [
    {
      id: 'fetch',
      name: 'Fetch timeout',
      runBy: 'follower',
      owner,
      input: FETCH,
      racesWith: { peer: 'the leader', request: 'Fetch' },
    },
    {
      id: 'election',
      name: 'Election timeout',
      runBy: 'controller',
      owner,
      input: ELECTION,
      rules: ['candidate-timed-out'],
      formula: `random, between ${election} and ${formatDuration(2 * config.electionTimeout)}`,
    },
    {
      id: 'check-quorum',
      name: 'Check-quorum',
      term: 'check-quorum timeout',
      rules: ['check-quorum-expired'],
      runBy: 'leader',
      owner,
      input: FETCH,
      formula: `1.5 × ${fetch}`,
      absence: voters.length === 1 ? 'not with 1 voter' : undefined,
    },
    { id: 'request', name: 'Request timeout', runBy: 'each node', owner, input: REQUEST },
    {
      id: 'begin-epoch',
      name: 'BeginQuorumEpoch',
      barName: 'BeginQuorumEpoch timer',
      term: 'BeginQuorumEpoch interval',
      rules: ['begin-tick', 'begin-quorum-tick'],
      runBy: 'leader',
      ...interval,
      input: FETCH,
      checks: 'Arriving Fetches',
      sendsApi: 'BeginQuorumEpoch',
      formula: `half of ${fetch}`,
      absence: lacks(behavior.beginQuorumEpoch === 'until acknowledged'),
    },
    // The backoff is random, and its setting only limits it.
    {
      id: 'election-backoff',
      name: 'Election backoff',
      runBy: 'candidate',
      ...interval,
      otherKeys: [settingKeys.electionBackoffMax],
      absence: lacks(behavior.candidateBackoff === 'none' && behavior.preVote === 'asked'),
    },
    // EndQuorumEpoch replaces the fetch timeout by a time that depends on the node's place among the successors.
    { id: 'successor-backoff', name: 'Successor backoff', runBy: 'follower', ...interval },
    { id: 'fetch-wait', name: 'Long poll', runBy: 'leader', ...interval },
  ]
  return withOutline(
    timers.map((timer) => ({ ...timer, isPerNode: true })),
    outline,
  )
})
