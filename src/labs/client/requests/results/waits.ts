// The waits of the slowest record and of the caller.

import type { Wait } from '../../../../analysis/results/wait.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import { ruleOf, subjectOf, timeOfRow } from '../../../../base/core/trace/trace.ts'
import { lacksProducerId } from '../../../../models/client/results/producerId.ts'
import { recordIndexOf } from '../../../../models/client/results/recordIndex.ts'
import { recordIntervalsOf } from '../../../../models/client/results/recordIntervals.ts'
import { asPart } from '../../../../models/client/results/recordTime.ts'
import { longestCallOf } from '../headline/readings.ts'
import { slowestRecordOf } from '../headline/records.ts'
import { apiCallIn, callIntervalsOf } from '../timeSpent/apiCall.ts'

export function waitsOf(trace: Trace): Wait[] {
  const call = apiCallIn(trace)
  if (call) return [{ measure: 'blocked', parts: callIntervalsOf(trace, call).map(asPart) }]
  const slowest = slowestRecordOf(trace)
  const blocking = longestCallOf(trace)
  const ofRecord = (record: number) => recordIntervalsOf(trace, record).map(asPart)
  const waits: Wait[] = slowest < 0 ? [] : [{ measure: 'slowest', parts: ofRecord(slowest) }]
  if (!blocking || blocking.ms === 0) return waits
  const { name, record, row, end, ms } = blocking
  const [from, last] = [timeOfRow(trace, row), Math.max(row, end)]
  const label = name === 'partitionsFor()' ? 'metadata' : 'pending records'
  const parts =
    record === undefined
      ? [{ label, from, to: from + ms, row: last, rule: ruleOf(trace, last) }]
      : ofRecord(record).filter(({ batch }) => batch < 0)
  return [...waits, { measure: 'blocked', parts }]
}

/** The second write of a duplicate, or the event that holds a batch without a producer ID. */
export function keyRowIn(trace: Trace, measure: string): number | undefined {
  const { written, copies, batch, ended, opened, fronts } = recordIndexOf(trace)
  if (measure === 'duplicated') return written.find((_, each) => copies[each] > 1)
  const slowest = slowestRecordOf(trace)
  const isHeld = measure === 'slowest' && ended[slowest] < 0 && batch[slowest] >= 0 && lacksProducerId(trace)
  return isHeld ? fronts.get(subjectOf(trace, opened[batch[slowest]]))?.why.at(-1) : undefined
}
