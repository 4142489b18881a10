// A consumer that restarts after a crash joins as a new member, while its old member stays until a timeout removes it.
// Both have the same subject, and that removal does not affect the running process.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  type EventIndex,
  eventsOfKind,
  hasKind,
  hasRule,
  subjectOf,
  type Trace,
} from '../../../../base/core/trace/trace.ts'
import { ADDED, ASSIGNED, REMOVED, SESSION_LOST } from '../../../../simulation/group/trace/events.ts'
import { AT_START, NEW_MEMBER, REBALANCE_TIMEOUT, SESSION_TIMEOUT } from '../../../../simulation/group/trace/rules.ts'

const oldMemberRemovalsOf = memoize((trace: Trace): ReadonlySet<number> => {
  const members = new Int32Array(trace.subjects.length)
  const removals = new Set<number>()
  for (const event of eventsOfKind(trace, ASSIGNED, ADDED, REMOVED)) {
    const subject = subjectOf(trace, event)
    if (hasRule(trace, event, AT_START) || hasRule(trace, event, NEW_MEMBER)) members[subject]++
    if (!hasKind(trace, event, REMOVED) || --members[subject] <= 0) continue
    if (hasRule(trace, event, SESSION_TIMEOUT) || hasRule(trace, event, REBALANCE_TIMEOUT)) removals.add(event)
  }
  return removals
})

/** Whether an event removes the old member of a consumer that has joined again. */
export const removesOldMember = (trace: Trace, event: EventIndex): boolean => oldMemberRemovalsOf(trace).has(event)

/** Whether a REMOVED event is about a member that its consumer has already given up by ending its own session. */
export function followsOwnEnd(trace: Trace, removal: number): boolean {
  const latest = eventsOfKind(trace, SESSION_LOST, ASSIGNED).findLast(
    (event) => event < removal && subjectOf(trace, event) === subjectOf(trace, removal),
  )
  return latest !== undefined && hasKind(trace, latest, SESSION_LOST)
}
