// The worker's entry point: simulates a failover, measures a run and builds its lanes.

import type { LabEngine } from '../../base/runs/labEngine.ts'
import { failoverLanes, initialViewOf } from './lanes.ts'
import { failoverRun } from './results/failoverRun.ts'
import { progressOf, readingsOf } from './results/readings.ts'
import type { FailoverInput } from './scenario/world.ts'
import { simulateFailover } from './simulation/simulation.ts'

export const engine: LabEngine = {
  begin: simulateFailover,
  measure: (trace, input: FailoverInput) => readingsOf(failoverRun(trace, input)),
  progress: (trace, input: FailoverInput, faultsEndAt) => progressOf(failoverRun(trace, input), faultsEndAt),
  lanes(trace, input: FailoverInput) {
    const run = failoverRun(trace, input)
    const opens = initialViewOf(run)
    return { builder: { advance: () => true, finish: () => failoverLanes(run) }, ...(opens && { opens }) }
  },
}
