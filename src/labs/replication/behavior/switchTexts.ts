// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../../base/scenario/lab.ts'
import type { ReplicationBehavior } from '../../../simulation/replication/input/behavior.ts'

/** The type requires an entry for every switch. */
export const switchTexts: { readonly [name in keyof ReplicationBehavior]: SwitchTexts } = {
  truncation: {
    help: 'After a leader change, a follower removes records from the end of its log. It cuts at its own high watermark (the last committed offset that it knows), at the point where its last leader epoch ends on the leader, or where the two logs start to differ.',
    source: 'ReplicaManager.makeFollowers; KIP-101, KIP-279',
  },
  join: {
    help: 'To join the ISR, a follower must have all records that the leader knows to be committed (the high watermark). In newer releases, it also needs all records that the leader had when it was elected.',
    source: 'Partition.maybeExpandIsr; KAFKA-7128',
  },
  fetch: {
    help: 'The leader notes the follower’s position either before or after it reads the data for the response. If it reads first, the follower learns one fetch later which records are committed.',
    source: 'KafkaApis.handleFetchRequest; ReplicaManager.fetchMessages',
  },
  electionOrder: {
    help: 'The controller elects the first in-sync replica that is running. "First" means either the one that has been in the ISR longest, or the first in the partition’s list of replicas.',
    source: 'PartitionLeaderSelector; Election',
  },
  lastInSync: {
    help: 'When the last member of the ISR fails, it either leaves the ISR, stays only if unclean election is off, or always stays.',
    source: 'KafkaController.removeReplicaFromIsr; PartitionChangeBuilder',
  },
  eligibleLeaders: {
    help: 'If a replica leaves the ISR and the ISR is then smaller than min.insync.replicas, that replica still has all committed records. It can be elected later, when the ISR is empty. Since Kafka 4.0, this also needs eligible.leader.replicas.version=1.',
    source: 'PartitionChangeBuilder.maybePopulateTargetElr; KIP-966',
  },
  watermarkNeedsMinIsr: {
    help: 'The leader does not commit records while the ISR is smaller than min.insync.replicas. If that setting is higher than the number of replicas, the number of replicas counts.',
    source: 'Partition.maybeIncrementLeaderHW, effectiveMinIsr; KAFKA-15583',
  },
  slowDropNeedsLag: {
    help: 'A follower that has the leader’s entire log stays in the ISR even if it stops fetching.',
    source: 'Replica.isCaughtUp',
  },
  minInsyncReplicas: {
    help: 'Whether the release has min.insync.replicas. Without it, acks=all succeeds even if the leader is the only in-sync replica.',
    source: 'Partition.appendMessagesToLeader; KAFKA-1555',
  },
  uncleanSetting: {
    help: 'Whether the release has unclean.leader.election.enable. Without it, the controller can elect any running replica when all in-sync replicas are down.',
    source: 'PartitionLeaderSelector; KAFKA-1028',
  },
  anyAcks: {
    help: 'If this is off, a broker rejects acks values other than -1, 0 and 1 with INVALID_REQUIRED_ACKS (21).',
    source: 'ReplicaManager.isValidRequiredAcks; KAFKA-1697',
  },
  lagMaxMessages: {
    help: 'The leader removes a follower from the ISR if it lags by more records than this setting allows.',
    source: 'Partition.getOutOfSyncReplicas; KAFKA-1546',
  },
  shrinkForgetsPositions: {
    help: 'When the controller removes a replica from the ISR, the leader forgets how far its followers have fetched, until they fetch again.',
    source: 'Partition.makeLeader',
  },
  cutsWithoutLeader: {
    help: 'A restarted broker removes the records that it does not know to be committed (those above its high watermark), even if the partition has no leader.',
    source: 'ReplicaManager.makeFollowers',
  },
}
