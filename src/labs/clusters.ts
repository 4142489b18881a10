// The part of each lab that describes its cluster. The page loads this file with the cluster view or with playback.

import type { ClusterBuilder } from '../cluster/cluster.ts'
import { clusterOf as client } from './client/cluster.ts'
import { clusterOf as failover } from './failover/cluster.ts'
import { clusterOf as groups } from './groups/cluster.ts'
import { clusterOf as quorum } from './quorum/cluster.ts'
import { clusterOf as replication } from './replication/cluster.ts'

/** By the name of the lab. */
export const clusterBuilders: { readonly [lab: string]: ClusterBuilder } = {
  client,
  requests: client,
  failover,
  quorum,
  replication,
  groups,
}
