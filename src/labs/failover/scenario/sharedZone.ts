// Puts several replicas of a partition into the zone that fails, as can happen if the brokers have no broker.rack.
//
// Without racks, Kafka knows only the IDs of the brokers, and gives a partition to brokers such as 1, 2 and 3. Our
// brokers take turns in the zones, so that partition would have one replica in each zone by luck. In a real cluster,
// brokers 1 and 2 can as well share a zone. So if a zone fails, brokers exchange their replicas until that zone has as
// many replicas of one partition as it can. That is still Kafka's placement, for a cluster whose brokers got their IDs
// in another order.
//
// For example, zone A has brokers 1 and 4 of six. Brokers 2 and 4 exchange their replicas, so that the partition is on
// brokers 1, 4 and 3. With three brokers in three zones, nothing changes.

import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { failoverOf } from './types.ts'
import { isZoneFault, membersOf } from './zones.ts'

/** `brokers` has the indexes of the brokers in the zone. */
export type FailingZone = { readonly name: string; readonly brokers: readonly number[] }

/** For each partition, the indexes of the brokers that have its replicas. The first is its leader. */
type ReplicaAssignments = readonly (readonly number[])[]

/** Returns the zone of a variant's first zone fault. Undefined if it has none, or if the placement knows the zones. */
export function failingZoneWithoutRacks(scenario: Scenario, variant: number): FailingZone | undefined {
  const { placement, zones } = failoverOf(scenario)
  if (placement !== 'kafka without racks' || zones === 1) return undefined
  const { faults, nodes } = worldOf(scenario, variant)
  const zoneFault = faults.find((fault) => fault.on && isZoneFault(fault))
  if (!zoneFault) return undefined
  return { name: zoneFault.zone ?? 'A', brokers: membersOf(zoneFault, nodes.length, zones) }
}

/** Returns the same assignments with some brokers exchanged. The leader of partition 0 is given, so it stays. */
export function withReplicasInZone(assignments: ReplicaAssignments, zone: FailingZone): ReplicaAssignments {
  const fixedLeader = assignments[0][0]
  // This chooses the partition whose replicas move into the zone. The fixed leader cannot be exchanged, so a replica on
  // it stays where it is. If that broker is in the zone, a partition with such a replica is best, and otherwise one
  // without.
  const isLeaderInZone = zone.brokers.includes(fixedLeader)
  const chosenReplicas =
    assignments.find((replicas) => replicas.includes(fixedLeader) === isLeaderInZone) ?? assignments[0]

  // Each replica outside the zone is paired with a broker in the zone that has none, and the two swap in all
  // partitions.
  const replicasOutsideZone = chosenReplicas.filter(
    (broker) => broker !== fixedLeader && !zone.brokers.includes(broker),
  )
  const freeBrokersInZone = zone.brokers.filter((broker) => !chosenReplicas.includes(broker))
  const pairCount = Math.min(replicasOutsideZone.length, freeBrokersInZone.length)
  const partnerByBroker = new Map<number, number>()
  for (let pair = 0; pair < pairCount; pair++) {
    partnerByBroker.set(replicasOutsideZone[pair], freeBrokersInZone[pair])
    partnerByBroker.set(freeBrokersInZone[pair], replicasOutsideZone[pair])
  }
  return assignments.map((replicas) => replicas.map((broker) => partnerByBroker.get(broker) ?? broker))
}

/** Returns whether the failing zone of the first variant has more of these replicas than racks would give it. */
export function sharesFailingZone(scenario: Scenario, replicas: readonly number[]): boolean {
  const zone = failingZoneWithoutRacks(scenario, 0)
  if (!zone) return false
  const replicasInZone = replicas.filter((broker) => zone.brokers.includes(broker))
  return replicasInZone.length > mostReplicasWithRacks(scenario, replicas.length)
}

/** Returns whether a zone can have more replicas of a partition without racks than with them. */
export function doRacksMatter(scenario: Scenario, replicaCount: number): boolean {
  return mostReplicasInZone(scenario, replicaCount) > mostReplicasWithRacks(scenario, replicaCount)
}

/** Returns how many replicas of a partition the largest zone can have if the brokers have no racks. */
export function mostReplicasInZone(scenario: Scenario, replicaCount: number): number {
  const brokersInLargestZone = Math.ceil(scenario.world.nodes.length / failoverOf(scenario).zones)
  return Math.min(replicaCount, brokersInLargestZone)
}

/** Returns how many replicas of a partition a zone has at most, if Kafka spreads them evenly. */
function mostReplicasWithRacks(scenario: Scenario, replicaCount: number): number {
  return Math.ceil(replicaCount / failoverOf(scenario).zones)
}
