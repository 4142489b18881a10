// Describes producer events: application calls, batches, and log appends on the brokers.

import { formatMillis, formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount, formatList, withArticle } from '../../../../core/text/grammar.ts'
import { formatNumber } from '../../../../core/text/number.ts'
import { rules } from '../../../../core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  type Trace,
  timeOfRow,
} from '../../../../core/trace/trace.ts'
import { type Word, words } from '../../../../core/trace/words.ts'
import { subjectAt, wordAt } from '../../../../results/names.ts'
import { isProducerTrace, peerOf } from '../../explain/peers.ts'
import * as kind from '../../trace/events.ts'
import * as producerKind from '../../trace/producerEvents.ts'
import * as producerRule from '../../trace/producerRules.ts'
import { clientRuleText } from '../../trace/ruleTexts.ts'
import { closingRowOf, recordIndexOf } from '../results/recordIndex.ts'

type RowDescriber = (trace: Trace, row: number) => string

const hasRule = (trace: Trace, row: number, why: number): boolean => ruleOf(trace, row) === rules[why]

function describeCall(trace: Trace, row: number): string {
  const what = wordAt(trace, row, 0)
  if (what === 'send')
    return `The application calls send(): record ${fieldOf(trace, row, 1)}, ${partitionText(trace, row)}.`
  if (what === 'partitionsFor') return 'The application calls partitionsFor().'
  if (what === 'flush') return 'The application calls flush(): no batch lingers, until all that there are now are done.'
  const timeout = fieldOf(trace, row, 3) - timeOfRow(trace, row)
  if (!Number.isFinite(timeout))
    return 'The application calls close(), which takes no more records and has no time limit.'
  return timeout > 0
    ? `The application calls close(), which takes no more records and is given ${formatSecondsOrMillis(timeout)}.`
    : 'The application calls close() with a time of 0: it forces the end at once.'
}

const partitionText = (trace: Trace, row: number): string => `for partition ${fieldOf(trace, row, 2)}`

function describeMetadataWait(trace: Trace, row: number): string {
  const record = fieldOf(trace, row, 0)
  const most = fieldOf(trace, row, 1) - timeOfRow(trace, row)
  const bound = Number.isFinite(most) ? `for ${ruleOf(trace, row).setting} = ${formatMillis(most)} at most` : 'for ever'
  return `send() of record ${record} blocks until the metadata of its topic is there, ${bound}.`
}

function describeMemoryWait(trace: Trace, row: number): string {
  const [needs, left, batch, ahead] = [2, 3, 4, 5].map((n) => fieldOf(trace, row, n)) as [
    number,
    number,
    number,
    number,
  ]
  const most = fieldOf(trace, row, 1) - timeOfRow(trace, row)
  const bound = Number.isFinite(most) ? `for ${formatMillis(most)} at most, as max.block.ms has it` : 'for ever'
  const line = ahead > 0 ? `, behind ${formatCount(ahead, 'other')}` : ''
  const holder = batch >= 0 ? `; the oldest batch that holds some is ${batch}` : ''
  return `send() of record ${fieldOf(trace, row, 0)} blocks ${bound}${line}: a new batch takes ${formatNumber(needs)} bytes of buffer.memory, and ${formatNumber(left)} are left${holder}.`
}

const describeMemoryFreed: RowDescriber = (trace, row) =>
  `Batch ${fieldOf(trace, row, 0)} gives its ${formatNumber(fieldOf(trace, row, 1))} bytes of buffer.memory back.`

function describePartitionsFor(trace: Trace, row: number): string {
  const outcome = wordAt(trace, row, 0)
  const waited = timeOfRow(trace, row) - timeOfRow(trace, causeOf(trace, row))
  const after = waited > 0 ? `after ${formatSecondsOrMillis(waited)}` : 'at once'
  return outcome === 'ok'
    ? `partitionsFor() returns ${after}.`
    : `partitionsFor() throws ${withArticle(outcome)} ${after}.`
}

function describeCallback(trace: Trace, row: number): string {
  const record = fieldOf(trace, row, 0)
  const outcome = wordAt(trace, row, 1)
  const after = timeSinceSendText(trace, row, record)
  if (outcome === 'ok') return `Record ${record} is done${after}: its future completes and its callback is called.`
  return `Record ${record} fails${after}: its future and its callback get ${withArticle(outcome)}.`
}

function describeThrow(trace: Trace, row: number): string {
  const record = fieldOf(trace, row, 0)
  const what = `send() of record ${record} throws ${withArticle(wordAt(trace, row, 1))}`
  return `${what}${timeSinceSendText(trace, row, record)}. ${clientRuleText(ruleOf(trace, row)).says}`
}

/** The time since send() was called: ` after 14 ms` or ` at once`. */
function timeSinceSendText(trace: Trace, row: number, record: number): string {
  const begun = recordIndexOf(trace).asked[record] ?? row
  const age = timeOfRow(trace, row) - timeOfRow(trace, begun)
  return age > 0 ? ` after ${formatSecondsOrMillis(age)}` : ' at once'
}

function describeFlushEnd(trace: Trace, row: number): string {
  const waited = timeOfRow(trace, row) - timeOfRow(trace, causeOf(trace, row))
  if (waited === 0) return 'flush() returns at once.'
  return `flush() returns after ${formatSecondsOrMillis(waited)}: all batches that it waited for are done, whether they succeeded or failed.`
}

const describeForcedClose: RowDescriber = () => 'The time that close() was given is over: what is not done will fail.'

function describeCloseEnd(trace: Trace, row: number): string {
  let call = row
  while (call >= 0 && kindOf(trace, call) !== producerKind.ASKED) call = causeOf(trace, call)
  const waited = call < 0 ? 0 : timeOfRow(trace, row) - timeOfRow(trace, call)
  return `close() returns ${waited > 0 ? `after ${formatSecondsOrMillis(waited)}` : 'at once'}: the Sender has ended.`
}

const describeBatchAppend: RowDescriber = (trace, row) =>
  `Record ${fieldOf(trace, row, 0)} is in batch ${fieldOf(trace, row, 1)} of ${subjectAt(trace, row).name}.`

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth']

/** `its third attempt`, `attempt 12`. */
const attemptText = (retries: number): string => {
  const nth = ordinals[retries]
  return nth === undefined ? `attempt ${retries + 1}` : `its ${nth} attempt`
}

function describeBatchChange(trace: Trace, row: number): string {
  const what = `Batch ${fieldOf(trace, row, 0)}`
  const retries = fieldOf(trace, row, 4)
  switch (wordAt(trace, row, 2)) {
    case 'OPEN':
      return `${what} of ${subjectAt(trace, row).name} is opened${lingerText(trace, row)}; ${expiryText(trace, row)}.`
    case 'IN_FLIGHT':
      return `${what} leaves the accumulator, for ${attemptText(retries)}.`
    case 'RETRYING':
      return `${what} goes back to ${queuePositionText(trace, row)} ${subjectAt(trace, row).name} after ${errorOf(trace, row) ?? 'a failed attempt'}, for its ${ordinal(retries)} retry.`
    case 'SUCCEEDED':
      return `${what} is done: ${successText(trace, row)}.`
    case 'ABORTED':
      return `${what} is aborted, for close() was forced: ${batchRecordsText(trace, row, 'fails', 'fail')}.`
    default:
      return `${what} fails: ${failureText(trace, row)}; ${batchRecordsText(trace, row, 'fails', 'fail')}.`
  }
}

const queuePositionText = (trace: Trace, row: number): string =>
  hasRule(trace, row, producerRule.BATCH_RETRIED_IN_ORDER) ? 'its place in' : 'the front of'

const ordinal = (n: number): string => ordinals[n - 1] ?? `${n}th`

function lingerText(trace: Trace, row: number): string {
  const until = fieldOf(trace, row, 3)
  return until > timeOfRow(trace, row) ? ` and lingers until ${formatMillis(until)}, unless it is full before` : ''
}

function expiryText(trace: Trace, row: number): string {
  const at = fieldOf(trace, row, 5)
  return Number.isFinite(at) ? `still unsent at ${formatMillis(at)}, it would be too old` : 'it does not expire'
}

/** `its record fails`, `its two records fail`. */
function batchRecordsText(trace: Trace, row: number, one: string, many: string): string {
  const size = recordIndexOf(trace).size[fieldOf(trace, row, 0)] ?? 0
  return size === 1 ? `its record ${one}` : `its ${formatCount(size, 'record')} ${many}`
}

/** With acks=0 there is no response. A batch succeeds once it is written to the socket. */
function successText(trace: Trace, row: number): string {
  const told = causeOf(trace, causeOf(trace, row))
  const isAnswered = told >= 0 && kindOf(trace, told) === kind.RECEIVE
  return isAnswered ? 'the leader has it' : 'it is written to the socket, and acks = 0 asks for no more'
}

function failureText(trace: Trace, row: number): string {
  const { setting } = ruleOf(trace, row)
  const retries = fieldOf(trace, row, 4)
  const tries = formatCount(retries + 1, 'attempt')
  if (hasRule(trace, row, producerRule.RETRIES_EXHAUSTED)) return `${tries} failed, and no retry is left`
  if (hasRule(trace, row, producerRule.NOT_RETRIABLE))
    return `no retry can mend ${errorOf(trace, row) ?? 'the error'}, which the broker answered`
  const armedBy = armedByOf(trace, row)
  if (armedBy < 0) return `its attempt failed when ${setting} was over, so there is no retry`
  return `it is ${formatMillis(timeOfRow(trace, row) - timeOfRow(trace, armedBy))} old, past ${setting}, and ${expiredStateText(trace, row)}`
}

function expiredStateText(trace: Trace, row: number): string {
  const from = wordAt(trace, row, 1)
  if (from === 'IN_FLIGHT') return 'in flight: its request stays there, and the answer will change nothing'
  return from === 'RETRYING' ? 'still waits to be sent again' : 'was never sent'
}

/** Describes what a batch is waiting for, given its HELD row. */
function describeBatchWait(trace: Trace, row: number): string {
  const what = `Batch ${fieldOf(trace, row, 0)} waits`
  const cause = causeOf(trace, row)
  if (hasRule(trace, row, producerRule.HELD_BY_LINGER))
    return `${what} for more records until ${formatMillis(fieldOf(trace, armedByOf(trace, row), 3))}: linger.ms.`
  if (hasRule(trace, row, producerRule.HELD_BY_BACKOFF)) return `${what} for its retry backoff: retry.backoff.ms.`
  if (hasRule(trace, row, producerRule.HELD_BY_ORDER))
    return `${what} until the batch of its partition that is in flight is answered: max.in.flight.requests.per.connection is 1.`
  if (hasRule(trace, row, producerRule.HELD_WITHOUT_LEADER))
    return `${what}: the client knows of no leader for ${subjectAt(trace, row).name}.`
  if (hasRule(trace, row, producerRule.HELD_BY_UPDATE)) return `${what}: a metadata update is due, and goes first.`
  const peer = cause < 0 ? 'its leader' : peerOf(trace, cause)
  if (hasRule(trace, row, producerRule.HELD_BY_REQUESTS))
    return `${what}: ${peer} has as many requests in flight as max.in.flight.requests.per.connection allows.`
  const state = cause >= 0 && kindOf(trace, cause) === kind.STATE ? `, which is ${wordAt(trace, cause, 1)}` : ''
  return `${what} for the connection to ${peer}${state}.`
}

function describeLogAppend(trace: Trace, row: number): string {
  const number = fieldOf(trace, row, 0)
  const what = `${peerOf(trace, row)} writes batch ${number} into its log`
  const where = `partition ${fieldOf(trace, row, 1)}, offset ${fieldOf(trace, row, 2)}`
  const times = fieldOf(trace, row, 3)
  const again = times > 1 ? ` again, for the ${ordinal(times)} time (${where}): a duplicate` : ` (${where})`
  return `${what}${again}${hasFailed(trace, number, row) ? '; the producer has given it up already' : ''}.`
}

const describeDeduplication: RowDescriber = (trace, row) =>
  `${peerOf(trace, row)} knows batch ${fieldOf(trace, row, 0)} again by its sequence number (partition ${fieldOf(trace, row, 1)}, offset ${fieldOf(trace, row, 2)}): it answers that all is well, and writes nothing.`

/** Whether a batch had failed before `row`. */
function hasFailed(trace: Trace, number: number, row: number): boolean {
  const changes = recordIndexOf(trace).rowsOf(number)
  return changes.some(
    (each) => each < row && kindOf(trace, each) === producerKind.BATCH && isFailure(wordAt(trace, each, 2)),
  )
}

const isFailure = (state: Word): boolean => state === 'FAILED' || state === 'ABORTED'

function describeProduceOutcome(trace: Trace, row: number): string {
  const what = `PRODUCE request ${fieldOf(trace, row, 0)} to ${peerOf(trace, row)}`
  if (wordAt(trace, row, 1) === 'response') return `${what} is answered${errorsText(trace, row)}.`
  const closing = closingRowOf(trace, row)
  if (kindOf(trace, closing) === kind.EXPIRED) return `${what} has timed out; its connection stays open.`
  const expired = kindOf(trace, closing) === kind.CLOSE ? armedByOf(trace, closing) : -1
  const sent = sendRowOf(trace, row)
  if (expired < 0 || kindOf(trace, expired) !== kind.SEND) return `${what} is cancelled: its connection is gone.`
  if (expired === sent) return `${what} has timed out and is cancelled.`
  if (sent < 0 || timeOfRow(trace, row) > fieldOf(trace, sent, 3)) return `${what} has timed out too and is cancelled.`
  const other = `${wordAt(trace, expired, 0)} request ${fieldOf(trace, expired, 1)}`
  return `${what}, ${formatMillis(timeOfRow(trace, row) - timeOfRow(trace, sent))} old, goes down with its connection: ${other} on it has timed out.`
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

/** The error that the broker returned for a batch's attempt, given a BATCH row. Undefined if it returned none. */
function errorOf(trace: Trace, row: number): string | undefined {
  const completed = causeOf(trace, row)
  if (completed < 0 || kindOf(trace, completed) !== kind.COMPLETED) return undefined
  const errors = restFieldsOf(trace, completed)
  if (errors.length === 0) return undefined
  return words[errors[restFieldsOf(trace, sendRowOf(trace, completed)).indexOf(fieldOf(trace, row, 0))] ?? -1]
}

/** The SEND row of the PRODUCE request that a COMPLETED row ends, or -1. */
function sendRowOf(trace: Trace, completed: number): number {
  const correlation = fieldOf(trace, completed, 0)
  for (let row = completed - 1; row >= 0; row--)
    if (kindOf(trace, row) === kind.SEND && fieldOf(trace, row, 1) === correlation) return row
  return -1
}

/** Describes a COMPLETED row of a producer. Undefined for other callers. */
export const describeProducerCompletion = (trace: Trace, row: number): string | undefined =>
  isProducerTrace(trace) ? describeProduceOutcome(trace, row) : undefined

/** Keyed by row kind. */
export const recordDescribers: readonly (readonly [kind: number, teller: RowDescriber])[] = [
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

/** The reason for the Sender's poll timeout, by rule. The text follows `at most ... ms`. */
export const senderWaitTexts: readonly (readonly [rule: number, says: string])[] = [
  [producerRule.WAIT_LINGER, 'a batch lingers for linger.ms'],
  [producerRule.WAIT_BATCH_BACKOFF, 'a batch waits for its retry backoff, retry.backoff.ms'],
  [producerRule.WAIT_DELIVERY, 'the oldest batch has so much left of delivery.timeout.ms'],
]

/** The reasons why a producer requests a metadata update, by rule. */
export const producerUpdateTexts: readonly (readonly [rule: number, says: string])[] = [
  [producerRule.LEADER_UNKNOWN, 'A batch has no known leader: new metadata is wanted.'],
  [
    producerRule.ERROR_ASKS_FOR_UPDATE,
    'An attempt failed in a way that may come of old metadata: new metadata is wanted.',
  ],
  [
    producerRule.UPDATE_INCOMPLETE,
    'The answer left something open, a partition without a leader or a topic asked for since: another update is wanted.',
  ],
]
