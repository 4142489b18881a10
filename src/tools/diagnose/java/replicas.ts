// The messages about truncated logs and unclean elections. The texts are those of Kafka 0.11, 2.5, 3.3 and 4.3.

import { recoveryEvents } from '../events/recovery.ts'
import type { JavaMessage } from '../types.ts'
import { withoutTimer } from './parts.ts'

const detected = recoveryEvents['truncation-detected']

export const replicaMessages: readonly JavaMessage[] = [
  ...withoutTimer('Truncation detected for partition|Truncated partitions detected|LogTruncationException:', {
    ...detected,
    id: 'truncation-detected',
    event: 'other',
    source: 'SubscriptionState',
  }),
  ...withoutTimer("below high watermark|'s latest offset|log truncation is not allowed", {
    id: 'committed-truncated',
    event: 'other',
    pattern: /Truncating .* below high watermark|to current leader(?: \d+)?'s latest offset|because log truncation/,
    title: 'The leader lacks records that a follower has',
    source: 'UnifiedLog, ReplicaFetcherThread',
    process: 'server',
    meaning:
      'The follower removes the end of its log. Old releases exit instead. The records below the follower’s high watermark were already committed, so they are lost even with acks=all.',
    causes: detected.causes,
    replaces: ['log-truncated', 'truncation-point'],
    run: detected.run,
  }),
  ...withoutTimer('has no effect as the largest offset', {
    id: 'nothing-truncated',
    event: 'other',
    title: 'Truncating has no effect',
    source: 'UnifiedLog',
    process: 'server',
    meaning: 'The replica has no records at or after that offset, so it does not remove anything.',
    causes: ['starts-to-follow'],
    replaces: ['truncation-point'],
    isMinor: true,
  }),
  ...withoutTimer('Truncating to offset|Truncating log ', {
    id: 'log-truncated',
    event: 'other',
    pattern:
      /Log partition=(?!__cluster_metadata)|Truncating log \S+-\d+ to offset|^(?!.*__cluster_metadata).*(?:kafka\.|UnifiedLog)|^Truncating to offset \d/,
    title: 'A replica truncates its log',
    source: 'UnifiedLog',
    process: 'server',
    meaning:
      'The replica removes its last records to match the leader. With acks=1 or acks=0, records that the producer counted as written can be lost. With acks=all and a clean election, all acknowledged records are kept.',
    causes: ['unreplicated-records', 'unclean-election', 'starts-to-follow'],
    replaces: ['truncation-point'],
    isMinor: true,
    run: detected.run,
  }),
  ...[/due to leader epoch/, /local high watermark/].flatMap((pattern, n) =>
    withoutTimer('Truncating partition ', {
      id: 'truncation-point',
      event: 'other',
      pattern,
      title: 'A follower chooses where to truncate its log',
      source: 'AbstractFetcherThread',
      process: 'server',
      meaning:
        'The follower removes records only if a line with “Truncating to offset” follows. Acknowledged records can then be lost with acks=1, or after an unclean election.',
      causes:
        n === 0
          ? ['unreplicated-records', 'starts-to-follow', 'unclean-election']
          : ['starts-to-follow', 'unreplicated-records'],
      isMinor: true,
      run: detected.run,
    }),
  ),
  ...withoutTimer(
    "UNCLEAN partition change|using an unclean election|Triggering unclean leader election|There's potential data loss",
    {
      id: 'unclean-election',
      event: 'other',
      title: 'Unclean leader election',
      source: 'PartitionRegistration, PartitionChangeBuilder, OfflinePartitionLeaderSelector',
      process: 'server',
      meaning: 'No in-sync replica was available. The records that the new leader lacks are lost, even with acks=all.',
      causes: ['unclean-election'],
      run: { situation: 'cluster', endsIn: [{ rule: 'unclean-election' }] },
    },
  ),
  ...withoutTimer(
    'under strategy OfflinePartitionLeader|No broker in ISR for partition|Cannot trigger unclean leader election',
    {
      id: 'no-electable-replica',
      event: 'other',
      title: 'The controller cannot elect a leader for a partition',
      source: 'PartitionStateMachine, ReplicationControlManager',
      process: 'server',
      meaning:
        'No in-sync replica is available, and an unclean election is disabled or has no candidate. The partition is offline.',
      causes: ['isr-down'],
      run: { situation: 'cluster', endsIn: [{ rule: 'no-candidate' }] },
    },
  ),
]
