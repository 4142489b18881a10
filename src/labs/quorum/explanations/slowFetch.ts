// Finds a follower that times out although nothing is broken, because a Fetch takes too long for a timeout.

import { armedByOf, causeOf, eventsOfKind, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { NO_OP } from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, type StateInterval } from '../results/history.ts'
import { fetchBoundAt, latencyAt } from '../results/latencies.ts'
import { areLinked } from '../results/workingLeader.ts'

export type SlowFetch = {
  /** The state that the follower entered. */
  readonly timeout: StateInterval
  readonly roundTripMs: number
  /** How long the follower would have to wait for the response. */
  readonly fetchMs: number
  /** The wait is longer than usual, because a new leader has not written its first periodic record yet. */
  readonly followsElection: boolean
  /** The timeout that is too short for that wait. */
  readonly limit: 'fetchTimeout' | 'requestTimeout'
}

/** Returns the first of these timeouts that has no other cause. */
export function findSlowFetch(
  trace: Trace,
  world: QuorumWorld,
  timeouts: readonly StateInterval[],
): SlowFetch | undefined {
  for (const timeout of timeouts) {
    const { node, at, before } = timeout
    if (!before || before.leader < 0) continue
    const roundTripMs = measureFetchTrip(world, node, before.leader, timerStartOf(trace, timeout))
    const followsElection = isBeforeFirstRecord(trace, world, before.leader, timeout)
    const bound = fetchBoundAt(world, before.leader, roundTripMs, timerStartOf(trace, timeout))
    const fetchMs = followsElection ? bound.afterElectionMs : bound.steadyMs
    const limit = findShortLimit(world, fetchMs)
    if (!limit) continue
    const isBroken = [node, before.leader].some((each) => hasOutage(trace, each, timeout))
    if (!isBroken && areLinked(world, node, before.leader, at))
      return { timeout, roundTripMs, fetchMs, followsElection, limit }
  }
  return undefined
}

/** Returns whether the timer behind `timeout` was started before a newly elected leader had appended a periodic record. */
function isBeforeFirstRecord(trace: Trace, world: QuorumWorld, leader: number, timeout: StateInterval): boolean {
  const { idleInterval, appendLinger } = world.config
  const leadership = quorumHistory(trace)
    .of(leader)
    .states.findLast(({ role, at }) => role === 'Leader' && at <= timeout.at)
  if (!leadership || idleInterval === 0) return false
  if (leadership.at === 0 && world.start === 'steady') return false
  const firstRecord = eventsOfKind(trace, NO_OP).find((event) => causeOf(trace, event) === leadership.event)
  return firstRecord === undefined || timerStartOf(trace, timeout) < timeOf(trace, firstRecord) + appendLinger
}

/** Returns the ms that an idle Fetch and its response spend on the network. Each has the latency of the time when it is sent. */
function measureFetchTrip(world: QuorumWorld, follower: number, leader: number, sentAt: number): number {
  const requestMs = latencyAt(world, follower, leader, sentAt)
  return requestMs + latencyAt(world, leader, follower, sentAt + requestMs + world.config.maxFetchWait)
}

function findShortLimit({ config }: QuorumWorld, fetchMs: number): SlowFetch['limit'] | undefined {
  if (fetchMs >= config.fetchTimeout) return 'fetchTimeout'
  return fetchMs >= config.requestTimeout ? 'requestTimeout' : undefined
}

/** Returns when the fetch timer was last reset before it expired. */
export function timerStartOf(trace: Trace, { event, at }: Pick<StateInterval, 'event' | 'at'>): number {
  const armedBy = armedByOf(trace, event)
  return armedBy < 0 ? at : timeOf(trace, armedBy)
}

/** Returns whether a node was stopped or paused at any time while the timer behind `timeout` ran. */
export function hasOutage(trace: Trace, node: number, timeout: StateInterval): boolean {
  const startedAt = timerStartOf(trace, timeout)
  return quorumHistory(trace)
    .of(node)
    .outages.some(({ at, to }) => at <= timeout.at && to > startedAt)
}
