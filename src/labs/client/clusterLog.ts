// The batches that the cluster view shows in a broker's log and in requests.

import { memoize } from '../../base/core/memoize.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { fieldOf, kindOf, rowsOfKind, subjectAt, subjectOf, timeOfRow, wordAt } from '../../base/core/trace/trace.ts'
import type { ClusterSource, NodeItem, NodeState } from '../../drawing/cluster/cluster.ts'
import { recordIndexOf } from '../../models/client/results/recordIndex.ts'
import { APPENDED, KNOWN_AGAIN } from '../../models/client/trace/producerEvents.ts'

/** Of a longer log, a broker shows only the duplicates. */
const MAX_SHOWN_BATCHES = 20

/**
 * By batch, the sequence number of its first record (RecordAccumulator.drainBatchesForOneNode). Empty unless a broker
 * recognizes a retry by it. A failed record restarts the numbers, so it is empty then too.
 */
export const sequencesOf = memoize((trace: Trace): readonly number[] => {
  const { opened, size, knownAgain, ended } = recordIndexOf(trace)
  if (knownAgain.every((row) => row < 0) || ended.some((row) => row >= 0 && wordAt(trace, row, 'outcome') !== 'ok'))
    return []
  const next = new Map<number, number>()
  return opened.map((row, batch) => {
    const sequence = next.get(subjectOf(trace, row)) ?? 0
    next.set(subjectOf(trace, row), sequence + size[batch])
    return sequence
  })
})

/** Returns a function that gives the log of a broker at an instant in ms. */
export function logViewer({ trace }: ClusterSource, host: number): (at: number) => Pick<NodeState, 'items'> {
  const rows = [APPENDED, KNOWN_AGAIN]
    .flatMap((kind) => rowsOfKind(trace, kind))
    .filter((row) => subjectAt(trace, row).host === host)
  const itemOf = (row: number): NodeItem => {
    const batch = fieldOf(trace, row, 'batch')
    const sequence = sequencesOf(trace).at(batch)
    if (kindOf(trace, row) === KNOWN_AGAIN)
      return { label: `${sequence === undefined ? 'retry' : `seq ${sequence}`} ignored`, tone: 'plain' }
    if (fieldOf(trace, row, 'times') > 1) return { label: `batch ${batch} again`, tone: 'failed' }
    return { label: `batch ${batch}${sequence === undefined ? '' : `, seq ${sequence}`}`, tone: 'healthy' }
  }
  const all = rows.map((row) => ({ at: timeOfRow(trace, row), ...itemOf(row) }))
  const shown = all.length > MAX_SHOWN_BATCHES ? all.filter(({ tone }) => tone === 'failed') : all
  return (now) => (shown.length === 0 ? {} : { items: shown.filter(({ at }) => at <= now) })
}
