// What the menu and the scenario panel say about each replication preset.

import type { Preset } from '../../scenario/preset.ts'

const LOST = 'Records were lost'
const TRUNCATED = 'A replica truncated its log'
const ISR = 'Followers leave or join the ISR'
const FAILING = 'Writes fail'

/** By preset id. */
export const presetTexts = {
  'kafka-1555-case-1': {
    title: 'The leader crashes before followers copy a record',
    question: 'Which acks value tolerates a leader crash?',
    next: 'Let B fetch twice before the crash. Then acks=1 keeps the record.',
    problem: LOST,
    keywords: ['KAFKA-1555 case 1', 'data loss', 'NetworkException'],
  },
  'kafka-1555-case-2': {
    title: 'acks=2 loses a record that 2 replicas have',
    question: 'A and C have the record, and A crashes. Which replica becomes the leader?',
    next: 'Set the replicas to A, C, B. Then C is elected, and it has the record.',
    problem: LOST,
    keywords: ['KAFKA-1555 case 2', 'KAFKA-1697', 'data loss'],
  },
  'kafka-1555-case-3-1': {
    title: 'A lagging follower cannot rejoin the ISR',
    question:
      'C restarts and lags by no more than replica.lag.max.messages. Can it join the ISR without the missing records?',
    next: 'Select step 8. C fetches below the high watermark, so it does not join. The lag limit is not checked.',
    problem: ISR,
    keywords: ['KAFKA-1555 case 3.1', 'UnderReplicatedPartitions'],
  },
  'kafka-1555-case-3-2': {
    title: 'Both followers leave the ISR, then the leader crashes',
    question:
      'Both followers leave the ISR because they lag by 1 record. The leader crashes. Are records lost, or are writes blocked?',
    next: 'Set replica.lag.max.messages=1. The followers stay in the ISR, and no record is acknowledged too early.',
    problem: ISR,
    keywords: ['KAFKA-1555 case 3.2', 'Shrinking ISR'],
  },
  'one-message-behind': {
    title: 'A burst of records shrinks the ISR',
    question:
      'With replica.lag.max.messages=1, a burst of 2 records removes both followers from the ISR. Does the partition tolerate a leader crash?',
    next: 'Let both followers fetch twice before the second record. They then lag by only 1 record and stay in the ISR.',
    problem: ISR,
    keywords: ['KAFKA-1546', 'Shrinking ISR'],
  },
  'kafka-1555-two-failures': {
    title: 'acks=all loses records when 2 brokers are down',
    question:
      'Both followers are down. One restarts, and then the leader crashes. Are the records that the leader acknowledged safe?',
    next: 'Set min.insync.replicas=1 in variant C. Both records are acknowledged and kept, but writes are blocked until A restarts.',
    problem: LOST,
    keywords: ['KAFKA-1555 two failures', 'NotEnoughReplicasException'],
  },
  'acks-three-two-crashes': {
    title: 'A record on all 3 replicas is lost',
    question: 'With acks=3 in Kafka 0.8, the producer waits for every replica. Can 2 crashes still lose the record?',
    next: 'Mark B as failed before A. Then C is elected with its complete log.',
    problem: TRUNCATED,
    keywords: ['KIP-101', 'Truncating log'],
  },
  'min-isr-rejects': {
    title: 'min.insync.replicas=2 rejects a write',
    question:
      'Only 1 replica is up when a record is sent. Does the leader accept a record that the next crash can lose?',
    next: 'Set acks=1 in variant D. Then min.insync.replicas does not apply.',
    problem: FAILING,
    keywords: [
      'NotEnoughReplicasException',
      'NOT_ENOUGH_REPLICAS',
      'Messages are rejected since there are fewer in-sync replicas than required',
    ],
  },
  'min-isr-is-not-enough': {
    title: 'Unclean election loses a record despite min.insync.replicas=2',
    question: 'The record is on 2 replicas when it is acknowledged. Can a single crash still lose it?',
    next: 'Set unclean.leader.election.enable=false in variant A. No record is lost, but writes are blocked.',
    problem: LOST,
    keywords: ['data loss', 'UncleanLeaderElectionsPerSec'],
  },
  'not-enough-after-append': {
    title: 'A write fails, and its retry creates a duplicate',
    question:
      'The ISR shrinks after m0 is appended. What response does the producer get, and what does the retry m1 leave in the log?',
    next: 'Remove step 6, the retry. Kafka 3.7 acknowledges m0 without it. Since 3.0.1, producers are idempotent by default, so a retry creates no duplicate.',
    problem: FAILING,
    keywords: ['NotEnoughReplicasAfterAppendException', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'KAFKA-15583'],
  },
  'unclean-election': {
    title: 'The last in-sync replica crashes',
    question: 'Only A has the record when it crashes. Does Kafka elect another leader, or wait for A to restart?',
    next: 'Change step 4 to “crash A with log end offset 0”. A loses its log, so waiting for it does not help.',
    problem: LOST,
    keywords: ['KIP-106', 'LEADER_NOT_AVAILABLE', 'No broker in ISR is alive'],
  },
  'kip-101-two-crashes': {
    title: 'Truncation to the high watermark loses a record (KIP-101)',
    question:
      'All 3 replicas have an acknowledged record. How can 2 crashes lose it with min.insync.replicas=2 and no unclean election?',
    next: 'Mark B as failed before A. Then C is elected with its complete log.',
    problem: TRUNCATED,
    keywords: ['Truncating log', 'leader epoch'],
  },
  'preferred-leader-move': {
    title: 'A crash after preferred leader election loses a record',
    question: 'Leadership moves to the preferred leader, which then crashes. Why does this single crash lose a record?',
    next: 'Let C fetch once more before leadership moves. It then knows the high watermark and truncates nothing.',
    problem: TRUNCATED,
    keywords: ['KIP-101', 'Truncating log', 'auto.leader.rebalance.enable'],
  },
  'rejoins-below-commit': {
    title: 'A restarted leader is reelected with an empty log',
    question:
      'A restarts, joins the ISR immediately and becomes the leader again. Does it still have the record that it acknowledged?',
    next: 'Let B fetch once more before the crash. Its high watermark is then 1, so A must catch up before it joins.',
    problem: TRUNCATED,
    keywords: ['KIP-101', 'Truncating log', 'Expanding ISR'],
  },
  'kip-279-fast-failover': {
    title: 'Fast leader changes truncate an acknowledged record (KIP-279)',
    question:
      'With KIP-101, a follower asks the leader where its last epoch ends. What happens if the leader does not know that epoch?',
    next: 'Open Behavior for variant A and set “Log truncation” to “common prefix”. This alone prevents the loss.',
    problem: TRUNCATED,
    keywords: ['OffsetsForLeaderEpoch', 'KAFKA-6361', 'log divergence'],
  },
  'stale-watermark-join': {
    title: 'A follower joins the ISR too early (KAFKA-7128)',
    question: 'The new leader has a stale high watermark. Can a follower join the ISR without an acknowledged record?',
    next: 'Open Behavior for variant A and set “Offset needed to join the ISR” to “high watermark and epoch start”.',
    problem: ISR,
    keywords: ['Expanding ISR', 'data loss'],
  },
  'last-replica-standing': {
    title: 'The last in-sync replica restarts without its log',
    question: 'B has the acknowledged record, but only A is in the ISR. Which replica is elected when A loses its log?',
    next: 'Set eligible.leader.replicas.version=0 in variant D. It then loses the record too.',
    problem: LOST,
    keywords: ['KIP-966', 'last replica standing', 'unclean shutdown', 'power loss'],
  },
  'eligible-leader-replicas': {
    title: 'Eligible leader replicas keep a partition online (KIP-966)',
    question:
      'Both followers are slow and leave the ISR. Then the leader crashes. Can a follower be elected and accept writes?',
    next: 'Set eligible.leader.replicas.version=0 in variant D. Writes are blocked until A restarts.',
    problem: FAILING,
    keywords: ['LEADER_NOT_AVAILABLE', 'OfflinePartitionsCount'],
  },
  'rolling-crashes': {
    title: 'Rolling crashes leave the partition without a leader',
    question:
      'Only 1 broker is down at a time. Each restarts before the next one crashes. Why can no leader be elected?',
    next: 'Let each restarted broker fetch twice before the next crash.',
    problem: FAILING,
    keywords: ['LEADER_NOT_AVAILABLE', 'OfflinePartitionsCount', 'rolling restart'],
  },
  'elr-tolerance': {
    title: '2 brokers lose their logs despite eligible leader replicas',
    question: 'A and B crash and lose their logs, one after the other. Which replica is the leader at the end?',
    next: 'Let C fetch twice before step 4. It then has the record, and no variant loses it.',
    problem: LOST,
    keywords: ['KIP-966', 'unclean shutdown', 'power loss'],
  },
  'unclean-two-failures': {
    title: 'Unclean election after 2 failures loses a record',
    question: 'With min.insync.replicas=2, A and B have the record. What happens when both are down and only C is up?',
    next: 'Set unclean.leader.election.enable=false in variant A. The partition has no leader until A restarts.',
    problem: LOST,
    keywords: ['data loss', 'UncleanLeaderElectionsPerSec'],
  },
  'zombie-leader': {
    title: 'An isolated leader accepts a record and loses it',
    question:
      'A is isolated and accepts one more record. The simulator models this as a crash after the write. Is the record safe?',
    next: 'Let B fetch once after the second record. The new leader then has it in every variant.',
    problem: LOST,
    keywords: ['zombie leader', 'network partition', 'split brain'],
  },
} satisfies Record<string, Pick<Preset, 'title' | 'question' | 'next' | 'problem' | 'keywords'>>
