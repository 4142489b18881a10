// The worker's entry point: simulates a consumer group and builds the lanes of a run.

import type { Trace } from '../../core/trace/trace.ts'
import type { LabEngine } from '../lab.ts'
import { groupLanes } from './lanes/group.ts'
import { analyzeRun } from './results/analysis.ts'
import { lengthOf } from './results/gaps.ts'
import type { GroupWorld } from './scenario/world.ts'
import { simulateGroup } from './simulation/group.ts'

export const engine: LabEngine = {
  begin: simulateGroup,
  lanes: groupLanes,
  // The longest time in which nobody reads a partition.
  headline(trace: Trace, world: GroupWorld) {
    const gap = analyzeRun(trace, world).longestGap
    return gap ? lengthOf(gap) : 0
  },
}
