// Finds the event that makes an idempotent producer write a batch twice.
//
// A leader recognizes a retry by its sequence number, so a copy needs a new number. The producer numbers its batches anew
// after a gap in the sequence, which an expired batch leaves. librdkafka also does so, for all partitions, whenever a
// leader reports a gap (rd_kafka_handle_idempotent_Produce_error). For example, broker 5 rejects the first of 2 requests
// because it is not the leader yet. It then becomes the leader, and rejects the second with OUT_OF_ORDER_SEQUENCE_NUMBER.
// Meanwhile, broker 2 has written a batch of another partition, whose request times out. Its retry has a new number.

import { causeOf, eventsOfKind, fieldOf, hasRule, subjectAt } from '../../../base/core/trace/trace.ts'
import { BATCH } from '../../../simulation/client/trace/producerEvents.ts'
import { BATCH_EXPIRED } from '../../../simulation/client/trace/producerRules.ts'
import { errorOf } from '../../shared/client/results/batchError.ts'
import { brokerName } from '../trace/queries.ts'
import type { FailoverRun } from './failoverRun.ts'

/**
 * Returns the name of the broker that reports a gap while the first duplicated batch is unacknowledged. Undefined if no
 * broker does, or if a batch expires in that time.
 */
export function findGapReporter({ trace, duplicates }: FailoverRun): string | undefined {
  if (duplicates.length === 0) return undefined
  const [copyEvent] = duplicates
  const batch = fieldOf(trace, copyEvent, 'batch')
  const earlier = eventsOfKind(trace, BATCH).filter((event) => event < copyEvent)
  const meanwhile = earlier.slice(earlier.findIndex((event) => fieldOf(trace, event, 'batch') === batch))
  if (meanwhile.some((event) => hasRule(trace, event, BATCH_EXPIRED))) return undefined
  const rejected = meanwhile.find((event) => errorOf(trace, event) === 'OUT_OF_ORDER_SEQUENCE_NUMBER')
  if (rejected === undefined) return undefined
  const { host } = subjectAt(trace, causeOf(trace, rejected))
  return host === undefined ? undefined : brokerName(trace, host)
}
