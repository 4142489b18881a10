import type { Range } from '../range.ts'
import { type Trace, timeOfRow } from './trace.ts'

/** The range from the first of the rows to the last. Undefined if there is none. */
export function rangeOfRows(trace: Trace, rows: readonly number[]): Range | undefined {
  const times = rows.map((row) => timeOfRow(trace, row)).sort((a, b) => a - b)
  return times.length === 0 ? undefined : { from: times[0], to: times[times.length - 1] }
}
