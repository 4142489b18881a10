// The things to try of the presets about replication.

import { behavior, type SuggestedEdit, set, type ThingsToTry } from '../../analysis/learn/thingToTry.ts'
import { setReplication } from './scenario/edit.ts'

const UNCLEAN = 'unclean.leader.election.enable'
const ELR = 'eligible.leader.replicas.version'

/** Replaces the schedule. */
const steps =
  (schedule: string): SuggestedEdit =>
  (scenario) =>
    setReplication(scenario, { schedule })

export const thingsToTry: ThingsToTry = {
  'kafka-1555-requirements': [
    {
      action: 'Let both followers keep up',
      apply: steps('p; f B; f B; f C; f C; c A; d A'),
      outcome: 'With all three replicas in sync, acks=all keeps every record and does not block writes.',
      expected: ['v4.acked = 1', 'v4.lost = 0', 'v4.blocked = 0'],
    },
  ],
  'kafka-1555-case-1': [
    {
      action: 'Let B fetch twice before the crash',
      apply: steps('p; f B; f B; c A; d A'),
      outcome: 'The new leader B has the record, so it is kept even with acks=1.',
      expected: ['v2.acked = 1', 'v2.lost = 0'],
    },
  ],
  'before-and-after-min-isr': [
    {
      action: 'Set min.insync.replicas=1',
      apply: set('min.insync.replicas', 1),
      outcome: 'That is the default. Kafka 0.8.2 then loses records too.',
      expected: ['v2.lost > 0'],
    },
  ],
  'follower-without-the-record': [
    {
      action: 'Order the replicas A, C, B',
      apply: set('order', 'ACB'),
      outcome: 'C has the record and is elected, so nothing is lost.',
      expected: ['v1.acked = 1', 'v1.lost = 0'],
    },
  ],
  'kafka-1555-case-2': [
    {
      action: 'Order the replicas A, C, B',
      apply: set('order', 'ACB'),
      outcome: 'C is elected. It has the record, so nothing is lost.',
      expected: ['v1.acked = 1', 'v1.lost = 0'],
    },
  ],
  'kafka-1555-case-3-1': [
    {
      action: 'Let C fetch twice after its restart',
      apply: steps('c C; d C; p; p; f B; f B; r C; f C; f C; c A; d A'),
      outcome: 'C joins the ISR only when it has all committed records. Nothing is lost.',
      moments: { refused: 'STAYS_OUT', joined: 'IN_SYNC, after refused' },
      expected: ['joined > refused', 'v1.lost = 0'],
    },
  ],
  'kafka-1555-case-3-2': [
    {
      action: 'Set replica.lag.max.messages=1',
      apply: set('replica.lag.max.messages', 1),
      outcome: 'The followers stay in the ISR, so no record is acknowledged too early.',
      expected: ['v1.acked = 0', 'v2.acked = 0', 'v3.acked = 0'],
    },
  ],
  'one-message-behind': [
    {
      action: 'Let both followers fetch before the second record',
      apply: steps('p; f B; f B; f C; f C; p; m B; m C; p; c A; d A'),
      outcome: 'The followers stay within the lag limit, so they stay in the ISR. No acknowledged record is lost.',
      expected: ['v1.lost = 0', 'v2.lost = 0', 'v2.blocked = 0'],
    },
  ],
  'kafka-1555-two-failures': [
    {
      action: 'Turn off unclean election with min ISR 1',
      apply: set(UNCLEAN, 'false', [2]),
      outcome: 'Kafka 0.8.2 keeps its {v2.acked} acknowledged records, but writes are blocked until A restarts.',
      expected: ['v2.acked = 2', 'v2.lost = 0', 'v2.blocked = 1'],
    },
  ],
  'acks-three-two-crashes': [
    {
      action: 'Mark B as failed before A',
      apply: steps('p; f B; f B; f C; fl C; c A[h=0]; c B; d B; d A'),
      outcome: 'C is elected with its complete log, so the record is kept.',
      expected: ['v1.acked = 1', 'v1.lost = 0', 'v2.lost = 0'],
    },
  ],
  'min-isr-rejects': [
    {
      action: 'Set acks=1',
      apply: set('acks', '1'),
      outcome: 'min.insync.replicas no longer applies. The leader acknowledges a record that only it has.',
      expected: ['v2.rejected = 0', 'v2.acked = 1'],
    },
  ],
  'min-isr-is-not-enough': [
    {
      action: 'Turn off unclean election in Kafka 0.8.2',
      apply: set(UNCLEAN, 'false', [1]),
      outcome: 'No record is lost, but writes are blocked.',
      expected: ['v1.lost = 0', 'v1.blocked = 1'],
    },
  ],
  'not-enough-after-append': [
    {
      action: 'Remove the retry',
      apply: steps('p; s B; s C; f B; f B; f B; f B'),
      outcome: 'Kafka 3.7 acknowledges m0 without a retry. The older releases only report an error.',
      expected: ['v3.acked = 1', 'v1.acked = 0', 'v2.acked = 0', 'v2.failed = 1'],
    },
  ],
  'unclean-election': [
    {
      action: 'Let A lose its log in the crash',
      apply: steps('p; s B; s C; c A[k=0]; d A; p; f C; f C; r A; f A'),
      outcome: 'Waiting for A does not help. A clean election now loses the record too.',
      expected: ['v2.lost = 1'],
    },
  ],
  'kip-101-two-crashes': [
    {
      action: 'Mark B as failed before A',
      apply: steps('p; f B; f B; f C; f C; c A; c B; d B; d A'),
      outcome: 'C is elected with its complete log, so the record is kept.',
      expected: ['v2.acked = 1', 'v2.lost = 0', 'v3.lost = 0'],
    },
  ],
  'preferred-leader-move': [
    {
      action: 'Let C fetch once more before leadership moves',
      apply: steps('p; f B; f B; f C; f C; f C; pl B; c B; d B'),
      outcome: 'C now knows that the record is committed, so it does not remove it. The record is kept.',
      expected: ['v2.acked = 1', 'v2.lost = 0', 'v3.lost = 0'],
    },
  ],
  'rejoins-below-commit': [
    {
      action: 'Let B fetch once more before the crash',
      apply: steps('p; f B; f B; f C; f C; f B; c A[h=0]; d A; r A; fl A; pl A'),
      outcome:
        'B now knows that the record is committed, so A must fetch it before A can join the ISR. Nothing is lost.',
      expected: ['v1.lost = 0', 'v2.lost = 0', 'v3.lost = 0'],
    },
  ],
  'kip-279-fast-failover': [
    {
      action: 'Let Kafka 0.11 truncate only where the logs differ',
      apply: behavior('truncation', 'common prefix', 1),
      outcome: 'This one change from KIP-279 is enough to prevent the loss.',
      expected: ['v1.acked = 1', 'v1.lost = 0'],
    },
  ],
  'stale-watermark-join': [
    {
      action: 'Use the ISR rule of KAFKA-7128 in Kafka 0.11',
      apply: behavior('join', 'high watermark and epoch start', 1),
      outcome: 'C stays out of the ISR, so Kafka 0.11 keeps the record.',
      moments: { refused: 'STAYS_OUT' },
      expected: ['v1.lost = 0', 'refused > 0'],
    },
  ],
  'last-replica-standing': [
    {
      action: 'Turn off eligible leader replicas',
      apply: set(ELR, '0', [4]),
      outcome: 'Kafka 4.4 elects A with its empty log, and loses the record too.',
      expected: ['v4.lost = 1'],
    },
  ],
  'eligible-leader-replicas': [
    {
      action: 'Turn off eligible leader replicas',
      apply: set(ELR, '0', [4]),
      outcome: 'Kafka 4.4 cannot elect a follower either. Writes are blocked until A restarts.',
      expected: ['v4.blocked = 1', 'v4.acked = 0'],
    },
  ],
  'rolling-crashes': [
    {
      action: 'Let each restarted broker fetch twice',
      apply: steps('c A; d A; r A; f A; f A; c B; d B; r B; f B; f B; c C; d C'),
      outcome: 'Each broker rejoins the ISR before the next crash, so writes continue.',
      expected: ['v1.blocked = 0', 'v2.blocked = 0', 'v3.blocked = 0'],
    },
  ],
  'elr-tolerance': [
    {
      action: 'Let C fetch twice before it falls behind',
      apply: steps('p; f B; f B; f C; f C; s C; c A[k=0]; d A; r A; c B[k=0]; d B; r B'),
      outcome: 'C has the record, and no variant loses it.',
      expected: ['v1.lost = 0', 'v2.lost = 0', 'v3.lost = 0', 'v3.acked = 1'],
    },
  ],
  'unclean-two-failures': [
    {
      action: 'Turn off unclean election',
      apply: set(UNCLEAN, 'false'),
      outcome: 'The record is kept, but the partition has no leader while only C is up.',
      expected: ['v1.lost = 0', 'v1.blocked = 1', 'v3.lost = 0', 'v3.blocked = 1'],
    },
  ],
  'zombie-leader': [
    {
      action: 'Let B fetch the second record',
      apply: steps('p; f B; f B; f C; f C; f B; f C; p; f B; c A; d A; r A; f A; f A'),
      outcome: 'The new leader B has that record, so it is kept even with acks=1.',
      expected: ['v1.acked = 2', 'v1.lost = 0', 'v2.lost = 0'],
    },
  ],
  'sweep-kafka-1555': [
    {
      action: 'Crash a second broker',
      apply: steps('p; s B; s C; c A; d A; f B; f B; p; f B; f B; c B; d B'),
      outcome: 'Only one replica is left, so min.insync.replicas=2 now blocks writes.',
      expected: ['v1.blocked = 1', 'v1.lost = 0'],
    },
  ],
  'leader-crash': [
    {
      action: 'Let B fetch twice before the crash',
      apply: steps('p; f B; f B; c A; d A'),
      outcome: 'The new leader B has the record, so it is kept even with acks=1.',
      expected: ['v1.acked = 1', 'v1.lost = 0'],
    },
  ],
  'two-fail': [
    {
      action: 'Set min.insync.replicas=2',
      apply: set('min.insync.replicas', 2),
      outcome: 'The leader rejects the write, so no acknowledged record is lost.',
      expected: ['v1.lost = 0', 'v1.rejected = 1'],
    },
  ],
}
