// The Kafka releases and drafts that can be simulated, grouped by what was recorded: clients, KRaft controllers and
// replicated partitions. Each lab defines how the releases behave.

import { assert } from '../core/assert.ts'
import { compareVersions, knownPatchOf, lastPatchOf, minorOf } from './versions.ts'

export type Release = {
  /** The id in scenarios and links. */
  readonly id: string
  /** The short name for column headers. */
  readonly label: string
  /** The name in sentences, and the default name of a variant. */
  readonly name: string
  /** The exact release whose settings, ranges and defaults apply. */
  readonly settingsRelease: string
  /** The exact release whose recordings the simulation follows. */
  readonly recorded?: string
  /** A proposal that never shipped. */
  readonly draft: boolean
}

/** Keeps the id as a literal type, so that the compiler can check that a table covers every release. */
const release = <Id extends string>(id: Id, settingsRelease: string): Release & { readonly id: Id } => ({
  id,
  label: id,
  name: `Kafka ${id}`,
  settingsRelease,
  draft: false,
})

const recordedRelease = <Id extends string>(
  id: Id,
  settingsRelease: string,
  recorded = settingsRelease,
): Release & { readonly id: Id } => ({ ...release(id, settingsRelease), recorded })

const clientReleaseList = [
  recordedRelease('0.8.2', '0.8.2.2'),
  {
    ...release('kip-19-draft', '0.8.2.2'),
    label: 'KIP-19 draft',
    name: 'KIP-19 draft',
    draft: true,
  },
  recordedRelease('0.9', '0.9.0.1'),
  recordedRelease('0.10.0', '0.10.0.1'),
  recordedRelease('0.10.1', '0.10.1.1'),
  recordedRelease('0.10.2', '0.10.2.2'),
  recordedRelease('0.11', '0.11.0.3'),
  recordedRelease('1.0', '1.0.2'),
  recordedRelease('1.1', '1.1.1'),
  recordedRelease('2.0', '2.0.1'),
  recordedRelease('2.1', '2.1.1'),
  recordedRelease('2.2', '2.2.2'),
  recordedRelease('2.3', '2.3.1'),
  recordedRelease('2.4.0', '2.4.0'),
  recordedRelease('2.4.1', '2.4.1', '2.6.0'),
  recordedRelease('2.5', '2.5.0', '2.6.0'),
  recordedRelease('2.6', '2.6.0'),
  {
    ...release('kip-601-draft', '2.6.0'),
    label: 'KIP-601 draft',
    name: 'KIP-601 draft',
    draft: true,
  },
  recordedRelease('2.7', '2.7.0'),
  recordedRelease('2.8', '2.8.2'),
  recordedRelease('3.0', '3.0.2'),
  recordedRelease('3.1', '3.1.2'),
  recordedRelease('3.2', '3.2.3', '3.1.2'),
  recordedRelease('3.3', '3.3.2'),
  recordedRelease('3.4', '3.4.1'),
  recordedRelease('3.5', '3.5.2'),
  recordedRelease('3.6', '3.6.2'),
  recordedRelease('3.7', '3.7.2'),
  recordedRelease('3.8', '3.8.1', '3.9.1'),
  recordedRelease('3.9', '3.9.2', '3.9.1'),
  recordedRelease('4.0', '4.0.2', '4.4.0'),
  recordedRelease('4.1', '4.1.2', '4.4.0'),
  recordedRelease('4.2', '4.2.2', '4.4.0'),
  recordedRelease('4.3', '4.3.1', '4.4.0'),
  recordedRelease('4.4', '4.4.0'),
]

/** Releases whose clients can be simulated, oldest first. */
export const clientReleases: Readonly<typeof clientReleaseList> = clientReleaseList
export type ClientReleaseId = (typeof clientReleaseList)[number]['id']

/** Releases whose broker failover can be simulated, oldest first. */
export const clusterReleases: readonly Release[] = clientReleaseList
  .filter(({ draft, settingsRelease }) => !draft && compareVersions(settingsRelease, '2.5.0') >= 0)
  .map(({ id, settingsRelease }) => release(id, settingsRelease))

const controllerReleaseList = [
  recordedRelease('3.7', '3.7.2'),
  recordedRelease('3.8', '3.8.1'),
  recordedRelease('3.9.0', '3.9.0'),
  recordedRelease('3.9.1', '3.9.1'),
  recordedRelease('4.0', '4.0.2', '4.0.1'),
  recordedRelease('4.1', '4.1.2', '4.1.1'),
  recordedRelease('4.2', '4.2.2', '4.2.1'),
  recordedRelease('4.3', '4.3.1', '4.2.1'),
  recordedRelease('4.4', '4.4.0'),
]

/**
 * Releases whose KRaft quorums can be simulated, oldest first. 3.9 has two entries, because 3.9.1 lets voters without a
 * leader fetch (KAFKA-17030).
 */
export const controllerReleases: Readonly<typeof controllerReleaseList> = controllerReleaseList
export type ControllerReleaseId = (typeof controllerReleaseList)[number]['id']

const partitionReleaseList = [
  release('0.8.1', '0.8.1.1'),
  release('0.8.2', '0.8.2.2'),
  release('0.9', '0.9.0.1'),
  release('0.10', '0.10.2.2'),
  release('0.11', '0.11.0.3'),
  release('1.0', '1.0.2'),
  release('1.1', '1.1.1'),
  release('2.1', '2.1.1'),
  release('2.2', '2.2.2'),
  release('2.3', '2.3.1'),
  release('2.4', '2.4.1'),
  release('2.5', '2.5.1'),
  release('2.6', '2.6.3'),
  release('2.7', '2.7.2'),
  release('2.8', '2.8.2'),
  release('3.0', '3.0.2'),
  release('3.1', '3.1.2'),
  release('3.2', '3.2.3'),
  release('3.3', '3.3.2'),
  release('3.4', '3.4.1'),
  release('3.5', '3.5.2'),
  release('3.6', '3.6.2'),
  release('3.7', '3.7.2'),
  release('3.8', '3.8.1'),
  release('3.9', '3.9.2'),
  release('4.0', '4.0.2'),
  release('4.1', '4.1.2'),
  release('4.2', '4.2.2'),
  release('4.3', '4.3.1'),
  release('4.4', '4.4.0'),
]

/** Releases whose replication can be simulated, oldest first. */
export const partitionReleases: Readonly<typeof partitionReleaseList> = partitionReleaseList
export type PartitionReleaseId = (typeof partitionReleaseList)[number]['id']

/**
 * The entry of a list whose behavior a version has: 3.5 for 3.5.1, and 2.4.1 for 2.4. Undefined if the version cannot
 * exist or the list does not cover it.
 */
export function listedRelease<Listed extends Release>(list: readonly Listed[], id: string): Listed | undefined {
  const same = list.find((each) => each.id === id)
  if (same) return same
  const exact = knownPatchOf(id)
  if (exact === undefined) return undefined
  return list.findLast((each) => compareVersions(each.id, exact) <= 0 && minorOf(each.id) === minorOf(exact))
}

const allReleases: readonly Release[] = [...clientReleases, ...controllerReleases, ...partitionReleases]

/** The release, patch release or draft with this id. Undefined if the list (default: all labs) does not cover it. */
export function releaseById(id: string, list = allReleases): Release | undefined {
  const listed = listedRelease(list, id)
  return listed === undefined || listed.id === id ? listed : release(id, lastPatchOf(id))
}

/** The name of a release for use in a sentence. Falls back to the id if the release is unknown. */
export const releaseName = (id: string): string => releaseById(id)?.name ?? id

/** Whether the release's settings come from version `exact` (such as 3.0.1) or later. */
export const isAtLeastVersion = (release: Release, exact: string): boolean =>
  compareVersions(release.settingsRelease, exact) >= 0

/** Whether the release's settings come from a version later than `exact`. */
export const isAfterVersion = (release: Release, exact: string): boolean =>
  compareVersions(release.settingsRelease, exact) > 0

/** Throws if a key of the table is not the id of a release in the list. */
export function assertListed(list: readonly Release[], table: object): void {
  const unknown = Object.keys(table).find((id) => !list.some((each) => each.id === id))
  assert(unknown === undefined, `${unknown} is not a listed release`)
}
