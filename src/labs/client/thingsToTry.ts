// The things to try of the presets about connections.

import { all, changeFault, release, seed, set, type ThingsToTry, untilKnown } from '../../analysis/learn/thingToTry.ts'
import { addFault } from '../../base/scenario/edit/edit.ts'
import { SETUP } from './presets/world.ts'

export const thingsToTry: ThingsToTry = {
  'two-dead-of-three': [
    {
      action: 'Set the setup timeout to 3 s',
      apply: set(SETUP, 3000),
      outcome:
        'Kafka 4.4 has metadata after {v2.metadata}. Kafka 2.6 does not have this setting and needs {v1.metadata}.',
      expected: ['v2.metadata < 4 s', 'v1.metadata ~ 262 s'],
    },
    {
      action: 'Set tcp_syn_retries=5',
      apply: set('tcp_syn_retries', 5),
      outcome:
        'Kafka 2.6 now waits {v1.metadata}. Kafka 4.4 still waits {v2.metadata}, because its setup timeout expires before the kernel gives up.',
      expected: ['v1.metadata ~ 134 s', 'v2.metadata ~ 10 s'],
    },
  ],
  'offline-servers': [
    {
      action: 'Take 7 of 8 brokers offline',
      apply: set('offlineServers', 7),
      outcome: 'Kafka 4.4 waits {v2.metadata}, which is longer than max.block.ms.',
      expected: ['v2.metadata > v2.max.block.ms'],
    },
  ],
  'refused-or-silent': [
    {
      action: 'Lower the setup timeout to 2 s',
      apply: set('socket.connection.setup.timeout.ms', 2000),
      outcome: 'If the broker is offline, the client now waits only {v2.metadata}.',
      expected: ['v2.metadata < 3 s'],
    },
  ],
  'claim-127-times-m': [
    {
      action: 'Let the client pick brokers at random',
      apply: all(set('inOrder', 'no'), set('firstBroker', '1'), seed(3)),
      outcome:
        'Kafka 2.6 picks a broker that has already failed. It waits {v1.metadata}, after {v1.attempts} failed attempts.',
      expected: ['v1.attempts > 2'],
    },
    {
      action: 'Take 7 of 8 brokers offline',
      apply: set('offlineServers', 7),
      outcome:
        'Even the KIP-601 draft now waits {v2.metadata}, which is longer than max.block.ms. Kafka 2.6 waits {v1.metadata}.',
      expected: ['v2.metadata > v2.max.block.ms', 'v1.metadata ~ 7 × 127 s'],
    },
  ],
  'all-dead': [
    {
      action: 'Let broker 2 recover at 60 s',
      apply: set('fault.2.end', 60_000),
      outcome: 'Kafka 2.7 has metadata after {v2.metadata}. Kafka 2.6 needs {v1.metadata}.',
      expected: ['v2.metadata < v1.metadata'],
    },
  ],
  'dead-leader': [
    {
      action: 'Set request.timeout.ms=5000',
      apply: set('request.timeout.ms', 5000),
      outcome: 'Kafka 2.7 now checks its timeouts more often, so it notices the setup timeout after {v3.leader}.',
      expected: ['v3.leader ~ v4.leader'],
    },
  ],
  tick: [
    {
      action: 'Raise the longer backoff to 7 s',
      apply: set('reconnect.backoff.ms', 7000, [2]),
      outcome: 'The client checks its timeouts less often, so it notices the setup timeout only after {closed}.',
      moments: { closed: 'v2, CLOSE' },
      expected: ['closed ~ 14 s'],
    },
  ],
  'refused-unreachable-black-hole': [
    {
      action: 'Set the setup timeout to 5 s',
      apply: set(SETUP, 5000),
      outcome: 'Only the wait for the offline broker (dropped packets) changes. It falls to {v4.metadata}.',
      expected: ['v4.metadata < 6 s', 'v1.metadata < 1 s', 'v2.metadata < 1 s', 'v3.metadata ~ 3.1 s'],
    },
  ],
  'old-kernel-new-kernel': [
    {
      action: 'Set tcp_syn_retries=3',
      apply: set('tcp_syn_retries', 3),
      outcome:
        'The kernels still differ: {v1.metadata} before Linux 3.1, {v2.metadata} from 3.7, and {v3.metadata} from 6.5.',
      expected: ['v1.metadata > v3.metadata', 'v3.metadata > v2.metadata'],
    },
  ],
  'syn-retries': [
    {
      action: 'Use Linux 6.5',
      apply: set('kernel', '6.5'),
      outcome:
        'Linux 6.5 sends extra SYN packets before it starts to double the interval. With 3 retries, the wait grows to {v3.metadata}.',
      expected: ['v3.metadata ~ 19 s'],
    },
  ],
  'client-limit-kernel-limit': [
    {
      action: 'Set the setup timeout to 7 s',
      apply: set(SETUP, 7000, [2]),
      outcome:
        'With 2 SYN retries, the kernel’s limit equals the setup timeout. The kernel gives up first, at {ended}.',
      moments: { ended: 'v2, KERNEL_TIMEOUT' },
      expected: ['ended = 7 s'],
    },
  ],
  'three-addresses': [
    {
      action: 'Set client.dns.lookup=use_all_dns_ips',
      apply: set('client.dns.lookup', 'use_all_dns_ips', [1]),
      outcome: 'Kafka 2.4.0 now tries the second address, and has metadata after {v1.metadata}.',
      expected: ['v1.metadata ~ v2.metadata'],
    },
  ],
  'tls-stall': [
    {
      action: 'Change Kafka 2.7 to 3.1',
      apply: release('3.1', 1),
      outcome: 'The setup timeout now covers the handshake. Metadata arrives after {v1.metadata}.',
      expected: ['v1.metadata ~ v2.metadata'],
    },
  ],
  'stale-connecting-node': [
    {
      action: 'Set tcp_syn_retries=2',
      apply: set('tcp_syn_retries', 2),
      outcome:
        'In every variant, the kernel now gives up on the first attempt. Kafka 2.6 has metadata after {v2.metadata}.',
      expected: ['v1.metadata < 10 s', 'v2.metadata < 10 s', 'v3.metadata < 10 s', 'v4.metadata < 10 s'],
    },
  ],
  'backoff-growth': [
    {
      action: 'Let the backoff grow to 10 s',
      apply: all(set('reconnect.backoff.max.ms', 10_000, [2]), untilKnown),
      outcome: 'Only {v2.attempts} attempts fail, but the producer reconnects later, at {v2.leader}.',
      expected: ['v2.attempts < 26', 'v2.leader > v1.leader'],
    },
  ],
  'rolling-restart': [
    {
      action: 'Take broker 1 offline from 15 s to 25 s',
      apply: (scenario) => addFault(scenario, { at: 15_000, until: 25_000, kind: 'black hole', node: 0, on: true }),
      outcome: 'The client reconnects at {v1.leader}, when the kernel next repeats its SYN packet.',
      expected: ['v1.leader > 25 s'],
    },
    {
      action: 'Start keepalive probes after 2 hours',
      apply: set('tcp_keepalive_time', 7_200_000),
      outcome: 'With this Linux default, the idle client never notices the cut link.',
      expected: ['v4.leader = v3.leader', 'v4.attempts = 0'],
    },
  ],
  'draft-against-shipped': [
    {
      action: 'Give the draft a timeout of 13 s',
      apply: set('connections.setup.timeout.ms', 13_000),
      outcome: 'The draft’s first attempt now succeeds, and metadata arrives after {v1.metadata}.',
      expected: ['v1.attempts = 0', 'v1.metadata < v2.metadata'],
    },
  ],
  'setup-or-request-timeout': [
    {
      action: 'Take only one broker offline',
      apply: set('offlineServers', 1),
      outcome: 'With the longer timeout, the client has metadata after {v2.metadata}, which is within max.block.ms.',
      expected: ['v2.metadata < v2.max.block.ms', 'v1.metadata < v2.metadata'],
    },
  ],
  starved: [
    {
      action: 'Let the broker refuse connections',
      apply: all(changeFault(1, { kind: 'refuse' }), untilKnown),
      outcome: 'Kafka 0.8.2 keeps trying the same closed port. Kafka 2.7 has metadata after {v3.metadata}.',
      expected: ['v1.attempts > 100', 'v1.metadata > 60 s', 'v3.metadata < 1 s'],
    },
  ],
  'fan-out': [
    {
      action: 'Take broker 5 offline too',
      apply: all((scenario) => addFault(scenario, { at: 0, kind: 'black hole', node: 4, on: true }), untilKnown),
      outcome:
        'Kafka 0.9 tries all brokers in parallel, so it has {v1.attempts} failed attempts. Kafka 2.6 has only {v2.attempts}.',
      expected: ['v1.attempts > v2.attempts'],
    },
  ],
  rebootstrap: [
    {
      action: 'Reset reconnect.backoff.max.ms',
      apply: all(set('reconnect.backoff.max.ms', 1000, [2]), untilKnown),
      outcome:
        'With this short backoff, the client always has an old broker left to try. So Kafka 3.9 does not return to its bootstrap servers.',
      expected: ['v2.metadata > 309 s'],
    },
  ],
  'sweep-setup-timeout': [
    {
      action: 'Slow the link by 3 s',
      apply: set('fault.2.slower', 3000),
      outcome:
        'A slow connection now needs a longer setup timeout. The sweep shows whether any value still meets both requirements.',
      expected: ['v1.fault.2.slower = 3 s'],
    },
  ],
  unreachable: [
    {
      action: 'Set the setup timeout to 3 s',
      apply: set(SETUP, 3000),
      outcome: 'The client tries the next broker sooner, and has metadata after {v1.metadata}.',
      expected: ['v1.metadata < 4 s'],
    },
  ],
}
