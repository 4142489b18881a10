// The log of each replica over time, rebuilt from the trace.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { fieldOf, kindOf, subjectAt, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { APPENDED } from '../../../models/client/trace/producerEvents.ts'
import { COPIED, TRUNCATED } from '../trace/events.ts'

/** A log by its last entry. Logs share the entries that they have in common. Undefined is an empty log. */
export type ReplicaLog = { readonly batch: number; readonly length: number; readonly before: ReplicaLog } | undefined

function truncated(log: ReplicaLog, length: number): ReplicaLog {
  let last = log
  while (last && last.length > length) last = last.before
  return last
}

/** Returns a function that gives a broker's log of the partition at an instant in ms. */
export function indexLogs(trace: Trace, partition: number): (broker: number, at: number) => ReplicaLog {
  const versions: { readonly at: number; readonly log: ReplicaLog }[][] = trace.subjects.map(() => [])
  const latest = (broker: number): ReplicaLog => versions[broker].at(-1)?.log
  for (let row = 0; row < trace.rows; row++) {
    const kind = kindOf(trace, row)
    if (![APPENDED, COPIED, TRUNCATED].includes(kind) || fieldOf(trace, row, 'partition') !== partition) continue
    const broker = subjectAt(trace, row).host ?? 0
    const log =
      kind === APPENDED
        ? { batch: fieldOf(trace, row, 'batch'), length: fieldOf(trace, row, 'offset') + 1, before: latest(broker) }
        : truncated(latest(kind === COPIED ? fieldOf(trace, row, 'leader') : broker), fieldOf(trace, row, 'logEnd'))
    versions[broker].push({ at: timeOfRow(trace, row), log })
  }
  return (broker, at) => versions[broker][countUpTo(versions[broker], at, (each) => each.at) - 1]?.log
}

/** Oldest first. */
export function batchesOf(log: ReplicaLog): number[] {
  const batches: number[] = []
  for (let entry = log; entry; entry = entry.before) batches.push(entry.batch)
  return batches.reverse()
}
