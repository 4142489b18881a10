// Finds what delayed a record, for events whose recorded cause is only the poll that detected them or the original
// call.

import {
  armedByOf,
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../../base/core/trace/words.ts'
import * as kind from '../../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../../simulation/client/trace/producerEvents.ts'
import * as producerRule from '../../../../../simulation/client/trace/producerRules.ts'
import { isSynLost } from '../../results/connectionAttempts.ts'
import { awaitedConnection, findProducerIdEvents, isExpiryPostponed } from '../../results/producerId.ts'
import { lastBatchRow, lastSendRow, recordIndexOf } from '../../results/recordIndex.ts'
import { faultBefore } from '../faultSentences.ts'
import { isErrorResponse } from './recordSentences.ts'

/** The cause of `row` in the chain that starts at `top`. Undefined means that the recorded cause applies. */
export function recordCause(trace: Trace, row: number, top: number): number | undefined {
  switch (kindOf(trace, row)) {
    case producerKind.BATCH:
      return isExpired(trace, row) ? expiryCause(trace, row) : undefined
    case producerKind.HELD:
      if (hasRule(trace, row, producerRule.HELD_WITHOUT_PRODUCER_ID)) return producerIdCause(trace, top)
      return row === top ? undefined : holdCause(trace, row, top)
    case kind.COMPLETED:
      return wordAt(trace, row, 'outcome') === 'response' && isErrorResponse(trace, row)
        ? faultBefore(trace, row, errorResponseFaults)
        : undefined
    case producerKind.CALLBACK:
    case producerKind.THREW:
      return lackedMemory(trace, row) ? memoryShortageCause(trace, row) : undefined
    case producerKind.APPENDED:
      return retryBehindDuplicate(trace, row)
    case producerKind.FLUSHED:
    case producerKind.CLOSED:
      return lastCompletionBefore(trace, row)
    default:
      return undefined
  }
}

/** If `row` writes a duplicate to the log, the row at which its batch was first queued for a retry. */
export function retryBehindDuplicate(trace: Trace, row: number): number | undefined {
  if (kindOf(trace, row) !== producerKind.APPENDED || fieldOf(trace, row, 'times') < 2) return undefined
  return recordIndexOf(trace)
    .rowsOf(fieldOf(trace, row, 'batch'))
    .find((each) => kindOf(trace, each) === producerKind.BATCH && wordAt(trace, each, 'to') === 'RETRYING')
}

/** Whether a poll found that the batch had expired. */
const isExpired = (trace: Trace, row: number): boolean =>
  wordAt(trace, row, 'to') === 'FAILED' && armedByOf(trace, row) >= 0

/** What delayed an expired batch: the outcome of its request, or what blocked the first batch of its partition. */
function expiryCause(trace: Trace, row: number): number | undefined {
  const batch = fieldOf(trace, row, 'batch')
  if (isExpiryPostponed(trace, row)) return findProducerIdEvents(trace).received
  if (wordAt(trace, row, 'from') === 'IN_FLIGHT') return requestOutcomeRow(trace, lastSendRow(trace, batch, row), row)
  return heldBefore(trace, subjectOf(trace, row), row)
}

/** The HELD row that blocked the first batch of a partition just before `row`. */
function heldBefore(trace: Trace, partition: number, row: number): number | undefined {
  const front = recordIndexOf(trace).fronts.get(partition)
  const before = front?.rows.findLastIndex((each) => each < row) ?? -1
  const why = front?.why[before] ?? -1
  return hasKind(trace, why, producerKind.HELD) ? why : undefined
}

/** Whether a record failed while its send() waited for memory. */
const lackedMemory = (trace: Trace, row: number): boolean =>
  hasRule(trace, row, producerRule.MEMORY_TIMED_OUT) || hasRule(trace, row, producerRule.MEMORY_CLOSED)

/**
 * What delayed the oldest batch that held memory when a send() began to wait: its request, or what blocked its
 * partition.
 */
function memoryShortageCause(trace: Trace, row: number): number | undefined {
  const awaits = recordIndexOf(trace).memory[fieldOf(trace, row, 'record')] ?? -1
  const batch = awaits < 0 ? -1 : fieldOf(trace, awaits, 'batch')
  if (batch < 0) return undefined
  const last = lastBatchRow(trace, batch, row)
  if (last === undefined || isDone(wordAt(trace, last, 'to'))) return undefined
  if (wordAt(trace, last, 'to') === 'IN_FLIGHT') return requestOutcomeRow(trace, lastSendRow(trace, batch, row), row)
  return heldBefore(trace, subjectOf(trace, last), row)
}

/** The row before `until` at which a request was lost, queued or read by the broker. Defaults to its SEND row. */
function requestOutcomeRow(trace: Trace, sent: number, until: number): number | undefined {
  if (sent < 0) return undefined
  for (let row = sent + 1; row < until; row++) {
    if (armedByOf(trace, row) !== sent) continue
    const what = kindOf(trace, row)
    if (what === kind.QUEUED) return requestOutcomeRow(trace, row, until)
    if (what === kind.REACHED || what === kind.LOST) return row
  }
  return sent
}

/** Why the producer had no ID when `top` happened: the outcome of its last request, or the node that it waited for. */
function producerIdCause(trace: Trace, top: number): number | undefined {
  const step = findProducerIdEvents(trace).steps.findLast((row) => row < top)
  if (step === undefined) return undefined
  if (kindOf(trace, step) === kind.SEND) return requestOutcomeRow(trace, step, top)
  if (kindOf(trace, step) !== producerKind.AWAITS_PRODUCER_ID) return step
  return lastConnectionFailure(trace, awaitedConnection(trace, step), top) ?? step
}

const heldByBatchInFlight = [
  producerRule.HELD_BY_ORDER,
  producerRule.HELD_BY_EARLIER_BATCH,
  producerRule.HELD_BY_SEQUENCE,
  producerRule.HELD_UNTIL_DRAINED,
  producerRule.HELD_BY_RECORDS_IN_FLIGHT,
]

/** Why a batch was still held when `top` happened. */
function holdCause(trace: Trace, row: number, top: number): number | undefined {
  if (hasRule(trace, row, producerRule.HELD_WITHOUT_LEADER)) return faultBefore(trace, top, ['no leader', 'no topic'])
  const cause = causeOf(trace, row)
  const onConnection =
    hasRule(trace, row, producerRule.HELD_BY_CONNECTION) || hasRule(trace, row, producerRule.HELD_BY_REQUESTS)
  if (onConnection && cause >= 0) return lastConnectionFailure(trace, subjectOf(trace, cause), top)
  if (!heldByBatchInFlight.some((why) => hasRule(trace, row, why))) return undefined
  for (let r = top - 1; r >= 0; r--) {
    const isInFlight = kindOf(trace, r) === producerKind.BATCH && wordAt(trace, r, 'to') === 'IN_FLIGHT'
    if (isInFlight && subjectOf(trace, r) === subjectOf(trace, row))
      return requestOutcomeRow(trace, lastSendRow(trace, fieldOf(trace, r, 'batch'), top), top)
  }
  return undefined
}

/** The last failure on a connection: a lost SYN, a lost, queued, stalled or timed-out request, or its end. */
function lastConnectionFailure(trace: Trace, subject: number, before: number): number | undefined {
  for (let row = before - 1; row >= 0; row--)
    if (subjectOf(trace, row) === subject && isConnectionFailure(trace, row)) return row
  return undefined
}

const failureKinds: readonly number[] = [
  kind.LOST,
  kind.QUEUED,
  kind.EXPIRED,
  kind.CLOSE,
  kind.REFUSED,
  kind.UNREACHABLE,
  kind.KERNEL_TIMEOUT,
  kind.DROPPED,
]

function isConnectionFailure(trace: Trace, row: number): boolean {
  const what = kindOf(trace, row)
  if (what === kind.SYN) return isSynLost(trace, row)
  if (what === kind.REACHED) return wordAt(trace, row, 'fate') !== 'answers'
  return failureKinds.includes(what)
}

const errorResponseFaults: readonly Word[] = ['answer error', 'take over', 'no leader', 'no topic']

/**
 * The last event that flush() or close() waited for: a batch that completed. close() also waits for all in-flight
 * requests.
 */
function lastCompletionBefore(trace: Trace, row: number): number | undefined {
  const isClose = kindOf(trace, row) === producerKind.CLOSED
  for (let r = row - 1; r > causeOf(trace, row); r--) {
    const what = kindOf(trace, r)
    if (what === producerKind.BATCH && isDone(wordAt(trace, r, 'to'))) return r
    if (isClose && (what === kind.CLOSE || what === kind.RECEIVE || what === kind.EXPIRED)) return r
  }
  return undefined
}

const isDone = (state: Word): boolean => state === 'SUCCEEDED' || state === 'FAILED' || state === 'ABORTED'
