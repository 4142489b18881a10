// Finds the causes of a partition event. They include events in the same step, the step itself, and earlier events such
// as a crash, the acknowledgment of a lost record, or the truncation of the new leader's log.

import { armedByOf, causeOf, ruleOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { CauseLink } from '../../../results/result.ts'
import { partitionRuleText } from '../trace/rules.ts'
import { sentence } from './sentences.ts'

const MAX_CAUSES = 40

/** The event followed by its causes, newest first. */
export function partitionCauses(trace: Trace, row: number): CauseLink[] {
  const rows = new Set<number>()
  const open = [row]
  while (open.length > 0 && rows.size < MAX_CAUSES) {
    const next = open.shift() as number
    if (next < 0 || rows.has(next)) continue
    rows.add(next)
    open.push(causeOf(trace, next), armedByOf(trace, next))
  }
  return [...rows].sort((a, b) => b - a).map((each) => reasonOf(trace, each))
}

function reasonOf(trace: Trace, row: number): CauseLink {
  const rule = ruleOf(trace, row)
  return {
    row,
    at: timeOfRow(trace, row),
    says: [sentence(trace, row)],
    source: partitionRuleText(rule).source || 'the schedule',
    owner: rule.owner,
    link: 'happened',
  }
}
