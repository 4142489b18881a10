// Finds the latest event of a kind and subject, for the state at an instant.

import { countUpTo } from '../binarySearch.ts'
import { kindOf, subjectOf, type Trace, timeOf } from './trace.ts'

/** The last event at or before an instant in ms, or -1. */
export type LastEvent = (kind: number, subject: number, at: number) => number

/** Reads the trace once. Only events of `kinds` are found. */
export function indexLastEvents(trace: Trace, kinds: readonly number[]): LastEvent {
  const byKind = new Map(kinds.map((kind) => [kind, trace.subjects.map((): number[] => [])]))
  for (let event = 0; event < trace.eventCount; event++)
    byKind.get(kindOf(trace, event))?.[subjectOf(trace, event)].push(event)
  return (kind, subject, at) => {
    const events = byKind.get(kind)?.[subject] ?? []
    return events[countUpTo(events, at, (event) => timeOf(trace, event)) - 1] ?? -1
  }
}
