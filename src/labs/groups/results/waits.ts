// Divides the time in which nobody reads some partitions.

import type { Wait, WaitPart } from '../../../analysis/results/waits/wait.ts'
import { sharesOf } from '../../../analysis/results/waits/wait.ts'
import { NO_RULE, ruleByNumber } from '../../../base/core/trace/rules.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { causeOf, ruleOf, timeOfRow } from '../../../base/core/trace/trace.ts'
import { batchBefore } from '../../../models/group/explain/causes.ts'
import { keyInForce } from '../../../models/group/scenario/settingKeys.ts'
import { SESSION_LIMITS } from '../../../models/group/trace/rules.ts'
import { stopsOf } from './analysis.ts'
import type { GroupRun } from './groupRun.ts'
import type { Gap, Stop } from './metrics.ts'

/** What the partitions wait for, by the rule that ends the wait. */
const labels: { readonly [rule: string]: string | undefined } = {
  'session-timeout': 'the session timeout',
  'rebalance-timeout': 'the rebalance timeout',
  'max-poll-interval': 'the poll timeout',
  'skipped-poll-event': 'the poll timeout',
  'initial-rebalance-delay': 'more consumers',
  'assignment-interval': 'an assignment',
  'heartbeat-interval': 'a heartbeat',
  processing: 'a batch',
  'max-poll-records': 'a batch',
  'join-backoff': 'a backoff',
  'slow-commit': 'a commit',
  'commit-timeout': 'a commit',
  'no-coordinator': 'the coordinator',
  latency: 'the network',
  fault: 'the end of the fault',
}

/** Follows the chain of causes that ends a gap. A gap that does not end is 1 part. */
function gapPartsOf(trace: Trace, gap: Gap | Stop): WaitPart[] {
  if (gap.endRow < 0) return [{ ...gap, label: 'the next read', row: gap.startRow, rule: ruleByNumber(NO_RULE) }]
  const parts: WaitPart[] = []
  for (let row = gap.endRow; row >= 0 && timeOfRow(trace, row) > gap.from; row = causeOf(trace, row)) {
    const [cause, to, rule] = [causeOf(trace, row), timeOfRow(trace, row), ruleOf(trace, row)]
    const from = Math.max(gap.from, cause < 0 ? 0 : timeOfRow(trace, cause))
    const batch = batchBefore(trace, row)
    const work = batch >= 0 && { workFrom: Math.max(gap.from, timeOfRow(trace, batch)) }
    if (to > from) parts.unshift({ label: labels[rule.id] ?? 'the rebalance', from, to, row, rule, ...work })
  }
  return parts
}

/** The row whose rule decided most of a gap. For a gap that does not end, the row that starts it. */
export const decidingRowOf = (trace: Trace, gap: Gap): number =>
  sharesOf(gapPartsOf(trace, gap))[0]?.row ?? gap.startRow

export function waitsOf({ trace, world, longestGap, longestStop }: GroupRun): Wait[] {
  const inForce = (part: WaitPart): WaitPart =>
    part.rule.setting ? { ...part, rule: { ...part.rule, setting: keyInForce(part.rule.setting, world) } } : part
  // A consumer whose session timeout the broker rejects never joins, so that setting keeps a gap open.
  const withRejection = (part: WaitPart): WaitPart =>
    world.rejectsSession && part.rule === ruleByNumber(NO_RULE) ? { ...part, rule: ruleByNumber(SESSION_LIMITS) } : part
  // A member can stop in several rebalances, and the measure is their sum.
  const periods = { unread: longestGap ? [longestGap] : [], stopped: longestStop ? stopsOf(trace, world) : [] }
  return Object.entries<readonly Stop[]>(periods).flatMap(([measure, all]) =>
    all.length > 0
      ? {
          measure,
          parts: all
            .flatMap((each) => gapPartsOf(trace, each))
            .map(withRejection)
            .map(inForce),
        }
      : [],
  )
}
