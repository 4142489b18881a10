// Builds the cluster of a variant.

import { sequenceOf } from '../../analysis/export/sequence/fromLanes.ts'
import type { Run } from '../../analysis/results/run.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { Cluster } from './cluster.ts'

/** `group` has the lanes of the variant. */
export function buildCluster({ model, scenario, traces }: Run, variant: number, group: LaneGroup): Cluster {
  const trace = traces[variant]
  return partOf(
    scenario.lab,
    'clusterOf',
  )({
    scenario,
    variant,
    trace,
    group,
    messages: sequenceOf(model, trace, group).messages,
  })
}
