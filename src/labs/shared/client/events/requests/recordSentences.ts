// Describes producer events: application calls, batches, and log appends on the brokers.

import { formatDuration, formatMillis } from '../../../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList, formatOrdinal } from '../../../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../../../base/core/text/number.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../../base/core/trace/trace.ts'
import { words } from '../../../../../base/core/trace/words.ts'
import { usesLibrdkafka } from '../../../../../base/kafka/clients.ts'
import { errorPhrase, keyFor, stateNameFor, termsOf } from '../../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../../simulation/client/trace/producerRules.ts'
import { SEND_TIMED_OUT_TOPIC } from '../../../../../simulation/client/trace/rules.ts'
import { errorOf, sendEventOf } from '../../results/batchError.ts'
import { findProducerIdEvents, isExpiryPostponed } from '../../results/producerId.ts'
import { closingEventOf, hasBatchFailed, recordIndexOf } from '../../results/recordIndex.ts'
import { stateSince } from '../../results/tlsHandshake.ts'
import { isProducerTrace, peerOf } from '../peers.ts'
import type { ClientEventDescriber } from '../sentences.ts'

function describeCall(trace: Trace, event: EventIndex): string {
  const what = wordAt(trace, event, 'what')
  if (what === 'send')
    return `The application calls ${termsOf(trace).send} with record ${fieldOf(trace, event, 'record')} for partition ${fieldOf(trace, event, 'partition')}.`
  if (what === 'partitionsFor') return 'The application calls partitionsFor().'
  if (what === 'flush')
    return 'The application calls flush(). While flush() waits, the producer sends batches without waiting for linger.ms.'
  const timeout = fieldOf(trace, event, 'deadline') - timeOf(trace, event)
  if (!Number.isFinite(timeout))
    return 'The application calls close() without a timeout. The producer stops accepting records.'
  return timeout > 0
    ? `The application calls close() with a timeout of ${formatDuration(timeout)}. The producer stops accepting records.`
    : 'The application calls close() with a timeout of 0 ms. The producer closes immediately.'
}

function describeMetadataWait(trace: Trace, event: EventIndex): string {
  const record = fieldOf(trace, event, 'record')
  const most = fieldOf(trace, event, 'deadline') - timeOf(trace, event)
  const bound = Number.isFinite(most) ? `The limit is ${ruleOf(trace, event).setting}=${most}` : 'It has no timeout'
  return `send() of record ${record} waits for topic metadata. ${bound}.`
}

function describeMemoryWait(trace: Trace, event: EventIndex): string {
  const [needs, left, batch, ahead] = ['needs', 'left', 'batch', 'ahead'].map((name) => fieldOf(trace, event, name))
  const most = fieldOf(trace, event, 'deadline') - timeOf(trace, event)
  const bound = Number.isFinite(most) ? `for up to ${formatDuration(most)} (max.block.ms)` : 'without a timeout'
  const line = ahead > 0 ? ` ${formatCount(ahead, 'earlier call is', 'earlier calls are')} waiting.` : ''
  const holder = batch >= 0 ? ` Batch ${batch} is the oldest batch that still holds memory.` : ''
  return `send() of record ${fieldOf(trace, event, 'record')} blocks ${bound}. It needs ${formatCount(needs, 'byte')} of buffer.memory, and the buffer has ${formatNumber(left)} free.${line}${holder}`
}

const describeMemoryFreed: ClientEventDescriber = (trace, event) =>
  `Batch ${fieldOf(trace, event, 'batch')} frees ${formatCount(fieldOf(trace, event, 'bytes'), 'byte')} of ${keyFor(trace, 'buffer.memory')}.`

function describePartitionsFor(trace: Trace, event: EventIndex): string {
  const outcome = wordAt(trace, event, 'outcome')
  const waited = timeOf(trace, event) - timeOf(trace, causeOf(trace, event))
  const after = waited > 0 ? `after ${formatDuration(waited)}` : 'immediately'
  return outcome === 'ok'
    ? `partitionsFor() returns ${after}.`
    : `partitionsFor() ${usesLibrdkafka(trace, 'producer') ? 'fails with' : 'throws'} ${errorPhrase(outcome)} ${after}.${exceptionCauseText(trace, event)}`
}

function describeCallback(trace: Trace, event: EventIndex): string {
  const record = fieldOf(trace, event, 'record')
  const outcome = wordAt(trace, event, 'outcome')
  const after = timeSinceSendText(trace, event, record)
  if (outcome === 'ok') return `Record ${record} succeeds${after}.`
  return `Record ${record} fails with ${errorPhrase(outcome)}${after}.${exceptionCauseText(trace, event)}`
}

const exceptionCauseText = (trace: Trace, event: EventIndex): string =>
  hasRule(trace, event, SEND_TIMED_OUT_TOPIC) ? ' Its cause is an UnknownTopicOrPartitionException.' : ''

function describeThrow(trace: Trace, event: EventIndex): string {
  const record = fieldOf(trace, event, 'record')
  const what = `${termsOf(trace).send} of record ${record} ${usesLibrdkafka(trace, 'producer') ? 'fails with' : 'throws'} ${errorPhrase(wordAt(trace, event, 'outcome'))}`
  return `${what}${timeSinceSendText(trace, event, record)}.`
}

/** The time since send() was called: ` after 14 ms` or ` immediately`. */
function timeSinceSendText(trace: Trace, event: EventIndex, record: number): string {
  const begun = recordIndexOf(trace).called[record] ?? event
  const age = timeOf(trace, event) - timeOf(trace, begun)
  return age > 0 ? ` after ${formatDuration(age)}` : ' immediately'
}

function describeFlushEnd(trace: Trace, event: EventIndex): string {
  const waited = timeOf(trace, event) - timeOf(trace, causeOf(trace, event))
  if (waited === 0) return 'flush() returns immediately.'
  return `flush() returns after ${formatDuration(waited)}. Each batch that it waited for has succeeded or failed.`
}

const describeForcedClose: ClientEventDescriber = () => 'The timeout of close() expires. All pending records will fail.'

function describeCloseEnd(trace: Trace, event: EventIndex): string {
  let call = event
  while (call >= 0 && kindOf(trace, call) !== producerKind.ASKED) call = causeOf(trace, call)
  const waited = call < 0 ? 0 : timeOf(trace, event) - timeOf(trace, call)
  return `close() returns ${waited > 0 ? `after ${formatDuration(waited)}` : 'immediately'}. The ${termsOf(trace).sender} has stopped.`
}

const describeBatchAppend: ClientEventDescriber = (trace, event) =>
  `Record ${fieldOf(trace, event, 'record')} is added to batch ${fieldOf(trace, event, 'batch')} of ${subjectAt(trace, event).name}.`

function describeBatchChange(trace: Trace, event: EventIndex): string {
  const what = `Batch ${fieldOf(trace, event, 'batch')}`
  const retries = fieldOf(trace, event, 'attempts')
  switch (wordAt(trace, event, 'to')) {
    case 'OPEN':
      return `${what} of ${subjectAt(trace, event).name} is created.${lingerText(trace, event)} ${expiryText(trace, event)}.`
    case 'IN_FLIGHT':
      return `${what} leaves the ${termsOf(trace).queue} for its ${formatOrdinal(retries + 1)} attempt.`
    case 'RETRYING':
      if (hasRule(trace, event, producerRule.RETRIED_FOR_FREE))
        return `${what} is queued again after ${errorOf(trace, event) ?? 'a failed attempt'}. This does not count as a retry.`
      return `${what} is queued for its ${formatOrdinal(retries)} retry after ${errorOf(trace, event) ?? 'a failed attempt'}. It returns to ${queuePositionText(trace, event)} ${subjectAt(trace, event).name}.`
    case 'SUCCEEDED':
      return `${what} ${successText(trace, event)}.`
    case 'ABORTED':
      return `${what} is aborted by a forced close(). ${failedRecordsText(trace, event)}.`
    default:
      if (usesLibrdkafka(trace, 'producer') && hasExpired(trace, event)) return describeRecordExpiry(trace, event)
      return `${what} ${failureText(trace, event)}. ${failedRecordsText(trace, event)}.`
  }
}

const hasExpired = (trace: Trace, event: EventIndex): boolean =>
  ruleOf(trace, event).setting === 'delivery.timeout.ms' && armedByOf(trace, event) >= 0

/** In librdkafka, a record has the deadline, and a batch has none. */
function describeRecordExpiry(trace: Trace, event: EventIndex): string {
  const batch = fieldOf(trace, event, 'batch')
  const size = recordIndexOf(trace).size[batch] ?? 0
  const expiry = `record of batch ${batch} ${failureText(trace, event)}.`
  return size === 1 ? `The ${expiry}` : `The oldest ${expiry} ${formatCount(size, 'record')} fail.`
}

const queuePositionText = (trace: Trace, event: EventIndex): string =>
  hasRule(trace, event, producerRule.BATCH_RETRIED) ? 'the front of' : 'its place in'

function lingerText(trace: Trace, event: EventIndex): string {
  const until = fieldOf(trace, event, 'until')
  return until > timeOf(trace, event)
    ? ` It waits for more records until ${formatMillis(until)}, or until it is full.`
    : ''
}

function expiryText(trace: Trace, event: EventIndex): string {
  const at = fieldOf(trace, event, 'expiresAt')
  return Number.isFinite(at) ? `It expires at ${formatMillis(at)}` : 'It does not expire'
}

/** `Its record fails`, `Its 2 records fail`. */
function failedRecordsText(trace: Trace, event: EventIndex): string {
  const size = recordIndexOf(trace).size[fieldOf(trace, event, 'batch')] ?? 0
  return size === 1 ? 'Its record fails' : `Its ${formatCount(size, 'record')} fail`
}

/** With acks=0 there is no response. A batch succeeds once it is written to the socket. */
function successText(trace: Trace, event: EventIndex): string {
  const received = causeOf(trace, causeOf(trace, event))
  const hasResponse = hasKind(trace, received, kind.RECEIVE)
  return hasResponse ? 'is acknowledged by the leader' : 'is written to the socket. With acks=0, that counts as success'
}

function failureText(trace: Trace, event: EventIndex): string {
  const setting = keyFor(trace, ruleOf(trace, event).setting ?? '')
  const retries = fieldOf(trace, event, 'attempts')
  const tries = formatCount(retries + 1, 'attempt')
  if (hasRule(trace, event, producerRule.RETRIES_EXHAUSTED)) return `fails after ${tries}, with no retry left`
  if (hasRule(trace, event, producerRule.NOT_RETRIABLE))
    return `fails with ${errorOf(trace, event) ?? 'an error'}, which is not retriable`
  if (hasRule(trace, event, producerRule.TOPIC_UNKNOWN)) return 'fails, because its topic does not exist'
  const armedBy = armedByOf(trace, event)
  if (armedBy < 0) return `is not retried, because ${setting} has expired`
  return `expires after ${formatDuration(timeOf(trace, event) - timeOf(trace, armedBy))} (${setting}). ${expiredStateText(trace, event)}`
}

function expiredStateText(trace: Trace, event: EventIndex): string {
  const from = wordAt(trace, event, 'from')
  if (from === 'IN_FLIGHT') return 'Its request is still in flight, but the producer will ignore the response'
  if (isExpiryPostponed(trace, event))
    return 'It could not expire earlier, because the producer was still waiting for its producer ID'
  return from === 'RETRYING' ? 'It was waiting for a retry' : 'It was never sent'
}

/** Describes what a batch is waiting for, given its HELD event. */
function describeBatchWait(trace: Trace, event: EventIndex): string {
  const what = `Batch ${fieldOf(trace, event, 'batch')} waits`
  const cause = causeOf(trace, event)
  if (hasRule(trace, event, producerRule.HELD_BY_LINGER))
    return `${what} for more records until ${formatMillis(fieldOf(trace, armedByOf(trace, event), 'until'))} (linger.ms).`
  if (hasRule(trace, event, producerRule.HELD_BY_BACKOFF)) return `${what} for its retry backoff (retry.backoff.ms).`
  if (hasRule(trace, event, producerRule.HELD_BY_ORDER))
    return `${what} for the previous batch of its partition (max.in.flight.requests.per.connection=1).`
  if (hasRule(trace, event, producerRule.HELD_WITHOUT_LEADER))
    return `${what} because ${subjectAt(trace, event).name} has no known leader.`
  if (hasRule(trace, event, producerRule.HELD_BY_UPDATE))
    return `${what} because the producer must update its metadata first.`
  if (hasRule(trace, event, producerRule.HELD_WITHOUT_PRODUCER_ID))
    return `${what} for the producer ID.${usesLibrdkafka(trace, 'producer') ? '' : ' The batch cannot expire until the producer has that ID.'}`
  if (hasRule(trace, event, producerRule.HELD_BY_EARLIER_BATCH))
    return `${what} for an earlier batch. An idempotent producer retries only one batch of a partition at a time.`
  if (hasRule(trace, event, producerRule.HELD_BY_SEQUENCE))
    return `${what} for the batches in flight. An earlier batch failed, so the next sequence number is not known.`
  if (hasRule(trace, event, producerRule.HELD_UNTIL_DRAINED))
    return `${what} for the requests in flight. After an error or a new leader, an idempotent producer needs their results before it sends more.`
  if (hasRule(trace, event, producerRule.HELD_BY_RECORDS_IN_FLIGHT))
    return `${what} for the records in flight. An idempotent producer does not send more to a partition that has five or more records in flight.`
  const peer = cause < 0 ? 'its leader' : peerOf(trace, cause)
  if (hasRule(trace, event, producerRule.HELD_BY_REQUESTS))
    return `${what} for earlier requests to ${peer} (max.in.flight.requests.per.connection).`
  const state = hasKind(trace, cause, kind.STATE)
    ? `. The connection is ${stateNameFor(trace, stateSince(trace, cause, timeOf(trace, event)))}`
    : ''
  return `${what} for the connection to ${peer}${state}.`
}

function describeLogAppend(trace: Trace, event: EventIndex): string {
  const number = fieldOf(trace, event, 'batch')
  const what = `${capitalize(peerOf(trace, event))} writes batch ${number}`
  const where = `partition ${fieldOf(trace, event, 'partition')}, offset ${fieldOf(trace, event, 'offset')}`
  const times = fieldOf(trace, event, 'times')
  const again = times > 1 ? ` for the ${formatOrdinal(times)} time. The duplicate is in ${where}` : ` to ${where}`
  return `${what}${again}${hasBatchFailed(trace, number, event) ? '. The producer has already reported this batch as failed' : ''}.`
}

const describeDeduplication: ClientEventDescriber = (trace, event) =>
  `${capitalize(peerOf(trace, event))} acknowledges batch ${fieldOf(trace, event, 'batch')} without writing it again. The sequence number shows that the batch is already in partition ${fieldOf(trace, event, 'partition')}, offset ${fieldOf(trace, event, 'offset')}.`

function describeProduceOutcome(trace: Trace, event: EventIndex): string {
  const api = findProducerIdEvents(trace).steps.includes(event) ? 'INIT_PRODUCER_ID' : 'PRODUCE'
  const what = `${api} request ${fieldOf(trace, event, 'request')} to ${peerOf(trace, event)}`
  if (wordAt(trace, event, 'outcome') === 'response') return `${what} gets a response${errorsText(trace, event)}.`
  const closing = closingEventOf(trace, event)
  if (kindOf(trace, closing) === kind.EXPIRED) return `${what} times out. Its connection stays open.`
  const expired = kindOf(trace, closing) === kind.CLOSE ? armedByOf(trace, closing) : -1
  const sent = sendEventOf(trace, event)
  if (!hasKind(trace, expired, kind.SEND)) return `${what} is canceled because its connection was closed.`
  if (expired === sent) return `${what} times out and is canceled.`
  if (sent < 0 || timeOf(trace, event) > fieldOf(trace, sent, 'expiresAt'))
    return `${what} also times out and is canceled.`
  const other = `${wordAt(trace, expired, 'api')} request ${fieldOf(trace, expired, 'correlation')}`
  return `${what} is canceled after ${formatDuration(timeOf(trace, event) - timeOf(trace, sent))}. ${other} timed out on the same connection.`
}

/** Whether a response has an error for at least one batch. */
export const isErrorResponse = (trace: Trace, completed: number): boolean =>
  restFieldsOf(trace, completed).some((error) => words[error] !== 'NONE')

/**
 * The errors in a response: ` with NOT_ENOUGH_REPLICAS`. Names the batches if their results differ. Empty if all
 * succeeded.
 */
function errorsText(trace: Trace, completed: number): string {
  const errors = restFieldsOf(trace, completed).map((error) => words[error])
  const [first] = errors
  if (errors.every((error) => error === 'NONE')) return ''
  if (errors.every((error) => error === first)) return ` with ${first}`
  const batches = restFieldsOf(trace, sendEventOf(trace, completed))
  return ` with ${formatList(errors.flatMap((error, i) => (error === 'NONE' ? [] : [`${error} for batch ${batches[i]}`])))}`
}

/** Describes a COMPLETED event of a producer. Undefined for other callers. */
export const describeProducerCompletion = (trace: Trace, event: EventIndex): string | undefined =>
  isProducerTrace(trace) ? describeProduceOutcome(trace, event) : undefined

/** Keyed by event kind. */
export const recordDescribers: readonly (readonly [kind: number, describe: ClientEventDescriber])[] = [
  [producerKind.ASKED, describeCall],
  [producerKind.AWAITS, describeMetadataWait],
  [producerKind.AWAITS_MEMORY, describeMemoryWait],
  [producerKind.FREED, describeMemoryFreed],
  [producerKind.PARTITIONS, describePartitionsFor],
  [producerKind.CALLBACK, describeCallback],
  [producerKind.THREW, describeThrow],
  [producerKind.FLUSHED, describeFlushEnd],
  [producerKind.FORCE, describeForcedClose],
  [producerKind.CLOSED, describeCloseEnd],
  [producerKind.APPEND, describeBatchAppend],
  [producerKind.BATCH, describeBatchChange],
  [producerKind.HELD, describeBatchWait],
  [producerKind.APPENDED, describeLogAppend],
  [producerKind.KNOWN_AGAIN, describeDeduplication],
]

/** The reason for the Sender's poll timeout, by rule. Each is a sentence without its period. */
export const senderWaitTexts: readonly (readonly [rule: number, description: string])[] = [
  [producerRule.WAIT_LINGER, 'A batch waits for more records (linger.ms)'],
  [producerRule.WAIT_BATCH_BACKOFF, 'A batch waits for its retry backoff (retry.backoff.ms)'],
  [producerRule.WAIT_DELIVERY, 'At the end of this wait, the oldest batch expires (delivery.timeout.ms)'],
]

/** The reasons why a producer requests a metadata update, by rule. */
export const producerUpdateTexts: readonly (readonly [rule: number, description: string])[] = [
  [producerRule.LEADER_UNKNOWN, 'A batch has no known leader, so the producer requests metadata.'],
  [
    producerRule.ERROR_ASKS_FOR_UPDATE,
    'The error can mean that the metadata is out of date, so the producer asks for new metadata.',
  ],
  [
    producerRule.UPDATE_INCOMPLETE,
    'The producer requests metadata again. The last response did not name a leader, or did not include a topic that the producer now needs.',
  ],
]
