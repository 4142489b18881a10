// Reads the measures of a quorum's run, and tells whether the run is long enough to show its outcome.
//
// The severity of a reading depends on the rest of the run. For example, an election is a `problem` if the leader was
// healthy, but `ordinary` if the leader was killed.
//
// A gap is a time without a leader that can commit. The quiet time is how long all timers need to react to a change,
// about 3.5 s with the defaults.

import { countReading, type Progress, type Reading, type Readings } from '../../../base/core/measure.ts'
import { NO_EVENT, type Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import type { quorumMeasures } from '../measures.ts'
import type { QuorumWordingId } from '../wordings.ts'
import { type Election, electionsOf, fetchTimeouts, keepsLeader } from './elections.ts'
import { observerRecovery, outageAt, quorumHistory } from './history.ts'
import { busyLoopDuration, quorumMetric } from './metric.ts'
import { healthyTicksOf, isRepeat } from './repeats.ts'
import { endsWithoutLeader, leaderlessTime, listLeaderlessGaps } from './workingLeader.ts'

export function readingsOf(trace: Trace, world: QuorumWorld): Readings<typeof quorumMeasures, QuorumWordingId> {
  const repeats = readRepeats(trace)
  return {
    elections: readElections(trace, world),
    leaderless: readTimeWithoutLeader(trace, world),
    timeouts: readFetchTimeouts(trace, world),
    busyLoop: readBusyLoop(trace),
    margin: readMargin(trace, world),
    ...(repeats && { repeats }),
    observer: readObserverRecovery(trace, world),
  }
}

type QuorumReading = Reading<QuorumWordingId>

function readElections(trace: Trace, world: QuorumWorld): QuorumReading {
  const elections = electionsOf(trace, world)
  const isProblem = hasAvoidableElection(trace, world) && !hasLongOutage(trace, world)
  const events = elections.map(({ event }) => event)
  // The last two arguments are the id of the sentence, and the noun for what is counted.
  return countReading(events, isProblem ? 'problem' : 'ordinary', 'elections', chooseElectionNoun(elections))
}

function chooseElectionNoun(elections: readonly Election[]): string {
  if (elections.length === 0) return 'election'
  if (elections.every(({ need }) => need === 'unnecessary')) return 'unnecessary election'
  if (elections.every(({ won }) => !won)) return 'failed election'
  return 'election'
}

/**
 * Returns whether an election challenges a leader that is healthy, or only paused for a short time. If the leader is
 * gone, an election is the remedy, and only its duration matters.
 */
function hasAvoidableElection(trace: Trace, world: QuorumWorld): boolean {
  const elections = electionsOf(trace, world)
  const hasNewLeader = elections.some(({ won }) => won)
  return elections.some(({ need, isHeard, old: oldLeader, at }) => {
    // No other node hears of the elections of an isolated voter. They count only if the run has no change of the
    // leader, which would matter much more.
    if (need === 'unnecessary') return isHeard || !hasNewLeader
    if (need !== 'paused' || !isHeard || !oldLeader) return false
    const isBackSoon = outageAt(quorumHistory(trace), oldLeader.node, at + computeQuietMs(world)) === undefined
    return isBackSoon
  })
}

/** Returns whether a gap is so long that elections and timeouts are only its symptoms. */
function hasLongOutage(trace: Trace, world: QuorumWorld): boolean {
  const longOutageMs = 2 * computeQuietMs(world)
  return listLeaderlessGaps(trace, world).some(({ from, to }) => to - from > longOutageMs)
}

/**
 * Reads the sum of the gaps. It is `ordinary` if the same leader continues after them, a `failure` if the quorum is
 * left without a leader, and a `problem` otherwise.
 */
function readTimeWithoutLeader(trace: Trace, world: QuorumWorld): QuorumReading {
  const gaps = listLeaderlessGaps(trace, world)
  const value = leaderlessTime(trace, world)
  const lastGap = gaps.at(-1)
  if (!lastGap) return { severity: 'none', wording: 'always a leader', value, event: NO_EVENT }

  const { event } = gaps[0]
  const lastsToEnd = lastGap.to === trace.until
  if (keepsLeader(trace, world))
    return { severity: 'ordinary', outcome: 'leader kept', wording: 'leader unavailable', value, event }

  // A quorum that changes its leader again and again can be between 2 leaders when the run ends. So a short last gap
  // after other gaps does not show that the leader is lost for good.
  const mayBeChance = gaps.length > 1 && lastGap.to - lastGap.from <= computeQuietMs(world)
  const isLost = lastsToEnd && !mayBeChance
  return {
    // The gap would go on in a longer run, so the value is only a lower bound.
    atLeast: lastsToEnd,
    severity: isLost ? 'failure' : 'problem',
    wording: 'no leader',
    // An election draws its timeouts and backoffs at random.
    dependsOnChance: true,
    // This sentence replaces the other one if the gap turns out to outlast all timers.
    endlessWording: isLost ? 'never a leader' : undefined,
    value,
    event,
  }
}

function readFetchTimeouts(trace: Trace, world: QuorumWorld): QuorumReading {
  const events = fetchTimeouts(trace).map(({ event }) => event)
  const hasNewLeader = electionsOf(trace, world).some(({ won }) => won)
  const severity = hasNewLeader || hasLongOutage(trace, world) ? 'ordinary' : 'problem'
  return countReading(events, severity, 'fetch timeouts', 'expired fetch timer')
}

/** Reads how long a Raft thread polls without waiting. */
function readBusyLoop(trace: Trace): QuorumReading {
  const value = busyLoopDuration(trace)
  const event = quorumHistory(trace).busyLoopEvent
  if (value > 0) return { value, event, severity: 'ordinary', wording: 'busy loop' }
  return { value, event, severity: 'none', wording: 'no busy loop' }
}

/**
 * Reads the least time that a fetch timer had left at a reset. That margin is 0 once a fetch timer has expired or the
 * leader is gone. Without any Fetch, there is none.
 */
function readMargin(trace: Trace, world: QuorumWorld): QuorumReading | undefined {
  const metric = quorumMetric(trace, world)
  if (metric.of === 'margin') {
    const wording = leaderlessTime(trace, world) > 0 ? 'margin' : 'stable margin'
    return { value: metric.ms, event: metric.reset.event, severity: 'ordinary', wording }
  }
  // If the main metric is not the margin, it is the time without a leader.
  const hasGap = metric.ms > 0
  const isUsedUp = hasGap || fetchTimeouts(trace).length > 0 || electionsOf(trace, world).length > 0
  return isUsedUp ? { value: 0, event: NO_EVENT, severity: 'none', tone: 'plain', wording: 'no margin' } : undefined
}

/** Counts how often a healthy leader repeats BeginQuorumEpoch. A tick is an expiry of its timer for that request. */
function readRepeats(trace: Trace): QuorumReading | undefined {
  const tickEvents = healthyTicksOf(trace)
  if (tickEvents.length === 0) return undefined
  const repeatEvents = tickEvents.filter((event) => isRepeat(trace, event))
  return countReading(repeatEvents, 'ordinary', 'repeats', 'repeat')
}

/** Reads when an observer first follows a new leader. */
function readObserverRecovery(trace: Trace, world: QuorumWorld): QuorumReading | undefined {
  const recovery = observerRecovery(trace, world.observers)
  if (!recovery) return undefined
  return {
    value: recovery.at,
    event: recovery.event,
    severity: 'ordinary',
    tone: 'setting',
    wording: 'observer follows',
    dependsOnChance: true,
  }
}

/** A quorum that has not settled after this many quiet times is not followed further. */
const MAX_QUIET_TIMES = 8

/**
 * Returns when the run has settled, or else what is still going on. A quorum has settled when it has a working leader,
 * and no node has changed its state or timed out for one quiet time.
 */
export function progressOf(trace: Trace, world: QuorumWorld, faultsEndAt: number): Progress {
  const quietMs = computeQuietMs(world)
  const undisturbedAt = Math.max(faultsEndAt, findLatestLossTime(world))
  const lastChangeAt = quorumHistory(trace).states.reduce((latest, { at }) => Math.max(latest, at), 0)
  const settledAt = Math.max(undisturbedAt, lastChangeAt) + quietMs
  if (!endsWithoutLeader(trace, world) && settledAt <= trace.until) return { settledAt }

  // The run has not settled. `tryUntil` tells the caller up to which length a longer run is worth trying. The trouble
  // repeats by itself if it outlasts the faults by far, or if timeouts pile up until the end.
  const changesLongAfterFaults = lastChangeAt > undisturbedAt + 2 * quietMs
  const changesNearEnd = lastChangeAt > trace.until - quietMs
  const hasManyTimeouts = fetchTimeouts(trace).length > 2 * world.voters.length
  const isRepeating = changesLongAfterFaults || (changesNearEnd && hasManyTimeouts)
  return { ongoing: describeOngoing(trace, world, isRepeating), tryUntil: undisturbedAt + MAX_QUIET_TIMES * quietMs }
}

/** Returns a clause on what still goes on at the end of the run, or undefined if nothing does. */
function describeOngoing(trace: Trace, world: QuorumWorld, isRepeating: boolean): string | undefined {
  const recentSince = trace.until - computeQuietMs(world)
  const hasRecentElection = electionsOf(trace, world).some(({ at, isHeard }) => at > recentSince && isHeard)
  if (endsWithoutLeader(trace, world)) {
    const isLost = readTimeWithoutLeader(trace, world).severity === 'failure'
    return hasRecentElection && !isLost ? 'the elections continue' : 'the quorum has no leader'
  }
  if (!isRepeating) return undefined
  return hasRecentElection ? 'the elections continue' : 'a node keeps timing out'
}

/**
 * Returns by when the faults that lose the nth message on a link have done so, or 0 without such faults. A message is
 * lost only when it is sent, which can be many Fetch cycles after the start of its fault.
 */
function findLatestLossTime({ losses, config, latency }: QuorumWorld): number {
  const fetchCycleMs = config.maxFetchWait + 2 * latency
  const lossTimes = losses.map(({ since, until, nth }) => Math.min(until, since + nth * fetchCycleMs))
  return Math.max(0, ...lossTimes)
}

/** Returns the quiet time. Within it, every timer that a change starts has expired. */
function computeQuietMs({ config, latency, latencies }: QuorumWorld): number {
  const checkQuorumMs = 1.5 * config.fetchTimeout
  const longestElectionTimerMs = 2 * config.electionTimeout
  const longestTimerMs = Math.max(checkQuorumMs, longestElectionTimerMs, config.requestTimeout)
  const slowestRoundTripMs = 2 * Math.max(latency, ...latencies.map((link) => link.latency))
  return longestTimerMs + config.maxFetchWait + slowestRoundTripMs
}
