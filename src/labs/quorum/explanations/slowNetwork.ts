// Explains a run in which nothing is broken, but a timeout is too short for the network. For example: "Without new
// records, the leader holds a Fetch for 500 ms, and the network adds 200 ms. The fetch timeout of 600 ms expires first."
//
// Each exported function is an entry of table.ts. It gets the facts of a run, and returns undefined if it does not fit.
// The first entry that fits is shown, and the picture gets a lane for each of its `timers`.
//
// A slow Fetch is one that takes too long although nothing is broken (slowFetch.ts).

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { withConclusion } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { ELECTION, FETCH, REQUEST } from '../../../simulation/quorum/input/settingKeys.ts'
import type { QuorumConfig } from '../../../simulation/quorum/input/world.ts'
import { roundTripAt } from '../results/latencies.ts'
import { findExpiredStateTimer } from '../trace/queries.ts'
import type { Entry, Facts } from './facts.ts'
import { leaderMissesFetches } from './majority.ts'
import {
  describeFetchWait,
  describeRoundTrip,
  describeSlowFetch,
  describeTooSlowForFetchTimeout,
  describeTooSlowForRequestTimeout,
  nameFetchTimeout,
} from './mechanisms.ts'

const NETWORK = ['latency', 'zoneLatency']

const aboutFetchTimeout = { timers: ['fetch'], suspects: [FETCH, ...NETWORK] }

/**
 * Fits if nobody wins an election, and every round trip takes at least the election timeout. Each attempt lasts from one to
 * two such timeouts (QuorumState.randomElectionTimeoutMs), so below two, a later attempt can still win.
 */
export const votesAreTooSlow: Entry = (facts) => {
  const { trace, history, config, elections, gaps, slowFetch, hasPreVote } = facts
  const endsWithoutLeader = gaps.at(-1)?.to === trace.until
  if (!endsWithoutLeader || elections.some(({ won }) => won)) return undefined
  const hasElectionTimeout = history.states.some(
    ({ event }) => findExpiredStateTimer(trace, event) === 'election timer',
  )
  const roundTripMs = findShortestRoundTripMs(facts)
  if (!hasElectionTimeout || roundTripMs < config.electionTimeout) return undefined

  const isAlwaysTooSlow = roundTripMs >= 2 * config.electionTimeout
  const roundTrip = formatDuration(roundTripMs)

  // Mention the fetch timeout only if it is too short as well.
  if (slowFetch?.limit !== 'fetchTimeout') {
    const [shortest, longest] = [formatDuration(config.electionTimeout), formatDuration(2 * config.electionTimeout)]
    const text = isAlwaysTooSlow
      ? `A vote needs a round trip of ${roundTrip}, which is too slow for an election timeout of ${shortest}. So the votes always arrive too late.`
      : `A vote needs a round trip of ${roundTrip}, but each election timeout is a random time from ${shortest} to ${longest}. So the votes can arrive too late.`
    return { text, timers: ['election'], suspects: [ELECTION, ...NETWORK] }
  }
  const cause = isAlwaysTooSlow
    ? `A round trip takes ${roundTrip}, which is too slow for both the fetch timeout and the election timeout.`
    : `A round trip takes ${roundTrip}, which is too slow for the fetch timeout, and sometimes for the election timeout too.`
  const tested = { timers: ['fetch', 'election'], suspects: [FETCH, ELECTION, ...NETWORK] }
  if (hasPreVote && elections.length === 0)
    return {
      text: `${cause} The followers give up on the leader, but cannot get a majority to agree to an election (pre-vote).`,
      ...tested,
    }
  return { text: `${cause} The followers give up on the leader, and each election fails.`, ...tested }
}

/** Returns the round trip of the fastest pair of voters, at the end of the run. */
function findShortestRoundTripMs({ trace, world }: Facts): number {
  let shortestMs = Infinity
  for (const [index, voter] of world.voters.entries()) {
    for (const otherVoter of world.voters.slice(index + 1)) {
      shortestMs = Math.min(shortestMs, roundTripAt(world, voter, otherVoter, trace.until - 1))
    }
  }
  return shortestMs
}

/** Fits if the response to a slow Fetch comes after the request timeout. */
export const requestTimeoutIsTooShort: Entry = (facts) => {
  const { slowFetch, config, elections, hasPreVote, timeouts } = facts
  if (slowFetch?.limit !== 'requestTimeout') return undefined
  const { roundTripMs } = slowFetch
  const tested = { timers: ['request'], suspects: [REQUEST, ...NETWORK] }
  const isEveryResponseLate = roundTripMs >= config.requestTimeout
  const timesOutInVain = timeouts.length > 0 && !elections.some(({ won }) => won)
  if (!isEveryResponseLate || !timesOutInVain)
    return withEffect(facts, {
      text: `${describeFetchWait(config, slowFetch)} ${describeTooSlowForRequestTimeout(config)}`,
      ...tested,
    })

  const cause = `A round trip takes ${formatDuration(roundTripMs)}, so every response comes after the request timeout of ${formatDuration(config.requestTimeout)} and is ignored.`
  if (hasPreVote && elections.length === 0)
    return {
      text: `${cause} The followers time out, but cannot get a majority to agree to an election (pre-vote).`,
      ...tested,
    }
  return { text: `${cause} The followers time out, and each of their elections fails.`, ...tested }
}

/** Fits if a follower times out, but pre-vote keeps that from disturbing the leader. */
export const preVoteHidesSlowFetch: Entry = ({ slowFetch, config, elections, gaps, measure, hasPreVote, nameOf }) => {
  if (!slowFetch || !hasPreVote || measure === 'timeouts') return undefined
  const isLeaderUndisturbed = elections.length === 0 && gaps.length === 0
  if (!isLeaderUndisturbed) return undefined
  const name = nameOf(slowFetch.timeout.node)
  return {
    text: `${describeSlowFetch(config, slowFetch)} So ${name} asks for an election (pre-vote). Too few controllers agree, and the leader stays.`,
    ...aboutFetchTimeout,
  }
}

/** Fits if a follower wins its pre-vote against a healthy leader, because another follower has timed out meanwhile. */
export const followersTimeOutTogether: Entry = ({ slowFetch, config, elections, timeouts, hasPreVote }) => {
  const election = elections.at(0)
  if (!slowFetch || !hasPreVote || election?.need !== 'unnecessary') return undefined
  // If the wait at the leader alone fills the fetch timeout, that is the more important fact.
  if (expiresOnAnyNetwork(config)) return undefined
  // The pre-vote lasts from the timeout that triggers the election until the node becomes a candidate.
  const isDuringPreVote = (at: number): boolean => election.trigger.at <= at && at < election.at
  const doesOtherTimeOut = timeouts.some(({ node, at }) => node !== election.node && isDuringPreVote(at))
  if (!doesOtherTimeOut) return undefined
  return {
    text: `${describeSlowFetch(config, slowFetch)} The followers time out together, so they agree to each other’s requests for an election (pre-vote).`,
    ...aboutFetchTimeout,
  }
}

/** Fits if the user looks at the number of elections, in a release without pre-vote. */
export const eachTimeoutIsAnElection: Entry = ({ slowFetch, config, hasPreVote, measure }) => {
  if (!slowFetch || hasPreVote || measure !== 'elections') return undefined
  return {
    text: `${describeSlowFetch(config, slowFetch)} At each timeout, a follower starts an election without asking the others first (no pre-vote).`,
    ...aboutFetchTimeout,
  }
}

/** Fits any other run with a slow Fetch. */
export const fetchTimeoutIsTooShort: Entry = (facts) => {
  const { slowFetch, config } = facts
  if (!slowFetch) return undefined
  const { roundTripMs } = slowFetch
  const isNetworkAloneTooSlow = roundTripMs >= config.fetchTimeout
  if (!isNetworkAloneTooSlow && expiresOnAnyNetwork(config))
    return withEffect(facts, { text: describeLongPollAlone(facts, roundTripMs), ...aboutFetchTimeout })
  const delay = isNetworkAloneTooSlow ? describeRoundTrip(roundTripMs) : describeFetchWait(config, slowFetch)
  return withEffect(facts, { text: `${delay} ${describeTooSlowForFetchTimeout(config)}`, ...aboutFetchTimeout })
}

/** Returns whether the leader of an idle log holds a Fetch for the whole fetch timeout. */
const expiresOnAnyNetwork = ({ idleInterval, maxFetchWait, fetchTimeout }: QuorumConfig): boolean =>
  idleInterval === 0 && fetchTimeout <= maxFetchWait

/** Says what a late response means for the explained measure, if that is not obvious. */
function withEffect(facts: Facts, explanation: WrittenExplanation): WrittenExplanation | undefined {
  const { measure, elections, gaps } = facts
  const ofResignation = elections.at(0)?.need === 'check-quorum' && measure !== 'timeouts' && leaderMissesFetches(facts)
  if (ofResignation) {
    const timers = [...(explanation.timers ?? []), ...(ofResignation.timers ?? [])]
    return { ...explanation, text: `${explanation.text} ${ofResignation.text}`, timers }
  }
  if (measure === 'leaderless' && gaps.length > 0 && elections.length > 0)
    return withConclusion(explanation, 'The quorum has no leader during the elections that follow.')
  const leaderStays = gaps.length === 0 && elections.length === 0
  if (leaderStays && measure !== 'timeouts')
    return withConclusion(explanation, 'In this run, that does not lead to an election.')
  return explanation
}

/** Below this round trip, in ms, a reader may wonder why a better network has more elections. */
const FAST_ROUND_TRIP_MS = 50

function describeLongPollAlone({ config, measure, world }: Facts, roundTripMs: number): string {
  const text = `When the leader has no new records, it waits ${formatDuration(config.maxFetchWait)} before it answers a Fetch. So a ${nameFetchTimeout(config)} expires on any network.`
  const hasFault = world.cuts.length + world.events.length > 0
  const isFast = measure === 'elections' && !hasFault && roundTripMs < FAST_ROUND_TRIP_MS
  return isFast ? `${text} A fast network only makes each election shorter.` : text
}
