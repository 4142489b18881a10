// Reads the measures about a producer's records: how many fail, are lost, still wait or are duplicated, and how long the
// slowest takes. For example, if 3 of 10 records expire after 120 s, `failed` is 3 and `slowest` is 120 s.

import { arrayOf } from '../../../../base/core/arrays.ts'
import { countReading, type Reading, type Readings, type Severity } from '../../../../base/core/measure.ts'
import { type EventIndex, eventsOfKind, NO_EVENT, type Trace } from '../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../base/core/trace/words.ts'
import { errorPhrase } from '../../../../base/kafka/vocabulary.ts'
import { KNOWN_AGAIN } from '../../../../simulation/client/trace/producerEvents.ts'
import { recordIndexOf, recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'
import type { requestMeasures } from '../../measures.ts'
import { type RequestWordingId, SLOWEST_RECORD, THE_RECORD } from '../wordings.ts'
import { type DeliveryStatus, durationOf, slowestRecordOf, statusOf } from './records.ts'

export type RequestReading = Reading<RequestWordingId>
export type RequestReadings = Readings<typeof requestMeasures, RequestWordingId>

type RecordSummary = {
  readonly status: DeliveryStatus
  readonly durationMs: number
  readonly hasEnded: boolean
  /** The event that ends the record, or its send() if it has not ended. */
  readonly lastEvent: EventIndex
  /** The latest time that a broker has written the record to its log, or `NO_EVENT`. */
  readonly writeEvent: EventIndex
}

/** For each status of the slowest record: how it is worded, and how serious it is. */
const ENDINGS: { readonly [status in DeliveryStatus]: Pick<RequestReading, 'wording' | 'severity'> } = {
  rejected: { wording: 'record gets no memory', severity: 'failure' },
  failed: { wording: 'record fails', severity: 'failure' },
  blocked: { wording: 'record blocked', severity: 'failure' },
  pending: { wording: 'record pending', severity: 'failure' },
  unwritten: { wording: 'record unwritten', severity: 'failure' },
  duplicated: { wording: 'record duplicated', severity: 'problem' },
  ok: { wording: 'record delivered', severity: 'ordinary' },
}

/** Returns the readings about the records of a run. A record counts as delayed if it takes `delayedFromMs` or more. */
export function readRecords(trace: Trace, delayedFromMs: number): RequestReadings {
  const records = summarizeRecords(trace)
  const failed = readFailedRecords(trace, records)
  if (records.length === 0) return { failed }

  // The end of a run cuts off the last records of any stream, so only one that has waited for long is a failure.
  const isStuck = records.some(({ hasEnded, durationMs }) => !hasEnded && durationMs >= delayedFromMs)
  return {
    failed,
    unwritten: countRecords(records, ['unwritten'], 'failure', 'records unwritten'),
    pending: countRecords(records, ['pending', 'blocked'], isStuck ? 'failure' : 'ordinary', 'records pending'),
    duplicated: {
      ...countRecords(records, ['duplicated'], 'problem', 'records duplicated'),
      // KNOWN_AGAIN is the event at which a broker recognizes a retry, and so prevents a duplicate.
      prevented: { events: eventsOfKind(trace, KNOWN_AGAIN), label: 'retry arrives and is ignored' },
    },
    slowest: readSlowestRecord(trace, records, delayedFromMs),
  }
}

function summarizeRecords(trace: Trace): RecordSummary[] {
  const { count, called: sendEvents, ended: endEvents, written: writeEventByBatch, batch } = recordIndexOf(trace)
  return arrayOf(count, (record) => {
    const hasEnded = endEvents[record] !== NO_EVENT
    return {
      status: statusOf(trace, record),
      durationMs: durationOf(trace, record),
      hasEnded,
      lastEvent: hasEnded ? endEvents[record] : sendEvents[record],
      writeEvent: writeEventByBatch[batch[record]] ?? NO_EVENT,
    }
  })
}

/** Returns the reading that counts the records with one of these statuses. */
function countRecords(
  records: readonly RecordSummary[],
  countedStatuses: readonly DeliveryStatus[],
  severity: Severity,
  wording: RequestWordingId,
): RequestReading {
  const events: EventIndex[] = []
  for (const { status, lastEvent, writeEvent } of records) {
    if (!countedStatuses.includes(status)) continue
    // A duplicate exists once the broker has written it, which is before the producer gets the response.
    events.push(status === 'duplicated' ? writeEvent : lastEvent)
  }
  // A record can end before an older one, and the reading points to the first event.
  events.sort((a, b) => a - b)
  if (records.length !== 1) return countReading(events, severity, wording, 'record')
  // The run has a single record, and the reading `slowest` says more about it than a count does. The severity `none`
  // lets that reading start the headline. A count of 0 is then not even shown as a figure.
  return { ...countReading(events, 'none', wording, 'record'), hasNoFigure: events.length === 0 }
}

/** Returns the reading that counts the failed records. It names their exception if all have the same. */
function readFailedRecords(trace: Trace, records: readonly RecordSummary[]): RequestReading {
  // The broker can have written a record that the producer reports as failed.
  const isAnyWritten = records.some(({ status, writeEvent }) => status === 'failed' && writeEvent !== NO_EVENT)
  const wording = isAnyWritten ? 'records reported as failed' : 'records not sent'
  const reading = countRecords(records, ['failed', 'rejected'], 'failure', wording)
  if (records.length === 0) return { ...reading, wording: 'no records sent' }

  const exception = findOnlyException(trace, records)
  // Past this line, the only record of the run has failed. Its error then gets a sentence, instead of a count.
  if (!exception || records.length > 1) return { ...reading, outcome: exception, detail: exception }
  return {
    ...reading,
    severity: 'problem',
    wording: 'record gets error',
    name: errorPhrase(exception),
    detail: exception,
    outcome: exception,
  }
}

/** Returns the exception with which records fail. It is undefined if none fails, or if their exceptions differ. */
function findOnlyException(trace: Trace, records: readonly RecordSummary[]): Word | undefined {
  const exceptions = new Set<Word | undefined>()
  for (let record = 0; record < records.length; record++) {
    const { status } = records[record]
    if (status === 'failed' || status === 'rejected') exceptions.add(recordOutcomeOf(trace, record))
  }
  const [firstException] = exceptions
  return exceptions.size === 1 ? firstException : undefined
}

function readSlowestRecord(trace: Trace, records: readonly RecordSummary[], delayedFromMs: number): RequestReading {
  const { status, durationMs, lastEvent } = records[slowestRecordOf(trace)]
  // With several records, the count of duplicates reports them.
  const isOneOfManyDuplicated = status === 'duplicated' && records.length > 1
  const { wording, severity } = ENDINGS[isOneOfManyDuplicated ? 'ok' : status]
  const isDeliveredLate = severity === 'ordinary' && durationMs >= delayedFromMs
  return {
    value: durationMs,
    atLeast: status === 'pending' || status === 'blocked',
    fails: ['rejected', 'failed', 'unwritten'].includes(status),
    event: lastEvent,
    severity: isDeliveredLate ? 'problem' : severity,
    outcome: records.length === 1 ? status : undefined,
    wording,
    endlessWording: 'record waits forever',
    name: isAboutOneRecord(trace, delayedFromMs) ? THE_RECORD : SLOWEST_RECORD,
    // `column` is the name of the reading’s lane. It should not change when the user edits a timeout, so only the
    // number of records decides it.
    column: records.length <= 2 ? 'Record' : undefined,
  }
}

/** Returns whether only one record matters: it is the only one, or a single earlier one has just opened the connection for it. */
function isAboutOneRecord(trace: Trace, delayedFromMs: number): boolean {
  const { count, called: sendEvents, ended: endEvents } = recordIndexOf(trace)
  if (count !== 2) return count === 1
  const isFirstPrompt = statusOf(trace, 0) === 'ok' && durationOf(trace, 0) < delayedFromMs
  const endsBeforeSecond = endEvents[0] < sendEvents[1]
  return isFirstPrompt && endsBeforeSecond && slowestRecordOf(trace) === 1
}
