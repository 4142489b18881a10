import { kindOf, type Trace } from '../../../core/trace/trace.ts'
import { POLL } from '../trace/events.ts'

/** The last POLL row before `row`, or -1. The loop handled the event when the select of that poll returned. */
export function previousPoll(trace: Trace, row: number): number {
  for (let r = row - 1; r >= 0; r--) if (kindOf(trace, r) === POLL) return r
  return -1
}
