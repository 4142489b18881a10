// Finds the settings with which a consumer group cannot work, even without a failure, because of its offsets topic.
// That internal topic holds the commits, and its leader is the group's coordinator. For example, with
// offsets.topic.replication.factor=3 on two brokers, Kafka cannot create it, so no consumer can join.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { releaseBehavior } from '../behavior/releases.ts'
import { hasConsumers } from './types.ts'

/**
 * Returns whether a variant has consumers, but Kafka cannot create their offsets topic. It creates no topic with more
 * replicas than brokers (StripedReplicaPlacer.RackList.place). A scenario that does not state the factor is assumed to
 * have one that fits.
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
