// The clusters of a run's variants. Each is built when it is first needed.

import { buildCluster } from '../../cluster/build.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { memoizePerRun } from './perRun.ts'
import type { Run } from './state.ts'

const built = memoizePerRun(() => new Map<number, Cluster>())

export function clusterIn(run: Run, variant: number): Cluster {
  const cluster = built(run).get(variant) ?? buildCluster(run, variant, run.variants[variant].group)
  built(run).set(variant, cluster)
  return cluster
}
