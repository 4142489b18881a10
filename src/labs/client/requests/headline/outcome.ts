// Reduces a run to the facts that the reason is about.

import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { endOf, type Scenario } from '../../../../base/scenario/scenario.ts'
import { recordIndexOf, recordOutcomeOf } from '../../../shared/client/results/recordIndex.ts'
import { recordsWithin } from '../../scenario/bufferMemory.ts'
import { type BlockingCall, blockingCallsOf } from '../results/blockingCalls.ts'
import { apiCallIn, type CallRows } from '../results/callIntervals.ts'
import { recordsByOutcome } from '../results/recordEnds.ts'
import { longestCallOf } from './readings.ts'
import { type DeliveryStatus, durationOf, slowestRecordOf, statuses, statusOf } from './records.ts'

export type CallerOutcome = {
  /** The most important status of any record, or that of the call. `stopped`: the run ended too early to tell. */
  readonly status: DeliveryStatus | 'stopped' | 'empty'
  /** By record. */
  readonly records: readonly DeliveryStatus[]
  /** The slowest record that has `status`, or -1. */
  readonly record: number
  /** Set for a consumer or an admin client. */
  readonly apiCall?: CallRows
  /** The producer's calls other than send(). */
  readonly calls: readonly BlockingCall[]
}

export const outcomeOf = memoize((trace: Trace, scenario: Scenario): CallerOutcome => {
  const call = scenario.world.workload.kind === 'produce' ? undefined : apiCallIn(trace)
  const found = call ? callOutcome(trace, call) : producerOutcome(trace)
  return trace.ended !== 'until' && !isComplete(scenario, found) ? { ...found, status: 'stopped' } : found
})

/** Whether the application has made all its calls, and all have ended. */
function isComplete(
  { world: { workload }, ...scenario }: Scenario,
  { status, records, calls }: CallerOutcome,
): boolean {
  if (status === 'empty' || status === 'pending') return false
  if (workload.kind !== 'produce') return true
  const planned = workload.calls.reduce(
    (sum, call) => sum + recordsWithin(call, workload.partitions, endOf(scenario)),
    0,
  )
  const isWaiting =
    records.some((each) => ['pending', 'blocked', 'unwritten'].includes(each)) || calls.some(({ end }) => end < 0)
  return !isWaiting && records.length >= Math.min(planned, limits.records)
}

function callOutcome(trace: Trace, call: CallRows): CallerOutcome {
  const status = call.end < 0 ? 'pending' : wordAt(trace, call.end, 'outcome') === 'response' ? 'ok' : 'failed'
  return { status, records: [], record: -1, apiCall: call, calls: [] }
}

function producerOutcome(trace: Trace): CallerOutcome {
  const records = Array.from({ length: recordIndexOf(trace).count }, (_, record) => statusOf(trace, record))
  const status = statuses.find((each) => records.includes(each)) ?? 'empty'
  const record = records.reduce(
    (slowest, each, i) =>
      each === status && (slowest < 0 || durationOf(trace, i) > durationOf(trace, slowest)) ? i : slowest,
    -1,
  )
  return { status, records, record, calls: blockingCallsOf(trace) }
}

/** Returns the record that a measure is about, or else the one with the worst outcome. It is -1 if there is none. */
export function explainedRecordOf(trace: Trace, scenario: Scenario, measure: string): number {
  const outcome = outcomeOf(trace, scenario)
  const counted = countedRecordOf(trace, outcome, measure)
  const chosen = counted < 0 || measure === outcome.status ? outcome.record : counted
  return measure === 'failed' ? withCommonestError(trace, chosen) : chosen
}

function countedRecordOf(trace: Trace, { records }: CallerOutcome, measure: string): number {
  if (measure === 'slowest') return slowestRecordOf(trace)
  if (measure === 'blocked') return longestCallOf(trace)?.record ?? -1
  return records.indexOf(measure as DeliveryStatus)
}

/** Returns `record`, unless more records fail with another error. Then it returns the first of those. */
function withCommonestError(trace: Trace, record: number): number {
  const byError = groupBy(recordsByOutcome(trace).failed, (each) => recordOutcomeOf(trace, each))
  const [commonest] = [...byError.values()].sort((a, b) => b.length - a.length)
  const alike = byError.get(recordOutcomeOf(trace, record))
  return alike && alike.length < commonest.length ? commonest[0] : record
}
