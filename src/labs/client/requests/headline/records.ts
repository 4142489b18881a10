// Says what became of each record that a producer sends. For example, a record whose retry is written a second time is
// `duplicated`. A record is identified by its number, from 0 in the order of the send() calls. The worker uses this too.

import { formatCount } from '../../../../base/core/text/grammar.ts'
import { hasRule, NO_EVENT, type Trace } from '../../../../base/core/trace/trace.ts'
import { MEMORY_EXHAUSTED } from '../../../../simulation/client/trace/producerRules.ts'
import { recordIndexOf, recordLifetimeOf, recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'

/** Stands for "no such record" where the number of a record is expected. */
export const NO_RECORD = -1

/** What can become of a record, the most important first. */
export const statuses = [
  // It has failed within send(), because buffer.memory is full.
  'rejected',
  // It has failed for any other reason.
  'failed',
  // Its send() still blocks at the end of the run, because buffer.memory is full.
  'blocked',
  // It has succeeded, and is in the log more than once.
  'duplicated',
  // It has neither succeeded nor failed by the end of the run.
  'pending',
  // It has succeeded with acks=0, but is not in the log.
  'unwritten',
  'ok',
] as const

export type DeliveryStatus = (typeof statuses)[number]

/** Returns what has become of a record by the end of the run. */
export function statusOf(trace: Trace, record: number): DeliveryStatus {
  // Each of these has one event for each record, or `NO_EVENT`, which is -1: the start of its wait for room in the
  // buffer, its append to a batch, and its success or failure.
  const { memory: memoryWaitEvents, appended: appendEvents, ended: endEvents } = recordIndexOf(trace)
  const neverGetsMemory = memoryWaitEvents[record] >= 0 && appendEvents[record] === NO_EVENT
  // This is `ok`, the name of an exception, or undefined if the record has not ended.
  const outcome = recordOutcomeOf(trace, record)
  if (outcome === undefined) return neverGetsMemory ? 'blocked' : 'pending'
  if (outcome !== 'ok') {
    const isBufferFull = neverGetsMemory || hasRule(trace, endEvents[record], MEMORY_EXHAUSTED)
    return isBufferFull ? 'rejected' : 'failed'
  }
  const copyCount = copiesOf(trace, record)
  if (copyCount === 0) return 'unwritten'
  return copyCount === 1 ? 'ok' : 'duplicated'
}

/** Returns how many times a record is in the log. */
export function copiesOf(trace: Trace, record: number): number {
  const { batch: batchByRecord, copies: copiesByBatch } = recordIndexOf(trace)
  return copiesByBatch[batchByRecord[record]] ?? 0
}

/** Returns the time in ms from the send() of a record to its outcome, or to the end of the run. */
export function durationOf(trace: Trace, record: number): number {
  const { from, to } = recordLifetimeOf(trace, record)
  return to - from
}

/** Returns the first of the records that take longest, or `NO_RECORD` if the run has none. */
export function slowestRecordOf(trace: Trace): number {
  const recordCount = recordIndexOf(trace).count
  let slowestRecord = NO_RECORD
  let slowestMs = -Infinity
  for (let record = 0; record < recordCount; record++) {
    const durationMs = durationOf(trace, record)
    if (durationMs <= slowestMs) continue
    slowestRecord = record
    slowestMs = durationMs
  }
  return slowestRecord
}

/** Sending a failed record again would duplicate it if it is in the log. */
export function describeFailedInLog(trace: Trace): string | undefined {
  const { batch, written } = recordIndexOf(trace)
  const { length } = batch.filter((each, record) => statusOf(trace, record) === 'failed' && written[each] >= 0)
  return length > 0 ? `${formatCount(length, 'failed record')} ${length === 1 ? 'is' : 'are'} in the log.` : undefined
}
