// Builds the cluster of a variant.

import { sequenceOf } from '../../analysis/export/sequence/fromLanes.ts'
import type { Run } from '../../analysis/results/run.ts'
import { chooseMachine } from '../../analysis/results/shownMachine.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { ClusterHistory } from './cluster.ts'
import { timersInRun } from './periods.ts'
import { indexTimers } from './timers.ts'

/** `group` has the lanes of the variant. */
export function buildCluster(run: Run, variant: number, group: LaneGroup): ClusterHistory {
  const { model, scenario, traces } = run
  const trace = traces[variant]
  const { messages } = sequenceOf(model, trace, group)
  const timers = timersInRun(run, variant, group)
  const runningAt = indexTimers(timers)
  return {
    ...partOf(scenario.lab, 'clusterOf')({ scenario, variant, trace, messages, timers, runningAt }),
    timers,
    runningAt,
    machineAt: (at, choice) => chooseMachine(run, variant, at, choice),
  }
}
