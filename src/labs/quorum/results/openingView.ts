// Chooses what the timeline of a quorum shows first: the most important event, and the time range that explains it.
//
// For example, if a follower times out and replaces a healthy leader, the event is that timeout. The range runs from the
// last reset of its fetch timer to the new leader. If nothing goes wrong, the view shows the fetch timer that came
// closest to expiring. A gap is a time without a leader that can commit.

import {
  armedByOf,
  type EventIndex,
  hasRule,
  kindOf,
  NO_EVENT,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import type { InitialView } from '../../../base/runs/labEngine.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { BACKED_OFF } from '../../../simulation/quorum/trace/rules.ts'
import { busyLoopOf } from '../events/busyLoop.ts'
import { delayedFetchOf } from './delayedFetch.ts'
import { type Election, electionsOf, fetchTimeouts, unreplacedResignation } from './elections.ts'
import { observerRecovery, quorumHistory } from './history.ts'
import { quorumMetric } from './metric.ts'
import { listLeaderlessGaps } from './workingLeader.ts'

/** An event and the range around it, in ms. Of several variants, the one with the highest rank decides the view. */
type Highlight = { readonly rank: number; readonly event: EventIndex; readonly from: number; readonly to: number }

const RANK_LEADER_LOST = 4
const RANK_FETCH_TIMEOUT = 3
const RANK_BUSY_LOOP = 2
const RANK_DELAYED_FETCH = 1
const RANK_MARGIN = 0

/** Each side of the range is padded by this fraction of its length, and by at least this many one-way latencies. */
const PADDING_FRACTION = 0.15
const MIN_PADDING_LATENCIES = 3

/** Returns the first view of a run. Its `event` is the most important one of the run. */
export function openingViewOf(trace: Trace, world: QuorumWorld): InitialView & { readonly event: EventIndex } {
  const { rank, event, from, to } = chooseHighlight(trace, world)
  const paddingMs = Math.max(Math.round((to - from) * PADDING_FRACTION), MIN_PADDING_LATENCIES * world.latency)
  return {
    rank,
    event,
    at: timeOf(trace, event),
    from: Math.max(from - paddingMs, 0),
    to: Math.min(to + paddingMs, trace.until),
  }
}

/** Returns the most important thing that happens. The last resort is the whole run, with its first event. */
function chooseHighlight(trace: Trace, world: QuorumWorld): Highlight {
  // An unnecessary election matters only if one of its Vote requests has reached another node.
  const { voted: epochsWithVote } = quorumHistory(trace)
  const election = electionsOf(trace, world).find(
    ({ need, epoch }) => need === 'unnecessary' && epochsWithVote.has(epoch),
  )
  if (election) return highlightUnnecessaryElection(trace, world, election)

  // The main metric is the margin only if nothing has timed out, and the run ends with a leader.
  const metric = quorumMetric(trace, world)
  if (metric.of === 'margin')
    return highlightBusyLoop(trace) ?? highlightDelayedFetch(trace, world) ?? highlightMargin(trace, metric.reset.event)

  return (
    highlightLostLeader(trace, world) ??
    highlightFetchTimeout(trace, world) ??
    buildLeaderLostHighlight(0, 0, trace.until)
  )
}

function buildLeaderLostHighlight(event: EventIndex, from: number, to: number): Highlight {
  return { rank: RANK_LEADER_LOST, event, from, to }
}

/** Shows an election from the start of the timer that triggered it until the quorum has a leader again. */
function highlightUnnecessaryElection(trace: Trace, world: QuorumWorld, election: Election): Highlight {
  const { trigger, won: winner, old: oldLeader } = election
  const timerStartedAt = findTimerStart(trace, trigger.event)
  if (winner) {
    const retry = findRetryOfNextElection(election, electionsOf(trace, world))
    if (!retry) return buildLeaderLostHighlight(trigger.event, timerStartedAt, winner.at)
    // The next election has failed too, and the view points at that failure. If the retry follows a backoff, the
    // failure is the event that has started the backoff. Otherwise it is the start of the retry itself.
    const failureEvent = hasRule(trace, retry.event, BACKED_OFF) ? armedByOf(trace, retry.event) : retry.event
    return buildLeaderLostHighlight(failureEvent, timerStartedAt, findEndOfGap(trace, world, retry.at))
  }

  // If the leader stepped down for an epoch that no node won, the gap matters more than what led to it.
  const gap = listLeaderlessGaps(trace, world).find(({ from }) => from === oldLeader?.to)
  if (gap) return buildLeaderLostHighlight(trigger.event, trigger.at, gap.to)
  return buildLeaderLostHighlight(trigger.event, timerStartedAt, findEndOfGap(trace, world, election.at))
}

/** If the next election reaches another node but fails, returns the election that follows it. */
function findRetryOfNextElection(election: Election, elections: readonly Election[]): Election | undefined {
  const [next, retry] = elections.slice(elections.indexOf(election) + 1)
  return next?.isHeard && !next.won ? retry : undefined
}

/** Shows an observer that finds a new leader, or else a leader that is never replaced, or else the first gap. */
function highlightLostLeader(trace: Trace, world: QuorumWorld): Highlight | undefined {
  // A gap with which the run begins does not count.
  const gap = listLeaderlessGaps(trace, world).find(({ event }) => event !== NO_EVENT && timeOf(trace, event) > 0)
  // This is the moment at which an observer first follows a new leader.
  const recovery = observerRecovery(trace, world.observers)
  if (gap && recovery && gap.from <= recovery.at) return buildLeaderLostHighlight(recovery.event, gap.from, recovery.at)

  const resignation = unreplacedResignation(trace, world)
  if (resignation)
    return buildLeaderLostHighlight(resignation.event, findTimerStart(trace, resignation.event), trace.until)
  if (!gap) return undefined

  // After a resignation on request, the successor's chain of causes holds the messages of the handover.
  const handover = electionsOf(trace, world).find(({ need, won }) => need === 'resigned' && won?.at === gap.to)
  return buildLeaderLostHighlight(handover?.won?.event ?? gap.event, gap.from, gap.to)
}

/** Shows the first fetch timeout, and the state that it leads to. */
function highlightFetchTimeout(trace: Trace, world: QuorumWorld): Highlight | undefined {
  const timeout = fetchTimeouts(trace).at(0)
  if (!timeout) return undefined
  const hasGap = listLeaderlessGaps(trace, world).length > 0
  return {
    rank: hasGap ? RANK_LEADER_LOST : RANK_FETCH_TIMEOUT,
    event: timeout.event,
    from: findTimerStart(trace, timeout.event),
    to: findEndOfGap(trace, world, timeout.to),
  }
}

/** Shows the first time that a Raft thread polls without waiting, from the request that is in flight during it. */
function highlightBusyLoop(trace: Trace): Highlight | undefined {
  const event = quorumHistory(trace).busyLoopEvent
  if (event === NO_EVENT) return undefined
  const loop = busyLoopOf(trace, event)
  const requestEvent = loop?.inFlight ?? NO_EVENT
  const from = timeOf(trace, requestEvent === NO_EVENT ? event : requestEvent)
  return { rank: RANK_BUSY_LOOP, event, from, to: loop?.until ?? trace.until }
}

/** Shows a Fetch that UpdateRaftVoter delays, but only if the leader therefore sends an unnecessary BeginQuorumEpoch. */
function highlightDelayedFetch(trace: Trace, world: QuorumWorld): Highlight | undefined {
  const { update: updateEvent, next: fetchEvent, tick: beginEpochEvent } = delayedFetchOf(trace, world)
  if (beginEpochEvent === NO_EVENT) return undefined
  const from = timeOf(trace, updateEvent)
  return { rank: RANK_DELAYED_FETCH, event: fetchEvent, from, to: timeOf(trace, fetchEvent) }
}

/** Shows the reset of a fetch timer that had the least time left, from the previous reset on. */
function highlightMargin(trace: Trace, resetEvent: EventIndex): Highlight {
  const from = findPreviousResetTime(trace, resetEvent)
  return { rank: RANK_MARGIN, event: resetEvent, from, to: timeOf(trace, resetEvent) }
}

/** Returns when the same node set its fetch timer before, or 0 if it never did. */
function findPreviousResetTime(trace: Trace, resetEvent: EventIndex): number {
  const subject = subjectOf(trace, resetEvent)
  for (let event = resetEvent - 1; event >= 0; event--) {
    if (kindOf(trace, event) === kind.FETCH_TIMER && subjectOf(trace, event) === subject) return timeOf(trace, event)
  }
  return 0
}

/** Returns the end of the gap that contains an instant, or the instant itself if the quorum has a working leader then. */
function findEndOfGap(trace: Trace, world: QuorumWorld, at: number): number {
  const gap = listLeaderlessGaps(trace, world).find(({ from, to }) => from <= at && at < to)
  return gap?.to ?? at
}

/** Returns when the timer was set that triggered an event, or the time of the event itself if no timer did. */
function findTimerStart(trace: Trace, event: EventIndex): number {
  const startEvent = armedByOf(trace, event)
  return timeOf(trace, startEvent === NO_EVENT ? event : startEvent)
}
