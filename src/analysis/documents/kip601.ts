// The claims of KIP-601, as its first draft states them.

import { arrayOf } from '../../base/core/arrays.ts'
import { DRAFT_KEY } from '../../base/kafka/settings/settings.ts'
import type { ClaimFinding, KafkaDocument } from './document.ts'

const SETUP = 'socket.connection.setup.timeout.ms'

/** The kernel ends the first attempt in 2 variants of `old-kernel-new-kernel`: Linux 3.7 to 6.4, and 6.5 or later. */
const kernelTimeouts = { old: 'v2, KERNEL_TIMEOUT', new: 'v3, KERNEL_TIMEOUT' }

/** With more retries, the wait between 2 SYNs reaches the kernel's limit of 120 s. */
const DOUBLED_RETRIES = 6

const formulaHoldsWith = (retries: number): ClaimFinding => ({
  verdict: 'holds only if',
  conclusion: 'This holds only if the kernel doubles its wait after each retry.',
  when: [
    `v2.tcp_syn_retries = ${retries}`,
    `v3.tcp_syn_retries = ${retries}`,
    `v2.attempt = ${(2 << retries) - 1} s`,
    'new > old',
  ],
  moments: kernelTimeouts,
  text: `Linux 3.7 to 6.4 doubles the wait for up to ${DOUBLED_RETRIES} retries, so an attempt takes {v2.attempt} here. Since Linux 6.5, the first waits do not double, and an attempt takes {v3.attempt}.`,
})

/** The events of Kafka 2.6 in `stale-connecting-node`. */
const staleAttempt = { timeout: 'v2, KERNEL_TIMEOUT', next: 'v2, CONNECT, #2' }

/** In `setup-or-request-timeout`, only the second variant gives a connection attempt as long as a request. */
const reusesRequestTimeout = [`v1.${DRAFT_KEY} < v1.request.timeout.ms`, `v2.${DRAFT_KEY} = v2.request.timeout.ms`]
const METADATA_WAITS = `With a setup timeout of {v1.${DRAFT_KEY}}, metadata arrives after {v1.metadata}. If the setup timeout is as long as the request timeout ({v2.${DRAFT_KEY}}), metadata arrives after {v2.metadata}.`

export const kip601: KafkaDocument = {
  number: 'KIP-601',
  title: 'Configurable socket connection timeout in NetworkClient',
  proposed:
    'The client should give up on a connection attempt after 10 s, instead of waiting for the kernel, and then try another broker.',
  shipped:
    'Kafka 2.7 added socket.connection.setup.timeout.ms, with a default of 10 s. The timeout doubles after each failure with the same broker, up to socket.connection.setup.timeout.max.ms.',
  lab: 'client',
  example: 'offline-servers',
  lesson: 'connecting',
  tradeOff: {
    question: 'Is 10 s the right default?',
    sides: { timeout: 'socket.connection.setup.timeout.ms', limit: 30_000, proposed: 10_000 },
  },
  reading:
    '“The proposal” means the first draft of the KIP, which was never released. The problems that the KIP describes are those of Kafka 2.6. The final version of the KIP shipped in Kafka 2.7.',
  claims: [
    {
      title: 'The kernel gives up after 127 s',
      text: 'The kernel gives up on a connection attempt after 2^(tcp_syn_retries+1) − 1 seconds, which is 127 s by default.',
      preset: 'old-kernel-new-kernel',
      inputs: ['tcp_syn_retries'],
      picture: { compared: [1, 2], measure: 'metadata', timers: ['syn-retries'], moment: 'v2, KERNEL_TIMEOUT' },
      findings: [
        ...arrayOf(DOUBLED_RETRIES, (n) => formulaHoldsWith(n + 1)),
        {
          verdict: 'does not hold',
          when: [`v2.tcp_syn_retries > ${DOUBLED_RETRIES}`, 'v2.metadata > 127 s'],
          text: `The formula holds for up to ${DOUBLED_RETRIES} retries, because the kernel waits at most 120 s between two SYNs. With {v2.tcp_syn_retries} retries, an attempt is shorter than the formula says.`,
        },
      ],
    },
    {
      title: 'Each offline broker costs 127 s',
      text: 'Each offline bootstrap server can delay the client by 127 s.',
      preset: 'claim-127-times-m',
      inputs: ['offlineServers', 'tcp_syn_retries'],
      picture: {
        compared: [0, 2],
        measure: 'metadata',
        timers: ['setup', 'syn-retries'],
        moment: 'v1, update-arrived',
      },
      findings: [
        {
          verdict: 'holds',
          when: ['v1.attempts = v1.offlineServers', 'v1.metadata ~ v1.offlineServers × 127 s'],
          text: 'Kafka 2.6 waits {v1.offlineServers} × {v1.attempt} = {v1.offlineServers × v1.attempt} if it tries each offline broker once. It picks brokers at random, so the wait can also be shorter or longer.',
        },
        {
          verdict: 'does not hold',
          when: ['v1.attempts = v1.offlineServers', 'v1.metadata < v1.offlineServers × 127 s'],
          moments: { arrival: 'v1, update-arrived' },
          text: 'Kafka 2.6 tries each offline broker, but has its metadata after {arrival}.',
        },
      ],
    },
    {
      title: 'The client picks the last broker in its list',
      text: 'If several brokers are equally good candidates, the client picks the one that comes last in its list.',
      preset: 'two-dead-of-three',
      inputs: ['nodes'],
      picture: {
        compared: [0, 1],
        measure: 'metadata',
        timers: ['setup', 'syn-retries'],
        moment: 'v1, CONNECT, #2',
        showsNodeChoices: true,
      },
      findings: [
        {
          verdict: 'does not hold',
          when: ['v1.attempts > 1', 'arrival > 0'],
          moments: { arrival: 'v1, update-arrived' },
          text: 'Kafka 2.6 starts each search at a random place in the list. Here it picks an offline broker {v1.attempts} times, and then a healthy broker from the same list. This run uses Linux 6.5 or later.',
        },
      ],
    },
    {
      title: 'The client keeps picking the broker that it is connecting to',
      text: 'While the client is still connecting to a broker, it picks that broker again and again.',
      preset: 'stale-connecting-node',
      inputs: ['tcp_syn_retries'],
      picture: {
        compared: [1, 3],
        measure: 'metadata',
        timers: ['setup', 'syn-retries'],
        moment: 'v2, KERNEL_TIMEOUT',
      },
      findings: [
        {
          verdict: 'holds',
          when: ['next > timeout', 'v2.metadata > timeout'],
          moments: staleAttempt,
          text: 'Kafka 2.6 needs metadata, but does not try another broker until the kernel gives up on the first attempt, after {timeout}.',
        },
        {
          verdict: 'does not hold',
          when: ['next < timeout'],
          moments: staleAttempt,
          text: 'Kafka 2.6 tries another broker after {next}, while the first attempt is in progress.',
        },
      ],
      shipped: {
        text: 'Kafka 2.7 still prefers a broker that it is connecting to, but only until the setup timeout expires.',
        source: 'NetworkClient.leastLoadedNode',
      },
    },
    {
      title: 'A setup timeout prevents the long waits',
      text: 'The client avoids the long waits if it has a setup timeout of 10 s, and picks the broker with the fewest failed attempts.',
      preset: 'claim-127-times-m',
      inputs: [DRAFT_KEY, 'offlineServers'],
      picture: {
        compared: [0, 1],
        measure: 'metadata',
        timers: ['setup', 'syn-retries'],
        moment: 'v2, update-arrived',
      },
      findings: [
        {
          verdict: 'shipped differently',
          when: [
            'timeout > 0',
            'choice > 0',
            'v2.attempt ~ v2.connections.setup.timeout.ms',
            'v2.attempts < v2.offlineServers + 1',
            'v2.metadata < v1.metadata',
          ],
          moments: { timeout: 'v2, setup-timed-out-lazily', choice: 'v2, chosen-fewest-failures, after timeout' },
          text: 'The proposed client gives up on each offline broker after {v2.attempt}, and has its metadata after {v2.metadata} instead of {v1.metadata}.',
        },
        {
          verdict: 'does not hold',
          when: ['v1.attempts > 0', 'v2.metadata ~ v1.metadata'],
          text: 'The proposal waits {v2.metadata} for its metadata, and Kafka 2.6 waits {v1.metadata}.',
        },
      ],
      shipped: {
        text: 'Kafka 2.7 calls the setting socket.connection.setup.timeout.ms. It picks the broker that it has not tried for the longest time.',
        source: 'CommonClientConfigs; NetworkClient.leastLoadedNode',
      },
    },
    {
      title: 'The client checks the timeout only when it picks a broker',
      text: 'The client checks the setup timeout only when it picks one of several brokers. Code that needs one specific broker has to limit the wait by itself.',
      preset: 'dead-leader',
      inputs: [SETUP],
      picture: { compared: [1, 2], measure: 'leader', timers: ['setup'], moment: 'v3, setup-timed-out' },
      findings: [
        {
          verdict: 'shipped differently',
          when: ['kernel > v2.connections.setup.timeout.ms', 'v2.leader ~ kernel', 'shipped < kernel'],
          moments: { kernel: 'v2, KERNEL_TIMEOUT', shipped: 'v3, setup-timed-out' },
          text: 'This producer needs one specific broker, the leader of its partition. So the proposed client never checks the timeout, and waits {v2.leader}. Kafka 2.7 gives up sooner, because of its setup timeout.',
        },
      ],
      shipped: {
        text: 'Kafka 2.7 checks the timeout of each connection in every poll.',
        source: 'NetworkClient.handleTimedOutConnections',
      },
    },
    {
      isOurs: true,
      title: 'A producer still waits for its leader',
      text: 'The proposal does not help a producer that connects to its leader.',
      preset: 'dead-leader',
      inputs: ['tcp_syn_retries', SETUP],
      picture: { compared: [1, 2], measure: 'leader', timers: ['setup', 'syn-retries'], moment: 'v2, KERNEL_TIMEOUT' },
      findings: [
        {
          verdict: 'holds',
          when: ['kernel > v2.connections.setup.timeout.ms', 'v2.leader ~ kernel'],
          moments: { kernel: 'v2, KERNEL_TIMEOUT' },
          text: 'The KIP leaves this case out. A producer with fresh metadata does not have to pick a broker, so it never checks the timeout. It waits {v2.leader} for its leader, until the kernel (Linux 6.5 or later) stops retrying.',
        },
        {
          verdict: 'does not hold',
          when: ['timeout ~ v2.connections.setup.timeout.ms'],
          moments: { timeout: 'v2, setup-timed-out-lazily' },
          text: 'The proposed client gives up on the connection to the leader after {timeout}.',
        },
      ],
    },
    {
      isOurs: true,
      title: 'A very slow connection never opens',
      text: 'If the setup timeout never grows, a very slow connection never opens.',
      preset: 'draft-against-shipped',
      inputs: [DRAFT_KEY, 'fault.1.slower'],
      picture: { compared: [0, 1], measure: 'metadata', timers: ['setup'], moment: 'v1, setup-timed-out-lazily, #2' },
      findings: [
        {
          verdict: 'holds',
          when: ['again > 0', 'v1.attempt ~ v1.connections.setup.timeout.ms', 'v1.metadata > arrival'],
          moments: { again: 'v1, setup-timed-out-lazily, #2', arrival: 'v2, update-arrived' },
          text: 'A connection must open within {v1.connections.setup.timeout.ms}. Here the link adds {v1.fault.1.slower} each way, so the proposed client gives up on every attempt. Kafka 2.7 has its metadata after {arrival}.',
        },
        {
          verdict: 'does not hold',
          when: ['v1.attempts = 0', 'arrival > 0'],
          moments: { arrival: 'v1, update-arrived' },
          text: 'The first attempt succeeds, and the proposal has its metadata after {arrival}.',
        },
      ],
      shipped: {
        text: 'Kafka 2.7 doubles the timeout after each failure, up to socket.connection.setup.timeout.max.ms.',
        source: 'ClusterConnectionStates.updateConnectionSetupTimeout',
      },
    },
    {
      title: 'The request timeout cannot replace the setup timeout',
      text: 'request.timeout.ms cannot serve as the setup timeout. It is meant for requests, and a client should give up on a connection attempt sooner.',
      preset: 'setup-or-request-timeout',
      inputs: [DRAFT_KEY, 'offlineServers'],
      picture: {
        compared: [0, 1],
        measure: 'metadata',
        timers: ['max-block', 'setup'],
        moment: 'v2, setup-timed-out-lazily',
      },
      findings: [
        {
          verdict: 'holds',
          when: [...reusesRequestTimeout, 'v1.metadata < v2.metadata', 'v1.blocked < v1.max.block.ms', 'expiry > 0'],
          moments: { expiry: 'v2, send-timed-out' },
          text: `${METADATA_WAITS} By then max.block.ms has expired, and the future of the record has failed.`,
        },
        { verdict: 'holds', when: [...reusesRequestTimeout, 'v1.metadata < v2.metadata'], text: METADATA_WAITS },
      ],
      shipped: {
        text: 'Kafka 2.7 has a separate setup timeout. It starts at 10 s, and the producer’s request timeout is 30 s.',
        source: 'CommonClientConfigs; ProducerConfig',
      },
    },
  ],
}
