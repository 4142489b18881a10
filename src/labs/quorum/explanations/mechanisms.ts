// The sentences that the written explanations share with the statements of a tested cause. Each is a whole sentence.

import { formatDuration } from '../../../base/core/text/duration.ts'
import type { QuorumConfig, QuorumWorld } from '../../../simulation/quorum/input/world.ts'

export const ONLY_VOTER = 'A single voter is a majority by itself, so it needs no followers and no timeout applies.'

export const OBSERVER_SEARCH =
  'An observer asks random voters for the leader, and waits for a whole request timeout on each that does not answer.'

export const UPDATE_VOTER_LOOP =
  'UpdateRaftVoter is due, but cannot be sent while a Fetch is in flight, so the Raft thread keeps polling without a wait.'

/** Returns how many voters are a majority. */
export const majorityOf = ({ voters }: QuorumWorld): number => Math.floor(voters.length / 2) + 1

export function describeMissingMajority(world: QuorumWorld, running: number): string {
  const [needed, all] = [majorityOf(world), world.voters.length]
  if (running === 0) return `A leader needs ${needed} of the ${all} voters, but none is running.`
  if (running === 1) return `A leader needs ${needed} of the ${all} voters, but only one is running.`
  if (running < needed) return `A leader needs ${needed} of the ${all} voters, but only ${running} are running.`
  return `A leader needs ${needed} of the ${all} voters, but no voter can reach that many.`
}

export const describeIdleFetch = ({ maxFetchWait }: QuorumConfig, roundTripMs: number): string =>
  `Without new records, the leader holds a Fetch for ${formatDuration(maxFetchWait)}, and the network adds ${formatDuration(roundTripMs)}.`

export const describeTooSlowForFetchTimeout = ({ fetchTimeout }: QuorumConfig): string =>
  `The fetch timeout of ${formatDuration(fetchTimeout)} expires first.`

export const describeTooSlowForRequestTimeout = ({ requestTimeout }: QuorumConfig): string =>
  `A follower with a request timeout of ${formatDuration(requestTimeout)} ignores such a late response.`

export const describeSlowFetch = ({ maxFetchWait, fetchTimeout }: QuorumConfig, roundTripMs: number): string =>
  `An idle Fetch takes ${formatDuration(maxFetchWait + roundTripMs)}, which is too slow for a fetch timeout of ${formatDuration(fetchTimeout)}.`

export const describeRoundTrip = (roundTripMs: number): string =>
  `A round trip between a follower and the leader takes ${formatDuration(roundTripMs)}.`

export const describeSlowVotes = ({ electionTimeout }: QuorumConfig, roundTripMs: number): string =>
  `A vote needs a round trip of ${formatDuration(roundTripMs)}, which is too slow for an election timeout of ${formatDuration(electionTimeout)}.`

export const describeMissingResponse = (name: string, { fetchTimeout }: QuorumConfig): string =>
  `${name} does not get a Fetch response within its fetch timeout of ${formatDuration(fetchTimeout)}.`

export const describeLateRetry = (name: string, { requestTimeout, fetchTimeout }: QuorumConfig): string =>
  `${name} would repeat its Fetch after the request timeout of ${formatDuration(requestTimeout)}, but its fetch timeout of ${formatDuration(fetchTimeout)} expires first.`

export const describeIsolatedElections = (name: string): string =>
  `Without pre-vote, ${name} starts elections while it is cut off, and each one raises its epoch.`

export const HIGHER_EPOCH = 'The leader steps down as soon as it learns of the higher epoch.'

export const describeUnknownLeader = (name: string): string =>
  `${name} does not learn of a leader before its election timeout expires.`
