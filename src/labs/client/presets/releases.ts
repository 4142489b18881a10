// Presets about how node selection changed between releases.

import { defaultKernelOf } from '../../../kafka/kernel/releases.ts'
import type { Fault } from '../../../scenario/faults.ts'
import type { Preset } from '../../../scenario/preset.ts'
import { preset } from '../../../scenario/preset.ts'
import { defaultBrokerNode, type Variant } from '../../../scenario/scenario.ts'
import { variant, world } from './world.ts'

/** Linux 3.7 to 6.4, which these older clients ran on. An attempt takes 127 s. */
const kernelBefore65 = defaultKernelOf('3.7')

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
    title: 'KIP-601: the draft and what shipped',
    question:
      'With four of five bootstrap servers dead, is the drafted choice of nodes any quicker than the shipped one?',
    next: 'Change the seeds: the draft leaves open who wins a tie, and only the dice say whether that helps.',
    // The draft and 2.7 both try all four unreachable servers. With the other tie-break and the same seed, the draft
    // tries none of them.
    seed: 42,
    until: 60_000,
    world: world(5, 4),
    variants: [
      { ...variant('Draft (last visited wins a tie)', 'kip-601-draft'), world: { seed: 9 } },
      {
        name: 'Draft (first visited wins it)',
        kafka: 'kip-601-draft',
        knobs: { nodeChoice: 'fewest failures, first visited' },
        config: {},
        world: { seed: 9 },
      },
      variant('Kafka 2.7 as shipped', '2.7'),
    ],
  }),
  preset({
    lab: 'client',
    id: 'starved',
    link: 'starve',
    title: 'Starved by one dead server of five',
    question: 'Four of five bootstrap servers are healthy: can the dead one keep a producer from all of them?',
    next: 'Let the fault refuse instead: 0.8.2 then tries the same closed port whenever retry.backoff.ms is over.',
    // With this seed, all three variants try the unreachable server first.
    seed: 5,
    until: 300_000,
    world: world(5, 1, { kernel: kernelBefore65 }),
    variants: [variant('Kafka 0.8.2', '0.8.2'), variant('Kafka 0.9', '0.9'), variant('Kafka 2.7', '2.7')],
  }),
  preset({
    lab: 'client',
    id: 'fan-out',
    link: 'fan-out',
    title: 'Several connections at once',
    question:
      'With four of five bootstrap servers dead, can an older client find the living one sooner than a newer one?',
    next: 'Make broker 5 dead, too, and count how many attempts 0.9 leaves to the kernel.',
    // With this seed, 2.6 tries one unreachable server before the healthy one, and 2.7 tries two.
    seed: 6,
    until: 140_000,
    world: world(5, 4, { kernel: kernelBefore65 }),
    variants: [variant('Kafka 0.9', '0.9'), variant('Kafka 2.6', '2.6'), variant('Kafka 2.7', '2.7')],
  }),
  preset({
    lab: 'client',
    id: 'rebootstrap',
    link: 'reboot',
    title: 'Every known broker has gone',
    question: 'All brokers that a client knows have been replaced: does it go back to its bootstrap servers, and when?',
    next: 'Reset reconnect.backoff.max.ms in the second variant: some broker is then always out of its backoff.',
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
      variant('3.9 (refused)', '3.9', longBackoff),
      variant('3.9 rebootstrap (refused)', '3.9', { ...longBackoff, ...rebootstraps }),
      withBlackHoles(variant('3.9 rebootstrap (silence)', '3.9', rebootstraps)),
      withBlackHoles(variant('4.0 (silence)', '4.0')),
    ],
  }),
]
