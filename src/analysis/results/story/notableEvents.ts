// Selects the notable events of a run. Most events are routine polls, waits and random draws.

import { memoize } from '../../../base/core/memoize.ts'
import { isQuiet } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, kindOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'

/** The notable events, in order. Cached per trace, so that the playhead can use a binary search on every frame. */
export const notableEvents = memoize((trace: Trace): Int32Array => {
  const events = new Int32Array(trace.eventCount)
  let count = 0
  for (let event = 0; event < trace.eventCount; event++) if (!isQuiet(kindOf(trace, event))) events[count++] = event
  return events.slice(0, count)
})

/** The number of events strictly before an instant. `events` must be in ascending order. */
export function countBefore(trace: Trace, events: Int32Array, at: number): number {
  let low = 0
  let high = events.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (timeOf(trace, events[middle]) < at) low = middle + 1
    else high = middle
  }
  return low
}

/** The last notable event at or before a time, or undefined if there is none. */
export function lastEvent(trace: Trace, at: number): EventIndex | undefined {
  const events = notableEvents(trace)
  return events[countBefore(trace, events, at + 1) - 1]
}
