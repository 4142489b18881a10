// The checks of the failover lab: when a broker is fenced, and how long a failed broker stops writes.

import type { Check, LabDoctor } from '../../../analysis/doctor/check.ts'
import { withNearestRelease } from '../../../analysis/doctor/nearestRelease.ts'
import { clusterReleases } from '../../../base/kafka/releases.ts'
import { modesOf } from '../behavior/releases.ts'
import { heartbeatCheck } from './heartbeat.ts'
import { replicaLagCheck } from './replicaLag.ts'
import { sessionCheck } from './session.ts'
import { modeIn } from './timers.ts'

const kraftReleases = clusterReleases.filter(({ id }) => modesOf(id).includes('KRaft'))

/** The lab has ZooKeeper from Kafka 2.5, and KRaft from 3.3. */
const inNearestRelease = (check: Check): Check => ({
  ...check,
  examine(config, run) {
    const releases = modeIn(config) === 'KRaft' ? kraftReleases : clusterReleases
    return withNearestRelease(check, releases).examine(config, run)
  },
})

export const doctor: LabDoctor = {
  checks: [heartbeatCheck, sessionCheck, replicaLagCheck].map(inNearestRelease),
  smokeTests: () => [],
  baseline: () => undefined,
}
