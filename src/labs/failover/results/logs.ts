// The log of each replica over time, rebuilt from the trace.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  kindOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { APPENDED } from '../../../simulation/client/trace/producerEvents.ts'
import { COPIED, TRUNCATED } from '../../../simulation/cluster/trace/events.ts'

/** A log by its last entry. Logs share the entries that they have in common. Undefined is an empty log. */
export type ReplicaLog =
  | {
      readonly batch: number
      readonly length: number
      /** The number of records up to its end. */
      readonly end: number
      readonly before: ReplicaLog
    }
  | undefined

export function truncated(log: ReplicaLog, length: number): ReplicaLog {
  let last = log
  while (last && last.length > length) last = last.before
  return last
}

const eventsByPartition = memoize((trace: Trace) =>
  groupBy(eventsOfKind(trace, APPENDED, COPIED, TRUNCATED), (event) => fieldOf(trace, event, 'partition')),
)

/** Returns a function that gives a broker's log of the partition at an instant in ms. `sizes` has the records of each batch. */
export function indexLogs(
  trace: Trace,
  partition: number,
  sizes: readonly number[] = [],
): (broker: number, at: number) => ReplicaLog {
  const versions: { readonly at: number; readonly log: ReplicaLog }[][] = trace.subjects.map(() => [])
  const latest = (broker: number): ReplicaLog => versions[broker].at(-1)?.log
  const appended = (before: ReplicaLog, event: EventIndex): ReplicaLog => {
    const batch = fieldOf(trace, event, 'batch')
    return { batch, length: fieldOf(trace, event, 'offset') + 1, end: (before?.end ?? 0) + (sizes[batch] ?? 1), before }
  }
  for (const event of eventsByPartition(trace).get(partition) ?? []) {
    const kind = kindOf(trace, event)
    const broker = subjectAt(trace, event).host ?? 0
    const log =
      kind === APPENDED
        ? appended(latest(broker), event)
        : truncated(latest(kind === COPIED ? fieldOf(trace, event, 'leader') : broker), fieldOf(trace, event, 'logEnd'))
    versions[broker].push({ at: timeOf(trace, event), log })
  }
  return (broker, at) => versions[broker][countUpTo(versions[broker], at, (each) => each.at) - 1]?.log
}

/** Oldest first. */
export function batchesOf(log: ReplicaLog): number[] {
  const batches: number[] = []
  for (let entry = log; entry; entry = entry.before) batches.push(entry.batch)
  return batches.reverse()
}
