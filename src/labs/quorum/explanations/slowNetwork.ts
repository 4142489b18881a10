// The entries about timeouts that are too short for a healthy quorum.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { roundTripAt } from '../results/formula.ts'
import { expiredTimerOf } from '../trace/rows.ts'
import type { Entry, Facts } from './facts.ts'
import {
  describeIdleFetch,
  describeRoundTrip,
  describeSlowVotes,
  describeTooSlowForFetchTimeout,
  describeTooSlowForRequestTimeout,
} from './mechanisms.ts'

export const votesAreTooSlow: Entry = (facts) => {
  const { trace, history, config, elections, gaps, slowFetch } = facts
  if (gaps.at(-1)?.to !== trace.until || elections.some(({ won }) => won)) return undefined
  const expired = history.states.find(({ row }) => expiredTimerOf(trace, row) === 'election timer')
  const roundTripMs = shortestRoundTripMs(facts)
  if (!expired || roundTripMs < config.electionTimeout) return undefined
  if (slowFetch?.limit !== 'fetchTimeout')
    return {
      text: `${describeSlowVotes(config, roundTripMs)} So no voter gets its votes in time.`,
      timers: ['election'],
    }
  return {
    text: `A round trip takes ${formatDuration(roundTripMs)}, so the followers give up on the leader at their fetch timeout of ${formatDuration(config.fetchTimeout)}. Votes are too slow for the election timeout too, so nobody wins.`,
    timers: ['fetch', 'election'],
  }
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
    text: `${name} times out, because an idle Fetch takes ${formatDuration(config.maxFetchWait + slowFetch.roundTripMs)} and the fetch timeout is ${formatDuration(config.fetchTimeout)}. But it does not win the pre-vote, so the leader stays.`,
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
    text: `An idle Fetch takes ${formatDuration(config.maxFetchWait + slowFetch.roundTripMs)}, which is too slow for a fetch timeout of ${formatDuration(config.fetchTimeout)}. The followers time out together, so they grant each other’s pre-votes.`,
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
