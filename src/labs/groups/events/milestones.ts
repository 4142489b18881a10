// The milestones of this lab, whose stories count the rebalances.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { ordinalWord } from '../../../base/core/text/grammar.ts'
import {
  type EventIndex,
  eventsOfKind,
  hasKind,
  hasRule,
  NO_EVENT,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import { ADDED, REQUEST, REVOKED, STATE, startsRebalance, TARGET } from '../../../simulation/group/trace/events.ts'
import { NEW_MEMBER, PROCESSING } from '../../../simulation/group/trace/rules.ts'
import { batchBefore } from '../../shared/group/events/batchBefore.ts'
import { groupMilestoneOf } from '../../shared/group/events/milestones.ts'
import { subjectDoes } from '../../shared/group/events/queries.ts'

const rebalanceEventsOf = memoize((trace: Trace) =>
  eventsOfKind(trace, STATE, TARGET).filter((event) => startsRebalance(trace, event)),
)

export function milestoneOf(trace: Trace, event: EventIndex): LabMilestone | undefined {
  // The rebalance that a new member starts is told instead.
  if (hasKind(trace, event, ADDED) && hasRule(trace, event, NEW_MEMBER)) return undefined
  const respondsToRebalance = hasKind(trace, event, REVOKED) || hasKind(trace, event, REQUEST)
  if (respondsToRebalance && hasRule(trace, event, PROCESSING)) {
    const text = subjectDoes(trace, event, 'has finished its batch, and can respond to the group')
    const batchStart = batchBefore(trace, event)
    return { role: 'change', text, companion: batchStart === NO_EVENT ? undefined : { event: batchStart } }
  }
  const milestone = groupMilestoneOf(trace, event)
  if (!milestone) return undefined
  const earlierRebalances = rebalanceEventsOf(trace).indexOf(event)
  if (earlierRebalances <= 0) return milestone
  return { ...milestone, text: `The ${ordinalWord(earlierRebalances + 1)} rebalance starts.` }
}
