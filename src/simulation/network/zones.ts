// The latency between hosts that are spread across zones.
//
// Hosts of one kind, such as the brokers, take turns in the zones. With three zones, the brokers with the indexes 0 and 3
// share the first zone, and so does the consumer with the index 0. A host's index among its kind is therefore all that
// the functions here need to know about it. Times are in ms, one way.

export type ZoneNetwork = {
  readonly zones: number
  /** The latency within a zone. */
  readonly latency: number
  /** The latency between two zones. It equals `latency` unless the scenario sets it. */
  readonly zoneLatency: number
}

/** Returns the latency between two hosts, which are given by their indexes. */
export function latencyBetween({ zones, latency, zoneLatency }: ZoneNetwork, a: number, b: number): number {
  return a % zones === b % zones ? latency : zoneLatency
}

/** Returns the latency from a host to the farthest of some others. Without any, it is the latency within a zone. */
export function latencyToFarthest(network: ZoneNetwork, host: number, others: readonly number[]): number {
  if (others.length === 0) return network.latency
  return Math.max(...others.map((other) => latencyBetween(network, host, other)))
}

/** Returns a latency that no link exceeds. It suits a limit that must hold wherever the leaders are. */
export function longestLatencyOf({ zones, latency, zoneLatency }: ZoneNetwork): number {
  return zones > 1 ? Math.max(latency, zoneLatency) : latency
}

/** Returns whether some links have another latency than those within a zone. */
export const hasZoneLatency = ({ zones, latency, zoneLatency }: ZoneNetwork): boolean =>
  zones > 1 && zoneLatency !== latency

/**
 * Returns the index with which the producer is placed. It is in the last zone, because a fault of a zone does not stop
 * the producer, and is usually that of the first zone. So the first broker, which leads partition 0, is far from it.
 */
export const producerIndexOf = ({ zones }: ZoneNetwork): number => zones - 1

export const latencyFromProducer = (network: ZoneNetwork, broker: number): number =>
  latencyBetween(network, producerIndexOf(network), broker)
