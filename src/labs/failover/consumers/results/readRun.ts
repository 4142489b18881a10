// A run with consumers: when they get records, and when they get none.

import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import type { Range } from '../../../../base/core/range.ts'
import { fieldOf, rowsOfKind, type Trace, timeOfRow } from '../../../../base/core/trace/trace.ts'
import { type FailoverRun, failoverRun } from '../../results/failoverRun.ts'
import { lengthOf, longestOf } from '../../results/periods.ts'
import type { ProducedRecord } from '../../results/records.ts'
import { finalLogOf } from '../../trace/rows.ts'
import type { GroupedInput } from '../compile.ts'
import { DELIVERED } from '../events.ts'

/** In ms. `row` is the delivery that ends it, or -1 if the run ends first. */
export type ReadGap = { readonly partition: number; readonly from: number; readonly to: number; readonly row: number }

export type ReadRun = FailoverRun & {
  readonly input: GroupedInput
  /** The times between 2 deliveries of a partition that are longer than usual. */
  readonly gaps: readonly ReadGap[]
  /** These 2 can be of usual length. */
  readonly longestGap: ReadGap
  readonly longestUnread: ReadGap | undefined
  /** The longest time in ms from an acknowledgment to the delivery in a healthy cluster. */
  readonly usualDelay: number
  /** By partition: the acknowledged records of its final log, each with its DELIVERED row or -1. */
  readonly stored: readonly (readonly StoredRecord[])[]
}

type StoredRecord = { readonly record: ProducedRecord; readonly row: number }

/** Cached by trace. Unless a record is lost, its `partition` is that of the longest gap. */
export const readRun = memoize((trace: Trace, input: GroupedInput): ReadRun => {
  const run = failoverRun(trace, input)
  const { recordEvery, timePerRecord, partitions } = input.workload
  const byPartition = groupBy(rowsOfKind(trace, DELIVERED), (row) => fieldOf(trace, row, 'partition'))
  const batches = groupBy(run.records, ({ batch }) => batch)
  const deliveries = input.assignments.map((_, partition) => byPartition.get(partition) ?? [])
  const stored = deliveries.map((rows, partition) =>
    storedOf(
      trace,
      rows,
      finalLogOf(trace, partition).flatMap((batch) => batches.get(batch) ?? []),
    ),
  )
  const all = deliveries.flatMap((rows, partition) =>
    [...rows, -1].map((row, n) => ({
      partition,
      from: timeOfRow(trace, rows[n - 1] ?? 0),
      to: endOfGap(trace, row),
      row,
    })),
  )
  const usualDelay = 2 * run.usualWait + input.group.fetchMaxWait + Math.min(partitions * timePerRecord, recordEvery)
  const gaps = all.filter((gap) => lengthOf(gap) > recordEvery + usualDelay)
  const longestGap = longestOf(all) ?? all[0]
  const longestUnread = longestOf(
    stored.flatMap((records, partition) =>
      unreadOf(
        records.map(({ record, row }) => ({
          partition,
          from: timeOfRow(trace, record.ended),
          to: endOfGap(trace, row),
          row,
        })),
      ),
    ),
  )
  const partition = gaps.length > 0 && run.lost.length === 0 ? longestGap.partition : run.partition
  return { gaps, longestGap, longestUnread, usualDelay, stored, ...run, input, partition }
})

const endOfGap = (trace: Trace, row: number): number => (row < 0 ? trace.until : timeOfRow(trace, row))

function storedOf(trace: Trace, deliveries: readonly number[], log: readonly ProducedRecord[]): StoredRecord[] {
  const rows = new Int32Array(log.length).fill(-1)
  for (const row of deliveries) rows.fill(row, fieldOf(trace, row, 'newFrom'), fieldOf(trace, row, 'to'))
  // After a truncation, an offset can have been delivered with another record.
  return log
    .map((record, offset) => ({ record, row: rows[offset] > record.sent ? rows[offset] : -1 }))
    .filter(({ record }) => record.isAcknowledged)
}

/** Takes the time from acknowledgment to delivery of each record of a log. A wait counts only from the previous delivery. */
export function unreadOf<Wait extends Range>(records: readonly Wait[]): Wait[] {
  const waits: Wait[] = []
  let previous = 0
  for (const wait of records) {
    const from = Math.max(previous, wait.from)
    if (wait.to > from) waits.push({ ...wait, from })
    previous = Math.max(previous, wait.to)
  }
  return waits
}
