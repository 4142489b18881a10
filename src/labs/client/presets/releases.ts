// Presets about how node selection changed between releases.

import { DRAFT_KEY } from '../../../base/kafka/settings/settings.ts'
import { defaultBrokerNode } from '../../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { type Preset, preset } from '../../../base/scenario/preset.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { kernelBefore65, SETUP, variant, world } from './world.ts'

const refuseFaults: readonly Fault[] = [0, 1].map((node) => ({ at: 0, kind: 'refuse', node, on: true }))
const blackHoleFaults: readonly Fault[] = [0, 1].map((node) => ({ at: 0, kind: 'black hole', node, on: false }))

const rebootstraps = { 'metadata.recovery.strategy': 'rebootstrap' }

/** Long enough for all brokers to be in backoff at the same time. */
const longBackoff = { 'reconnect.backoff.max.ms': 10_000 }

/** A variant in which the old brokers drop packets instead of refusing connections. */
const withBlackHoles = (of: Variant): Variant => ({
  ...of,
  world: { faults: [...refuseFaults, ...blackHoleFaults].map(({ kind }, i) => [i, kind === 'black hole'] as const) },
})

export const releasePresets: readonly Preset[] = [
  preset({
    lab: 'client',
    id: 'draft-against-shipped',
    link: 'draft',
    revision: 3,
    title: 'A broker has a very slow link (the KIP-601 draft)',
    question: 'A connection needs 12 s to open. Does the client ever wait that long?',
    picture: { measure: 'metadata', timers: ['setup'] },
    inputs: ['fault.1.slower', 'connections.setup.timeout.ms', SETUP],
    compare: [0, 1],
    seed: 31,
    until: 60_000,
    world: world(1, 0, { faults: [{ at: 0, kind: 'slow link', node: 0, slower: 6000, on: true }], firstBroker: 0 }),
    variants: [variant('KIP-601 draft', 'kip-601-draft'), variant('Kafka 2.7', '2.7')],
  }),
  preset({
    lab: 'client',
    id: 'setup-or-request-timeout',
    link: 'reuse',
    title: 'Two brokers are offline (the length of the setup timeout)',
    question:
      'KIP-601 decided against using request.timeout.ms (30 s) to limit a connection attempt. How long would a client wait with that limit?',
    measure: 'metadata',
    picture: { measure: 'metadata', timers: ['max-block', 'setup'] },
    inputs: [DRAFT_KEY, 'offlineServers', 'max.block.ms', 'inOrder'],
    seed: 34,
    until: 'auto',
    world: world(3, 2, { kernel: kernelBefore65, inOrder: true }),
    variants: [
      variant('10 s setup timeout', 'kip-601-draft'),
      variant('30 s setup timeout', 'kip-601-draft', { [DRAFT_KEY]: 30_000 }),
    ],
    phrases: ['with a 10 s setup timeout', 'with a 30 s setup timeout'],
  }),
  preset({
    lab: 'client',
    id: 'starved',
    link: 'starve',
    revision: 2,
    title: 'One bootstrap server is offline (how a client picks the next)',
    question:
      'One of five bootstrap servers is offline, and the producer tries that one first. Does it ever try a healthy broker?',
    inputs: ['retry.backoff.ms', SETUP, 'seed', 'firstBroker'],
    compare: [0, 1],
    // With this seed, all three variants try the unreachable server first.
    seed: 5,
    until: 300_000,
    world: world(5, 1, { kernel: kernelBefore65, firstBroker: 0 }),
    variants: [variant('Kafka 0.8.2', '0.8.2'), variant('Kafka 0.9', '0.9'), variant('Kafka 2.7', '2.7')],
  }),
  preset({
    lab: 'client',
    id: 'fan-out',
    link: 'fan-out',
    revision: 2,
    title: 'Four bootstrap servers are offline (parallel connections)',
    question:
      'Four of five bootstrap servers are offline. Can an older client find the healthy one sooner than a newer client?',
    inputs: ['tcp_syn_retries', SETUP, 'seed', 'firstBroker'],
    compare: [0, 1],
    seed: 9,
    until: 140_000,
    world: world(5, 4, { kernel: kernelBefore65, firstBroker: 0 }),
    variants: [variant('Kafka 0.9', '0.9'), variant('Kafka 2.6', '2.6'), variant('Kafka 2.7', '2.7')],
  }),
  preset({
    lab: 'client',
    id: 'rebootstrap',
    link: 'reboot',
    title: 'All brokers that the client knows are replaced',
    question:
      'The old brokers refuse connections or are offline. Does the client return to its bootstrap servers, and when?',
    inputs: ['metadata.recovery.strategy', 'reconnect.backoff.max.ms', 'metadata.recovery.rebootstrap.trigger.ms'],
    compare: [0, 1],
    seed: 1,
    until: 310_000,
    world: world(3, 0, {
      nodes: [
        { ...defaultBrokerNode(1), bootstrap: false, membership: 'left' },
        { ...defaultBrokerNode(2), bootstrap: false, membership: 'left' },
        { ...defaultBrokerNode(3), membership: 'joined' },
      ],
      faults: [...refuseFaults, ...blackHoleFaults],
      workload: { kind: 'refresh' },
    }),
    variants: [
      variant('Kafka 3.9', '3.9', longBackoff),
      variant('Kafka 3.9, rebootstrap', '3.9', { ...longBackoff, ...rebootstraps }),
      withBlackHoles(variant('Kafka 3.9, rebootstrap, SYN loss', '3.9', rebootstraps)),
      withBlackHoles(variant('Kafka 4.0, SYN loss', '4.0')),
    ],
    phrases: [
      'with Kafka 3.9',
      'with Kafka 3.9 (rebootstrap)',
      'with Kafka 3.9 (rebootstrap, SYN loss)',
      'with Kafka 4.0 (SYN loss)',
    ],
  }),
]
