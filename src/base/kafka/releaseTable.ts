// The releases of Apache Kafka, one row each. The known versions (versions.ts) and each lab's list of releases
// (releases.ts) follow from this table.
//
// For example, the row of 4.1 says that 4.1.0 to 4.1.2 exist. Its simulated clients follow the recordings of 4.4.0, and
// its quorum those of 4.1.1. No real failover was recorded with it.

/**
 * How a lab lists a release. Usually this is the exact version whose recordings the lab follows. Use an array to
 * override `id` or `settings`, as when a patch release changes the lab's rules. An empty array omits the release.
 */
export type Listing =
  | string
  | readonly { readonly id?: string; readonly settings?: string; readonly recorded?: string }[]

export type ReleaseRow = {
  /** The id in scenarios and links. */
  readonly id: string
  readonly lastPatch: string
  /** The exact version whose settings, ranges and defaults apply. The default is `lastPatch`. */
  readonly settings?: string
  /** Absent if its clients are not simulated. Broker failover and Consumer groups take their releases from here too. */
  readonly client?: Listing
  /** Absent if its KRaft quorum is not simulated. */
  readonly quorum?: Listing
  /** By default, Replication lists the release without a recording. */
  readonly replication?: Listing
  /** The mode in which failovers of a real cluster were recorded, if any. */
  readonly failover?: 'ZooKeeper' | 'KRaft'
}

/** Oldest first. */
export const releaseTable: readonly ReleaseRow[] = [
  { id: '0.8.1', lastPatch: '0.8.1.1' },
  { id: '0.8.2', lastPatch: '0.8.2.2', client: '0.8.2.2' },
  { id: '0.9', lastPatch: '0.9.0.1', client: '0.9.0.1' },
  { id: '0.10.0', lastPatch: '0.10.0.1', client: '0.10.0.1', replication: [] },
  { id: '0.10.1', lastPatch: '0.10.1.1', client: '0.10.1.1', replication: [] },
  { id: '0.10.2', lastPatch: '0.10.2.2', client: '0.10.2.2', replication: [{ id: '0.10' }] },
  { id: '0.11', lastPatch: '0.11.0.3', client: '0.11.0.3' },
  { id: '1.0', lastPatch: '1.0.2', client: '1.0.2' },
  { id: '1.1', lastPatch: '1.1.1', client: '1.1.1' },
  { id: '2.0', lastPatch: '2.0.1', client: '2.0.1', replication: [] },
  { id: '2.1', lastPatch: '2.1.1', client: '2.1.1' },
  { id: '2.2', lastPatch: '2.2.2', client: '2.2.2' },
  { id: '2.3', lastPatch: '2.3.1', client: '2.3.1' },
  {
    id: '2.4',
    lastPatch: '2.4.1',
    client: [
      { id: '2.4.0', settings: '2.4.0', recorded: '2.4.0' },
      { id: '2.4.1', settings: '2.4.1', recorded: '2.6.0' },
    ],
  },
  { id: '2.5', lastPatch: '2.5.1', client: [{ settings: '2.5.0', recorded: '2.6.0' }] },
  { id: '2.6', lastPatch: '2.6.3', client: [{ settings: '2.6.0', recorded: '2.6.0' }] },
  { id: '2.7', lastPatch: '2.7.2', client: [{ settings: '2.7.0', recorded: '2.7.0' }] },
  { id: '2.8', lastPatch: '2.8.2', client: '2.8.2', failover: 'ZooKeeper' },
  { id: '3.0', lastPatch: '3.0.2', client: '3.0.2' },
  { id: '3.1', lastPatch: '3.1.2', client: '3.1.2' },
  { id: '3.2', lastPatch: '3.2.3', client: '3.1.2' },
  { id: '3.3', lastPatch: '3.3.2', client: '3.3.2' },
  { id: '3.4', lastPatch: '3.4.1', client: '3.4.1' },
  { id: '3.5', lastPatch: '3.5.2', client: '3.5.2' },
  { id: '3.6', lastPatch: '3.6.2', client: '3.6.2' },
  { id: '3.7', lastPatch: '3.7.2', client: '3.7.2', quorum: '3.7.2' },
  { id: '3.8', lastPatch: '3.8.1', client: '3.9.1', quorum: '3.8.1' },
  // 3.9.1 lets voters without a leader fetch (KAFKA-17030).
  {
    id: '3.9',
    lastPatch: '3.9.2',
    client: '3.9.1',
    quorum: [
      { id: '3.9.0', settings: '3.9.0', recorded: '3.9.0' },
      { id: '3.9.1', settings: '3.9.1', recorded: '3.9.1' },
    ],
    failover: 'KRaft',
  },
  { id: '4.0', lastPatch: '4.0.2', client: '4.4.0', quorum: '4.0.1' },
  { id: '4.1', lastPatch: '4.1.2', client: '4.4.0', quorum: '4.1.1' },
  { id: '4.2', lastPatch: '4.2.2', client: '4.4.0', quorum: '4.2.1' },
  { id: '4.3', lastPatch: '4.3.2', client: '4.4.0', quorum: '4.2.1' },
  { id: '4.4', lastPatch: '4.4.0', client: '4.4.0', quorum: '4.4.0', failover: 'KRaft' },
]
