// When the result of a measure comes about. Times are in ms.

import type { Range } from '../../../base/core/range.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import { type Run, waitsIn } from '../run.ts'
import { partsOf } from './wait.ts'

/** The instants of the counted events, in order. None counts before the event that shows the result, such as a truncation. */
export function countedAt({ readings, traces }: Run, variant: number, id: string): number[] {
  const { event = -1, events = [event] } = readings[variant][id] ?? {}
  return events
    .flatMap((each) => (each < 0 ? [] : timeOf(traces[variant], Math.max(each, event))))
    .sort((a, b) => a - b)
}

/** The wait, or the time from the first counted event to the last. Undefined if the result has no event. */
export function extentOf(run: Run, variant: number, id: string): Range | undefined {
  const parts = partsOf(waitsIn(run, variant), id)
  if (parts.length > 0) return { from: parts[0].from, to: parts.reduce((end, { to }) => Math.max(end, to), 0) }
  const times = countedAt(run, variant, id)
  return times.length > 0 ? { from: times[0], to: times[times.length - 1] } : undefined
}
