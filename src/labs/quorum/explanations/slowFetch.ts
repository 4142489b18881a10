// Finds a follower that times out although nothing is broken, because an idle Fetch takes too long for a timeout.

import { armedByOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { quorumHistory, type StateInterval } from '../results/history.ts'
import { latencyAt } from '../results/latencies.ts'
import { areLinked } from '../results/workingLeader.ts'

export type SlowFetch = {
  /** The state that the follower entered. */
  readonly timeout: StateInterval
  readonly roundTripMs: number
  /** The timeout that is too short for the wait at the leader and the round trip together. */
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
    const limit = findShortLimit(world, roundTripMs)
    if (!limit) continue
    const isBroken = [node, before.leader].some((each) => hasOutage(trace, each, timeout))
    if (!isBroken && areLinked(world, node, before.leader, at)) return { timeout, roundTripMs, limit }
  }
  return undefined
}

/** Returns the ms that an idle Fetch and its response spend on the network. Each has the latency of the time when it is sent. */
function measureFetchTrip(world: QuorumWorld, follower: number, leader: number, sentAt: number): number {
  const requestMs = latencyAt(world, follower, leader, sentAt)
  return requestMs + latencyAt(world, leader, follower, sentAt + requestMs + world.config.maxFetchWait)
}

function findShortLimit({ config }: QuorumWorld, roundTripMs: number): SlowFetch['limit'] | undefined {
  const fetchMs = config.maxFetchWait + roundTripMs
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
