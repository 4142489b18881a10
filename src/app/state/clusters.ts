// The clusters of a run's variants. Each is built when it is first needed.

import { memoize } from '../../base/core/memoize.ts'
import { buildCluster } from '../../drawing/cluster/build.ts'
import type { RunningTimer } from '../../drawing/cluster/card.ts'
import type { ClusterHistory } from '../../drawing/cluster/cluster.ts'
import { createClusterStateReader } from '../../drawing/cluster/state.ts'
import type { StoredRun } from './state.ts'

const built = memoize(() => new Map<number, ClusterHistory>())

export function clusterIn(run: StoredRun, variant: number): ClusterHistory {
  const cluster = built(run).get(variant) ?? buildCluster(run, variant, run.variants[variant].group)
  built(run).set(variant, cluster)
  return cluster
}

const readerOf = memoize(createClusterStateReader)

export const stateReaderIn = (run: StoredRun, variant: number): ReturnType<typeof createClusterStateReader> =>
  readerOf(clusterIn(run, variant))

/** The timer of the wait that the headline tells at an instant in ms. */
export const awaitedIn = (run: StoredRun, variant: number, at: number): RunningTimer | undefined =>
  clusterIn(run, variant)
    .activities.map((activity) => activity.stateAt(at).wait)
    .find(Boolean)?.timer
