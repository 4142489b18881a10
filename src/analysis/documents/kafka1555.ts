// KAFKA-1555 argues case by case that no acks value makes Kafka 0.8.1 both safe and available.

import type { KafkaDocument } from './document.ts'

const LAG_MAX = 'replica.lag.max.messages'

export const kafka1555: KafkaDocument = {
  number: 'KAFKA-1555',
  title: 'Strong consistency with reasonable availability',
  proposed:
    'A partition should accept writes while one of three brokers is down, and should keep its acknowledged records if two are down.',
  shipped:
    'Kafka 0.8.2 added min.insync.replicas. With acks=all, the leader rejects a write while fewer replicas than that are in sync.',
  lab: 'replication',
  example: 'before-and-after-min-isr',
  lesson: 'acknowledgment',
  reading:
    'A partition has the replicas A, B and C, and A is the leader. We run each case of the ticket as a fixed sequence of steps. In case 2, we swap the roles of B and C, because Kafka 0.8.1 elects the first live replica among the in-sync replicas (ISR). The default of min.insync.replicas is still 1 in Kafka 4.4.',
  fixedInputs: ['acks', 'min.insync.replicas', 'unclean.leader.election.enable'],
  claims: [
    {
      title: 'No value of acks is both safe and available',
      text: 'A cluster of three brokers should accept writes if one broker is down, and should not lose records if two are down. In Kafka 0.8.1, no value of acks achieves both.',
      preset: 'kafka-1555-requirements',
      inputs: ['acks'],
      picture: { compared: [2, 3], measure: 'lost', timers: [], moment: 'v4, ELECTED' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.lost > 0', 'v2.lost > 0', 'v3.blocked = 1', 'v4.lost > 0'],
          text: 'If the followers fall behind, a single crash causes a problem with each value of acks. acks=3 blocks writes, and even acks=all loses {v4.lost} acknowledged records.',
        },
      ],
      shipped: {
        text: 'Kafka 0.8.2 added min.insync.replicas, and a setting that stops a replica outside the ISR from becoming the leader (an unclean election).',
        source: 'KAFKA-1555; KAFKA-1028',
      },
    },
    {
      title: 'Case 1: acks=0, 1 and 3 all fail',
      text: 'Case 1: When one broker is down, acks=0, acks=1 and acks=3 each lose records or block writes.',
      preset: 'kafka-1555-case-1',
      inputs: ['acks'],
      picture: { compared: [1, 2], measure: 'lost', timers: [], moment: 'v2, ELECTED', allVariants: true },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.lost > 0', 'v2.lost > 0', 'v3.blocked = 1', 'v4.lost = 0', 'v4.blocked = 0'],
          text: 'acks=0 and acks=1 lose a record that only the leader had, and acks=3 blocks writes. With acks=all and min.insync.replicas=2, Kafka 4.4 keeps the record and goes on accepting writes.',
        },
      ],
      shipped: { text: 'acks=all is the default since Kafka 3.0.', source: 'KIP-679' },
    },
    {
      title: 'Case 2: acks=2 can lose a record',
      text: 'Case 2: With acks=2, a follower that lacks an acknowledged record stays in the ISR, and can become the leader.',
      preset: 'kafka-1555-case-2',
      inputs: ['acks'],
      picture: { compared: [0, 2], measure: 'lost', timers: [], moment: 'v1, ELECTED' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.lost > 0', 'elected > 0', 'v3.acked = 0'],
          moments: { elected: 'v1, ELECTED, B' },
          text: 'B does not have the record, but is still in the ISR and becomes the leader. So the record is lost. With acks=all and min.insync.replicas=2, the leader does not acknowledge the record before B has it.',
        },
        {
          verdict: 'does not hold',
          when: ['v1.acked > 0', 'v1.lost = 0'],
          text: 'The new leader has each acknowledged record.',
        },
      ],
      shipped: { text: 'Kafka 0.9 removed the values of acks above 1 (KAFKA-1697).', source: 'KAFKA-1697' },
    },
    {
      title: 'Case 3.1: a lagging follower joins the ISR',
      text: 'Case 3.1: With acks=all, a restarted follower joins the ISR while it lags by up to replica.lag.max.messages. If it is elected, records are lost.',
      preset: 'kafka-1555-case-3-1',
      inputs: [LAG_MAX],
      picture: { compared: [0, 1], measure: 'lost', timers: [], moment: 'v1, STAYS_OUT', tab: 'cluster' },
      findings: [
        {
          verdict: 'does not hold',
          when: ['refused > 0', 'v1.acked > 0', 'v1.lost = 0', 'v2.lost = 0'],
          moments: { refused: 'v1, STAYS_OUT' },
          text: 'C stays out of the ISR, because it does not yet have all committed records (up to the leader’s high watermark). Neither Kafka 0.8.1 nor today’s Kafka loses an acknowledged record.',
        },
      ],
    },
    {
      title: 'Case 3.2: both followers leave the ISR',
      text: 'Case 3.2: With acks=all and replica.lag.max.messages=0, both followers leave the ISR. A crash of the leader then loses records or blocks writes.',
      preset: 'kafka-1555-case-3-2',
      fixedInputs: [LAG_MAX],
      inputs: [LAG_MAX],
      picture: { compared: [0, 1], measure: 'lost', timers: [], moment: 'v1, ELECTED' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.lost > 0', 'v2.blocked = 1'],
          text: 'A replica outside the ISR becomes the leader (an unclean election), and {v1.lost} acknowledged records are lost. If unclean elections are off, writes are blocked instead.',
        },
      ],
      shipped: {
        text: 'Kafka 0.9 removed replica.lag.max.messages (KAFKA-1546). Unclean elections are off by default since Kafka 0.11.',
        source: 'KAFKA-1546; KIP-106',
      },
    },
    {
      isOurs: true,
      title: 'acks=all can mean the leader alone',
      text: 'If two brokers are down, the leader acknowledges a record that no other broker has, even with acks=all. That record can be lost.',
      preset: 'kafka-1555-two-failures',
      inputs: ['min.insync.replicas'],
      picture: { compared: [0, 3], measure: 'lost', timers: [], moment: 'v1, ELECTED' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.lost > 0', 'v4.lost = 0', 'v4.acked = 0'],
          text: 'Kafka 0.8.1 loses {v1.lost} acknowledged records when the leader crashes too. With min.insync.replicas=2, Kafka 4.4 does not acknowledge these records.',
        },
      ],
    },
    {
      isOurs: true,
      title: 'A new leader lets a follower join too early',
      text: 'A loss like that of case 3.1 does happen right after a change of the leader.',
      preset: 'stale-watermark-join',
      inputs: ['min.insync.replicas'],
      picture: { compared: [0, 1], measure: 'lost', timers: [], moment: 'v1, ELECTED, C', tab: 'cluster' },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.lost > 0', 'v2.lost = 0'],
          text: 'A new leader does not yet know how many records are committed (its high watermark is out of date). So it lets a follower join the ISR too early. Kafka 0.11 loses {v1.lost} acknowledged record, and Kafka 2.1 keeps it (KAFKA-7128).',
        },
      ],
    },
  ],
}
