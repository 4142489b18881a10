// Chooses the event that best explains the headline.

import type { LabResults } from '../../../lab.ts'
import { recordIndexOf } from '../results/recordIndex.ts'
import { compare, type Side, worseSide } from './comparison.ts'
import { intervalsOf } from './decider.ts'

export const firstEvent: LabResults['firstEvent'] = (scenario, traces, compared) => {
  const variants = compared.flatMap((index) => (index === undefined ? [] : [{ index, name: '' }]))
  const side = worseSide(compare(scenario, traces, variants))
  return { variant: side.index, row: Math.max(rowOf(side), 0) }
}

/** The end of the record or call, the write of a duplicate, or else the wait that has not ended. */
function rowOf(side: Side): number {
  const { trace, status, call, apiCall, records, explained } = side
  if (status === 'stopped') return trace.rows - 1
  if (call) return Math.max(call.end, call.row)
  const { written, batch, ended, asked } = recordIndexOf(trace)
  if (records[explained] === 'duplicated') return written[batch[explained]]
  const end = apiCall?.end ?? ended[explained] ?? -1
  return end >= 0 ? end : (intervalsOf(side).at(-1)?.row ?? asked[explained] ?? 0)
}
