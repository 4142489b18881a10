// What the search and the explanation know about each preset. No first screen needs it.

import { type PresetTexts, QUESTIONS, WHICH_VALUE } from '../../base/scenario/preset.ts'

// The headings of search results.
const LOST = 'Records were lost'
const TRUNCATED = 'A replica truncated its log'
const ISR = 'Followers leave or join the ISR'
const FAILING = 'Writes fail'

export const presetTexts: PresetTexts = {
  'two-fail': {
    problem: QUESTIONS,
    keywords: ['data loss', 'lose messages', 'durability', 'two brokers', 'power loss'],
    background:
      'Both followers crash, and a record is sent. Then the leader crashes, and loses the records that it had not flushed to disk. With acks=all, min.insync.replicas decides how many copies an acknowledged record has.',
  },
  'kafka-1555-requirements': {
    problem: LOST,
    keywords: ['KAFKA-1555 requirements'],
    background:
      'KAFKA-1555 asks for two things from three brokers. While one is down, they must keep every acknowledged record and accept writes. While two are down, they must still keep every acknowledged record. Kafka 0.8.1 does not have min.insync.replicas, and it can always elect a replica that is out of sync (an unclean election).',
  },
  'kafka-1555-case-1': {
    problem: LOST,
    keywords: ['KAFKA-1555 case 1', 'data loss', 'NetworkException'],
    background:
      'With acks=1, the leader acknowledges a record as soon as it has appended it. With acks=all, it waits until every replica in the ISR has the record.',
  },
  'leader-crash': {
    problem: LOST,
    keywords: ['data loss', 'lost messages'],
    background:
      'With acks=1, the leader acknowledges a record that only it has. With acks=all, the producer gets an error instead, and can send the record again.',
  },
  'before-and-after-min-isr': {
    problem: LOST,
    keywords: ['KAFKA-1555'],
    background:
      'acks=all waits only for the replicas that are in sync (the ISR), and that can be the leader alone. KAFKA-1555 added min.insync.replicas in Kafka 0.8.2. With min.insync.replicas=2, the producer gets an error when only the leader is in sync.',
  },
  'follower-without-the-record': {
    problem: LOST,
    keywords: ['KAFKA-1555'],
    background:
      'A follower can count as in sync (be in the ISR) although it does not have the latest record yet. The controller elects a member of the ISR without comparing their logs.',
  },
  'kafka-1555-case-2': {
    problem: LOST,
    keywords: ['KAFKA-1555 case 2', 'KAFKA-1697', 'data loss', 'acks=2'],
    background:
      'With acks=2, the leader waits for one in-sync follower. The controller elects a member of the ISR without comparing their logs. Since Kafka 0.9, acks cannot be greater than 1 (KAFKA-1697).',
  },
  'kafka-1555-case-3-1': {
    problem: ISR,
    keywords: ['KAFKA-1555 case 3.1', 'UnderReplicatedPartitions'],
    background:
      'A follower joins the in-sync replicas (ISR) only when it has all committed records. replica.lag.max.messages only decides when a follower leaves the ISR.',
  },
  'kafka-1555-case-3-2': {
    problem: ISR,
    keywords: ['KAFKA-1555 case 3.2', 'Shrinking ISR'],
    background:
      'acks=all waits only for the replicas in the ISR. If the leader is the only one left, an acknowledged record has only one copy.',
  },
  'one-message-behind': {
    problem: ISR,
    keywords: ['KAFKA-1546', 'Shrinking ISR'],
    background:
      'Up to Kafka 0.8.2, a follower leaves the ISR when it is more than replica.lag.max.messages records behind. A burst of records is enough for that. Since Kafka 0.9, only the time since the follower last caught up counts (KAFKA-1546).',
  },
  'kafka-1555-two-failures': {
    problem: LOST,
    keywords: ['KAFKA-1555 two failures', 'acks=all', 'NotEnoughReplicasException'],
    background:
      'acks=all waits only for the replicas in the ISR. KAFKA-1555 added min.insync.replicas, which rejects writes while the ISR is too small.',
  },
  'acks-three-two-crashes': {
    problem: TRUNCATED,
    keywords: ['KIP-101', 'Truncating log'],
    background:
      'A follower learns later than the leader that a record is committed. Before Kafka 0.11, it removes all records that it does not know to be committed when the leader changes. That can include acknowledged records.',
  },
  'min-isr-rejects': {
    problem: FAILING,
    keywords: [
      'min.insync.replicas=2',
      'NotEnoughReplicasException',
      'NOT_ENOUGH_REPLICAS',
      'Messages are rejected since there are fewer in-sync replicas than required',
    ],
    background:
      'With acks=all, the leader rejects a write while the ISR has fewer members than min.insync.replicas. Records are then safer, but writes fail more often.',
  },
  'min-isr-is-not-enough': {
    problem: LOST,
    keywords: ['data loss', 'UncleanLeaderElectionsPerSec'],
    background:
      'min.insync.replicas rejects only writes with acks=all. It does not keep the controller from electing a replica that is out of sync (an unclean election).',
  },
  'not-enough-after-append': {
    problem: FAILING,
    keywords: ['NotEnoughReplicasAfterAppendException', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'KAFKA-15583'],
    background:
      'The leader checks min.insync.replicas both before and after it appends a record. If the second check fails, the producer gets an error, but the record is in the log. Since Kafka 3.7, the write waits instead. A retry does not create a duplicate if the producer is idempotent, which is the default since Kafka 3.0.1, 3.1.1 and 3.2.0.',
  },
  'unclean-election': {
    problem: LOST,
    keywords: ['KIP-106', 'LEADER_NOT_AVAILABLE', 'No broker in ISR is alive'],
    background:
      'If all in-sync replicas are down, an unclean election makes an out-of-sync replica the leader. Writes continue, but the records that the new leader does not have are lost.',
  },
  'kip-101-two-crashes': {
    problem: TRUNCATED,
    keywords: ['Truncating log', 'leader epoch'],
    background:
      'A follower learns later than the leader which records are committed (the high watermark). Before Kafka 0.11, it removes all other records when the leader changes. Since Kafka 0.11, it asks the leader where to cut its log (KIP-101).',
  },
  'preferred-leader-move': {
    problem: TRUNCATED,
    keywords: ['KIP-101', 'Truncating log', 'auto.leader.rebalance.enable'],
    background:
      'Before Kafka 0.11 (KIP-101), the followers remove all records that they do not know to be committed whenever the leader changes, even if nothing has failed.',
  },
  'rejoins-below-commit': {
    problem: TRUNCATED,
    keywords: ['KIP-101', 'Truncating log', 'Expanding ISR'],
    background:
      'A follower may join the ISR when it has all records that the leader knows to be committed (the high watermark). But a new leader may not yet know about everything that the old leader has committed.',
  },
  'kip-279-fast-failover': {
    problem: TRUNCATED,
    keywords: ['OffsetsForLeaderEpoch', 'KAFKA-6361', 'log divergence'],
    background:
      'Each leader’s term has a number, the leader epoch. With KIP-101, a follower asks the leader where its last epoch ends. If that epoch is newer than the leader’s log, the follower removes all records that it does not know to be committed. With KIP-279, it looks for the last epoch that both logs have.',
  },
  'stale-watermark-join': {
    problem: ISR,
    keywords: ['Expanding ISR', 'data loss'],
    background:
      'A new leader may not yet know about everything that the old leader has committed, so its high watermark can be too low. Since KAFKA-7128, a follower joins the ISR only if it also has all records that the leader had at its election.',
  },
  'last-replica-standing': {
    problem: LOST,
    keywords: ['KIP-966', 'last replica standing', 'unclean shutdown', 'power loss'],
    background:
      'Kafka does not flush each record to disk, and relies on replication instead. The last in-sync replica can therefore lose records in a crash. If it is then elected again, the other replicas remove those records too (KIP-966).',
  },
  'eligible-leader-replicas': {
    problem: FAILING,
    keywords: ['LEADER_NOT_AVAILABLE', 'OfflinePartitionsCount'],
    background:
      'Since Kafka 3.7, the leader does not commit records while the ISR is smaller than min.insync.replicas. So a replica that leaves the ISR at that point has all committed records, and is safe to elect. KIP-966 calls it an eligible leader replica (ELR).',
  },
  'rolling-crashes': {
    problem: FAILING,
    keywords: ['LEADER_NOT_AVAILABLE', 'OfflinePartitionsCount', 'rolling restart'],
    background:
      'In a clean election, the controller chooses only a replica that is known to have all committed records: an in-sync replica, or an eligible leader replica (ELR). A replica that has crashed must fetch from a leader before it is in sync again.',
  },
  'elr-tolerance': {
    problem: LOST,
    keywords: ['KIP-966', 'unclean shutdown', 'power loss'],
    background:
      'Eligible leader replicas (ELR) are replicas that have left the ISR but still have all committed records (KIP-966). With ELR and min.insync.replicas=2, the partition survives one crash in which a broker loses data on disk. With min.insync.replicas=3, it survives two.',
  },
  'unclean-two-failures': {
    problem: LOST,
    keywords: ['data loss', 'UncleanLeaderElectionsPerSec'],
    background:
      'acks=all and min.insync.replicas decide how many replicas have an acknowledged record. An unclean election can still choose a leader that does not have the record.',
  },
  'zombie-leader': {
    problem: LOST,
    keywords: ['zombie leader', 'network partition', 'split brain'],
    background:
      'A leader that has been replaced may not know that yet. With acks=1, it still acknowledges writes, and removes those records when it becomes a follower.',
  },
  'sweep-kafka-1555': {
    problem: WHICH_VALUE,
    keywords: ['KAFKA-1555', 'sweep'],
    background:
      'With acks=all, each replica in the ISR has the record. min.insync.replicas limits how small the ISR can be.',
  },
}
