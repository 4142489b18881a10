// Presets about consumer and admin client calls: how long they block and how many attempts they make.

import type { Config } from '../../../../base/kafka/settings/types.ts'
import { type Preset, preset } from '../../../../base/scenario/preset.ts'
import type { Variant } from '../../../../base/scenario/scenario.ts'
import { variant, world } from '../../presets/world.ts'
import { unresponsiveBroker } from './parts.ts'

const variantWithConfig = (name: string, kafka: string, config: Config = {}): Variant => ({
  ...variant(name, kafka),
  config,
})

export const callPresets: readonly Preset[] = [
  preset({
    id: 'mute-call',
    link: 'call',
    lab: 'requests',
    title: 'A consumer call gets no response',
    question: 'The broker accepts connections but does not respond. How long does a consumer block in partitionsFor()?',
    inputs: ['default.api.timeout.ms', 'request.timeout.ms'],
    compare: [1, 2],
    seed: 1,
    until: 400_000,
    world: world(1, 0, { faults: [unresponsiveBroker], workload: { kind: 'consumer', known: false } }),
    variants: [
      variantWithConfig('Kafka 0.9', '0.9'),
      variantWithConfig('Kafka 1.1', '1.1'),
      variantWithConfig('Kafka 2.0', '2.0'),
      variantWithConfig('Kafka 3.9', '3.9'),
    ],
  }),
  preset({
    id: 'admin-attempts',
    link: 'admin',
    lab: 'requests',
    title: 'An admin call gets no response',
    question:
      'The broker does not respond. When does listTopics() time out, and how many attempts does the admin client make?',
    inputs: ['default.api.timeout.ms', 'request.timeout.ms', 'metadata.max.age.ms', 'retries'],
    compare: [0, 1],
    seed: 1,
    until: 130_000,
    world: world(1, 0, { faults: [unresponsiveBroker], workload: { kind: 'admin', known: true } }),
    variants: [
      variantWithConfig('Kafka 2.4', '2.4.0'),
      variantWithConfig('Kafka 2.7', '2.7'),
      variantWithConfig('Kafka 2.7 with extra polls', '2.7', { admin: { 'metadata.max.age.ms': 10_000 } }),
      variantWithConfig('Kafka 2.7 with short attempts', '2.7', {
        admin: { 'request.timeout.ms': 5_000, 'metadata.max.age.ms': 1_000, retries: 2 },
      }),
    ],
    phrases: [
      'with Kafka 2.4',
      'with Kafka 2.7',
      'with Kafka 2.7 and extra polls',
      'with Kafka 2.7 and short attempts',
    ],
  }),
]
