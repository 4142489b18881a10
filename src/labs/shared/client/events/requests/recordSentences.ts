// Describes producer events: application calls, batches, and log appends on the brokers.

import { formatDuration, formatMillis } from '../../../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList, formatOrdinal } from '../../../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../../../base/core/text/number.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../../base/core/trace/trace.ts'
import { words } from '../../../../../base/core/trace/words.ts'
import { usesLibrdkafka } from '../../../../../base/kafka/clients.ts'
import { errorPhrase, keyFor, stateNameFor, termsOf } from '../../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../../simulation/client/trace/producerRules.ts'
import { SEND_TIMED_OUT_TOPIC } from '../../../../../simulation/client/trace/rules.ts'
import { errorOf, sendRowOf } from '../../results/batchError.ts'
import { findProducerIdEvents, isExpiryPostponed } from '../../results/producerId.ts'
import { closingRowOf, hasBatchFailed, recordIndexOf } from '../../results/recordIndex.ts'
import { isProducerTrace, peerOf } from '../peers.ts'
import type { RowDescriber } from '../sentences.ts'

function describeCall(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 'what')
  if (what === 'send')
    return `The application calls ${termsOf(trace).send} with record ${fieldOf(trace, row, 'record')} for partition ${fieldOf(trace, row, 'partition')}.`
  if (what === 'partitionsFor') return 'The application calls partitionsFor().'
  if (what === 'flush')
    return 'The application calls flush(). While flush() waits, the producer sends batches without waiting for linger.ms.'
  const timeout = fieldOf(trace, row, 'deadline') - timeOfRow(trace, row)
  if (!Number.isFinite(timeout))
    return 'The application calls close() without a timeout. The producer stops accepting records.'
  return timeout > 0
    ? `The application calls close() with a timeout of ${formatDuration(timeout)}. The producer stops accepting records.`
    : 'The application calls close() with a timeout of 0 ms. The producer closes immediately.'
}

function describeMetadataWait(trace: Trace, row: number): string {
  const record = fieldOf(trace, row, 'record')
  const most = fieldOf(trace, row, 'deadline') - timeOfRow(trace, row)
  const bound = Number.isFinite(most) ? `The limit is ${ruleOf(trace, row).setting}=${most}` : 'It has no timeout'
  return `send() of record ${record} waits for topic metadata. ${bound}.`
}

function describeMemoryWait(trace: Trace, row: number): string {
  const [needs, left, batch, ahead] = ['needs', 'left', 'batch', 'ahead'].map((name) => fieldOf(trace, row, name))
  const most = fieldOf(trace, row, 'deadline') - timeOfRow(trace, row)
  const bound = Number.isFinite(most) ? `for up to ${formatDuration(most)} (max.block.ms)` : 'without a timeout'
  const line = ahead > 0 ? ` ${formatCount(ahead, 'earlier call is', 'earlier calls are')} waiting.` : ''
  const holder = batch >= 0 ? ` Batch ${batch} is the oldest batch that still holds memory.` : ''
  return `send() of record ${fieldOf(trace, row, 'record')} blocks ${bound}. It needs ${formatCount(needs, 'byte')} of buffer.memory, and the buffer has ${formatNumber(left)} free.${line}${holder}`
}

const describeMemoryFreed: RowDescriber = (trace, row) =>
  `Batch ${fieldOf(trace, row, 'batch')} frees ${formatCount(fieldOf(trace, row, 'bytes'), 'byte')} of ${keyFor(trace, 'buffer.memory')}.`

function describePartitionsFor(trace: Trace, row: number): string {
  const outcome = wordAt(trace, row, 'outcome')
  const waited = timeOfRow(trace, row) - timeOfRow(trace, causeOf(trace, row))
  const after = waited > 0 ? `after ${formatDuration(waited)}` : 'immediately'
  return outcome === 'ok'
    ? `partitionsFor() returns ${after}.`
    : `partitionsFor() ${usesLibrdkafka(trace, 'producer') ? 'fails with' : 'throws'} ${errorPhrase(outcome)} ${after}.${exceptionCauseText(trace, row)}`
}

function describeCallback(trace: Trace, row: number): string {
  const record = fieldOf(trace, row, 'record')
  const outcome = wordAt(trace, row, 'outcome')
  const after = timeSinceSendText(trace, row, record)
  if (outcome === 'ok') return `Record ${record} succeeds${after}.`
  return `Record ${record} fails with ${errorPhrase(outcome)}${after}.${exceptionCauseText(trace, row)}`
}

const exceptionCauseText = (trace: Trace, row: number): string =>
  hasRule(trace, row, SEND_TIMED_OUT_TOPIC) ? ' Its cause is an UnknownTopicOrPartitionException.' : ''

function describeThrow(trace: Trace, row: number): string {
  const record = fieldOf(trace, row, 'record')
  const what = `${termsOf(trace).send} of record ${record} ${usesLibrdkafka(trace, 'producer') ? 'fails with' : 'throws'} ${errorPhrase(wordAt(trace, row, 'outcome'))}`
  return `${what}${timeSinceSendText(trace, row, record)}.`
}

/** The time since send() was called: ` after 14 ms` or ` immediately`. */
function timeSinceSendText(trace: Trace, row: number, record: number): string {
  const begun = recordIndexOf(trace).called[record] ?? row
  const age = timeOfRow(trace, row) - timeOfRow(trace, begun)
  return age > 0 ? ` after ${formatDuration(age)}` : ' immediately'
}

function describeFlushEnd(trace: Trace, row: number): string {
  const waited = timeOfRow(trace, row) - timeOfRow(trace, causeOf(trace, row))
  if (waited === 0) return 'flush() returns immediately.'
  return `flush() returns after ${formatDuration(waited)}. Each batch that it waited for has succeeded or failed.`
}

const describeForcedClose: RowDescriber = () => 'The timeout of close() expires. All pending records will fail.'

function describeCloseEnd(trace: Trace, row: number): string {
  let call = row
  while (call >= 0 && kindOf(trace, call) !== producerKind.ASKED) call = causeOf(trace, call)
  const waited = call < 0 ? 0 : timeOfRow(trace, row) - timeOfRow(trace, call)
  return `close() returns ${waited > 0 ? `after ${formatDuration(waited)}` : 'immediately'}. The ${termsOf(trace).sender} has stopped.`
}

const describeBatchAppend: RowDescriber = (trace, row) =>
  `Record ${fieldOf(trace, row, 'record')} is added to batch ${fieldOf(trace, row, 'batch')} of ${subjectAt(trace, row).name}.`

function describeBatchChange(trace: Trace, row: number): string {
  const what = `Batch ${fieldOf(trace, row, 'batch')}`
  const retries = fieldOf(trace, row, 'attempts')
  switch (wordAt(trace, row, 'to')) {
    case 'OPEN':
      return `${what} of ${subjectAt(trace, row).name} is created.${lingerText(trace, row)} ${expiryText(trace, row)}.`
    case 'IN_FLIGHT':
      return `${what} leaves the ${termsOf(trace).queue} for its ${formatOrdinal(retries + 1)} attempt.`
    case 'RETRYING':
      if (hasRule(trace, row, producerRule.RETRIED_FOR_FREE))
        return `${what} is queued again after ${errorOf(trace, row) ?? 'a failed attempt'}. This does not count as a retry.`
      return `${what} is queued for its ${formatOrdinal(retries)} retry after ${errorOf(trace, row) ?? 'a failed attempt'}. It returns to ${queuePositionText(trace, row)} ${subjectAt(trace, row).name}.`
    case 'SUCCEEDED':
      return `${what} ${successText(trace, row)}.`
    case 'ABORTED':
      return `${what} is aborted by a forced close(). ${failedRecordsText(trace, row)}.`
    default:
      if (usesLibrdkafka(trace, 'producer') && hasExpired(trace, row)) return describeRecordExpiry(trace, row)
      return `${what} ${failureText(trace, row)}. ${failedRecordsText(trace, row)}.`
  }
}

const hasExpired = (trace: Trace, row: number): boolean =>
  ruleOf(trace, row).setting === 'delivery.timeout.ms' && armedByOf(trace, row) >= 0

/** In librdkafka, a record has the deadline, and a batch has none. */
function describeRecordExpiry(trace: Trace, row: number): string {
  const batch = fieldOf(trace, row, 'batch')
  const size = recordIndexOf(trace).size[batch] ?? 0
  const expiry = `record of batch ${batch} ${failureText(trace, row)}.`
  return size === 1 ? `The ${expiry}` : `The oldest ${expiry} ${formatCount(size, 'record')} fail.`
}

const queuePositionText = (trace: Trace, row: number): string =>
  hasRule(trace, row, producerRule.BATCH_RETRIED) ? 'the front of' : 'its place in'

function lingerText(trace: Trace, row: number): string {
  const until = fieldOf(trace, row, 'until')
  return until > timeOfRow(trace, row)
    ? ` It waits for more records until ${formatMillis(until)}, or until it is full.`
    : ''
}

function expiryText(trace: Trace, row: number): string {
  const at = fieldOf(trace, row, 'expiresAt')
  return Number.isFinite(at) ? `It expires at ${formatMillis(at)}` : 'It does not expire'
}

/** `Its record fails`, `Its 2 records fail`. */
function failedRecordsText(trace: Trace, row: number): string {
  const size = recordIndexOf(trace).size[fieldOf(trace, row, 'batch')] ?? 0
  return size === 1 ? 'Its record fails' : `Its ${formatCount(size, 'record')} fail`
}

/** With acks=0 there is no response. A batch succeeds once it is written to the socket. */
function successText(trace: Trace, row: number): string {
  const received = causeOf(trace, causeOf(trace, row))
  const hasResponse = hasKind(trace, received, kind.RECEIVE)
  return hasResponse ? 'is acknowledged by the leader' : 'is written to the socket. With acks=0, that counts as success'
}

function failureText(trace: Trace, row: number): string {
  const setting = keyFor(trace, ruleOf(trace, row).setting ?? '')
  const retries = fieldOf(trace, row, 'attempts')
  const tries = formatCount(retries + 1, 'attempt')
  if (hasRule(trace, row, producerRule.RETRIES_EXHAUSTED)) return `fails after ${tries}, with no retry left`
  if (hasRule(trace, row, producerRule.NOT_RETRIABLE))
    return `fails with ${errorOf(trace, row) ?? 'an error'}, which is not retriable`
  if (hasRule(trace, row, producerRule.TOPIC_UNKNOWN)) return 'fails, because its topic does not exist'
  const armedBy = armedByOf(trace, row)
  if (armedBy < 0) return `is not retried, because ${setting} has expired`
  return `expires after ${formatDuration(timeOfRow(trace, row) - timeOfRow(trace, armedBy))} (${setting}). ${expiredStateText(trace, row)}`
}

function expiredStateText(trace: Trace, row: number): string {
  const from = wordAt(trace, row, 'from')
  if (from === 'IN_FLIGHT') return 'Its request is still in flight, but the producer will ignore the response'
  if (isExpiryPostponed(trace, row))
    return 'It could not expire earlier, because the producer was still waiting for its producer ID'
  return from === 'RETRYING' ? 'It was waiting for a retry' : 'It was never sent'
}

/** Describes what a batch is waiting for, given its HELD row. */
function describeBatchWait(trace: Trace, row: number): string {
  const what = `Batch ${fieldOf(trace, row, 'batch')} waits`
  const cause = causeOf(trace, row)
  if (hasRule(trace, row, producerRule.HELD_BY_LINGER))
    return `${what} for more records until ${formatMillis(fieldOf(trace, armedByOf(trace, row), 'until'))} (linger.ms).`
  if (hasRule(trace, row, producerRule.HELD_BY_BACKOFF)) return `${what} for its retry backoff (retry.backoff.ms).`
  if (hasRule(trace, row, producerRule.HELD_BY_ORDER))
    return `${what} for the previous batch of its partition (max.in.flight.requests.per.connection=1).`
  if (hasRule(trace, row, producerRule.HELD_WITHOUT_LEADER))
    return `${what} because ${subjectAt(trace, row).name} has no known leader.`
  if (hasRule(trace, row, producerRule.HELD_BY_UPDATE))
    return `${what} because the producer must update its metadata first.`
  if (hasRule(trace, row, producerRule.HELD_WITHOUT_PRODUCER_ID))
    return `${what} for the producer ID.${usesLibrdkafka(trace, 'producer') ? '' : ' The batch cannot expire until the producer has that ID.'}`
  if (hasRule(trace, row, producerRule.HELD_BY_EARLIER_BATCH))
    return `${what} for an earlier batch. An idempotent producer retries only one batch of a partition at a time.`
  if (hasRule(trace, row, producerRule.HELD_BY_SEQUENCE))
    return `${what} for the batches in flight. An earlier batch failed, so the next sequence number is not known.`
  if (hasRule(trace, row, producerRule.HELD_UNTIL_DRAINED))
    return `${what} for the requests in flight. After an error or a new leader, an idempotent producer needs their results before it sends more.`
  if (hasRule(trace, row, producerRule.HELD_BY_RECORDS_IN_FLIGHT))
    return `${what} for the records in flight. An idempotent producer does not send more to a partition that has five or more records in flight.`
  const peer = cause < 0 ? 'its leader' : peerOf(trace, cause)
  if (hasRule(trace, row, producerRule.HELD_BY_REQUESTS))
    return `${what} for earlier requests to ${peer} (max.in.flight.requests.per.connection).`
  const state = hasKind(trace, cause, kind.STATE)
    ? `. The connection is ${stateNameFor(trace, wordAt(trace, cause, 'to'))}`
    : ''
  return `${what} for the connection to ${peer}${state}.`
}

function describeLogAppend(trace: Trace, row: number): string {
  const number = fieldOf(trace, row, 'batch')
  const what = `${capitalize(peerOf(trace, row))} writes batch ${number}`
  const where = `partition ${fieldOf(trace, row, 'partition')}, offset ${fieldOf(trace, row, 'offset')}`
  const times = fieldOf(trace, row, 'times')
  const again = times > 1 ? ` for the ${formatOrdinal(times)} time. The duplicate is in ${where}` : ` to ${where}`
  return `${what}${again}${hasBatchFailed(trace, number, row) ? '. The producer has already reported this batch as failed' : ''}.`
}

const describeDeduplication: RowDescriber = (trace, row) =>
  `${capitalize(peerOf(trace, row))} acknowledges batch ${fieldOf(trace, row, 'batch')} without writing it again. The sequence number shows that the batch is already in partition ${fieldOf(trace, row, 'partition')}, offset ${fieldOf(trace, row, 'offset')}.`

function describeProduceOutcome(trace: Trace, row: number): string {
  const api = findProducerIdEvents(trace).steps.includes(row) ? 'INIT_PRODUCER_ID' : 'PRODUCE'
  const what = `${api} request ${fieldOf(trace, row, 'request')} to ${peerOf(trace, row)}`
  if (wordAt(trace, row, 'outcome') === 'response') return `${what} gets a response${errorsText(trace, row)}.`
  const closing = closingRowOf(trace, row)
  if (kindOf(trace, closing) === kind.EXPIRED) return `${what} times out. Its connection stays open.`
  const expired = kindOf(trace, closing) === kind.CLOSE ? armedByOf(trace, closing) : -1
  const sent = sendRowOf(trace, row)
  if (!hasKind(trace, expired, kind.SEND)) return `${what} is canceled because its connection was closed.`
  if (expired === sent) return `${what} times out and is canceled.`
  if (sent < 0 || timeOfRow(trace, row) > fieldOf(trace, sent, 'expiresAt'))
    return `${what} also times out and is canceled.`
  const other = `${wordAt(trace, expired, 'api')} request ${fieldOf(trace, expired, 'correlation')}`
  return `${what} is canceled after ${formatDuration(timeOfRow(trace, row) - timeOfRow(trace, sent))}. ${other} timed out on the same connection.`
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
  const batches = restFieldsOf(trace, sendRowOf(trace, completed))
  return ` with ${formatList(errors.flatMap((error, i) => (error === 'NONE' ? [] : [`${error} for batch ${batches[i]}`])))}`
}

/** Describes a COMPLETED row of a producer. Undefined for other callers. */
export const describeProducerCompletion = (trace: Trace, row: number): string | undefined =>
  isProducerTrace(trace) ? describeProduceOutcome(trace, row) : undefined

/** Keyed by row kind. */
export const recordDescribers: readonly (readonly [kind: number, describe: RowDescriber])[] = [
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
