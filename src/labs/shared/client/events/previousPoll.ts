import { type EventIndex, kindOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { POLL } from '../../../../simulation/client/trace/events.ts'

/**
 * With a strict comparison (`>`) or a select that returns late, a timeout is detected no sooner than 1 ms after its
 * deadline.
 */
export const MIN_DETECTION_DELAY_MS = 1

/** The last POLL event before `event`, or -1. The loop handled the event when the select of that poll returned. */
export function previousPoll(trace: Trace, event: EventIndex): number {
  for (let r = event - 1; r >= 0; r--) if (kindOf(trace, r) === POLL) return r
  return -1
}
