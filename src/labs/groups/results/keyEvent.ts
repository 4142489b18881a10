// Chooses the event that the page selects for a result of a group, such as the timeout that takes most of a gap.

import type { LabModel } from '../../../analysis/results/labModel.ts'
import { type EventIndex, hasRule } from '../../../base/core/trace/trace.ts'
import { NO_COORDINATOR } from '../../../simulation/group/trace/rules.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import { findEndOfInitialDelay } from '../explanations/facts.ts'
import { findStaticReturn } from '../explanations/membership.ts'
import { findRejectedJoin } from '../explanations/openGaps.ts'
import { findLargestRepeat } from '../explanations/records.ts'
import { areRebalancesFromTimeouts, type GroupRun, usualTimeoutOf } from './groupRun.ts'
import { findGapBehindLag, isOverloaded, keepsRebalancing, usualLagOf } from './lag.ts'
import type { Gap } from './metrics.ts'
import { variantRun } from './variantRun.ts'
import { findEventDecidingGap } from './waits.ts'

/** Returns undefined if the result is that something does not happen. */
export const keyEvent: Required<LabModel>['keyEvent'] = (trace, scenario, variant, measure) => {
  const run = variantRun(trace, scenario, variant)
  switch (measure) {
    case 'lag':
    case 'lagGrowth':
      return findEventOfLag(run)
    case 'unread':
      return findEventOfGap(run, run.longestGap)
    case 'stopped':
      return findEventOfGap(run, run.longestStop)
    case 'duplicates':
      return findLargestRepeat(run)
    case 'skipped':
      return run.skips.length > 0 ? skippedReadingOf(trace).event : undefined
    case 'removals':
      return usualTimeoutOf(run) ?? (run.world.behavior.heartbeatThread ? run.longBatches.at(0) : undefined)
    default:
      return findEventOfRebalances(run)
  }
}

function findEventOfLag(run: GroupRun): EventIndex | undefined {
  const timeout = usualTimeoutOf(run)
  if (isOverloaded(run.world)) return timeout ?? run.longBatches.at(0)
  if (keepsRebalancing(run)) return timeout
  return run.lag > usualLagOf(run.world) ? findEventOfGap(run, findGapBehindLag(run)) : undefined
}

function findEventOfGap(run: GroupRun, gap: Gap | undefined): EventIndex | undefined {
  if (!gap) return undefined
  const lacksCoordinator = hasRule(run.trace, gap.startEvent, NO_COORDINATOR)
  return findRejectedJoin(run) ?? (lacksCoordinator ? gap.startEvent : findEventDecidingGap(run.trace, gap))
}

function findEventOfRebalances(run: GroupRun): EventIndex | undefined {
  const { rebalances, removals } = run
  if (areRebalancesFromTimeouts(run)) return usualTimeoutOf(run)
  if (rebalances.length === 0) return findStaticReturn(run)
  const delayEnd = findEndOfInitialDelay(run)
  if (removals.length > 0 || delayEnd === undefined) return rebalances[0]
  return rebalances.at(1) ?? delayEnd
}
