// The event that decided how long nobody read some partitions.

import type { Rule } from '../../../core/trace/rules.ts'
import { causeOf, ruleOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Gap } from './metrics.ts'

/** The time in ms that one rule adds to a gap. `row` ends the longest of its waits. */
type Wait = { readonly row: number; readonly ms: number }

/** Splits a gap by the rules in the chain of causes that ends it, largest part first. Empty if the gap does not end. */
function waitsOf(trace: Trace, gap: Gap): readonly Wait[] {
  const waits: Wait[] = []
  for (let row = gap.endRow; row >= 0 && timeOfRow(trace, row) > gap.from; row = causeOf(trace, row)) {
    const cause = causeOf(trace, row)
    const ms = timeOfRow(trace, row) - Math.max(gap.from, cause < 0 ? 0 : timeOfRow(trace, cause))
    if (ms > 0) waits.push({ row, ms })
  }
  const byRule = new Map<Rule, Wait>()
  for (const wait of waits.sort(longestFirst)) {
    const rule = ruleOf(trace, wait.row)
    const longest = byRule.get(rule)
    byRule.set(rule, longest ? { row: longest.row, ms: longest.ms + wait.ms } : wait)
  }
  return [...byRule.values()].sort(longestFirst)
}

const longestFirst = (a: Wait, b: Wait): number => b.ms - a.ms

/** The row whose rule decided most of a gap. For a gap that does not end, the row that starts it. */
export const decidingRowOf = (trace: Trace, gap: Gap): number => waitsOf(trace, gap)[0]?.row ?? gap.startRow
