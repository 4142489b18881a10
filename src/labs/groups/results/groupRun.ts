// A run of a group together with its input and its measurements. The worker uses it too.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { causeOf, hasKind, hasRule, ruleOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import { type GroupTotals, POLL_TIMEOUT } from '../../../simulation/group/trace/events.ts'
import {
  EAGER_REVOKE,
  LEFT_GROUP,
  POLL_BLOCKS,
  REBALANCE_TIMEOUT,
  SESSION_TIMEOUT,
} from '../../../simulation/group/trace/rules.ts'
import { analyzeRun } from './analysis.ts'
import type { Gap, GroupMetrics } from './metrics.ts'

export type GroupRun = GroupMetrics &
  GroupTotals & {
    readonly trace: Trace
    readonly world: GroupWorld
    /** One event for each time that a timeout removes a member: POLL_TIMEOUT if it leaves, otherwise REMOVED. */
    readonly timeouts: readonly number[]
    /** The longest gap that starts when a consumer stops reading all its partitions for a rebalance. */
    readonly longestStop: Gap | undefined
  }

/** Cached by trace. */
export const measureGroup = memoize(measure)

function measure(trace: Trace, world: GroupWorld): GroupRun {
  const metrics = analyzeRun(trace, world)
  const [longestStop] = metrics.gaps
    .filter(({ startEvent }) => hasRule(trace, startEvent, EAGER_REVOKE) || hasRule(trace, startEvent, POLL_BLOCKS))
    .sort((a, b) => lengthOf(b) - lengthOf(a))
  const timeouts = metrics.removals.flatMap((event) => timeoutOf(trace, event) ?? [])
  return { longestStop, trace, world, timeouts, ...metrics, ...(trace.totals as GroupTotals) }
}

/** Returns the event at which the timeout behind a removal expires. Undefined if the member has left by itself. */
export function timeoutOf(trace: Trace, removal: number): number | undefined {
  if (hasRule(trace, removal, SESSION_TIMEOUT) || hasRule(trace, removal, REBALANCE_TIMEOUT)) return removal
  if (!hasRule(trace, removal, LEFT_GROUP)) return undefined
  const causeOfRequest = causeOf(trace, causeOf(trace, removal))
  return hasKind(trace, causeOfRequest, POLL_TIMEOUT) ? causeOfRequest : undefined
}

/** Returns the first timeout of the most frequent kind. */
export function usualTimeoutOf({ trace, timeouts }: GroupRun): number | undefined {
  const timeoutsByRule = [...groupBy(timeouts, (event) => ruleOf(trace, event)).values()]
  return timeoutsByRule.sort((a, b) => b.length - a.length)[0]?.[0]
}

/** Returns whether timeouts cause at least half of the rebalances. Each accounts for two, if its consumer returns. */
export const areRebalancesFromTimeouts = ({ timeouts, rebalances }: GroupRun): boolean =>
  timeouts.length > 0 && 4 * timeouts.length >= rebalances.length
