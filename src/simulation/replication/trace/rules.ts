// The rules of the replication model, each with a description, its source in Kafka, and the setting that controls it,
// if any. Rules are numbered in this order from 1024, so add new ones at the end.

import { createRuleTextLookup, defineRulesFrom } from '../../../base/core/trace/rules.ts'

type PartitionRule = { readonly description: string; readonly source: string; readonly setting?: string }

/** The rules by id. */
export const partitionRules = {
  append: {
    description:
      'The leader appends each record to the end of its log, and marks it with the number of its term as leader (the leader epoch).',
    source: 'Partition.appendRecordsToLeader',
  },
  'sent-blindly': {
    description: 'With acks=0, the producer considers a record sent as soon as it is written to the socket.',
    source: 'KafkaApis.handleProduceRequest',
    setting: 'acks',
  },
  fetch: {
    description:
      'A follower fetches from the end of its own log. The leader learns that the follower has a record only from the next fetch.',
    source: 'ReplicaFetcherThread.processPartitionData; Partition.updateFollowerFetchState',
  },
  'fetch-lost': {
    description: 'The leader records the follower’s fetch offset even if the response is lost.',
    source: 'Partition.updateFollowerFetchState',
  },
  'follower-watermark': {
    description:
      'A follower learns from the fetch response which records are committed (the high watermark). So it knows that later than the leader.',
    source: 'ReplicaFetcherThread.processPartitionData',
  },
  'watermark-rises': {
    description:
      'A record is committed when the leader knows that every replica in the ISR has it. The high watermark is the offset up to which that is true.',
    source: 'Partition.maybeIncrementLeaderHW',
  },
  'watermark-frozen': {
    description:
      'The leader does not commit records while the ISR is smaller than min.insync.replicas, so the high watermark does not advance.',
    source: 'Partition.maybeIncrementLeaderHW, KAFKA-15583',
    setting: 'min.insync.replicas',
  },
  'acked-at-append': {
    description: 'With acks=1, the leader acknowledges a record as soon as it is in the leader’s log.',
    source: 'ReplicaManager.appendRecords',
    setting: 'acks',
  },
  'acked-by-number': {
    description:
      'With acks=n, the leader acknowledges a record when n in-sync replicas have it. Other replicas do not count.',
    source: 'Partition.checkEnoughReplicasReachOffset',
    setting: 'acks',
  },
  'acked-by-all': {
    description:
      'With acks=all, the leader acknowledges a record when the record is committed. The ISR must have at least min.insync.replicas members.',
    source: 'Partition.checkEnoughReplicasReachOffset',
    setting: 'min.insync.replicas',
  },
  joins: {
    description:
      'A follower joins the ISR when it has all committed records (when it reaches the high watermark). The leader does not check the lag limits at this point.',
    source: 'Partition.maybeExpandIsr',
  },
  'joins-after-epoch-start': {
    description:
      'A follower joins the ISR when it has all committed records, and all records that the leader had at its election.',
    source: 'Partition.maybeExpandIsr, KAFKA-7128',
  },
  'too-far-behind': {
    description: 'The leader periodically removes followers from the ISR that lag by too many records.',
    source: 'Partition.getOutOfSyncReplicas',
    setting: 'replica.lag.max.messages',
  },
  'too-slow': {
    description: 'The leader periodically removes followers from the ISR that have not caught up in time.',
    source: 'Partition.maybeShrinkIsr',
    setting: 'replica.lag.time.max.ms',
  },
  crash: {
    description:
      'The process stops immediately. Its committed offset (the high watermark) is only written to disk from time to time, so it can be out of date.',
    source: 'ReplicaManager.checkpointHighWatermarks',
  },
  'log-lost': {
    description: 'Records that are only in the page cache are lost when the machine fails.',
    source: 'log.flush.interval.messages: no fsync before the ack',
  },
  detected: {
    description: 'The controller marks a broker as failed when its session expires.',
    source: 'KafkaController.onBrokerFailure; ReplicationControlManager.handleBrokerFenced',
  },
  'dead-leaves': {
    description: 'The controller removes a failed broker from the ISR.',
    source: 'ReplicaStateMachine; PartitionChangeBuilder',
  },
  'last-stays': {
    description: 'The last member stays in the ISR when it fails. No other replica can win a clean election.',
    source: 'KafkaController.removeReplicaFromIsr; PartitionChangeBuilder.build',
  },
  'positions-forgotten': {
    description:
      'When the controller changes the ISR, the leader discards its followers’ offsets until they fetch again.',
    source: 'Partition.makeLeader',
  },
  'eligible-leaders': {
    description:
      'If the ISR is smaller than min.insync.replicas after a replica has left it, that replica can still be elected. It has all committed records.',
    source: 'PartitionChangeBuilder.maybePopulateTargetElr, KIP-966',
    setting: 'min.insync.replicas',
  },
  'unclean-restart': {
    description:
      'A broker that restarts after a crash may have lost records. So it no longer counts as in sync, or as eligible to be the leader.',
    source: 'ReplicationControlManager.handleBrokerShutdown (3.9: handleBrokerUncleanShutdown), KIP-966',
  },
  restart: {
    description: 'A restarted broker registers again with the log that is on its disk.',
    source: 'BrokerLifecycleManager; ReplicaManager',
  },
  'elected-by-seniority': {
    description:
      'The controller elects the running replica that has been in the ISR longest. It does not compare logs.',
    source: 'PartitionLeaderSelector.selectLeader',
  },
  'elected-by-assignment': {
    description:
      'The controller elects the first running in-sync replica in the partition’s list of replicas. It does not compare logs.',
    source: 'Election; PartitionChangeBuilder.electAnyLeader',
  },
  'elected-eligible': {
    description:
      'When the ISR is empty, the controller elects the first running replica that is known to have all committed records (an eligible leader replica).',
    source: 'PartitionChangeBuilder.electAnyLeader, KIP-966',
    setting: 'eligible.leader.replicas.version',
  },
  'elected-last-known': {
    description:
      'When no replica is in sync or eligible, the controller elects the last known leader, even if it has lost records.',
    source: 'PartitionChangeBuilder.canElectLastKnownLeader, KIP-966',
    setting: 'eligible.leader.replicas.version',
  },
  'elected-uncleanly': {
    description:
      'When all in-sync replicas are down, the controller elects the first running replica in the partition’s list. Records that this replica does not have are lost.',
    source: 'PartitionLeaderSelector.selectLeader; PartitionChangeBuilder.electAnyLeader',
    setting: 'unclean.leader.election.enable',
  },
  'nobody-elected': {
    description: 'No in-sync replica is running, and unclean leader election is disabled.',
    source: 'PartitionLeaderSelector.selectLeader; PartitionChangeBuilder.electAnyLeader',
    setting: 'unclean.leader.election.enable',
  },
  preferred: {
    description: 'The first replica in the partition’s list becomes the leader if it is running and in sync.',
    source: 'PreferredReplicaPartitionLeaderSelector',
    setting: 'auto.leader.rebalance.enable',
  },
  'cut-to-watermark': {
    description:
      'When a replica starts to follow a leader, it removes all records that it does not know to be committed (those above its own high watermark).',
    source: 'ReplicaManager.makeFollowers',
  },
  'cut-to-leader-end': {
    description: 'If a follower’s log is longer than the leader’s, the follower truncates it to the same length.',
    source: 'ReplicaFetcherThread.handleOffsetOutOfRange',
  },
  'cut-to-epoch-end': {
    description:
      'A follower asks the leader where the follower’s last leader epoch ends, and truncates its log there. If the leader does not know that epoch, the follower removes all records that it does not know to be committed.',
    source: 'LeaderEpochFileCache.endOffsetFor, KIP-101',
  },
  'cut-to-common-prefix': {
    description: 'A follower truncates its log to the point where it diverges from the leader’s log.',
    source: 'AbstractFetcherThread, KIP-279',
  },
  'acked-lost': {
    description: 'An acknowledged record is lost when the leader does not have it.',
    source: 'what acks=all promises',
  },
  'after-append': {
    description:
      'The record is committed while the ISR is smaller than min.insync.replicas. The producer gets an error, but the record stays in the log.',
    source: 'Partition.checkEnoughReplicasReachOffset, KAFKA-1555',
    setting: 'min.insync.replicas',
  },
  'leader-gone': {
    description:
      'If the connection closes before the response arrives, the producer cannot know whether the record was written.',
    source: 'Sender.handleProduceResponse (0.8.2: handleDisconnect)',
  },
  'not-leader': {
    description:
      'A former leader responds to waiting requests with an error. Their records may still be in the new leader’s log.',
    source: 'DelayedProduce.tryComplete',
  },
  'visible-lost': {
    description:
      'The leader does not have a record that was committed earlier. A consumer may already have read that record.',
    source: 'ReplicaManager.readMessageSet',
  },
  'writes-blocked': {
    description:
      'Writes are blocked if they would still fail after all crashes are detected and all running followers have caught up.',
    source: 'Partition.appendRecordsToLeader',
  },
  'lost-no-more': {
    description: 'A lost record is available again when a replica that still has it becomes the leader.',
    source: 'PartitionLeaderSelector.selectLeader; PartitionChangeBuilder.electAnyLeader',
  },
  step: { description: 'This step is in the schedule.', source: '' },
  impossible: {
    description: 'The step is not possible in this state. The schedule continues with the next step.',
    source: '',
  },
  'acked-by-in-sync': {
    description:
      'With acks=all, the leader acknowledges a record when all in-sync replicas have it, however small the ISR is.',
    source: 'Partition.checkEnoughReplicasReachOffset',
    setting: 'acks',
  },
  'sent-lost': {
    description:
      'With acks=0, the producer does not get a response. It cannot know whether a leader received the record.',
    source: 'KafkaApis.handleProduceRequest',
    setting: 'acks',
  },
  'acked-by-one-lost': {
    description:
      'With acks=1, only the leader must have the record. The record is lost if the controller elects a replica that does not have it.',
    source: 'ReplicaManager.appendRecords',
    setting: 'acks',
  },
  'acked-by-number-lost': {
    description:
      'The required number of replicas had the record. However, any in-sync replica can be elected, even one that does not have the record.',
    source: 'Partition.checkEnoughReplicasReachOffset; PartitionLeaderSelector.selectLeader',
    setting: 'acks',
  },
  'elected-whoever-lives': {
    description:
      'When all in-sync replicas are down, the controller elects the first running replica in the partition’s list. Records that this replica does not have are lost. No setting prevents this before Kafka 0.8.2.',
    source: 'OfflinePartitionLeaderSelector.selectLeader',
  },
  'nobody-lives': {
    description: 'All replicas are down, so the controller cannot elect a leader.',
    source: 'PartitionLeaderSelector.selectLeader; PartitionChangeBuilder.electAnyLeader',
  },
  'too-few-in-sync': {
    description: 'With acks=all, the leader rejects writes while the ISR is smaller than min.insync.replicas.',
    source: 'Partition.appendRecordsToLeader, KAFKA-1555',
    setting: 'min.insync.replicas',
  },
  'no-leader-found': {
    description:
      'The producer requests metadata until the partition has a leader or the record times out. No broker rejects the record.',
    source: 'RecordAccumulator.ready; Metadata.requestUpdate',
  },
  'blocked-by-min-isr': {
    description:
      'The ISR is too small for writes, even after all crashes are detected and all running followers have caught up.',
    source: 'Partition.appendRecordsToLeader, KAFKA-1555',
    setting: 'min.insync.replicas',
  },
  'blocked-by-acks': {
    description:
      'The ISR is smaller than acks requires, even after all crashes are detected and all running followers have caught up.',
    source: 'Partition.checkEnoughReplicasReachOffset',
    setting: 'acks',
  },
  'stays-out': {
    description:
      'A follower that does not have all committed records may lack acknowledged records. It cannot join the ISR, however small its lag is.',
    source: 'Partition.maybeExpandIsr',
  },
  'stays-out-of-epoch': {
    description:
      'A follower cannot join the ISR until it has all records that the leader had at its election. Reaching the leader’s high watermark is not enough.',
    source: 'Partition.maybeExpandIsr, KAFKA-7128',
  },
  'last-copy-lost': {
    description: 'No replica has the record any more, so it is lost whichever replica becomes the leader.',
    source: 'LogLoader.recoverLog',
  },
} as const satisfies Record<string, PartitionRule>

export type PartitionRuleId = keyof typeof partitionRules

/** The rules for events that the schedule causes directly. */
const scheduleRules: readonly PartitionRuleId[] = [
  'step',
  'impossible',
  'append',
  'fetch',
  'fetch-lost',
  'crash',
  'log-lost',
  'detected',
  'restart',
]

const rule = defineRulesFrom(1024)

const numbers = new Map(
  (Object.keys(partitionRules) as PartitionRuleId[]).map((id) => {
    const { setting }: PartitionRule = partitionRules[id]
    const ownerInKafka = setting === undefined ? 'client' : 'setting'
    const owner = scheduleRules.includes(id) ? 'world' : ownerInKafka
    return [id, rule(id, owner, setting)] as const
  }),
)

/** The number of a rule in a trace. */
export const partitionRuleNumber = (id: PartitionRuleId): number => numbers.get(id) as number

/** The description and source of a rule. */
export const partitionRuleText = createRuleTextLookup(partitionRules)
