// The switches of each release, and the releases that have ZooKeeper or KRaft.

import { memoizeByValue } from '../../../base/core/memoize.ts'
import { clusterReleases, isAtLeastVersion, type Release, releaseById } from '../../../base/kafka/releases.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import type { ClusterBehavior, Mode } from '../../../simulation/cluster/input/behavior.ts'

export const newestRelease: Release = clusterReleases[clusterReleases.length - 1]

const FIRST_WITH_KRAFT = '3.3.0'
const FIRST_WITHOUT_ZOOKEEPER = '4.0.0'

const first: ClusterBehavior = {
  mode: 'ZooKeeper',
  shrinkReleasesWrites: true,
  minIsrHoldsHighWatermark: false,
  joinNeedsSession: false,
  namesNewLeader: false,
  heartbeatsWaitForCommits: false,
  shrinkBlocksAppends: true,
  shrinkBumpsEpoch: true,
  uncleanWithKRaft: false,
  periodicFencing: false,
  sessionOutlivesFencing: false,
  electionRenewsFenced: false,
  registrationRetry: 'up to the session',
  heartbeatTimeout: 'socket timeout',
}

const changes: readonly (readonly [since: string, change: Partial<ClusterBehavior>])[] = [
  ['2.7.0', { shrinkReleasesWrites: false, shrinkBlocksAppends: false }],
  ['3.1.0', { shrinkReleasesWrites: true }],
  [FIRST_WITH_KRAFT, { mode: 'KRaft', joinNeedsSession: true }],
  ['3.3.2', { heartbeatTimeout: 'half the session' }],
  ['3.6.0', { shrinkBumpsEpoch: false }],
  ['3.7.0', { minIsrHoldsHighWatermark: true, namesNewLeader: true }],
  ['3.9.0', { uncleanWithKRaft: true }],
  ['3.9.2', { heartbeatTimeout: 'heartbeat interval', registrationRetry: 'heartbeat interval' }],
  // 4.0.0 is older than 3.9.2, and lacks its fix (KAFKA-19294).
  ['4.0.0', { periodicFencing: true, sessionOutlivesFencing: true, registrationRetry: 'up to half the session' }],
  ['4.0.0', { electionRenewsFenced: true, heartbeatsWaitForCommits: true, heartbeatTimeout: 'half the session' }],
  ['4.0.1', { heartbeatTimeout: 'heartbeat interval', registrationRetry: 'heartbeat interval' }],
  ['4.1.0', { electionRenewsFenced: false }],
]

const isSince = (kafka: string, version: string): boolean =>
  isAtLeastVersion(releaseById(kafka, clusterReleases) ?? newestRelease, version)

/** The switches of a release or patch release. Falls back to the newest behavior if it is not supported. */
export const releaseBehavior = memoizeByValue(
  (kafka: string): ClusterBehavior =>
    Object.assign({}, first, ...changes.flatMap(([since, change]) => (isSince(kafka, since) ? change : []))),
)

export const modeOf = ({ kafka, knobs }: Variant): Mode => knobs?.mode ?? releaseBehavior(kafka).mode

/** Without the previews of KRaft in 2.8 to 3.2. */
export const modesOf = (kafka: string): Mode[] => [
  ...(isSince(kafka, FIRST_WITH_KRAFT) ? (['KRaft'] as const) : []),
  ...(isSince(kafka, FIRST_WITHOUT_ZOOKEEPER) ? [] : (['ZooKeeper'] as const)),
]

/** Whether an active controller resigns if no majority fetches from it (KAFKA-15489). */
export const hasCheckQuorum = (kafka: string): boolean => isSince(kafka, '3.7.0')

/** Whether a KRaft controller checks the preferred leaders even while all of them lead (PeriodicTaskControlManager). */
export const hasPeriodicLeaderCheck = (kafka: string): boolean => isSince(kafka, '4.0.0')
