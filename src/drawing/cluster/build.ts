// Builds the cluster of a variant.

import { sequenceOf } from '../../analysis/export/sequence/fromLanes.ts'
import type { Run } from '../../analysis/results/run.ts'
import { chooseMachine } from '../../analysis/results/shownMachine.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { isLive } from '../../base/scenario/findPreset.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { ClusterHistory, ClusterNode } from './cluster.ts'
import { counterAt } from './counters.ts'
import { timersInRun } from './periods.ts'
import { timerReader } from './timers.ts'

/** Moves the periods of each process to the node that stands for it. */
function withPeriodsOn(nodes: readonly ClusterNode[], group: LaneGroup): LaneGroup {
  const names = new Map(nodes.flatMap(({ name, members = [] }) => members.map((member) => [member, name])))
  if (names.size === 0 || !group.periods) return group
  return {
    ...group,
    periods: group.periods.map((period) => ({ ...period, node: names.get(period.node) ?? period.node })),
  }
}

/** `group` has the lanes of the variant. */
export function buildCluster(run: Run, variant: number, group: LaneGroup): ClusterHistory {
  const { model, scenario, traces } = run
  const trace = traces[variant]
  const { messages } = sequenceOf(model, trace, group)
  const cluster = partOf(scenario.lab, 'clusterOf')({ scenario, variant, trace, group, messages })
  const timers = timersInRun(run, variant, withPeriodsOn(cluster.nodes, group))
  return {
    ...cluster,
    timers,
    timersAt: timerReader(timers, cluster.nodes, isLive(scenario)),
    countersAt: (at, ids) => ids.flatMap((id) => counterAt(run, variant, id, at) ?? []),
    machineAt: (at, choice) => chooseMachine(run, variant, at, choice),
  }
}
