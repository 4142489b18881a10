// Names what waits between a BLOCKED event and its UNBLOCKED event. With librdkafka that is no call: produce() returns at
// once, and its record waits for the metadata.

import { type EventIndex, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'

export const QUEUED_RECORD = 'The record'

/** The name of the call of either event, or `QUEUED_RECORD`. */
export const waiterOf = (trace: Trace, event: EventIndex): string =>
  usesLibrdkafka(trace, 'producer') ? QUEUED_RECORD : wordAt(trace, event, 'what')
