// Connects the timeout that ends a membership with the errors that the consumer sees.

import { hasKind, hasRule, kindOf, subjectOf, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/group/trace/events.ts'
import { LEFT_GROUP, NOT_A_MEMBER } from '../../../../simulation/group/trace/rules.ts'

const showsEnd = (trace: Trace, row: number): boolean =>
  hasRule(trace, row, NOT_A_MEMBER) ||
  hasRule(trace, row, LEFT_GROUP) ||
  hasKind(trace, row, kind.LOST) ||
  (hasKind(trace, row, kind.RESPONSE) && wordAt(trace, row, 'error') === 'UNKNOWN_MEMBER_ID')

/** For an event that shows the end of a membership, returns the timeout. Otherwise -1. */
export function timeoutBehind(trace: Trace, event: number): number {
  if (!showsEnd(trace, event)) return -1
  let first = -1
  for (let row = event - 1; row >= 0; row--) {
    if (subjectOf(trace, row) !== subjectOf(trace, event)) continue
    const what = kindOf(trace, row)
    if (what === kind.ADDED || what === kind.ASSIGNED) break
    const isOwn = what === kind.POLL_TIMEOUT || what === kind.SESSION_LOST
    if (isOwn || (what === kind.REMOVED && !hasRule(trace, row, LEFT_GROUP))) first = row
  }
  return first
}

/** For a POLL_TIMEOUT or REMOVED row, the first commit that fails because of it. Otherwise -1. */
export function failedCommitAfter(trace: Trace, event: number): number {
  if (!hasKind(trace, event, kind.POLL_TIMEOUT) && !hasKind(trace, event, kind.REMOVED)) return -1
  for (let row = event + 1; row < trace.rows; row++) {
    if (subjectOf(trace, row) !== subjectOf(trace, event)) continue
    const what = kindOf(trace, row)
    if (what === kind.ADDED || what === kind.ASSIGNED) break
    if (what === kind.COMMIT_FAILED && hasRule(trace, row, NOT_A_MEMBER)) return row
  }
  return -1
}
