// Whether the cluster can create its offsets topic.

import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keys } from './settingKeys.ts'
import { hasConsumers } from './types.ts'

const statedFactorOf = ({ variants }: Scenario, variant: number): number =>
  Number(variants[variant].config.cluster?.[keys.offsetsReplicas] ?? 0)

/**
 * Kafka creates no topic with more replicas than brokers (StripedReplicaPlacer.RackList.place). A scenario that does not
 * state the factor is assumed to have one that fits.
 */
export const lacksOffsetsTopic = (scenario: Scenario, variant: number): boolean =>
  hasConsumers(scenario) && statedFactorOf(scenario, variant) > scenario.world.nodes.length

/** Why the group cannot work, and what to change. Undefined if it has its offsets topic. */
export function describeMissingOffsets(scenario: Scenario, variant: number): string | undefined {
  if (!lacksOffsetsTopic(scenario, variant)) return undefined
  const brokers = scenario.world.nodes.length
  return `Kafka cannot create the offsets topic with ${keys.offsetsReplicas}=${statedFactorOf(scenario, variant)} on ${formatCount(brokers, 'broker')}, so the group has no coordinator. Add brokers, or set it to ${brokers}.`
}
