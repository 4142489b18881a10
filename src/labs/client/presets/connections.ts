// Presets about connections: how long it takes to get metadata, and which timeout ends an attempt. The page opens with
// the first one.

import type { Preset } from '../../../scenario/preset.ts'
import { preset } from '../../../scenario/preset.ts'
import { variant, world } from './world.ts'

/** 24.8 days, longer than any run. */
const MAX_TIMEOUT_MS = 2_147_483_647

/** The preset that the page opens with. */
export const defaultPreset: Preset = preset({
  lab: 'client',
  id: 'two-dead-of-three',
  link: 'two-dead',
  title: 'Two dead bootstrap servers of three',
  question:
    'How long does a producer wait for its first metadata when two of its three bootstrap servers drop every packet?',
  next: 'Lower socket.connection.setup.timeout.ms to 3000, or tcp_syn_retries to 5, and see which variant moves.',
  // With this seed, 2.6 tries one unreachable server before the healthy one, and 2.7 tries both.
  seed: 22,
  until: 150_000,
  world: world(3, 2),
  variants: [variant('Kafka 2.6, kernel-bound', '2.6'), variant('Kafka 2.7, KIP-601', '2.7')],
})

export const connectionPresets: readonly Preset[] = [
  defaultPreset,
  preset({
    lab: 'client',
    id: 'claim-127-times-m',
    link: 'claim',
    title: 'The claim: 127 s for each dead server',
    question: 'With four of five bootstrap servers dead, does an old client lose 127 s times four, as is often said?',
    next: 'Change the seed a few times: 2.6 draws its next server with replacement, so only luck bounds it.',
    // With this seed, both 2.7 variants try all four unreachable servers before the healthy one.
    seed: 13,
    until: 700_000,
    // The claim assumes 127 s per attempt, as before Linux 6.5.
    world: world(5, 4, { kernel: { release: '3.7', synRetries: 6, linearTimeouts: 0 } }),
    variants: [
      variant('Kafka 2.6', '2.6'),
      { ...variant('Kafka 2.6, another seed', '2.6'), world: { seed: 18 } },
      variant('2.7’s choice, kernel’s timeout', '2.7', {
        'socket.connection.setup.timeout.ms': MAX_TIMEOUT_MS,
        'socket.connection.setup.timeout.max.ms': MAX_TIMEOUT_MS,
      }),
      variant('Kafka 2.7', '2.7'),
    ],
  }),
  preset({
    lab: 'client',
    id: 'all-dead',
    link: 'all-dead',
    title: 'All dead: who is tried when',
    question:
      'When no bootstrap server answers, in which order does a client try them, and how long does each try last?',
    next: 'Let one fault end at 60 s and see which variant notices first.',
    // With this seed, 2.6 picks the same server three times.
    seed: 33,
    until: 300_000,
    world: world(3, 3),
    variants: [variant('Kafka 2.6', '2.6'), variant('Kafka 2.7', '2.7'), variant('Kafka 3.9', '3.9')],
  }),
  preset({
    lab: 'client',
    id: 'dead-leader',
    link: 'leader',
    title: 'The dead leader that nobody looks at',
    question: 'Metadata is fresh and the leader is unreachable: who notices that the connection never opens, and when?',
    next: 'Set request.timeout.ms to 5000: in 2.7 no select lasts longer, so the setup timeout is seen sooner.',
    seed: 1,
    until: 140_000,
    world: world(3, 1, { workload: { kind: 'leader', node: 0 } }),
    variants: [
      variant('Kafka 2.6', '2.6'),
      variant('KIP-601 draft', 'kip-601-draft'),
      variant('Kafka 2.7', '2.7'),
      variant('Kafka 3.9', '3.9'),
    ],
  }),
  preset({
    lab: 'client',
    id: 'tick',
    link: 'tick',
    title: 'The tick that sees a timeout late',
    question: 'How late is a setup timeout of 10 s seen when the client looks only every reconnect.backoff.ms?',
    next: 'Raise reconnect.backoff.ms to 7000: 10 s are seen at 14 s.',
    // With this seed, both variants try the two unreachable servers before the healthy one.
    seed: 2,
    until: 30_000,
    // Without select overshoot, 10 polls of 1000 ms take exactly 10000 ms, which does not yet exceed the timeout.
    world: world(3, 2, { selectOvershootMs: 0 }),
    variants: [
      variant('2.7, looks every 50 ms', '2.7'),
      variant('2.7, looks every 1000 ms', '2.7', { 'reconnect.backoff.ms': 1000, 'reconnect.backoff.max.ms': 1000 }),
    ],
  }),
]
