// The checks of the quorum lab: whether the controllers keep their leader, and how soon they replace it.

import { controllerReleases } from '../../../../base/kafka/releases.ts'
import type { LabDoctor } from '../../check.ts'
import { canReplaceController } from '../../cluster.ts'
import { withNearestRelease } from '../../nearestRelease.ts'
import { unitCheckWith } from '../../units.ts'
import { failoverCheck, leaderStops } from './failover.ts'
import { idleFetchCheck } from './idleFetch.ts'
import { lostResponseCheck } from './lostResponse.ts'
import { isQuorumVoter, requestsExpireAtOnce } from './setup.ts'
import { smokeTests } from './smokeTests.ts'

export const doctor: LabDoctor = {
  checks: [unitCheckWith(smokeTests), idleFetchCheck, failoverCheck, lostResponseCheck].map((check) =>
    withNearestRelease(check, controllerReleases, isQuorumVoter),
  ),
  smokeTests,
  baseline(config) {
    const hasFailover = isQuorumVoter(config) && canReplaceController(config)
    return hasFailover && !requestsExpireAtOnce(config) ? leaderStops(config) : undefined
  },
}
