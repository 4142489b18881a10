// The entries about what can add to a quorum's result without being its main cause: failed elections, and a newer release.

import { formatMillis } from '../../../base/core/text/duration.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import { settingKeys } from '../../../simulation/quorum/input/settingKeys.ts'
import { delayedFetchOf } from '../results/delayedFetch.ts'
import { failedPreVotes } from '../results/elections.ts'
import { busyLoopDuration } from '../results/metric.ts'
import type { Entry } from './facts.ts'
import { describeFetchWait, describeMissingResponse, describeTooSlowForRequestTimeout } from './mechanisms.ts'

const followerGivesUp: Entry = ({ timeouts, config, nameOf }) => {
  const timeout = timeouts.at(0)
  return timeout && { text: describeMissingResponse(nameOf(timeout.node), config), timers: ['fetch'] }
}

const requestTimeoutIsShortToo: Entry = ({ config, slowFetch }) => {
  if (!slowFetch) return undefined
  if (slowFetch.fetchMs < config.requestTimeout) return undefined
  const text = `${describeFetchWait(config, slowFetch)} ${describeTooSlowForRequestTimeout(config)}`
  return { text, timers: ['request'] }
}

const electionFails: Entry = ({ elections }) => {
  if (elections.every(({ won }) => won)) return undefined
  return {
    text: 'An election fails, and the candidates wait before they start the next one.',
    suspects: [settingKeys.electionTimeout, settingKeys.electionBackoffMax],
  }
}

const preVoteComesFirst: Entry = ({ trace, elections, hasPreVote }) => {
  const hasFailedPreVote = failedPreVotes(trace).length > 0
  if (!hasPreVote || (!hasFailedPreVote && elections.length === 0)) return undefined
  const text = 'A controller starts an election only if a majority agrees to it first (pre-vote).'
  const suspects = ['preVote']
  if (elections.length === 0) return { text, suspects, gist: 'pre-vote prevents an election' }
  if (hasFailedPreVote) return { text, suspects, gist: 'an election starts only if a majority agrees first' }
  return { text, suspects, gist: 'a majority must agree (pre-vote) before each election' }
}

const voterAsksForLeader: Entry = ({ world, elections }) => {
  if (world.behavior.voterFetches !== 'best node' || elections.length > 0) return undefined
  const gist = 'a controller asks a bootstrap node who the leader is'
  return { text: 'A controller that knows no leader asks a bootstrap node for it.', suspects: ['voterFetches'], gist }
}

const updateDelaysFetch: Entry = ({ trace, world }) => {
  if (!world.behavior.updateVoter.startsWith('sent') || busyLoopDuration(trace) > 0) return undefined
  const { update, next } = delayedFetchOf(trace, world)
  const delayMs = next < 0 ? 0 : timeOf(trace, next) - timeOf(trace, update)
  if (delayMs === 0) return undefined
  const gist = `UpdateRaftVoter delays a Fetch by ${formatMillis(delayMs)}`
  return { text: `${gist}.`, suspects: ['updateVoter'], gist }
}

export const sideEntries: readonly Entry[] = [
  followerGivesUp,
  requestTimeoutIsShortToo,
  electionFails,
  preVoteComesFirst,
  voterAsksForLeader,
  updateDelaysFetch,
]
