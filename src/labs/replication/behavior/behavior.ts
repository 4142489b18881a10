// The behavior switches of each replication era (a range of releases that behave alike): what the leader, the followers
// and the controller do. The simulation reads switches, never a version. They cover KAFKA-1555 and the eras around it.

/**
 * The behavior switches of a replicated partition (Partition, ReplicaManager, ReplicaFetcherThread, the controller's
 * leader election).
 */
export type ReplicationBehavior = {
  /**
   * On a follower's fetch, the leader records the follower's position and may update the ISR and the high watermark. It
   * does so before reading the data for the response (up to 0.8.1, KafkaApis.handleFetchRequest) or after (0.8.2,
   * ReplicaManager.fetchMessages).
   */
  readonly fetch: 'position first' | 'read first'
  /**
   * A clean election picks the first live ISR member in stored order, which is join order (up to 0.8.1), or in
   * assignment order (0.8.2).
   */
  readonly electionOrder: 'ISR' | 'assignment'
  /**
   * A follower truncates its log immediately to its own high watermark (up to 0.10), after one request for the end of
   * its last epoch (KIP-101, 0.11), or to the longest common prefix (KIP-279, 2.0).
   */
  readonly truncation: 'high watermark' | 'one epoch round' | 'common prefix'
  /**
   * To join the ISR, a follower must reach the leader's high watermark (Partition.maybeExpandIsr). Since 2.0.1 it must
   * also reach the start offset of the leader epoch (KAFKA-7128).
   */
  readonly join: 'high watermark' | 'high watermark and epoch start'
  /**
   * When the last ISR member fails, it leaves the ISR (up to 0.8.1), stays unless unclean election is enabled (0.8.2),
   * or always stays (1.1).
   */
  readonly lastInSync: 'leaves' | 'stays unless unclean' | 'stays'
  /**
   * Followers more than replica.lag.max.messages behind are removed from the ISR (up to 0.8.2, removed by KAFKA-1546).
   */
  readonly lagMaxMessages: boolean
  /** min.insync.replicas exists (0.8.2, KAFKA-1555). */
  readonly minInsyncReplicas: boolean
  /** unclean.leader.election.enable exists (0.8.2, KAFKA-1028). Without it, unclean election is always allowed. */
  readonly uncleanSetting: boolean
  /** acks may be any number (up to 0.8.2). Since 0.9 only -1, 0 and 1 are valid (KAFKA-1697). */
  readonly anyAcks: boolean
  /** The high watermark does not advance while the ISR is smaller than min.insync.replicas (3.7, KAFKA-15583). */
  readonly watermarkNeedsMinIsr: boolean
  /**
   * A replica that leaves the ISR remains an eligible leader if the ISR is then smaller than min.insync.replicas
   * (KIP-966).
   */
  readonly eligibleLeaders: boolean
  /**
   * A follower that has the leader's entire log is never removed from the ISR for being slow (2.1, Replica.isCaughtUp).
   */
  readonly slowDropNeedsLag: boolean
  /**
   * The leader resets its follower positions when the controller shrinks the ISR (up to 0.8.2, Partition.makeLeader).
   */
  readonly shrinkForgetsPositions: boolean
  /**
   * A restarted broker truncates its log even if the partition has no leader (up to 0.8.1,
   * ReplicaManager.makeFollowers).
   */
  readonly cutsWithoutLeader: boolean
}

const kafka081: ReplicationBehavior = {
  fetch: 'position first',
  electionOrder: 'ISR',
  truncation: 'high watermark',
  join: 'high watermark',
  lastInSync: 'leaves',
  lagMaxMessages: true,
  minInsyncReplicas: false,
  uncleanSetting: false,
  anyAcks: true,
  watermarkNeedsMinIsr: false,
  eligibleLeaders: false,
  slowDropNeedsLag: false,
  shrinkForgetsPositions: true,
  cutsWithoutLeader: true,
}

const kafka082: ReplicationBehavior = {
  ...kafka081,
  fetch: 'read first',
  electionOrder: 'assignment',
  lastInSync: 'stays unless unclean',
  minInsyncReplicas: true,
  uncleanSetting: true,
  cutsWithoutLeader: false,
}

const kafka09: ReplicationBehavior = {
  ...kafka082,
  lagMaxMessages: false,
  anyAcks: false,
  shrinkForgetsPositions: false,
}

const kip101: ReplicationBehavior = { ...kafka09, truncation: 'one epoch round' }

const kafka21: ReplicationBehavior = {
  ...kip101,
  truncation: 'common prefix',
  join: 'high watermark and epoch start',
  lastInSync: 'stays',
  slowDropNeedsLag: true,
}

const kafka37: ReplicationBehavior = { ...kafka21, watermarkNeedsMinIsr: true }

/** The behavior of each era, by the variant id used in recordings. */
export const replicationBehaviors = {
  'kafka-0.8.1': kafka081,
  'kafka-0.8.2': kafka082,
  'kafka-0.9': kafka09,
  'kafka-kip101': kip101,
  'kafka-2.1': kafka21,
  'kafka-3.7': kafka37,
  'kafka-4.0-elr': { ...kafka37, eligibleLeaders: true },
} as const satisfies Record<string, ReplicationBehavior>

export type ReplicationBehaviorId = keyof typeof replicationBehaviors
