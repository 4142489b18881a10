// The behavior of brokers and their controller that differs between releases, as named switches.

export const modes = ['KRaft', 'ZooKeeper'] as const

export type Mode = (typeof modes)[number]

/** switchTexts.ts describes each switch and names its source. */
export type ClusterBehavior = {
  readonly mode: Mode
  readonly shrinkReleasesWrites: boolean
  readonly minIsrHoldsHighWatermark: boolean
  readonly joinNeedsSession: boolean
  readonly namesNewLeader: boolean
  readonly heartbeatsWaitForCommits: boolean
  /** Applies only to ZooKeeper. */
  readonly shrinkBlocksAppends: boolean
  // The others apply only to KRaft.
  readonly shrinkBumpsEpoch: boolean
  readonly uncleanWithKRaft: boolean
  readonly periodicFencing: boolean
  readonly sessionOutlivesFencing: boolean
  readonly electionRenewsFenced: boolean
  readonly registrationRetry: 'up to the session' | 'up to half the session' | 'heartbeat interval'
  readonly heartbeatTimeout: 'socket timeout' | 'half the session' | 'heartbeat interval'
}
