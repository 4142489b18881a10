// The Kafka releases and drafts that each lab can simulate, from the rows of releaseTable.ts. Each lab defines how they
// behave.

import { assert } from '../core/assert.ts'
import { type Listing, type ReleaseRow, releaseTable } from './releaseTable.ts'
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

const release = (id: string, settingsRelease: string): Release => ({
  id,
  label: id,
  name: `Kafka ${id}`,
  settingsRelease,
  draft: false,
})

/** The entries that a row adds to a lab's list. */
function entriesOf(row: ReleaseRow, listing: Listing = []): Release[] {
  if (typeof listing === 'string') return entriesOf(row, [{ recorded: listing }])
  return listing.map(({ id = row.id, settings = row.settings ?? row.lastPatch, recorded }) => ({
    ...release(id, settings),
    ...(recorded && { recorded }),
  }))
}

/** The proposals for clients that never shipped, each with the id of the release that it changes. */
const drafts = [
  { id: 'kip-19-draft', name: 'KIP-19 draft', basis: '0.8.2' },
  { id: 'kip-601-draft', name: 'KIP-601 draft', basis: '2.6' },
]

const draftsOf = (shipped: Release): Release[] =>
  drafts
    .filter(({ basis }) => basis === shipped.id)
    .map(({ id, name }) => ({ id, label: name, name, settingsRelease: shipped.settingsRelease, draft: true }))

/** Releases whose clients can be simulated, oldest first. */
export const clientReleases: readonly Release[] = releaseTable
  .flatMap((row) => entriesOf(row, row.client))
  .flatMap((shipped) => [shipped, ...draftsOf(shipped)])

/** The shipped client releases since an exact version, without the recordings of the network client. */
export const releasesSince = (exact: string): readonly Release[] =>
  clientReleases
    .filter(({ draft, settingsRelease }) => !draft && compareVersions(settingsRelease, exact) >= 0)
    .map(({ id, settingsRelease }) => release(id, settingsRelease))

/** Releases whose broker failover can be simulated, oldest first. */
export const clusterReleases: readonly Release[] = releasesSince('2.5.0')

/** Releases whose KRaft quorums can be simulated, oldest first. */
export const controllerReleases: readonly Release[] = releaseTable.flatMap((row) => entriesOf(row, row.quorum))

/** Releases whose replication can be simulated, oldest first. */
export const partitionReleases: readonly Release[] = releaseTable.flatMap((row) =>
  entriesOf(row, row.replication ?? [{ id: row.id }]),
)

/**
 * The entry of a list whose behavior a version has: 3.5 for 3.5.1, and 2.4.1 for 2.4. Undefined if the version cannot
 * exist or the list does not cover it.
 */
export function listedRelease(list: readonly Release[], id: string): Release | undefined {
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

/**
 * Returns a function that finds a version's value in a table of the releases that change it. With `{ '3.7': a, '4.0': b }`,
 * 3.9.1 has `a`. No release inherits from a draft. A version that the list does not cover has the newest value.
 * Throws if the table has an id that is not in the list, or lacks the first release.
 */
export function lookupByRelease<Value>(
  list: readonly Release[],
  changes: { readonly [id: string]: Value },
): (kafka: string) => Value {
  assertListed(list, changes)
  let latest = changes[list[0].id]
  assert(latest !== undefined, `the first release, ${list[0].id}, has no value`)
  const values = new Map<Release | undefined, Value>()
  for (const each of list) {
    const value: Value = changes[each.id] ?? latest
    values.set(each, value)
    if (!each.draft) latest = value
  }
  return (kafka) => values.get(listedRelease(list, kafka)) ?? latest
}
