// Describes how a new idempotent producer gets its producer ID.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { type EventIndex, fieldOf, hasRule, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../simulation/client/trace/producerRules.ts'
import { nodeName } from './peers.ts'

function describeNodeWait(trace: Trace, event: EventIndex): string {
  if (hasRule(trace, event, producerRule.PRODUCER_ID_TIMER))
    return 'The producer needs a producer ID. It asks for one when a connection is ready.'
  const length = formatDuration(fieldOf(trace, event, 'deadline') - timeOf(trace, event))
  return hasRule(trace, event, producerRule.PRODUCER_ID_NO_NODE)
    ? `The producer needs a producer ID, but no broker is available. It checks again within ${length} (retry.backoff.ms).`
    : `The producer chooses to ask ${nodeName(trace, fieldOf(trace, event, 'node'))} for a producer ID. It waits up to ${length} for the connection to be ready (request.timeout.ms).`
}

function describeSleep(trace: Trace, event: EventIndex): string {
  const sleeps = `The producer’s Sender thread sleeps for ${formatDuration(fieldOf(trace, event, 'duration'))}`
  return hasRule(trace, event, producerRule.PRODUCER_ID_BACKOFF)
    ? `${sleeps} before it requests the producer ID again (retry.backoff.ms).`
    : `${sleeps} (retry.backoff.ms). It wanted to ask a broker for a producer ID, but the connection did not become ready.`
}

const describeReceived = (trace: Trace, event: EventIndex): string =>
  `The producer gets its producer ID from ${nodeName(trace, fieldOf(trace, event, 'node'))}. Batches can now be sent${usesLibrdkafka(trace, 'producer') ? '' : ', and can expire'}.`

/** Keyed by event kind. */
export const producerIdDescribers = [
  [producerKind.AWAITS_PRODUCER_ID, describeNodeWait],
  [producerKind.SLEEP, describeSleep],
  [producerKind.PRODUCER_ID, describeReceived],
] as const
