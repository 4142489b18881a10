// Sums up what the application sees in a run, and chooses the one record that the explanation is about. For example, a
// producer sends 10 records, of which 3 fail and 1 is duplicated. The status of the run is then `failed`, and the
// explanation follows the slowest of those 3 records.
//
// A producer makes many calls and has records. A consumer or an admin client has no records, and is judged by one call,
// `apiCall`.

import { arrayOf } from '../../../../base/core/arrays.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { NO_EVENT, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { endOf, type Scenario } from '../../../../base/scenario/scenario.ts'
import { recordIndexOf } from '../../../shared/client/results/recordIndex.ts'
import { recordsWithin } from '../../scenario/bufferMemory.ts'
import { type BlockingCall, blockingCallsOf } from '../results/blockingCalls.ts'
import { apiCallIn, type CallEvents } from '../results/callIntervals.ts'
import { findLongestCall } from './readings.ts'
import { type DeliveryStatus, durationOf, NO_RECORD, slowestRecordOf, statuses, statusOf } from './records.ts'

export type CallerOutcome = {
  /**
   * The most important status of any record, or the status of the call. It is `stopped` if the run ended too early to
   * tell, and `empty` if the application sends no record.
   */
  readonly status: DeliveryStatus | 'stopped' | 'empty'
  /** The status of each record, by its number. */
  readonly records: readonly DeliveryStatus[]
  /** The slowest record that has `status`, or `NO_RECORD`. */
  readonly record: number
  /** The call of a consumer or an admin client. */
  readonly apiCall?: CallEvents
  /** The producer's calls other than send(). */
  readonly calls: readonly BlockingCall[]
}

/** Returns what the application sees in a run. */
export const readCallerOutcome = memoize((trace: Trace, scenario: Scenario): CallerOutcome => {
  const apiCall = scenario.world.workload.kind === 'produce' ? undefined : apiCallIn(trace)
  const outcome = apiCall ? readCallOutcome(trace, apiCall) : readProducerOutcome(trace)
  // `ended` is `until` if the run has reached its planned end. It ends early if it reaches a limit of the simulator, or
  // if the simulated client throws.
  const endsEarly = trace.ended !== 'until'
  if (endsEarly && !isComplete(scenario, outcome)) return { ...outcome, status: 'stopped' }
  return outcome
})

function readCallOutcome(trace: Trace, apiCall: CallEvents): CallerOutcome {
  return { status: readCallStatus(trace, apiCall), records: [], record: NO_RECORD, apiCall, calls: [] }
}

function readCallStatus(trace: Trace, { end: endEvent }: CallEvents): DeliveryStatus {
  if (endEvent === NO_EVENT) return 'pending'
  return wordAt(trace, endEvent, 'outcome') === 'response' ? 'ok' : 'failed'
}

function readProducerOutcome(trace: Trace): CallerOutcome {
  const records = arrayOf(recordIndexOf(trace).count, (record) => statusOf(trace, record))
  // `statuses` has the most important one first.
  const status = statuses.find((candidate) => records.includes(candidate)) ?? 'empty'
  let slowestRecord = NO_RECORD
  for (let record = 0; record < records.length; record++) {
    if (records[record] !== status) continue
    const isSlowest = slowestRecord === NO_RECORD || durationOf(trace, record) > durationOf(trace, slowestRecord)
    if (isSlowest) slowestRecord = record
  }
  return { status, records, record: slowestRecord, calls: blockingCallsOf(trace) }
}

/** Returns whether the application has made all its calls, and all of them have ended. */
function isComplete(scenario: Scenario, { status, records, calls }: CallerOutcome): boolean {
  if (status === 'empty' || status === 'pending') return false
  const { workload } = scenario.world
  if (workload.kind !== 'produce') return true

  // With acks=0, an unwritten record may still be on its way to the broker.
  const hasOpenRecord = records.some((recordStatus) => ['pending', 'blocked', 'unwritten'].includes(recordStatus))
  const hasOpenCall = calls.some((call) => call.end === NO_EVENT)
  if (hasOpenRecord || hasOpenCall) return false

  let plannedRecordCount = 0
  for (const call of workload.calls) plannedRecordCount += recordsWithin(call, workload.partitions, endOf(scenario))
  // No run has more than `limits.records` records, however many the calls ask for.
  return records.length >= Math.min(plannedRecordCount, limits.records)
}

/** Returns the record that a measure is about, or else the one with the worst outcome. It is `NO_RECORD` if there is none. */
export function chooseExplainedRecord(trace: Trace, scenario: Scenario, measure: string): number {
  const outcome = readCallerOutcome(trace, scenario)
  const measuredRecord = findMeasuredRecord(trace, outcome, measure)
  // If the measure counts the records of the run’s own status, such as `failed`, the slowest of them is explained, and
  // not the first.
  const usesWorstRecord = measuredRecord === NO_RECORD || measure === outcome.status
  return usesWorstRecord ? outcome.record : measuredRecord
}

function findMeasuredRecord(trace: Trace, { records }: CallerOutcome, measure: string): number {
  if (measure === 'slowest') return slowestRecordOf(trace)
  if (measure === 'blocked') return findLongestCall(trace)?.record ?? NO_RECORD
  // A measure that counts records is named after their status, such as `duplicated`. The first such record is taken.
  return records.indexOf(measure as DeliveryStatus)
}
