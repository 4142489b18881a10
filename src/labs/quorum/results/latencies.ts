import { type FetchBound, fetchBoundOf } from '../../../base/kafka/fetchBound.ts'
import { rhythmOf } from '../../../simulation/quorum/input/rhythm.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'

/** The highest one-way latency of a link during the run, in ms. */
export function maxLatency({ latency, latencies }: QuorumWorld, from: number, to: number): number {
  const own = latencies.filter((entry) => entry.from === from && entry.to === to)
  const atFirst = own.some(({ at }) => at <= 0) ? [] : [latency]
  return Math.max(...atFirst, ...own.map((entry) => entry.latency))
}

/** Returns the time in ms that a request and its response spend on the network, with the latencies at an instant. */
export function roundTripAt(world: QuorumWorld, a: number, b: number, at: number): number {
  return latencyAt(world, a, b, at) + latencyAt(world, b, a, at)
}

/** Returns the time in ms that a message spends on the network if it is sent at an instant. */
export function latencyAt({ latency, latencies }: QuorumWorld, from: number, to: number, at: number): number {
  return latencies.findLast((entry) => entry.from === from && entry.to === to && entry.at <= at)?.latency ?? latency
}

/** Returns the bound for a follower with this round trip in ms, and with the leader's other links as they are at an instant. */
export function fetchBoundAt(world: QuorumWorld, leader: number, roundTripMs: number, at: number): FetchBound {
  const roundTripsMs = world.voters.map((voter) => (voter === leader ? 0 : roundTripAt(world, leader, voter, at)))
  const commitMs = roundTripsMs.sort((a, b) => a - b)[world.voters.length >> 1]
  return fetchBoundOf(rhythmOf(world), roundTripMs, Math.min(commitMs, roundTripMs))
}
