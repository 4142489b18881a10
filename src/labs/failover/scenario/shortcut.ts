// Leaves the consumers out of a trial that is only about writes. They cause most of the events, and no write waits for them.

import { declaredSetting } from '../../../base/kafka/settings/form.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { isAboutReads } from '../results/doubts.ts'
import { hasConsumers } from './types.ts'

/** Failures that differ only in the faults of consumers get the same scenario, so they share their runs. */
export function shortcutFor(scenario: Scenario, measures: readonly string[]): Scenario | undefined {
  const { faults, workload } = scenario.world
  // A rolling restart also waits for the offsets partition, so without consumers the brokers restart at other times. That
  // can change a verdict: with acks=1, the same case loses a record without consumers, and none with them.
  const waitsForOffsets = faults.some(({ kind }) => kind === 'rolling restart')
  if (workload.kind !== 'failover' || !hasConsumers(scenario) || measures.some(isAboutReads) || waitsForOffsets)
    return undefined
  const { consumers: _, ...ofWrites } = workload
  const variants = scenario.variants.map((variant) => {
    const settings = Object.entries(variant.config.cluster ?? {}).filter(([key]) => !declaredSetting(key).isOfGroup)
    return { ...variant, config: { cluster: Object.fromEntries(settings) } }
  })
  const world = { ...scenario.world, workload: ofWrites, faults: faults.filter(({ kind }) => !isConsumerFault(kind)) }
  return { ...scenario, title: '', world, variants }
}
