// Counts an application's records and checks whether they can fill buffer.memory. If so, the scenario's result is about
// send() itself.

import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { QUEUE_RECORDS_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import type { ProduceCall } from '../../shared/client/scenario/types.ts'

/** The number of records that a call sends during the run. It is 0 if the partition does not exist. */
export function recordsWithin(call: ProduceCall, partitions: number, until: number): number {
  if (call.what !== 'send' || (call.partition ?? 0) >= partitions || call.at > until) return 0
  const { count = 1, every = 0 } = call
  return every > 0 ? Math.min(count, Math.floor((until - call.at) / every) + 1) : count
}

/**
 * Whether the scenario's records can fill buffer.memory or the queue of librdkafka in any variant.
 */
export function mayExhaustBufferMemory({ world, variants, ...scenario }: Scenario): boolean {
  const { workload } = world
  if (workload.kind !== 'produce' || workload.recordSize === undefined) return false
  const { recordSize, calls, partitions } = workload
  const records = calls.reduce((sum, call) => sum + recordsWithin(call, partitions, endOf(scenario)), 0)
  return variants.some((variant) => {
    const value = (key: string): number => Number(effectiveSettings(variant)(key))
    if (usesLibrdkafka(variant, 'producer'))
      return records * recordSize > value('buffer.memory') || records > (value(QUEUE_RECORDS_KEY) || Infinity)
    // At worst, each record has its own batch.
    return records * Math.max(value('batch.size'), recordSize) > value('buffer.memory')
  })
}
