// Finds what delayed a record, for events whose recorded cause is only the poll that detected them or the original
// call.

import {
  armedByOf,
  causeOf,
  type EventIndex,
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
import { lastBatchEvent, lastSendEvent, recordIndexOf } from '../../results/recordIndex.ts'
import { faultBefore } from '../faultSentences.ts'
import { isErrorResponse } from './recordSentences.ts'

/** The cause of `event` in the chain that starts at `top`. Undefined means that the recorded cause applies. */
export function recordCause(trace: Trace, event: EventIndex, top: number): number | undefined {
  switch (kindOf(trace, event)) {
    case producerKind.BATCH:
      return isExpired(trace, event) ? expiryCause(trace, event) : undefined
    case producerKind.HELD:
      if (hasRule(trace, event, producerRule.HELD_WITHOUT_PRODUCER_ID)) return producerIdCause(trace, top)
      return event === top ? undefined : holdCause(trace, event, top)
    case kind.COMPLETED:
      return wordAt(trace, event, 'outcome') === 'response' && isErrorResponse(trace, event)
        ? faultBefore(trace, event, errorResponseFaults)
        : undefined
    case producerKind.CALLBACK:
    case producerKind.THREW:
      return lackedMemory(trace, event) ? memoryShortageCause(trace, event) : undefined
    case producerKind.APPENDED:
      return retryBehindDuplicate(trace, event)
    case producerKind.FLUSHED:
    case producerKind.CLOSED:
      return lastCompletionBefore(trace, event)
    default:
      return undefined
  }
}

/** If `event` writes a duplicate to the log, the event at which its batch was first queued for a retry. */
export function retryBehindDuplicate(trace: Trace, event: EventIndex): number | undefined {
  if (kindOf(trace, event) !== producerKind.APPENDED || fieldOf(trace, event, 'times') < 2) return undefined
  return recordIndexOf(trace)
    .eventsOf(fieldOf(trace, event, 'batch'))
    .find((each) => kindOf(trace, each) === producerKind.BATCH && wordAt(trace, each, 'to') === 'RETRYING')
}

/** Whether a poll found that the batch had expired. */
const isExpired = (trace: Trace, event: EventIndex): boolean =>
  wordAt(trace, event, 'to') === 'FAILED' && armedByOf(trace, event) >= 0

/** What delayed an expired batch: the outcome of its request, or what blocked the first batch of its partition. */
function expiryCause(trace: Trace, event: EventIndex): number | undefined {
  const batch = fieldOf(trace, event, 'batch')
  if (isExpiryPostponed(trace, event)) return findProducerIdEvents(trace).received
  if (wordAt(trace, event, 'from') === 'IN_FLIGHT')
    return requestOutcomeEvent(trace, lastSendEvent(trace, batch, event), event)
  return heldBefore(trace, subjectOf(trace, event), event)
}

/** The HELD event that blocked the first batch of a partition just before `event`. */
function heldBefore(trace: Trace, partition: number, event: EventIndex): number | undefined {
  const front = recordIndexOf(trace).fronts.get(partition)
  const before = front?.events.findLastIndex((each) => each < event) ?? -1
  const why = front?.why[before] ?? -1
  return hasKind(trace, why, producerKind.HELD) ? why : undefined
}

/** Whether a record failed while its send() waited for memory. */
const lackedMemory = (trace: Trace, event: EventIndex): boolean =>
  hasRule(trace, event, producerRule.MEMORY_TIMED_OUT) || hasRule(trace, event, producerRule.MEMORY_CLOSED)

/**
 * What delayed the oldest batch that held memory when a send() began to wait: its request, or what blocked its
 * partition.
 */
function memoryShortageCause(trace: Trace, event: EventIndex): number | undefined {
  const awaits = recordIndexOf(trace).memory[fieldOf(trace, event, 'record')] ?? -1
  const batch = awaits < 0 ? -1 : fieldOf(trace, awaits, 'batch')
  if (batch < 0) return undefined
  const last = lastBatchEvent(trace, batch, event)
  if (last === undefined || isDone(wordAt(trace, last, 'to'))) return undefined
  if (wordAt(trace, last, 'to') === 'IN_FLIGHT')
    return requestOutcomeEvent(trace, lastSendEvent(trace, batch, event), event)
  return heldBefore(trace, subjectOf(trace, last), event)
}

/** The event before `until` at which a request was lost, queued or read by the broker. Defaults to its SEND event. */
function requestOutcomeEvent(trace: Trace, sent: number, until: number): EventIndex | undefined {
  if (sent < 0) return undefined
  for (let event = sent + 1; event < until; event++) {
    if (armedByOf(trace, event) !== sent) continue
    const what = kindOf(trace, event)
    if (what === kind.QUEUED) return requestOutcomeEvent(trace, event, until)
    if (what === kind.REACHED || what === kind.LOST) return event
  }
  return sent
}

/** Why the producer had no ID when `top` happened: the outcome of its last request, or the node that it waited for. */
function producerIdCause(trace: Trace, top: number): number | undefined {
  const step = findProducerIdEvents(trace).steps.findLast((event) => event < top)
  if (step === undefined) return undefined
  if (kindOf(trace, step) === kind.SEND) return requestOutcomeEvent(trace, step, top)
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
function holdCause(trace: Trace, event: EventIndex, top: number): number | undefined {
  if (hasRule(trace, event, producerRule.HELD_WITHOUT_LEADER)) return faultBefore(trace, top, ['no leader', 'no topic'])
  const cause = causeOf(trace, event)
  const onConnection =
    hasRule(trace, event, producerRule.HELD_BY_CONNECTION) || hasRule(trace, event, producerRule.HELD_BY_REQUESTS)
  if (onConnection && cause >= 0) return lastConnectionFailure(trace, subjectOf(trace, cause), top)
  if (!heldByBatchInFlight.some((why) => hasRule(trace, event, why))) return undefined
  for (let r = top - 1; r >= 0; r--) {
    const isInFlight = kindOf(trace, r) === producerKind.BATCH && wordAt(trace, r, 'to') === 'IN_FLIGHT'
    if (isInFlight && subjectOf(trace, r) === subjectOf(trace, event))
      return requestOutcomeEvent(trace, lastSendEvent(trace, fieldOf(trace, r, 'batch'), top), top)
  }
  return undefined
}

/** The last failure on a connection: a lost SYN, a lost, queued, stalled or timed-out request, or its end. */
function lastConnectionFailure(trace: Trace, subject: number, before: number): number | undefined {
  for (let event = before - 1; event >= 0; event--)
    if (subjectOf(trace, event) === subject && isConnectionFailure(trace, event)) return event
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

function isConnectionFailure(trace: Trace, event: EventIndex): boolean {
  const what = kindOf(trace, event)
  if (what === kind.SYN) return isSynLost(trace, event)
  if (what === kind.REACHED) return wordAt(trace, event, 'fate') !== 'answers'
  return failureKinds.includes(what)
}

const errorResponseFaults: readonly Word[] = ['answer error', 'take over', 'no leader', 'no topic']

/**
 * The last event that flush() or close() waited for: a batch that completed. close() also waits for all in-flight
 * requests.
 */
function lastCompletionBefore(trace: Trace, event: EventIndex): number | undefined {
  const isClose = kindOf(trace, event) === producerKind.CLOSED
  for (let r = event - 1; r > causeOf(trace, event); r--) {
    const what = kindOf(trace, r)
    if (what === producerKind.BATCH && isDone(wordAt(trace, r, 'to'))) return r
    if (isClose && (what === kind.CLOSE || what === kind.RECEIVE || what === kind.EXPIRED)) return r
  }
  return undefined
}

const isDone = (state: Word): boolean => state === 'SUCCEEDED' || state === 'FAILED' || state === 'ABORTED'
