// The pauses between the attempts of a client. Times are in ms.

import { type Rule, rules } from '../../../../base/core/trace/rules.ts'
import { type EventIndex, fieldOf, kindOf, subjectOf, type Trace, timeOf } from '../../../../base/core/trace/trace.ts'
import { STATE } from '../../../../simulation/client/trace/events.ts'
import { RECONNECT_BACKOFF, WAIT_RETRY } from '../../../../simulation/client/trace/rules.ts'
import type { ConnectionAttempt } from './connectionAttempts.ts'

/** Whether the reconnect backoff or the retry backoff decides a wait. */
export const isBackoffRule = ({ setting }: Rule): boolean =>
  setting === rules[RECONNECT_BACKOFF].setting || setting === rules[WAIT_RETRY].setting

/** The STATE event that follows the end of an attempt and has the deadline of its backoff, or -1. */
export function stateAfter(trace: Trace, { endEvent, endAt }: ConnectionAttempt): number {
  const subject = subjectOf(trace, endEvent)
  for (let event = endEvent; event < trace.eventCount && timeOf(trace, event) === endAt; event++)
    if (kindOf(trace, event) === STATE && subjectOf(trace, event) === subject) return event
  return -1
}

/** Whether the backoff of a STATE event ends before its deadline, as when the client gets a new list of nodes. */
export function isBackoffDropped(trace: Trace, stateEvent: EventIndex): boolean {
  if (stateEvent < 0) return false
  const [subject, deadline] = [subjectOf(trace, stateEvent), fieldOf(trace, stateEvent, 'until')]
  for (let event = stateEvent + 1; event < trace.eventCount && timeOf(trace, event) < deadline; event++)
    if (kindOf(trace, event) === STATE && subjectOf(trace, event) === subject) return true
  return false
}
