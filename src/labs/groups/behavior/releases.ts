// The releases that have consumer groups, and their behavior switches.

import { clientReleases, isAtLeastVersion, listedRelease, type Release } from '../../../kafka/releases.ts'
import type { GroupBehavior } from './behavior.ts'

/** Oldest first. `recorded` is omitted, because it refers to the recordings of the network client. */
export const groupReleases: readonly Release[] = clientReleases
  .filter((release) => !release.draft && isAtLeastVersion(release, '0.9.0.0'))
  .map(({ id, label, name, settingsRelease, draft }) => ({ id, label, name, settingsRelease, draft }))

export const newestRelease: Release = groupReleases[groupReleases.length - 1]

const first: GroupBehavior = {
  heartbeatThread: false,
  lateHeartbeats: false,
  missedRebalance: true,
  memberIdRequired: false,
  lostCallback: false,
  batchedAssignment: false,
  sessionLimits: false,
}

/** Static members (2.3), cooperative rebalancing (2.4) and the consumer protocol (4.0) are settings. */
const changes: readonly (readonly [since: string, change: Partial<GroupBehavior>])[] = [
  ['0.10.0.0', { missedRebalance: false }],
  ['0.10.1.0', { heartbeatThread: true, lateHeartbeats: true }],
  ['2.0.0', { lateHeartbeats: false }],
  ['2.2.0', { memberIdRequired: true }],
  ['2.4.0', { lostCallback: true }],
  ['4.3.0', { batchedAssignment: true }],
]

/** The switches of a release or patch release. Falls back to the newest behavior if it is not supported. */
export function behaviorOf(kafka: string): GroupBehavior {
  const release = listedRelease(groupReleases, kafka) ?? newestRelease
  const shipped = changes.filter(([since]) => isAtLeastVersion(release, since))
  return Object.assign({}, first, ...shipped.map(([, change]) => change))
}
