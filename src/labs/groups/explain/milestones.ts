// The milestones of this lab, whose stories count the rebalances.

import type { LabMilestone } from '../../../analysis/results/result.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { ordinalWord } from '../../../base/core/text/grammar.ts'
import { rowsOfKind, type Trace } from '../../../base/core/trace/trace.ts'
import { STATE, startsRebalance, TARGET } from '../../../simulation/group/trace/events.ts'
import { groupMilestoneOf } from '../../shared/group/explain/milestones.ts'

const rebalanceRowsOf = memoize((trace: Trace) =>
  rowsOfKind(trace, STATE, TARGET).filter((row) => startsRebalance(trace, row)),
)

export function milestoneOf(trace: Trace, row: number): LabMilestone | undefined {
  const milestone = groupMilestoneOf(trace, row)
  if (!milestone) return undefined
  const earlierRebalances = rebalanceRowsOf(trace).indexOf(row)
  if (earlierRebalances <= 0) return milestone
  return { ...milestone, text: `The ${ordinalWord(earlierRebalances + 1)} rebalance starts.` }
}
