// The checks of the replication lab: which failures a partition tolerates.

import { partitionReleases } from '../../../../base/kafka/releases.ts'
import type { LabDoctor } from '../../check.ts'
import { withNearestRelease } from '../../nearestRelease.ts'
import { acksCheck } from './acks.ts'
import { clusterSizeChecks } from './clusterSize.ts'
import { minIsrCheck } from './minIsr.ts'
import { misplacedMinIsrCheck } from './misplacedMinIsr.ts'
import { hasBrokersForRun, lastReplicaLosesLog, storesPartitions } from './setup.ts'
import { remarkOnSingleReplica } from './singleReplica.ts'
import { smokeTests } from './smokeTests.ts'
import { uncleanElectionCheck } from './uncleanElection.ts'

export const doctor: LabDoctor = {
  checks: [
    ...clusterSizeChecks,
    ...[minIsrCheck, misplacedMinIsrCheck, acksCheck, uncleanElectionCheck].map((check) =>
      withNearestRelease(check, partitionReleases),
    ),
  ],
  smokeTests,
  remarks: [remarkOnSingleReplica],
  baseline: (config) => (storesPartitions(config) && hasBrokersForRun(config) ? lastReplicaLosesLog() : undefined),
}
