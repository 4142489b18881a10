// Builds the periods of a group's timers and its lane of state, and chooses the initial view.

import { builderAtOnce, type LaneBuilder } from '../../../base/core/lanes/laneBuilder.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { rangeOfEvents } from '../../../base/core/trace/rangeOfEvents.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { InitialView } from '../../../base/runs/labEngine.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import type { GroupSeries } from '../../../simulation/group/trace/events.ts'
import { analyzeRun } from '../results/analysis.ts'
import { isOverloaded } from '../results/lag.ts'
import { membersLane } from './members.ts'

/** The padding on each side of the initial view, as a fraction of its length. */
const PAD = 0.15

/** The lanes of one run. `opens` is absent if all partitions are always read. */
export function groupLanes(trace: Trace, world: GroupWorld): { builder: LaneBuilder; opens?: InitialView } {
  const opens = initialViewOf(trace, world)
  const builder = builderAtOnce(() => ({
    lanes: [],
    // The lengths of gaps are the result, and folds would shrink the longest ones.
    toScale: true,
    periods: trace.periods ?? [],
    state: membersLane(trace, world),
  }))
  return { builder, ...(opens && { opens }) }
}

function initialViewOf(trace: Trace, world: GroupWorld): InitialView | undefined {
  const { longestGap, rebalances, removals, repeats, gaps } = analyzeRun(trace, world)
  if (!longestGap) return undefined
  const { heartbeatInterval } = world.config
  const length = Math.max(lengthOf(longestGap), heartbeatInterval)
  const pad = Math.max(Math.round(length * PAD), heartbeatInterval)
  const events = rangeOfEvents(trace, [...rebalances, ...removals, ...repeats, gaps[0].startEvent])
  const { commits } = trace.series as GroupSeries
  return {
    rank: length,
    at: longestGap.from,
    from: Math.max(longestGap.from - pad, 0),
    to: Math.min(longestGap.to + pad, trace.until),
    counted: isOverloaded(world)
      ? { from: 0, to: trace.until }
      : events && { from: Math.min(events.from, commits[1] ?? events.from), to: events.to + pad },
  }
}
