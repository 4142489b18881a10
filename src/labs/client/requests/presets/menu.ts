// The lab's questions, and the order of its presets.

import { livePreset, type Preset, type PresetGroups, questionPreset } from '../../../../base/scenario/preset.ts'
import { DELIVERY, produceWorkload, produceWorld, REQUEST } from './parts.ts'

export const requestQuestion: Preset = questionPreset({
  lab: 'requests',
  id: 'no-response',
  showsFailure: true,
  place: 6,
  title: 'A broker does not respond',
  question: 'When does a record fail? Are there duplicates?',
  picture: { measure: 'failed', timers: ['request', 'delivery'] },
  inputs: ['fault.1.length', 'call.1.count', 'call.1.every', DELIVERY, REQUEST, 'enable.idempotence'],
  world: produceWorld(
    3,
    produceWorkload([{ at: 0, what: 'send', count: 60, every: 1000 }]),
    [{ at: 5000, until: 155_000, kind: 'pause', node: 0, on: true }],
    { jitter: true },
  ),
})

export const requestGroups: PresetGroups = {
  examples: ['retries-add-up', 'duplicates', 'idle-connection', 'missing-topic'],
  common: [
    'retries-add-up',
    'duplicates',
    'wrong-advertised-address',
    'idle-connection',
    'missing-topic',
    'fast-producer',
  ],
  proposal: {
    name: 'KIP-19',
    ids: [
      'unanswered-request',
      'mute-broker',
      'until-tcp-gives-up',
      'unsent-batch',
      'dead-leader-record',
      'batch-expiry',
      'buffer-full',
    ],
  },
  old: [
    'broker-new-address',
    'exact-boundary',
    'late-answer',
    'refused-leader',
    'leader-moves',
    'close-in-flight',
    'network-or-timeout',
    'no-producer-id',
    'one-retry-in-flight',
    'mute-call',
    'admin-attempts',
  ],
}

export const liveProducer: Preset = livePreset({
  lab: 'requests',
  id: 'break-producer',
  link: 'break-send',
  system: 'A producer in Kafka 0.8.2 and 4.4',
  question: 'What does each release do when a broker fails?',
  measure: 'slowest',
  expectsFailure: true,
  invitation: 'Click a broker or a link to break it',
  picture: { measure: 'slowest', timers: ['request', 'delivery'], isProvisional: true },
  inputs: [REQUEST, DELIVERY, 'tcp_retries2', 'latency'],
  until: 1_200_000,
  world: produceWorld(
    3,
    {
      ...produceWorkload(
        [0, 1, 2].map((partition) => ({ at: 1000 * partition, what: 'send', partition, count: 400, every: 3000 })),
      ),
      partitions: 3,
    },
    [],
    { latency: 50 },
  ),
  variants: ['0.8.2', '4.4'].map((kafka) => ({ name: `Kafka ${kafka}`, kafka, config: {} })),
})
