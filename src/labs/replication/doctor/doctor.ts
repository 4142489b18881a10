// The checks of the replication lab: which failures a partition tolerates.

import type { LabDoctor } from '../../../doctor/check.ts'
import { withNearestRelease } from '../../../doctor/nearestRelease.ts'
import { partitionReleases } from '../../../kafka/releases.ts'
import { acksCheck } from './acks.ts'
import { minIsrCheck } from './minIsr.ts'
import { lastReplicaLosesLog, storesPartitions } from './setup.ts'
import { uncleanElectionCheck } from './uncleanElection.ts'

export const doctor: LabDoctor = {
  checks: [minIsrCheck, acksCheck, uncleanElectionCheck].map((check) => withNearestRelease(check, partitionReleases)),
  baseline: (config) => (storesPartitions(config) ? lastReplicaLosesLog() : undefined),
}
