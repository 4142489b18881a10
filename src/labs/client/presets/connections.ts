// Presets about connections: how long it takes to get metadata, and which timeout ends an attempt. The page opens with
// the first one.

import { type Preset, preset } from '../../../base/scenario/preset.ts'
import { kernelBefore65, SETUP, SETUP_MAX, variant, world } from './world.ts'

export const connectionPresets: readonly Preset[] = [
  preset({
    lab: 'client',
    id: 'two-dead-of-three',
    link: 'two-dead',
    revision: 3,
    title: 'Two of three bootstrap servers are offline',
    question: 'How long does a producer wait for its first metadata?',
    picture: { measure: 'metadata', timers: ['max-block', 'setup', 'syn-retries'] },
    inputs: ['nodes', 'latency', SETUP, 'tcp_syn_retries', 'firstBroker'],
    // With this seed, 2.6 tries broker 1 twice, and 4.4 goes on to the healthy broker, as in half of its runs.
    seed: 4,
    until: 300_000,
    world: world(3, 2, { firstBroker: 0 }),
    variants: [variant('Kafka 2.6', '2.6'), variant('Kafka 4.4', '4.4')],
  }),
  preset({
    lab: 'client',
    id: 'claim-127-times-m',
    link: 'claim',
    revision: 3,
    title: 'Two bootstrap servers are offline (the example of KIP-601)',
    question:
      'KIP-601 says that each offline bootstrap server can delay a client by 127 s. Is that true, and does its proposal help?',
    picture: { measure: 'metadata', timers: ['setup', 'syn-retries'] },
    inputs: ['offlineServers', 'tcp_syn_retries', 'connections.setup.timeout.ms', SETUP, 'inOrder'],
    compare: [0, 1],
    seed: 34,
    until: 'auto',
    // With more servers, the first screen has no room for all attempts.
    world: world(3, 2, { kernel: kernelBefore65, inOrder: true }),
    variants: [variant('Kafka 2.6', '2.6'), variant('KIP-601 draft', 'kip-601-draft'), variant('Kafka 2.7', '2.7')],
  }),
  preset({
    lab: 'client',
    id: 'offline-servers',
    link: 'offline',
    title: 'A client starts while bootstrap servers are offline',
    question:
      'The client tries each offline broker once. How long does it wait with and without the connection timeout of KIP-601?',
    picture: { measure: 'metadata', timers: ['max-block', 'setup', 'syn-retries'] },
    sliders: [SETUP, 'tcp_syn_retries', 'offlineServers'],
    inputs: [SETUP, 'tcp_syn_retries', 'offlineServers', 'inOrder'],
    seed: 34,
    until: 'auto',
    world: world(3, 2, { kernel: kernelBefore65, inOrder: true }),
    variants: [variant('Kafka 2.6', '2.6'), variant('Kafka 4.4', '4.4')],
  }),
  preset({
    lab: 'client',
    id: 'all-dead',
    link: 'all-dead',
    revision: 3,
    title: 'All three bootstrap servers are offline',
    question: 'In which order does a client try the brokers, and how long does each attempt take?',
    inputs: [SETUP, SETUP_MAX, 'tcp_syn_retries', 'seed', 'firstBroker'],
    compare: [0, 2],
    measure: 'attempt',
    expectsFailure: true,
    seed: 1,
    until: 300_000,
    world: world(3, 3, { firstBroker: 0 }),
    variants: [variant('Kafka 2.6', '2.6'), variant('Kafka 2.7', '2.7'), variant('Kafka 4.4', '4.4')],
  }),
  preset({
    lab: 'client',
    id: 'dead-leader',
    link: 'leader',
    title: 'The leader is offline while the client has its metadata',
    question: 'The connection to the leader never opens. When does the producer detect that?',
    picture: { measure: 'leader', timers: ['setup', 'request', 'syn-retries'] },
    sliders: [SETUP],
    inputs: ['request.timeout.ms', SETUP, 'tcp_syn_retries'],
    compare: [2, 3],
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
    revision: 2,
    title: 'Two brokers are offline (reconnect backoff and setup timeout)',
    question:
      'While it connects, the client checks its timeouts only every reconnect.backoff.ms. How late does it notice a setup timeout of 10 s?',
    inputs: ['reconnect.backoff.ms', SETUP, 'firstBroker'],
    // With this seed, both variants try the two unreachable servers before the healthy one.
    seed: 2,
    until: 30_000,
    // On a real system, 10 polls of 1 s end just after the timeout of 10 s, so a backoff of 1 s would delay nothing.
    world: world(3, 2, { firstBroker: 0 }),
    variants: [
      variant('Kafka 2.7, 50 ms backoff', '2.7'),
      variant('Kafka 2.7, 3 s backoff', '2.7', { 'reconnect.backoff.ms': 3000 }),
    ],
    phrases: ['with a 50 ms backoff', 'with a 3 s backoff'],
  }),
]
