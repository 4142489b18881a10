// What Broker failover and KRaft quorum share about zones: their names, the two fields of the workload, and the network
// that follows from those.

import { formatMillis } from '../../base/core/text/duration.ts'
import { count, duration } from '../../base/scenario/fields/scalars.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { World } from '../../base/scenario/scenario.ts'
import type { ZoneNetwork } from '../../simulation/network/zones.ts'

export const zoneNames = ['A', 'B', 'C'] as const

/** Returns the zone of a broker, a controller or a consumer, by its index. */
export const zoneOf = (index: number, zones: number): string => zoneNames[index % zones]

/** A search for one of these words finds both fields, because the latency needs several zones. */
const KEYWORDS = 'cross multi regions datacenters data centers availability az wan stretch distance'

export const zonesField = (help: string) =>
  count({
    name: 'The number of zones',
    label: 'Zones',
    keywords: KEYWORDS,
    help,
    range: [1, zoneNames.length],
    min: 1,
    max: zoneNames.length,
    omit: 1,
  })

export const zoneLatencyField = (help: string) =>
  duration({
    name: 'The latency between zones',
    label: 'Latency between zones',
    note: 'one way',
    keywords: KEYWORDS,
    help,
    range: [0, 300],
    isFactor: true,
    max: limits.latencyMs,
    whenEmpty: 'common',
  })

/** Returns the zones and latencies of a world. A lab without zones has a single one. */
export function zoneNetworkOf({ workload, latency }: Pick<World, 'workload' | 'latency'>): ZoneNetwork {
  const hasZones = workload.kind === 'failover' || workload.kind === 'quorum'
  if (!hasZones) return { zones: 1, latency, zoneLatency: latency }
  return { zones: workload.zones ?? 1, latency, zoneLatency: workload.zoneLatency ?? latency }
}

/** Returns a sentence if the latency between zones is set, but has no link to which it could apply. */
export function describeUnusedZoneLatency(world: World): string | undefined {
  const { zones, latency, zoneLatency } = zoneNetworkOf(world)
  if (zones > 1 || zoneLatency === latency) return undefined
  return `There is only one zone, so the latency of ${formatMillis(zoneLatency)} between zones has no effect.`
}
