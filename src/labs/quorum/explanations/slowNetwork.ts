// The entries about timeouts that are too short for a healthy quorum.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { roundTripAt } from '../results/formula.ts'
import { expiredTimerOf } from '../trace/rows.ts'
import type { Entry, Facts } from './facts.ts'
import {
  describeIdleFetch,
  describeRoundTrip,
  describeSlowFetch,
  describeSlowVotes,
  describeTooSlowForFetchTimeout,
  describeTooSlowForRequestTimeout,
} from './mechanisms.ts'

export const votesAreTooSlow: Entry = (facts) => {
  const { trace, history, config, elections, gaps, slowFetch, hasPreVote } = facts
  if (gaps.at(-1)?.to !== trace.until || elections.some(({ won }) => won)) return undefined
  const expired = history.states.find(({ row }) => expiredTimerOf(trace, row) === 'election timer')
  const roundTripMs = shortestRoundTripMs(facts)
  if (!expired || roundTripMs < config.electionTimeout) return undefined
  if (slowFetch?.limit !== 'fetchTimeout')
    return {
      text: `${describeSlowVotes(config, roundTripMs)} So no voter gets its votes in time.`,
      timers: ['election'],
    }
  const start = `A round trip takes ${formatDuration(roundTripMs)}, which is too slow for both the fetch timeout and the election timeout.`
  const timers = ['fetch', 'election']
  if (hasPreVote && elections.length === 0)
    return { text: `${start} The followers give up on the leader, but cannot even win a pre-vote.`, timers }
  return { text: `${start} The followers give up on the leader, and each election fails.`, timers }
}

function shortestRoundTripMs({ trace, world }: Facts): number {
  const pairs = world.voters.flatMap((a, n) => world.voters.slice(n + 1).map((b) => [a, b]))
  return Math.min(...pairs.map(([a, b]) => roundTripAt(world, a, b, trace.until - 1)))
}

export const requestTimeoutIsTooShort: Entry = ({ slowFetch, config, elections, hasPreVote, timeouts }) => {
  if (slowFetch?.limit !== 'requestTimeout') return undefined
  const { roundTripMs } = slowFetch
  const ignoresVotes = roundTripMs >= config.requestTimeout && timeouts.length > 0 && !elections.some(({ won }) => won)
  if (!ignoresVotes) {
    const text = `${describeIdleFetch(config, roundTripMs)} ${describeTooSlowForRequestTimeout(config)}`
    return { text, timers: ['request'] }
  }
  const start = `A round trip takes ${formatDuration(roundTripMs)}, so every response comes after the request timeout of ${formatDuration(config.requestTimeout)} and is ignored.`
  const text =
    hasPreVote && elections.length === 0
      ? `${start} The followers time out, but cannot even win a pre-vote.`
      : `${start} The followers time out, and each of their elections fails.`
  return { text, timers: ['request'] }
}

export const preVoteHidesSlowFetch: Entry = ({ slowFetch, config, elections, gaps, measure, hasPreVote, nameOf }) => {
  if (!slowFetch || !hasPreVote || elections.length > 0 || gaps.length > 0 || measure === 'timeouts') return undefined
  const name = nameOf(slowFetch.timeout.node)
  return {
    text: `${name} times out, because an idle Fetch takes ${formatDuration(config.maxFetchWait + slowFetch.roundTripMs)} and the fetch timeout is ${formatDuration(config.fetchTimeout)}. Its pre-vote does not succeed, so the leader stays.`,
    timers: ['fetch'],
  }
}

/** If the wait at the leader alone fills the fetch timeout, that is the more important fact. */
export const followersTimeOutTogether: Entry = ({ slowFetch, config, elections, timeouts, hasPreVote }) => {
  const first = elections.at(0)
  if (!slowFetch || !hasPreVote || first?.need !== 'unnecessary') return undefined
  if (config.fetchTimeout <= config.maxFetchWait) return undefined
  const isTogether = timeouts.some(({ node, at }) => node !== first.node && first.trigger.at <= at && at < first.at)
  if (!isTogether) return undefined
  return {
    text: `${describeSlowFetch(config, slowFetch.roundTripMs)} The followers time out together, so they grant each other’s pre-votes.`,
    timers: ['fetch'],
  }
}

export const eachTimeoutIsAnElection: Entry = ({ slowFetch, config, hasPreVote, measure }) => {
  if (!slowFetch || hasPreVote || measure !== 'elections') return undefined
  return {
    text: `${describeSlowFetch(config, slowFetch.roundTripMs)} Without pre-vote, a follower starts an election each time that it times out.`,
    timers: ['fetch'],
  }
}

export const fetchTimeoutIsTooShort: Entry = ({ slowFetch, config }) => {
  if (!slowFetch) return undefined
  const { roundTripMs } = slowFetch
  const delay =
    roundTripMs >= config.fetchTimeout ? describeRoundTrip(roundTripMs) : describeIdleFetch(config, roundTripMs)
  return { text: `${delay} ${describeTooSlowForFetchTimeout(config)}`, timers: ['fetch'] }
}
