// Counts an application's records and checks whether they can fill buffer.memory. If so, the scenario's result is about
// send() itself.

import { settingOf } from '../../../base/kafka/settings/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { endOf } from '../../../base/scenario/scenario.ts'
import type { ProduceCall } from '../../../models/client/scenario/types.ts'

/** The number of records that a call sends during the run. It is 0 if the partition does not exist. */
export function recordsWithin(call: ProduceCall, partitions: number, until: number): number {
  if (call.what !== 'send' || (call.partition ?? 0) >= partitions || call.at > until) return 0
  const { count = 1, every = 0 } = call
  return every > 0 ? Math.min(count, Math.floor((until - call.at) / every) + 1) : count
}

/**
 * Whether the scenario's records can fill buffer.memory in any variant. Kafka's post-processing does not change the
 * settings used here.
 */
export function mayExhaustBufferMemory({ world, variants, ...scenario }: Scenario): boolean {
  const { workload } = world
  if (workload.kind !== 'produce' || workload.recordSize === undefined) return false
  const { recordSize, calls, partitions } = workload
  const records = calls.reduce((sum, call) => sum + recordsWithin(call, partitions, endOf(scenario)), 0)
  return variants.some(({ kafka, config }) => {
    const value = (key: string): number => Number(config.producer?.[key] ?? settingOf(kafka, key)?.default)
    // At worst, each record has its own batch.
    return records * Math.max(value('batch.size'), recordSize) > value('buffer.memory')
  })
}
