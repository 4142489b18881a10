// Presets about consumer and admin client calls: how long they block and how many attempts they make.

import type { Config } from '../../../../kafka/settings/types.ts'
import type { Fault } from '../../../../scenario/faults.ts'
import type { Preset } from '../../../../scenario/preset.ts'
import { preset } from '../../../../scenario/preset.ts'
import type { Variant } from '../../../../scenario/scenario.ts'
import { variant, world } from '../../presets/world.ts'

const variantWithConfig = (name: string, kafka: string, config: Config = {}): Variant => ({
  ...variant(name, kafka),
  config,
})

/** For the whole run, the broker accepts connections but responds only to API_VERSIONS. */
const unresponsiveBroker: Fault = { at: 0, kind: 'mute', node: 0, answers: 'API versions', on: true }

export const callPresets: readonly Preset[] = [
  preset({
    id: 'mute-call',
    link: 'call',
    lab: 'requests',
    title: 'A consumer’s call that nobody answers',
    question: 'A broker accepts connections and answers no request: how long does partitionsFor() of a consumer block?',
    next: 'Give the call a timeout of its own, 5000: the two that know KIP-266 end then, whatever their settings say.',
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
    title: 'An admin call and its attempts',
    question:
      'An attempt may take request.timeout.ms, a call default.api.timeout.ms: how many attempts does an admin client make?',
    next: 'Lower request.timeout.ms to 10 000 in the second variant: still one attempt, for nothing wakes the loop to look.',
    seed: 1,
    until: 130_000,
    world: world(1, 0, { faults: [unresponsiveBroker], workload: { kind: 'admin', known: true } }),
    variants: [
      variantWithConfig('Kafka 2.4', '2.4.0'),
      variantWithConfig('Kafka 2.7', '2.7'),
      variantWithConfig('2.7, metadata due after 10 s', '2.7', { admin: { 'metadata.max.age.ms': 10_000 } }),
      variantWithConfig('And two retries of 5 s', '2.7', {
        admin: { 'request.timeout.ms': 5_000, 'metadata.max.age.ms': 1_000, retries: 2 },
      }),
    ],
  }),
]
