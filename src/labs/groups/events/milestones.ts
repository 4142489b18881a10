// The milestones of this lab, whose stories count the rebalances.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { ordinalWord } from '../../../base/core/text/grammar.ts'
import { hasKind, hasRule, rowsOfKind, type Trace } from '../../../base/core/trace/trace.ts'
import { ADDED, REQUEST, REVOKED, STATE, startsRebalance, TARGET } from '../../../simulation/group/trace/events.ts'
import { NEW_MEMBER, PROCESSING } from '../../../simulation/group/trace/rules.ts'
import { groupMilestoneOf } from '../../shared/group/events/milestones.ts'
import { subjectDoes } from '../../shared/group/events/rows.ts'

const rebalanceRowsOf = memoize((trace: Trace) =>
  rowsOfKind(trace, STATE, TARGET).filter((row) => startsRebalance(trace, row)),
)

export function milestoneOf(trace: Trace, row: number): LabMilestone | undefined {
  // The rebalance that a new member starts is told instead.
  if (hasKind(trace, row, ADDED) && hasRule(trace, row, NEW_MEMBER)) return undefined
  const respondsToRebalance = hasKind(trace, row, REVOKED) || hasKind(trace, row, REQUEST)
  if (respondsToRebalance && hasRule(trace, row, PROCESSING))
    return { role: 'change', text: subjectDoes(trace, row, 'has finished its batch, and can respond to the group') }
  const milestone = groupMilestoneOf(trace, row)
  if (!milestone) return undefined
  const earlierRebalances = rebalanceRowsOf(trace).indexOf(row)
  if (earlierRebalances <= 0) return milestone
  return { ...milestone, text: `The ${ordinalWord(earlierRebalances + 1)} rebalance starts.` }
}
