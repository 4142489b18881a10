// Lists the changes that an operator can make to a quorum. The analysis tries each remedy in runs, and offers it only if
// it helps.
//
// For example, a longer fetch timeout `avoids` the elections after a short pause of the leader. A shorter one `reduces`
// the time without a leader after a crash. Both fields list ids of measures.

import {
  adjustable,
  atMost,
  MARGIN,
  only,
  type Present,
  type Remedy,
  ROUND_TIMES,
} from '../../analysis/results/remedy.ts'
import { DEFAULT_EXTRA_LATENCY, type Fault } from '../../base/scenario/faults.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { ELECTION, FETCH, REQUEST } from '../../simulation/quorum/input/settingKeys.ts'
import { findFetchBoundMs, leastTimeoutsFor, timeoutAdviceFor } from './scenario/advice.ts'
import { DEFAULT_REQUEST_TIMEOUT_MS } from './scenario/linkSpeed.ts'
import { faultsByNode } from './scenario/zones.ts'

const TIMEOUT_MEASURES = ['elections', 'timeouts']
const OUTAGE_MEASURES = ['leaderless']

const DEFAULT_FETCH_TIMEOUT_MS = 2000
const DEFAULT_ELECTION_TIMEOUT_MS = 1000
const MIN_FETCH_TIMEOUT_MS = 1500
const MAX_FETCH_TIMEOUT_MS = 10_000
const MAX_ELECTION_TIMEOUT_MS = 3000

/** Returns the remedies in the order in which they are tried. `currentValue` returns the value of a setting in ms. */
export function remedies(scenario: Scenario, currentValue: Present): Remedy[] {
  // A fault is `on` unless the user has switched it off.
  const faults = faultsByNode(scenario.world).filter(({ on }) => on)
  // Votes are slow if a check of the election timeout against the latencies fails. 0 is the index of the variant.
  const isVoteSlow = timeoutAdviceFor(scenario, 0).some(({ key, holds }) => key === ELECTION && !holds)
  const requestTimeoutMs = Math.max(
    currentValue(REQUEST),
    DEFAULT_REQUEST_TIMEOUT_MS,
    findLeastRequestTimeoutMs(scenario),
  )
  const [shorterFetchTimeout, longerFetchTimeout] = adjustFetchTimeout(scenario, currentValue, isVoteSlow)
  // These are the longer fetch timeouts again, each together with the request timeout from above.
  const bothTimeoutsLonger = longerFetchTimeout.options.map((values) => ({ ...values, [REQUEST]: requestTimeoutMs }))

  // Kafka 4.0 has pre-vote (KIP-996), which helps with a cut link or a pause of any length. Otherwise it comes last.
  const suitsPreVote = faults.some(({ kind }) => kind === 'cut link' || kind === 'pause' || kind === 'slow link')
  return [
    { options: suitsPreVote ? [{ kafka: '4.0' }] : [], avoids: ['elections'], isDesign: true },
    { options: [{ [REQUEST]: requestTimeoutMs }], avoids: TIMEOUT_MEASURES, reduces: OUTAGE_MEASURES },
    longerFetchTimeout,
    { options: bothTimeoutsLonger, range: [], avoids: TIMEOUT_MEASURES, isLastResort: true },
    { options: [{ kafka: '4.0' }], avoids: ['elections'], isLastResort: true, isDesign: true },
    shorterFetchTimeout,
    ...adjustElectionTimeout(currentValue, isVoteSlow),
  ]
}

/** Returns the remedy with a shorter fetch timeout, and the one with a longer one. */
function adjustFetchTimeout(scenario: Scenario, currentValue: Present, isVoteSlow: boolean): Remedy[] {
  const faults = faultsByNode(scenario.world).filter(({ on }) => on)
  const currentMs = currentValue(FETCH)
  const isLeaderGone = faults.some(({ kind, until }) => kind === 'stop' || until === undefined)
  const isFarAboveDefault = currentMs > MARGIN * DEFAULT_FETCH_TIMEOUT_MS
  const shorterMs = isFarAboveDefault ? DEFAULT_FETCH_TIMEOUT_MS : MIN_FETCH_TIMEOUT_MS
  // A shorter fetch timeout comes with an election timeout of at most the default, unless the votes need more time.
  const electionTimeout = isVoteSlow ? {} : atMost(currentValue, ELECTION, DEFAULT_ELECTION_TIMEOUT_MS)
  const boundMs = findFetchBoundMs(scenario, 0)
  const mayKeepTimeout = currentMs >= DEFAULT_FETCH_TIMEOUT_MS && faults.some(({ kind }) => kind === 'pause')

  return adjustable(currentValue, FETCH, {
    safe: [MIN_FETCH_TIMEOUT_MS, Math.max(MAX_FETCH_TIMEOUT_MS, currentMs)],
    // The values to choose from are the round times that are long enough for each Fetch of a healthy follower.
    steps: ROUND_TIMES.filter((ms) => ms > boundMs),
    // `needs` returns the other settings that must change along with a value.
    needs: (ms) => (ms < currentMs ? electionTimeout : {}),
    lower: {
      usual: isLeaderGone ? only(shorterMs) : false,
      reduces: OUTAGE_MEASURES,
    },
    higher: {
      usual: [DEFAULT_FETCH_TIMEOUT_MS, MAX_FETCH_TIMEOUT_MS],
      avoids: TIMEOUT_MEASURES,
      // A fault can make one election necessary. A timeout that no healthy Fetch meets must still be raised.
      reduces: currentMs <= boundMs ? [...OUTAGE_MEASURES, ...TIMEOUT_MEASURES] : [],
      noteFor: () =>
        mayKeepTimeout
          ? 'If such a pause is rare, an election is the normal response, and the timeout can stay.'
          : undefined,
    },
  })
}

/** Returns the remedies for the election timeout. It is usually raised if it is too short for a vote, and else lowered. */
function adjustElectionTimeout(currentValue: Present, isVoteSlow: boolean): Remedy[] {
  const safe = [DEFAULT_ELECTION_TIMEOUT_MS, MAX_ELECTION_TIMEOUT_MS] as const
  return adjustable(currentValue, ELECTION, {
    safe,
    lower: { usual: isVoteSlow ? false : only(DEFAULT_ELECTION_TIMEOUT_MS), reduces: OUTAGE_MEASURES },
    higher: { usual: isVoteSlow ? safe : false, reduces: OUTAGE_MEASURES },
  })
}

/** Returns the request timeout that outlasts a held Fetch, also while a link is slow, or 0 without followers. */
function findLeastRequestTimeoutMs(scenario: Scenario): number {
  const healthyMs = leastTimeoutsFor(scenario, 0)?.requestTimeout ?? 0
  const slowLinks = scenario.world.faults.filter(({ on, kind }) => on && kind === 'slow link')
  if (healthyMs === 0 || slowLinks.length === 0) return healthyMs
  const slowestMs = healthyMs + Math.max(...slowLinks.map(({ at }) => sumExtraRoundTripMs(slowLinks, at)))
  return ROUND_TIMES.find((ms) => ms >= MARGIN * slowestMs) ?? healthyMs
}

/** Returns what slow links add at an instant. Faults that overlap add up, and can delay both request and response. */
function sumExtraRoundTripMs(slowLinks: readonly Fault[], instant: number): number {
  let extraMs = 0
  for (const { at, until = Infinity, slower = DEFAULT_EXTRA_LATENCY } of slowLinks) {
    if (at <= instant && instant < until) extraMs += 2 * slower
  }
  return extraMs
}
