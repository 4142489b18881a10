// Builds the periods of the timers and the lane of state, in a single chunked pass over the trace.

import { createLaneBuilder, type EventPass, type LaneBuilder } from '../../../base/core/lanes/laneBuilder.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { foldPeriods } from './foldPeriods.ts'
import { PeriodPass } from './periods.ts'
import { stateLaneOf } from './state.ts'

export function quorumLanes(trace: Trace, world: QuorumWorld): LaneBuilder {
  const periods = new PeriodPass(trace, world)
  const pass: EventPass = {
    readEvent: (event, at, subject, what, why) => periods.readEvent(event, at, subject, what, why),
    finish: () => ({
      lanes: [],
      periods: foldPeriods(periods.finish(), trace, world),
      state: stateLaneOf(trace, world),
    }),
  }
  return createLaneBuilder(pass, trace)
}
