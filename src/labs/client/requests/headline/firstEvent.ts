// Chooses the event that best explains the headline.

import { subjectOf } from '../../../../core/trace/trace.ts'
import { lacksProducerId } from '../../../../models/client/results/producerId.ts'
import { recordIndexOf } from '../../../../models/client/results/recordIndex.ts'
import type { LabModel } from '../../../model.ts'
import { compare, type Side, worseSide } from './comparison.ts'
import { intervalsOf } from './statements.ts'

export const firstEvent: LabModel['firstEvent'] = ({ scenario, traces }, _, variants) => {
  const comparison = compare(scenario, traces, variants)
  const side =
    comparison.sides.find(({ status, trace }) => status === 'pending' && lacksProducerId(trace)) ??
    worseSide(comparison)
  return { variant: side.index, row: Math.max(rowOf(side), 0) }
}

/** The end of the record or call, the write of a duplicate, or else the wait that has not ended. */
function rowOf(side: Side): number {
  const { trace, status, call, apiCall, records, explained } = side
  if (status === 'stopped') return trace.rows - 1
  if (call) return Math.max(call.end, call.row)
  const { written, batch, ended, called, opened, fronts } = recordIndexOf(trace)
  if (records[explained] === 'duplicated') return written[batch[explained]]
  const end = apiCall?.end ?? ended[explained] ?? -1
  if (end < 0 && lacksProducerId(trace) && batch[explained] >= 0)
    return fronts.get(subjectOf(trace, opened[batch[explained]]))?.why.at(-1) ?? called[explained]
  return end >= 0 ? end : (intervalsOf(trace, side, explained).at(-1)?.row ?? called[explained] ?? 0)
}
