// Selects the notable events of a run. Most rows are routine polls, waits and random draws.

import { isQuiet } from '../core/trace/eventKinds.ts'
import { kindOf, type Trace, timeOfRow } from '../core/trace/trace.ts'

const cache = new WeakMap<Trace, Int32Array>()

/**
 * The rows of notable events, in order. Cached per trace, so that the playhead can use a binary search on every frame.
 */
export function notableRows(trace: Trace): Int32Array {
  const found = cache.get(trace)
  if (found) return found
  const rows = new Int32Array(trace.rows)
  let count = 0
  for (let row = 0; row < trace.rows; row++) if (!isQuiet(kindOf(trace, row))) rows[count++] = row
  const notable = rows.slice(0, count)
  cache.set(trace, notable)
  return notable
}

/** The number of rows strictly before an instant. `rows` must be in ascending order. */
export function countBefore(trace: Trace, rows: Int32Array, at: number): number {
  let low = 0
  let high = rows.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (timeOfRow(trace, rows[middle] as number) < at) low = middle + 1
    else high = middle
  }
  return low
}
