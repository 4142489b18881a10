// Finds how long a leader that can be reached again still waits for a majority to fetch from it.
//
// A follower whose Fetch was lost sends no other until TCP has delivered it or a timeout expires.
// For example, the leader's links work again at
// 3 s, but its followers stay silent until they replace it at 4 s. The leader cannot commit anything in that second.
// A new leader waits too, if it has its own connections after a long cut, but its followers do not have theirs yet.

import { lengthOf, type Range } from '../../../base/core/range.ts'
import {
  causeOf,
  type EventIndex,
  fieldOf,
  firstEventFrom,
  hasKind,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isResponse, type QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { ROLE } from '../../../simulation/quorum/trace/events.ts'
import { isReceivedMessage, isRetransmission, listFetchersAwaitingSyn, nodeOf } from '../trace/queries.ts'
import type { StateInterval } from './history.ts'
import { maxLatency } from './latencies.ts'

/** When a leader stops waiting, and the event at which it does. The event is -1 if no majority has fetched by then. */
type IdleEnd = { readonly at: number; readonly event: EventIndex }

/**
 * Returns the end of the wait of a leader that can be reached again during `reachable`. Returns undefined if its
 * followers have never stopped fetching, so that it can commit at once.
 */
export function findIdleEnd(
  trace: Trace,
  world: QuorumWorld,
  leadership: StateInterval,
  reachable: Range,
): IdleEnd | undefined {
  if (world.voters.length === 1) return undefined
  const event = findMajorityFetch(trace, world, leadership.node, reachable)
  if (event !== undefined) return followsResponse(trace, event) ? undefined : { at: timeOf(trace, event), event }
  const stepsDown = reachable.to === leadership.to && hasKind(trace, leadership.endEvent, ROLE)
  const longestFetchCycleMs = world.config.maxFetchWait + longestRoundTripMs(world, leadership.node)
  const isOverdue = lengthOf(reachable) > longestFetchCycleMs
  return stepsDown || isOverdue ? { at: reachable.to, event: -1 } : undefined
}

/**
 * Returns the end of the wait of a leader that has just been elected, and can be reached during `reachable`. Returns
 * undefined unless its majority is late, because a follower still waits for a SYN to get through.
 */
export function findIdleEndOfNewLeader(
  trace: Trace,
  world: QuorumWorld,
  { node }: StateInterval,
  reachable: Range,
): IdleEnd | undefined {
  if (world.voters.length === 1 || world.cuts.length === 0) return undefined
  const event = findMajorityFetch(trace, world, node, reachable)
  const at = event === undefined ? reachable.to : timeOf(trace, event)
  // Had the waiting follower been connected, its Fetch would have arrived within a round trip.
  const inTime = { from: reachable.from, to: at - longestRoundTripMs(world, node) - 1 }
  const isDelayed = listFetchersAwaitingSyn(trace, node, inTime).some((fetcher) => world.voters.includes(fetcher))
  return isDelayed ? { at, event: event ?? -1 } : undefined
}

/** Returns the event at which the leader has received a Fetch from enough voters to form a majority with them. */
function findMajorityFetch(trace: Trace, { voters }: QuorumWorld, leader: number, range: Range): number | undefined {
  const heard = new Set([leader])
  for (
    let event = firstEventFrom(trace, range.from);
    event < trace.eventCount && timeOf(trace, event) < range.to;
    event++
  ) {
    const isFetch = isReceivedMessage(trace, event) && wordAt(trace, event, 'message') === 'Fetch'
    if (!isFetch || nodeOf(trace, event) !== leader) continue
    const sender = fieldOf(trace, event, 'from')
    if (voters.includes(sender)) heard.add(sender)
    if (2 * heard.size > voters.length) return event
  }
  return undefined
}

/** Returns whether a received Fetch was sent after a response of the leader, as usual, and not after a timeout or a loss. */
function followsResponse(trace: Trace, received: number): boolean {
  const sent = causeOf(trace, received)
  if (sent < 0) return false
  const cause = causeOf(trace, sent)
  if (!isReceivedMessage(trace, cause) || isRetransmission(trace, causeOf(trace, cause))) return false
  return isResponse(wordAt(trace, cause, 'message')) && fieldOf(trace, cause, 'from') === nodeOf(trace, received)
}

function longestRoundTripMs(world: QuorumWorld, leader: number): number {
  const roundTrips = world.voters.map((voter) => maxLatency(world, leader, voter) + maxLatency(world, voter, leader))
  return Math.max(...roundTrips)
}
