// Finds the timeout behind the errors of a consumer that is no longer a member.

import { kindOf, subjectOf, type Trace } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import * as kind from '../trace/events.ts'
import { LEFT_GROUP, NOT_A_MEMBER } from '../trace/rules.ts'
import { hasKind, hasRule } from './rows.ts'

const showsEnd = (trace: Trace, row: number): boolean =>
  hasRule(trace, row, NOT_A_MEMBER) ||
  hasRule(trace, row, LEFT_GROUP) ||
  hasKind(trace, row, kind.LOST) ||
  (hasKind(trace, row, kind.RESPONSE) && wordAt(trace, row, 1) === 'UNKNOWN_MEMBER_ID')

/** For an event that shows the end of a membership, the POLL_TIMEOUT or REMOVED row of the timeout. Otherwise -1. */
export function timeoutBehind(trace: Trace, event: number): number {
  if (!showsEnd(trace, event)) return -1
  let first = -1
  for (let row = event - 1; row >= 0; row--) {
    if (subjectOf(trace, row) !== subjectOf(trace, event)) continue
    const what = kindOf(trace, row)
    if (what === kind.ADDED || what === kind.ASSIGNED) break
    if (what === kind.POLL_TIMEOUT || (what === kind.REMOVED && !hasRule(trace, row, LEFT_GROUP))) first = row
  }
  return first
}
