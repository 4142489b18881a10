import { kindOf, type Trace } from '../../../core/trace/trace.ts'
import { POLL } from '../trace/events.ts'

/** The poll whose select returned before a row: what the loop found at that row, it found then. -1 for none. */
export function previousPoll(trace: Trace, row: number): number {
  for (let r = row - 1; r >= 0; r--) if (kindOf(trace, r) === POLL) return r
  return -1
}
