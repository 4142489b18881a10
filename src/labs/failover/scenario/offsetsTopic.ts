// Finds the settings with which a consumer group cannot work, even without a failure, because of its offsets topic.
// That internal topic holds the commits, and its leader is the group's coordinator. For example, with
// offsets.topic.replication.factor=3 on two brokers, Kafka cannot create it, so no consumer can join.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { releaseBehavior } from '../behavior/releases.ts'
import { assignmentsIn } from './placement.ts'
import { failoverOf, hasConsumers } from './types.ts'

/**
 * Returns whether a variant has consumers, but Kafka cannot create their offsets topic. It creates no topic with more
 * replicas than brokers (StripedReplicaPlacer.RackList.place).
 */
export function lacksOffsetsTopic(scenario: Scenario, variant: number): boolean {
  return hasConsumers(scenario) && readStatedFactor(scenario, variant) > scenario.world.nodes.length
}

/** Returns why the group cannot work, and what to change. Undefined if it has its offsets topic. */
export function describeMissingOffsets(scenario: Scenario, variant: number): string | undefined {
  if (!lacksOffsetsTopic(scenario, variant)) return undefined
  const factor = readStatedFactor(scenario, variant)
  const brokerCount = scenario.world.nodes.length
  return `Kafka cannot create the offsets topic with ${keys.offsetsReplicas}=${factor} on ${formatCount(brokerCount, 'broker')}, so the group has no coordinator. Add brokers, or set it to ${brokerCount}.`
}

/**
 * Returns a sentence if Kafka's default factor does not fit the brokers. A cluster in which a group runs must have
 * lowered it, so the run has a replica on each broker.
 */
export function describeLoweredFactor(scenario: Scenario, variant: number): string | undefined {
  if (!hasConsumers(scenario) || readStatedFactor(scenario, variant) > 0) return undefined
  const factor = Number(effectiveSettings(scenario.variants[variant], 'cluster')(keys.offsetsReplicas))
  const brokerCount = scenario.world.nodes.length
  if (factor <= brokerCount) return undefined
  return `This run has ${keys.offsetsReplicas}=${brokerCount}. With the default of ${factor}, Kafka cannot create the offsets topic on ${formatCount(brokerCount, 'broker')}, so the group would have no coordinator.`
}

/** Returns the brokers that have the group's offsets partition, the coordinator first. */
export function offsetsReplicasIn(scenario: Scenario, variant: number): readonly number[] {
  const replicas = Number(effectiveSettings(scenario.variants[variant], 'cluster')(keys.offsetsReplicas))
  const leader = failoverOf(scenario).coordinator - 1
  return assignmentsIn(scenario, variant, { name: 'offsets', partitions: 1, replicas, leader })[0]
}

/** Returns why no commit succeeds, and what to change, if the offsets topic has fewer replicas than its minimum ISR. */
export function describeRefusedCommits(scenario: Scenario, variant: number): string | undefined {
  if (!hasConsumers(scenario) || limitsMinIsrToReplicas(scenario.variants[variant])) return undefined
  const replicas = Number(inputOf(scenario, keys.offsetsReplicas)?.get(scenario, variant))
  const minIsr = Number(inputOf(scenario, keys.offsetsMinIsr)?.get(scenario, variant))
  const needsMoreReplicas = minIsr > replicas
  if (!needsMoreReplicas) return undefined
  return `With ${keys.offsetsReplicas}=${replicas} and the brokers’ ${keys.minIsr}=${minIsr}, every commit fails, even if all brokers are healthy. Give the offsets topic more replicas.`
}

/** Returns the replication factor that a variant states for the offsets topic, or 0 if it states none. */
function readStatedFactor({ variants }: Scenario, variant: number): number {
  return Number(variants[variant].config.cluster?.[keys.offsetsReplicas] ?? 0)
}

/**
 * Returns whether the number of replicas limits the minimum ISR, as it does since 3.7 (Partition.effectiveMinIsr). That
 * is part of the switch `minIsrHoldsHighWatermark`. A variant's own switches (`knobs`) replace those of its release.
 */
function limitsMinIsrToReplicas({ kafka, knobs }: Variant): boolean {
  return knobs?.minIsrHoldsHighWatermark ?? releaseBehavior(kafka).minIsrHoldsHighWatermark
}
