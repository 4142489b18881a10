// A variant's trace together with its input and its measurements.

import { causeOf, type Trace } from '../../../core/trace/trace.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { hasKind, hasRule } from '../explain/rows.ts'
import { groupWorldOf } from '../scenario/compile.ts'
import type { GroupWorld } from '../scenario/world.ts'
import { POLL_TIMEOUT, REVOKED } from '../trace/events.ts'
import { EAGER_REVOKE, LEFT_GROUP, REBALANCE_TIMEOUT, SESSION_TIMEOUT } from '../trace/rules.ts'
import { analyzeRun } from './analysis.ts'
import { lengthOf } from './gaps.ts'
import type { Gap, GroupMetrics } from './metrics.ts'

export type VariantRun = GroupMetrics & {
  readonly scenario: Scenario
  readonly variant: number
  readonly trace: Trace
  readonly world: GroupWorld
  /** One row for each time that a timeout removes a member: POLL_TIMEOUT if it leaves, otherwise REMOVED. */
  readonly timeouts: readonly number[]
  /** The longest gap that starts when a consumer revokes its partitions for an eager rebalance. */
  readonly longestStop: Gap | undefined
}

const cache = new WeakMap<Trace, VariantRun>()

/** Cached by trace, because several panels ask for it after each edit. */
export function variantRun(trace: Trace, scenario: Scenario, variant: number): VariantRun {
  const known = cache.get(trace)
  const run =
    known?.scenario === scenario && known.variant === variant ? known : measureVariant(trace, scenario, variant)
  cache.set(trace, run)
  return run
}

function measureVariant(trace: Trace, scenario: Scenario, variant: number): VariantRun {
  const world = groupWorldOf(scenario, variant)
  const metrics = analyzeRun(trace, world)
  const [longestStop] = metrics.gaps
    .filter(({ startRow }) => isEagerRevocation(trace, causeOf(trace, startRow)))
    .sort((a, b) => lengthOf(b) - lengthOf(a))
  return {
    ...metrics,
    longestStop,
    scenario,
    variant,
    trace,
    world,
    timeouts: metrics.removals.flatMap((row) => timeoutOf(trace, row) ?? []),
  }
}

export const variantRuns = (scenario: Scenario, traces: readonly Trace[]): readonly VariantRun[] =>
  traces.map((trace, variant) => variantRun(trace, scenario, variant))

function timeoutOf(trace: Trace, removal: number): number | undefined {
  if (hasRule(trace, removal, SESSION_TIMEOUT) || hasRule(trace, removal, REBALANCE_TIMEOUT)) return removal
  if (!hasRule(trace, removal, LEFT_GROUP)) return undefined
  const causeOfRequest = causeOf(trace, causeOf(trace, removal))
  return hasKind(trace, causeOfRequest, POLL_TIMEOUT) ? causeOfRequest : undefined
}

const isEagerRevocation = (trace: Trace, row: number): boolean =>
  hasKind(trace, row, REVOKED) && hasRule(trace, row, EAGER_REVOKE)
