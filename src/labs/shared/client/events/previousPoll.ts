import { kindOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { POLL } from '../../../../simulation/client/trace/events.ts'

/**
 * With a strict comparison (`>`) or a select that returns late, a timeout is detected no sooner than 1 ms after its
 * deadline.
 */
export const MIN_DETECTION_DELAY_MS = 1

/** The last POLL row before `row`, or -1. The loop handled the event when the select of that poll returned. */
export function previousPoll(trace: Trace, row: number): number {
  for (let r = row - 1; r >= 0; r--) if (kindOf(trace, r) === POLL) return r
  return -1
}
