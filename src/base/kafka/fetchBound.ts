// The bound below which a healthy KRaft quorum holds elections (KIP-1236). Times are in ms.
//
// A follower gives up on its leader if it gets no Fetch response within its fetch timeout
// (FollowerState.hasFetchTimeoutExpired). A leader holds a Fetch for up to 500 ms while it has nothing new
// (KafkaRaftClient.MAX_FETCH_WAIT_MS), so on an idle log the responses are 500 ms and a round trip apart. But an active
// controller writes an empty record every 500 ms (metadata.max.idle.interval.ms), which ends that wait. Since Kafka 4.1,
// so does the commit of that record, one round trip later. With a round trip of 200 ms, the longest wait is:
//
//                 idle log    steady    after an election
//   up to 4.0       700        500           700
//   since 4.1       700        300           525
//
// The wait after an election is longer, because a controller starts its interval only when it becomes active, and its
// first record then lingers for 25 ms. The fetch timeout and the request timeout must both be above the bound.

import { releaseById } from './releases.ts'
import { FETCH_WAIT_MAX } from './settings/settings.ts'
import { compareVersions } from './versions.ts'

export const IDLE_INTERVAL_KEY = 'metadata.max.idle.interval.ms'

/** What decides how long a leader has nothing new for its followers. */
export type LeaderRhythm = {
  /** metadata.max.idle.interval.ms. With 0, the log is idle. */
  readonly idleInterval: number
  /** controller.quorum.append.linger.ms. */
  readonly appendLinger: number
  /** Whether a new high watermark ends a held Fetch too. */
  readonly answersOnCommit: boolean
}

/** The longest time between two Fetch responses to a follower. The one after an election is never the shorter. */
export type FetchBound = { readonly steadyMs: number; readonly afterElectionMs: number }

/**
 * Returns the bound for a follower with this round trip to its leader. `commitMs` is the round trip of the follower that
 * completes a majority. If the two differ, the follower's waits can be shorter than the bound.
 */
export function fetchBoundOf(rhythm: LeaderRhythm, roundTripMs: number, commitMs = roundTripMs): FetchBound {
  const { idleInterval, appendLinger, answersOnCommit } = rhythm
  const idleMs = FETCH_WAIT_MAX + roundTripMs
  if (idleInterval === 0) return { steadyMs: idleMs, afterElectionMs: idleMs }

  const waitFor = (newsMs: number): number => Math.max(roundTripMs, Math.min(newsMs, idleMs))
  const firstRecordMs = idleInterval + appendLinger
  // Before Kafka 4.1, the Fetch that makes the controller active is held, so the follower's wait began a round trip earlier.
  const afterElectionMs = waitFor(answersOnCommit ? firstRecordMs : firstRecordMs + roundTripMs)
  return { steadyMs: waitFor(computeQuietMs(rhythm, commitMs)), afterElectionMs }
}

/** Returns how long an active controller with a periodic record has nothing new. It is negative if it always has. */
export function computeQuietMs(
  { idleInterval, appendLinger, answersOnCommit }: LeaderRhythm,
  commitMs: number,
): number {
  // Records that are written while the first one lingers are appended together with it.
  const appendPeriodMs = idleInterval * (Math.floor(appendLinger / idleInterval) + 1)
  return answersOnCommit ? appendPeriodMs - commitMs : appendPeriodMs
}

/** Returns whether a new high watermark ends a held Fetch in this release (KafkaRaftClient.onUpdateLeaderHighWatermark). */
export const answersOnCommitIn = (kafka: string): boolean =>
  compareVersions(releaseById(kafka)?.settingsRelease ?? kafka, '4.1') >= 0
