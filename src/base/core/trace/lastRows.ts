// Finds the latest event of a kind and subject, for the state at an instant.

import { countUpTo } from '../binarySearch.ts'
import { kindOf, subjectOf, type Trace, timeOfRow } from './trace.ts'

/** The last row at or before an instant in ms, or -1. */
export type LastRow = (kind: number, subject: number, at: number) => number

/** Reads the trace once. Only rows of `kinds` are found. */
export function indexLastRows(trace: Trace, kinds: readonly number[]): LastRow {
  const byKind = new Map(kinds.map((kind) => [kind, trace.subjects.map((): number[] => [])]))
  for (let row = 0; row < trace.rows; row++) byKind.get(kindOf(trace, row))?.[subjectOf(trace, row)].push(row)
  return (kind, subject, at) => {
    const rows = byKind.get(kind)?.[subject] ?? []
    return rows[countUpTo(rows, at, (row) => timeOfRow(trace, row)) - 1] ?? -1
  }
}
