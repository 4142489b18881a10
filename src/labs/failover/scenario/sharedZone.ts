// The replicas that share a zone because the brokers have no broker.rack.
//
// Without racks, Kafka knows only the IDs of the brokers, and gives a partition to brokers such as 1, 2 and 3. Our brokers
// take turns in the zones, so that partition would have one replica in each zone by luck. In a real cluster, brokers 1 and 2
// can as well share a zone. So if a zone fails, brokers exchange their replicas until that zone has as many replicas of one
// partition as it can. That is still Kafka's placement, for a cluster whose brokers got their IDs in another order.
//
// For example, zone A has brokers 1 and 4 of six. Brokers 2 and 4 exchange their replicas, so that the partition is on
// brokers 1, 4 and 3. With three brokers in three zones, nothing changes.

import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { failoverOf } from './types.ts'
import { isZoneFault, membersOf } from './zones.ts'

/** `brokers` are indexes. */
export type FailingZone = { readonly name: string; readonly brokers: readonly number[] }

/** Returns the zone of a variant's first zone fault. Undefined if it has none, or if the placement knows the zones. */
export function failingZoneWithoutRacks(scenario: Scenario, variant: number): FailingZone | undefined {
  const { placement, zones } = failoverOf(scenario)
  if (placement !== 'kafka without racks' || zones === 1) return undefined
  const { faults, nodes } = worldOf(scenario, variant)
  const fault = faults.find((each) => each.on && isZoneFault(each))
  return fault && { name: fault.zone ?? 'A', brokers: membersOf(fault, nodes.length, zones) }
}

/** Returns the same assignments with some brokers exchanged. The leader of partition 0 is given, so it stays. */
export function withReplicasInZone(
  assignments: readonly (readonly number[])[],
  { brokers }: FailingZone,
): readonly (readonly number[])[] {
  const [[firstLeader]] = assignments
  const canFillZone = (replicas: readonly number[]): boolean =>
    replicas.includes(firstLeader) === brokers.includes(firstLeader)
  const chosen = assignments.find(canFillZone) ?? assignments[0]
  const outside = chosen.filter((broker) => broker !== firstLeader && !brokers.includes(broker))
  const free = brokers.filter((broker) => !chosen.includes(broker))
  const exchanged = new Map<number, number>()
  for (const [n, broker] of outside.slice(0, free.length).entries()) exchanged.set(broker, free[n]).set(free[n], broker)
  return assignments.map((replicas) => replicas.map((broker) => exchanged.get(broker) ?? broker))
}

/** Returns whether the failing zone of the first variant has more of these replicas than racks would give it. */
export function sharesFailingZone(scenario: Scenario, replicas: readonly number[]): boolean {
  const { brokers = [] } = failingZoneWithoutRacks(scenario, 0) ?? {}
  const mostWithRacks = Math.ceil(replicas.length / failoverOf(scenario).zones)
  return replicas.filter((broker) => brokers.includes(broker)).length > mostWithRacks
}

/** Returns how many replicas of a partition the largest zone can have if the brokers have no racks. */
export const mostReplicasInZone = (scenario: Scenario, replicas: number): number =>
  Math.min(replicas, Math.ceil(scenario.world.nodes.length / failoverOf(scenario).zones))

/** Returns whether a zone can have more replicas of a partition without racks than with them. */
export const doRacksMatter = (scenario: Scenario, replicas: number): boolean =>
  mostReplicasInZone(scenario, replicas) > Math.ceil(replicas / failoverOf(scenario).zones)
