// Selects the notable events of a run. Most events are routine polls, waits and random draws.

import { memoize } from '../../../base/core/memoize.ts'
import { isQuiet } from '../../../base/core/trace/eventKinds.ts'
import { kindOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'

/** The notable events, in order. Cached per trace, so that the playhead can use a binary search on every frame. */
export const notableRows = memoize((trace: Trace): Int32Array => {
  const rows = new Int32Array(trace.rows)
  let count = 0
  for (let row = 0; row < trace.rows; row++) if (!isQuiet(kindOf(trace, row))) rows[count++] = row
  return rows.slice(0, count)
})

/** The number of rows strictly before an instant. `rows` must be in ascending order. */
export function countBefore(trace: Trace, rows: Int32Array, at: number): number {
  let low = 0
  let high = rows.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (timeOfRow(trace, rows[middle]) < at) low = middle + 1
    else high = middle
  }
  return low
}

/** The last notable row at or before a time, or undefined if there is none. */
export function lastEvent(trace: Trace, at: number): number | undefined {
  const rows = notableRows(trace)
  return rows[countBefore(trace, rows, at + 1) - 1]
}
