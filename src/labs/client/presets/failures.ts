// Presets about the ways a connection can fail, and what limits the wait: the network, the kernel or a setting.

import { defaultKernelOf } from '../../../base/kafka/kernel/releases.ts'
import type { Kernel } from '../../../base/kafka/kernel/types.ts'
import { defaultBrokerNode } from '../../../base/scenario/declared/nodes.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { type Preset, preset } from '../../../base/scenario/preset.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { kernelBefore65, SETUP, SETUP_MAX, variant, withOnlyFault, world } from './world.ts'

/** A variant with its own kernel. */
const onKernel = (of: Variant, kernel: Kernel): Variant => ({ ...of, world: { kernel } })

/** Linux before 6.5, where an attempt takes 2^(retries+1) - 1 s. */
const exponentialSynKernel = (synRetries: number): Kernel => ({ release: '3.7', synRetries, linearTimeouts: 0 })

const waysToFail: readonly Fault[] = [
  { at: 0, kind: 'refuse', node: 0, on: false },
  { at: 0, kind: 'unreachable', node: 0, by: 'ICMP host', on: false },
  { at: 0, kind: 'unreachable', node: 0, by: 'ARP', on: false },
  { at: 0, kind: 'black hole', node: 0, on: false },
]

/** Applies a fault to each broker in turn, for 10 s each. */
const restarts = (kind: Fault['kind'], on: boolean): Fault[] =>
  [0, 1, 2].map((node) => ({ at: 5000 + node * 15_000, until: 15_000 + node * 15_000, kind, node, on }))

/** Enables the `black hole` faults instead of the `stop` faults. */
const blackHoleOverrides = [0, 1, 2, 3, 4, 5].map((fault) => [fault, fault > 2] as const)

/** A kernel with short keepalive timers. */
const fastKeepaliveKernel: Kernel = {
  release: '6.5',
  synRetries: 6,
  linearTimeouts: 4,
  keepalive: { idle: 2000, interval: 1000, probes: 3 },
}

export const failurePresets: readonly Preset[] = [
  preset({
    lab: 'client',
    id: 'refused-unreachable-black-hole',
    link: 'fail',
    revision: 3,
    title: 'A broker refuses connections, is unreachable or is offline',
    question: 'One of two bootstrap servers fails. How much does the kind of failure matter?',
    inputs: [SETUP, 'retry.backoff.ms', 'latency', 'firstBroker'],
    compare: [0, 3],
    seed: 9,
    until: 15_000,
    world: world(2, 0, { faults: waysToFail, firstBroker: 0 }),
    variants: [
      withOnlyFault(variant('Kafka 4.4, a closed port', '4.4'), 0, 4),
      withOnlyFault(variant('Kafka 4.4, an ICMP error', '4.4'), 1, 4),
      withOnlyFault(variant('Kafka 4.4, no ARP response', '4.4'), 2, 4),
      withOnlyFault(variant('Kafka 4.4, dropped packets', '4.4'), 3, 4),
    ],
    phrases: ['with a closed port', 'with an ICMP error', 'with no ARP response', 'with dropped packets'],
  }),
  preset({
    lab: 'client',
    id: 'refused-or-silent',
    link: 'silent',
    title: 'A broker refuses a connection, or is offline',
    question: 'The first bootstrap server fails. Does it matter whether its host still responds?',
    picture: { measure: 'metadata', timers: ['setup', 'retry-backoff'] },
    inputs: [SETUP, 'retry.backoff.ms', 'firstBroker'],
    seed: 9,
    until: 'auto',
    world: world(2, 0, { faults: [waysToFail[0], waysToFail[3]], firstBroker: 0 }),
    variants: [
      withOnlyFault(variant('a closed port', '4.4'), 0, 2),
      withOnlyFault(variant('dropped packets', '4.4'), 1, 2),
    ],
  }),
  preset({
    lab: 'client',
    id: 'old-kernel-new-kernel',
    link: 'kernels',
    revision: 2,
    title: 'The Linux version changes the connect timeout',
    question:
      'Kafka 2.6 runs on four versions of Linux. How long does the client wait for one offline bootstrap server?',
    picture: { measure: 'metadata', timers: ['syn-retries'] },
    inputs: ['tcp_syn_retries', 'tcp_rto_max_ms', 'firstBroker'],
    compare: [2, 3],
    // With this seed, 2.6 tries the unreachable server first, then the healthy one.
    seed: 9,
    until: 200_000,
    world: world(2, 1, { firstBroker: 0 }),
    variants: [
      onKernel(variant('Linux before 3.1', '2.6'), defaultKernelOf('3.0')),
      onKernel(variant('Linux 3.7 to 6.4', '2.6'), defaultKernelOf('3.7')),
      onKernel(variant('Linux 6.5+', '2.6'), defaultKernelOf('6.5')),
      onKernel(variant('Linux 6.15, tcp_rto_max_ms=10000', '2.6'), {
        release: '6.15',
        synRetries: 6,
        linearTimeouts: 4,
        rtoMax: 10_000,
      }),
    ],
    phrases: [
      'with Linux before 3.1',
      'with Linux 3.7 to 6.4',
      'with Linux 6.5+',
      'with Linux 6.15 (tcp_rto_max_ms=10000)',
    ],
  }),
  preset({
    lab: 'client',
    id: 'syn-retries',
    link: 'syn',
    revision: 2,
    title: 'A broker is offline (SYN retries)',
    question:
      'Kafka 2.6 has no setup timeout. How much sooner does it try another broker if the kernel sends fewer SYN packets?',
    inputs: ['tcp_syn_retries', 'max.block.ms', 'firstBroker'],
    compare: [0, 3],
    // With this seed, 2.6 tries the unreachable server first, then the healthy one.
    seed: 9,
    until: 150_000,
    world: world(2, 1, { kernel: exponentialSynKernel(6), firstBroker: 0 }),
    variants: [
      variant('Kafka 2.6, 6 SYN retries', '2.6'),
      onKernel(variant('Kafka 2.6, 4 SYN retries', '2.6'), exponentialSynKernel(4)),
      onKernel(variant('Kafka 2.6, 3 SYN retries', '2.6'), exponentialSynKernel(3)),
      onKernel(variant('Kafka 2.6, 2 SYN retries', '2.6'), exponentialSynKernel(2)),
    ],
    phrases: ['with 6 SYN retries', 'with 4 SYN retries', 'with 3 SYN retries', 'with 2 SYN retries'],
  }),
  preset({
    lab: 'client',
    id: 'client-limit-kernel-limit',
    link: 'limits',
    revision: 3,
    title: 'A broker is offline (setup timeout and SYN retries)',
    question:
      'The client has a setup timeout, and the kernel has tcp_syn_retries. Which of the two limits is reached first?',
    picture: { measure: 'metadata', timers: ['setup', 'syn-retries'] },
    inputs: [SETUP, 'tcp_syn_retries', 'firstBroker'],
    compare: [0, 1],
    seed: 1,
    until: 60_000,
    world: world(2, 1, { kernel: exponentialSynKernel(6), firstBroker: 0 }),
    variants: [
      variant('10 s timeout, 6 SYN retries', '4.4'),
      onKernel(variant('10 s timeout, 2 SYN retries', '4.4'), exponentialSynKernel(2)),
      onKernel(variant('30 s timeout, 3 SYN retries', '4.4', { [SETUP]: 30_000 }), exponentialSynKernel(3)),
      onKernel(
        variant('3 s timeout, 3 SYN retries', '4.4', { [SETUP]: 3000, [SETUP_MAX]: 3000 }),
        exponentialSynKernel(3),
      ),
    ],
    phrases: [
      'with a 10 s timeout (6 SYN retries)',
      'with a 10 s timeout (2 SYN retries)',
      'with a 30 s timeout (3 SYN retries)',
      'with a 3 s timeout (3 SYN retries)',
    ],
  }),
  preset({
    lab: 'client',
    id: 'three-addresses',
    link: 'dns',
    revision: 2,
    title: 'The first of three DNS addresses is offline',
    question:
      'The host name of the only broker has three addresses, and the first is offline. Does the client try the others?',
    picture: { measure: 'metadata', timers: ['setup', 'syn-retries'] },
    sliders: [SETUP, 'tcp_syn_retries'],
    inputs: ['client.dns.lookup', 'tcp_syn_retries', SETUP],
    compare: [0, 2],
    seed: 1,
    until: 280_000,
    world: world(1, 0, {
      nodes: [{ ...defaultBrokerNode(1), addresses: 3 }],
      faults: [{ at: 0, kind: 'black hole', node: 0, address: 1, on: true }],
    }),
    variants: [variant('Kafka 2.4.0', '2.4.0'), variant('Kafka 2.6', '2.6'), variant('Kafka 4.4', '4.4')],
  }),
  preset({
    lab: 'client',
    id: 'tls-stall',
    link: 'tls',
    revision: 3,
    title: 'TCP connects, but the TLS handshake stalls',
    question:
      'A bootstrap server accepts the connection and never completes the TLS handshake. Does the client try another broker?',
    inputs: [SETUP, 'max.block.ms', 'firstBroker'],
    seed: 1,
    until: 90_000,
    world: world(2, 0, { faults: [{ at: 0, kind: 'stall', node: 0, on: true }], firstBroker: 0 }),
    variants: [variant('Kafka 2.7', '2.7'), variant('Kafka 4.4', '4.4')],
  }),
  preset({
    lab: 'client',
    id: 'stale-connecting-node',
    link: 'stale',
    revision: 2,
    title: 'A client needs metadata while it connects to an offline broker',
    question:
      'The client is already connecting to an offline bootstrap server. When does it ask a healthy broker for metadata?',
    picture: { measure: 'metadata', timers: ['setup', 'syn-retries'] },
    inputs: [SETUP, 'tcp_syn_retries', 'retry.backoff.ms'],
    compare: [1, 3],
    seed: 1,
    until: 150_000,
    world: world(3, 1, { kernel: kernelBefore65, workload: { kind: 'busy', node: 0 } }),
    variants: [
      variant('Kafka 2.4.0', '2.4.0'),
      variant('Kafka 2.6', '2.6'),
      variant('KIP-601 draft', 'kip-601-draft'),
      variant('Kafka 2.7', '2.7'),
    ],
  }),
  preset({
    lab: 'client',
    id: 'backoff-growth',
    link: 'backoff',
    revision: 3,
    title: 'The leader is down for a while, and the client backs off',
    question: 'The leader is down for 11 s. How long does the producer wait between connection attempts?',
    inputs: ['reconnect.backoff.ms', 'reconnect.backoff.max.ms', 'seed'],
    compare: [0, 1],
    measure: 'attempts',
    seed: 31,
    until: 22_000,
    world: world(1, 0, {
      faults: [{ at: 1000, until: 12_000, kind: 'stop', node: 0, on: true }],
      workload: { kind: 'leader', node: 0 },
      jitter: true,
    }),
    variants: [
      variant('a constant backoff', '4.4', { 'reconnect.backoff.max.ms': 50 }),
      variant('a growing backoff', '4.4'),
    ],
  }),
  preset({
    lab: 'client',
    id: 'rolling-restart',
    link: 'rolling',
    revision: 2,
    title: 'A rolling restart takes each broker down for 10 s',
    question: 'When does the producer lose the connection to its leader, and when does it reconnect?',
    expectsIdleFaults: true,
    inputs: ['reconnect.backoff.ms', 'reconnect.backoff.max.ms', 'tcp_keepalive_time'],
    compare: [0, 2],
    seed: 1,
    until: 60_000,
    world: world(3, 0, {
      faults: [...restarts('stop', true), ...restarts('black hole', false)],
      workload: { kind: 'leader', node: 0 },
    }),
    variants: [
      variant('Kafka 4.4, restarts', '4.4'),
      variant('Kafka 4.4, backoff up to 10 s', '4.4', { 'reconnect.backoff.max.ms': 10_000 }),
      { ...variant('Kafka 4.4, cut links', '4.4'), world: { faults: blackHoleOverrides } },
      {
        ...variant('Kafka 4.4, cut links, keepalive', '4.4'),
        world: { kernel: fastKeepaliveKernel, faults: blackHoleOverrides },
      },
    ],
    phrases: ['with restarts', 'with backoff up to 10 s', 'with cut links', 'with cut links and keepalive'],
  }),
]
