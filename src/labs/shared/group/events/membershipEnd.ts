// Connects the timeout that ends a membership with the errors that the consumer sees.

import {
  type EventIndex,
  hasKind,
  hasRule,
  kindOf,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/group/trace/events.ts'
import { LEFT_GROUP, NOT_A_MEMBER } from '../../../../simulation/group/trace/rules.ts'

const showsEnd = (trace: Trace, event: EventIndex): boolean =>
  hasRule(trace, event, NOT_A_MEMBER) ||
  hasRule(trace, event, LEFT_GROUP) ||
  hasKind(trace, event, kind.LOST) ||
  (hasKind(trace, event, kind.RESPONSE) && wordAt(trace, event, 'error') === 'UNKNOWN_MEMBER_ID')

/** For an event that shows the end of a membership, returns the timeout. Otherwise -1. */
export function timeoutBehind(trace: Trace, event: EventIndex): number {
  if (!showsEnd(trace, event)) return -1
  let first = -1
  for (let eventIndex = event - 1; eventIndex >= 0; eventIndex--) {
    if (subjectOf(trace, eventIndex) !== subjectOf(trace, event)) continue
    const what = kindOf(trace, eventIndex)
    if (what === kind.ADDED || what === kind.ASSIGNED) break
    const isOwn = what === kind.POLL_TIMEOUT || what === kind.SESSION_LOST
    if (isOwn || (what === kind.REMOVED && !hasRule(trace, eventIndex, LEFT_GROUP))) first = eventIndex
  }
  return first
}

/** For a POLL_TIMEOUT or REMOVED event, the first commit that fails because of it. Otherwise -1. */
export function failedCommitAfter(trace: Trace, event: EventIndex): number {
  if (!hasKind(trace, event, kind.POLL_TIMEOUT) && !hasKind(trace, event, kind.REMOVED)) return -1
  for (let eventIndex = event + 1; eventIndex < trace.eventCount; eventIndex++) {
    if (subjectOf(trace, eventIndex) !== subjectOf(trace, event)) continue
    const what = kindOf(trace, eventIndex)
    if (what === kind.ADDED || what === kind.ASSIGNED) break
    if (what === kind.COMMIT_FAILED && hasRule(trace, eventIndex, NOT_A_MEMBER)) return eventIndex
  }
  return -1
}
