// The pauses between the attempts of a client. Times are in ms.

import { type Rule, rules } from '../../../base/core/trace/rules.ts'
import { kindOf, subjectOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { STATE } from '../trace/events.ts'
import { RECONNECT_BACKOFF, WAIT_RETRY } from '../trace/rules.ts'
import type { ConnectionAttempt } from './connectionAttempts.ts'

/** Whether the reconnect backoff or the retry backoff decides a wait. */
export const isBackoffRule = ({ setting }: Rule): boolean =>
  setting === rules[RECONNECT_BACKOFF].setting || setting === rules[WAIT_RETRY].setting

/** The STATE row that follows the end of an attempt and has the deadline of its backoff, or -1. */
export function stateAfter(trace: Trace, { endRow, endAt }: ConnectionAttempt): number {
  const subject = subjectOf(trace, endRow)
  for (let row = endRow; row < trace.rows && timeOfRow(trace, row) === endAt; row++)
    if (kindOf(trace, row) === STATE && subjectOf(trace, row) === subject) return row
  return -1
}
