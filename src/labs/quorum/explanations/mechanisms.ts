// The sentences that several written explanations are made of. Each is a whole sentence.

import { type ComparedKeys, nameTimeout } from '../../../analysis/results/explanations/table.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { FETCH } from '../../../simulation/quorum/input/settingKeys.ts'
import type { QuorumConfig, QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import type { SlowFetch } from './slowFetch.ts'

export const ONLY_VOTER =
  'A single controller is a majority by itself. It does not need followers, so the timeouts do not matter.'

export const OBSERVER_SEARCH =
  'An observer asks random controllers who the leader is. Each time that one does not answer, the observer waits for the whole request timeout.'

export const UPDATE_VOTER_LOOP =
  'The follower cannot send its UpdateRaftVoter request while a Fetch is unanswered. Instead of sleeping, its Raft thread checks again and again.'

/** Returns `fetch timeout of 2 s`, or only `fetch timeout` if the variants differ in it. */
export const nameFetchTimeout = (config: QuorumConfig & ComparedKeys): string =>
  nameTimeout(config, FETCH, 'fetch timeout', config.fetchTimeout)

/** Returns how many voters are a majority. */
export const majorityOf = ({ voters }: QuorumWorld): number => Math.floor(voters.length / 2) + 1

export function describeMissingMajority(world: QuorumWorld, running: number): string {
  const [needed, all] = [majorityOf(world), world.voters.length]
  if (running === 0) return `A leader needs ${needed} of the ${all} controllers, but none of them is running.`
  if (running === 1) return `A leader needs ${needed} of the ${all} controllers, but only one is running.`
  if (running < needed) return `A leader needs ${needed} of the ${all} controllers, but only ${running} are running.`
  return `A leader needs ${needed} of the ${all} controllers, but none can reach that many.`
}

/** Says why a healthy leader takes so long to respond. */
export function describeFetchWait(config: QuorumConfig, { roundTripMs, fetchMs, followsElection }: SlowFetch): string {
  if (fetchMs === roundTripMs) return describeRoundTrip(roundTripMs)
  const [interval, wait] = [formatDuration(config.idleInterval), formatDuration(fetchMs)]
  if (followsElection)
    return `A new leader writes its first periodic record only after ${interval}, so a follower waits ${wait} for a Fetch response.`
  if (fetchMs < config.maxFetchWait + roundTripMs)
    return `The leader holds a Fetch until its next record, which it writes every ${interval}. So a follower waits ${wait} for a response.`
  return `When the leader has no new records, it waits ${formatDuration(config.maxFetchWait)} before it answers a Fetch. The network adds ${formatDuration(roundTripMs)}.`
}

export const describeTooSlowForFetchTimeout = (config: QuorumConfig): string =>
  `A follower with a ${nameFetchTimeout(config)} gives up before the response arrives.`

export const describeTooSlowForRequestTimeout = ({ requestTimeout }: QuorumConfig): string =>
  `A follower with a request timeout of ${formatDuration(requestTimeout)} can give up before such a late response arrives.`

export function describeSlowFetch(config: QuorumConfig, { roundTripMs, fetchMs, followsElection }: SlowFetch): string {
  const [wait, limit] = [formatDuration(fetchMs), nameFetchTimeout(config)]
  if (fetchMs === roundTripMs) return `A Fetch needs a round trip of ${wait}, but it must take less than the ${limit}.`
  if (followsElection)
    return `After an election, a Fetch takes ${wait} until the new leader’s first periodic record, but it must take less than the ${limit}.`
  if (fetchMs < config.maxFetchWait + roundTripMs)
    return `A Fetch waits ${wait} for the leader’s next periodic record, but it must take less than the ${limit}.`
  return `A Fetch without new records takes ${wait}, but it must take less than the ${limit}.`
}

export const describeRoundTrip = (roundTripMs: number): string =>
  `A round trip between a follower and the leader takes ${formatDuration(roundTripMs)}.`

export const describeMissingResponse = (name: string, config: QuorumConfig): string =>
  `${capitalize(name)} does not get a Fetch response within its ${nameFetchTimeout(config)}.`

export const describeLateRetry = (name: string, config: QuorumConfig): string =>
  `A message is lost. ${capitalize(name)} would repeat its Fetch after the request timeout of ${formatDuration(config.requestTimeout)}, but its ${nameFetchTimeout(config)} expires first.`

export const describeSlowRetry = (name: string, config: QuorumConfig): string =>
  `${capitalize(name)} gives up on an unanswered Fetch after the request timeout of ${formatDuration(config.requestTimeout)}. Its ${nameFetchTimeout(config)} expires before a retry on a new connection succeeds.`

export const describeSecondTimeout = (name: string, config: QuorumConfig): string =>
  `An unanswered Fetch can block its connection for two request timeouts of ${formatDuration(config.requestTimeout)}. That happens to ${name}, so its ${nameFetchTimeout(config)} expires.`

export const describeIsolatedElections = (name: string): string =>
  `While ${name} is cut off, it starts elections without asking the others first (no pre-vote). Each one raises its epoch (the election number).`

export const HIGHER_EPOCH = 'The leader steps down as soon as it sees the higher number.'

export const describeUnknownLeader = (name: string): string =>
  `${capitalize(name)} does not learn of a leader before its election timeout expires.`
