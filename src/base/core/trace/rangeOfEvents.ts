import type { Range } from '../range.ts'
import { type EventIndex, type Trace, timeOf } from './trace.ts'

/** The range from the first of the events to the last. Undefined if there is none. */
export function rangeOfEvents(trace: Trace, events: readonly EventIndex[]): Range | undefined {
  const times = events.map((event) => timeOf(trace, event)).sort((a, b) => a - b)
  return times.length === 0 ? undefined : { from: times[0], to: times[times.length - 1] }
}
