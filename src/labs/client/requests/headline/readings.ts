// Reads the measures of a run in the Requests lab, and whether its outcome is known.

import { arrayOf } from '../../../../base/core/arrays.ts'
import {
  countReading,
  type Progress,
  type Reading,
  type Readings,
  type Severity,
} from '../../../../base/core/measure.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { hasKind, rowsOfKind, type Trace, timeOfRow, wordAt } from '../../../../base/core/trace/trace.ts'
import { dataSchedule, retransmissionTimeout } from '../../../../base/kafka/kernel/dataSchedule.ts'
import { errorPhrase, termsOf } from '../../../../base/kafka/vocabulary.ts'
import type { ClientWorld } from '../../../../simulation/client/input/world.ts'
import { KNOWN_AGAIN, THREW } from '../../../../simulation/client/trace/producerEvents.ts'
import { attemptsBefore } from '../../../shared/client/explain/requests/callSentences.ts'
import { apiCallsIn } from '../../../shared/client/results/headlineEvent.ts'
import { finiteTimeout, longestTimerOf } from '../../../shared/client/results/longestTimer.ts'
import { recordIndexOf, recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'
import type { requestMeasures } from '../../measures.ts'
import { connectionTimeOf } from '../../results/readings.ts'
import { type BlockingCall, blockingCallsOf } from '../results/blockingCalls.ts'
import { lastQueuedReadAt } from '../results/brokerQueue.ts'
import { apiCallIn } from '../results/callIntervals.ts'
import { type RequestWordingId, SLOWEST_RECORD, THE_RECORD } from '../wordings.ts'
import { type DeliveryStatus, durationOf, slowestRecordOf, statusOf } from './records.ts'

type RequestReading = Reading<RequestWordingId>
type RequestReadings = Readings<typeof requestMeasures, RequestWordingId>

export const readingsOf = (trace: Trace, { producer }: ClientWorld): RequestReadings =>
  producer ? recordReadings(trace, producer.config.linger + NOTABLE_BLOCK_MS) : callReadings(trace)

/** What happens to a record, and how serious that is. */
const endings: { readonly [status in DeliveryStatus]: Pick<RequestReading, 'wording' | 'severity'> } = {
  rejected: { wording: 'record gets no memory', severity: 'failure' },
  failed: { wording: 'record fails', severity: 'failure' },
  blocked: { wording: 'record blocked', severity: 'failure' },
  pending: { wording: 'record pending', severity: 'failure' },
  unwritten: { wording: 'record unwritten', severity: 'failure' },
  duplicated: { wording: 'record duplicated', severity: 'problem' },
  ok: { wording: 'record delivered', severity: 'ordinary' },
}

/** Whether only one record matters: it is the only one, or a single earlier one has just opened the connection for it. */
function isAboutOneRecord(trace: Trace, notable: number): boolean {
  const { count, called, ended } = recordIndexOf(trace)
  if (count !== 2) return count === 1
  const isFirstDone = statusOf(trace, 0) === 'ok' && durationOf(trace, 0) < notable && ended[0] < called[1]
  return isFirstDone && slowestRecordOf(trace) === 1
}

/** A record is delayed if it takes `notable` ms or more. */
function recordReadings(trace: Trace, notable: number): RequestReadings {
  const { count, called, ended, written, batch } = recordIndexOf(trace)
  const records = arrayOf(count, (record) => ({
    status: statusOf(trace, record),
    ms: durationOf(trace, record),
    row: ended[record] < 0 ? called[record] : ended[record],
  }))
  const slowest = records[slowestRecordOf(trace)]
  const hasOneRecord = isAboutOneRecord(trace, notable)
  // The end of a run cuts off the last records of any stream.
  const isStuck = records.some(({ ms }, record) => ended[record] < 0 && ms >= notable)
  const counted = (which: readonly DeliveryStatus[], severity: Severity, wording: RequestWordingId): RequestReading => {
    // A duplicate exists once the broker has written it, which is before the producer gets the response.
    const rows = records.flatMap(({ status, row }, record) =>
      which.includes(status) ? (status === 'duplicated' ? written[batch[record]] : row) : [],
    )
    if (count !== 1) return countReading(rows, severity, wording, 'record')
    // The clause of the slowest record says more about a single record, so that one must be the more serious measure.
    return { ...countReading(rows, 'none', wording, 'record'), hasNoFigure: rows.length === 0 }
  }
  const exceptions = new Set(
    records.flatMap(({ status }, record) =>
      status === 'failed' || status === 'rejected' ? (recordOutcomeOf(trace, record) ?? []) : [],
    ),
  )
  const [exception] = exceptions.size === 1 ? exceptions : []
  const isWritten = records.some(({ status }, record) => status === 'failed' && written[batch[record]] >= 0)
  const failed = counted(
    ['failed', 'rejected'],
    'failure',
    isWritten ? 'records reported as failed' : 'records not sent',
  )
  if (count === 0)
    return {
      failed: { ...failed, wording: 'no records sent' },
      // Without records, even a brief call is the result.
      blocked: blockedReading(trace, 0),
    }
  const { wording, severity } = endings[slowest.status === 'duplicated' && count > 1 ? 'ok' : slowest.status]
  return {
    failed:
      exception && count === 1
        ? {
            ...failed,
            severity: 'problem',
            wording: 'record gets error',
            name: errorPhrase(exception),
            detail: exception,
            outcome: exception,
          }
        : { ...failed, outcome: exception, detail: exception },
    unwritten: counted(['unwritten'], 'failure', 'records unwritten'),
    pending: counted(['pending', 'blocked'], isStuck ? 'failure' : 'ordinary', 'records pending'),
    duplicated: {
      ...counted(['duplicated'], 'problem', 'records duplicated'),
      prevented: { rows: rowsOfKind(trace, KNOWN_AGAIN), label: 'retry arrives and is ignored' },
    },
    slowest: {
      value: slowest.ms,
      atLeast: slowest.status === 'pending' || slowest.status === 'blocked',
      fails: ['rejected', 'failed', 'unwritten'].includes(slowest.status),
      row: slowest.row,
      severity: severity === 'ordinary' && slowest.ms >= notable ? 'problem' : severity,
      outcome: count === 1 ? slowest.status : undefined,
      wording,
      endlessWording: 'record waits forever',
      name: hasOneRecord ? THE_RECORD : SLOWEST_RECORD,
      // The lane keeps its name over edits, so only the number of records decides it.
      column: count <= 2 ? 'Record' : undefined,
    },
    blocked: blockedReading(trace, NOTABLE_BLOCK_MS),
  }
}

/** The first send() always waits a few round trips for metadata. */
const NOTABLE_BLOCK_MS = 1000

/** The longest call. send() blocks until its record is in a batch, or has failed. */
export function longestCallOf(
  trace: Trace,
): (Omit<BlockingCall, 'at' | 'isForced'> & { readonly record?: number }) | undefined {
  const { count, called, appended, ended } = recordIndexOf(trace)
  const sends = arrayOf(count, (record) => {
    const end = appended[record] >= 0 ? appended[record] : ended[record]
    const ms = (end < 0 ? trace.until : timeOfRow(trace, end)) - timeOfRow(trace, called[record])
    const outcome: BlockingCall['outcome'] =
      end < 0 ? 'blocks' : appended[record] >= 0 ? 'returns' : hasKind(trace, end, THREW) ? 'throws' : 'future fails'
    return { name: termsOf(trace).send, record, row: called[record], end, ms, outcome }
  })
  const rank = ({ outcome }: { readonly outcome: string }): number => Number(outcome !== 'returns')
  return [...blockingCallsOf(trace), ...sends].sort((a, b) => b.ms - a.ms || rank(b) - rank(a))[0]
}

/** A call that returns in less than `notable` ms does not count as blocked. */
function blockedReading(trace: Trace, notable: number): RequestReading | undefined {
  const longest = longestCallOf(trace)
  if (!longest) return undefined
  const isBrief = longest.outcome === 'returns' && longest.ms < notable
  return { ...callReading(longest), ...(isBrief && { severity: 'none' }) }
}

function callReading({
  name,
  row,
  end,
  ms,
  outcome,
}: Pick<BlockingCall, 'name' | 'row' | 'end' | 'ms' | 'outcome'>): RequestReading {
  const common = { value: ms, row: end < 0 ? row : end, name, endlessWording: 'call never returns' } as const
  if (outcome === 'blocks') return { ...common, atLeast: true, severity: 'failure', wording: 'call blocks' }
  const failure = { ...common, fails: true, severity: 'failure' } as const
  if (outcome === 'future fails') return { ...failure, isInFuture: true, wording: 'future fails' }
  if (outcome === 'throws') return { ...failure, wording: name === 'send()' ? 'send throws' : 'call fails' }
  if (ms === 0) return { ...common, severity: 'none', wording: 'call does not block' }
  return { ...common, severity: 'ordinary', wording: 'call returns' }
}

function callReadings(trace: Trace): RequestReadings {
  const call = apiCallIn(trace)
  if (!call) return { blocked: callReading({ name: 'the consumer', row: 0, end: 0, ms: 0, outcome: 'returns' }) }
  const { name, row, end, from, to } = call
  const outcome = end < 0 ? 'blocks' : wordAt(trace, end, 'outcome') === 'response' ? 'returns' : 'throws'
  const isEmpty = end >= 0 && wordAt(trace, end, 'outcome') === 'empty result'
  const missing = name === 'poll()' ? 'records' : 'partitions'
  const attempts = attemptsBefore(trace, end < 0 ? trace.rows : end)
  return {
    blocked: {
      ...callReading({ name, row, end, ms: to - from, outcome }),
      ...(to === from && outcome !== 'throws' && { severity: 'ordinary' }),
      ...(isEmpty && { outcome: 'empty result', wording: 'call returns nothing', detail: missing }),
    },
    attempts: {
      value: attempts,
      row,
      severity: 'ordinary',
      tone: 'plain',
      wording: 'call makes attempts',
      name,
      noun: 'attempt',
    },
  }
}

/** About the time in ms in which a default kernel gives up retransmitting data (tcp_retries2). */
const KERNEL_DATA_MS = 1_000_000

/** When the application's work ends, in ms, or else what is still going on. */
export function workOf(
  trace: Trace,
  world: ClientWorld,
  { pending, blocked }: Readings,
): { endsAt: number; isBlocked: boolean; ongoing: string | undefined } {
  const { producer, apiCall } = world
  const planned = apiCall?.consumer?.calls ?? []
  const made = apiCall ? apiCallsIn(trace) : []
  const calledAt = producer?.lastCallAt ?? planned.reduce((last, { at }) => Math.max(last, at), 0)
  const ends = [
    ...recordIndexOf(trace).ended,
    ...recordIndexOf(trace).written,
    ...blockingCallsOf(trace).map(({ end }) => end),
    blocked?.row ?? -1,
    made.at(-1)?.end ?? -1,
    made.at(-1)?.row ?? -1,
  ]
  const endedAt = timeOfRow(
    trace,
    ends.reduce((last, row) => Math.max(last, row), 0),
  )
  const isBlocked = blocked?.atLeast || [...made, ...blockingCallsOf(trace)].some(({ end }) => end < 0)
  const ongoing =
    (pending?.value && `${formatCount(pending.value, 'record is', 'records are')} pending`) ||
    (isBlocked && 'the caller is blocked') ||
    (calledAt > trace.until && 'the application has more calls to make') ||
    undefined
  return { endsAt: Math.max(endedAt, calledAt), isBlocked, ongoing }
}

/** The client has settled when the application has made all its calls, and all calls and records have ended. */
export function progressOf(trace: Trace, world: ClientWorld, readings: RequestReadings, faultsEndAt: number): Progress {
  const { producer, apiCall } = world
  const { pending, slowest: record } = readings
  const planned = apiCall?.consumer?.calls ?? []
  const { endsAt, isBlocked, ongoing } = workOf(trace, world, readings)
  // A broker can still write a request that has timed out, and with acks=0 a record succeeds before it arrives.
  const conditions = world.hosts.flatMap((host) => host.conditions.flat())
  const service = Math.max(...conditions.map((condition) => condition.service))
  const slowest = Math.max(...conditions.map(({ latencyOut }) => latencyOut)) + service
  const readAt = lastQueuedReadAt(trace, service)
  const settledAt = Math.max(endsAt, faultsEndAt, readAt) + slowest
  if (!ongoing && (settledAt <= trace.until || trace.ended !== 'until')) return { settledAt }
  const timeouts = producer
    ? finiteTimeout(producer.config.deliveryTimeout) + finiteTimeout(producer.config.maxBlock)
    : planned.reduce((most, { budget }) => Math.max(most, finiteTimeout(budget)), finiteTimeout(apiCall?.budget))
  // Only a kernel with more retries needs longer. Its last retransmission also depends on the latency.
  const kernelTime = finiteTimeout(dataSchedule(world.kernel.data, retransmissionTimeout(0)).givesUpAfter)
  const span = Math.max(
    connectionTimeOf(world),
    KERNEL_DATA_MS,
    kernelTime > KERNEL_DATA_MS ? 1.1 * kernelTime : 0,
    2 * timeouts,
  )
  const isRoutine = pending?.severity === 'ordinary' && !record?.atLeast && !isBlocked
  return {
    ongoing,
    isRoutine,
    tryUntil: trace.ended === 'thrown' ? 0 : settledAt + span,
    longestTimer: longestTimerOf(world),
  }
}
