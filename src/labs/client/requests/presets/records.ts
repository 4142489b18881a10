// Presets about what happens to a record when its broker does not respond, and which setting ends the wait.

import type { Fault } from '../../../../base/scenario/faults.ts'
import type { Preset } from '../../../../base/scenario/preset.ts'
import { kernelBefore65, variant, withOnlyFault } from '../../presets/world.ts'
import {
  DELIVERY,
  LINGER,
  MAX_BLOCK,
  produceWorkload,
  produceWorld,
  REQUEST,
  requestPreset,
  sendAt,
  unresponsiveBroker,
} from './parts.ts'

/** Room for 4 batches of at most 2 records each. */
const MEMORY = { 'buffer.memory': 8400, 'batch.size': 2100 }

/** Before Kafka 2.1, the default is 0. */
const ONE_RETRY = { retries: 1 }

const ignoresProduce: Fault = { at: 0, kind: 'mute', node: 0, answers: 'all but PRODUCE', on: true }

export const requestPresets: readonly Preset[] = [
  requestPreset({
    id: 'mute-broker',
    link: 'mute',
    revision: 3,
    title: 'A broker does not respond to a record',
    question:
      'The broker accepts connections but does not respond. Does the producer stop waiting with the request timeout of KIP-19?',
    picture: { measure: 'slowest', timers: ['request'] },
    inputs: [REQUEST, 'retries'],
    compare: [0, 1],
    until: 150_000,
    world: produceWorld(1, produceWorkload([sendAt()]), [ignoresProduce]),
    variants: [
      variant('Kafka 0.8.2', '0.8.2', ONE_RETRY),
      variant('Kafka 0.9', '0.9', ONE_RETRY),
      variant('KIP-19 draft', 'kip-19-draft', ONE_RETRY),
    ],
  }),
  requestPreset({
    id: 'until-tcp-gives-up',
    link: 'tcp',
    title: 'A broker goes offline before flush() and close()',
    question: 'A broker goes offline. How long do a record, flush() and close() wait for it?',
    measure: 'blocked',
    expectsFailure: true,
    picture: { measure: 'blocked', timers: ['request', 'tcp-retries'] },
    inputs: ['tcp_retries2', REQUEST],
    compare: [0, 2],
    until: 'auto',
    world: produceWorld(
      1,
      produceWorkload([sendAt(), sendAt(2000), { at: 3000, what: 'close' }, { at: 3000, what: 'flush' }]),
      [{ at: 1000, kind: 'black hole', node: 0, on: true }],
      { kernel: kernelBefore65 },
    ),
    variants: [
      variant('Kafka 0.8.2', '0.8.2'),
      // flush() was added after 0.8.2 (KIP-8), and before KIP-19 was written.
      { name: 'Kafka 0.8.2 with flush()', kafka: '0.8.2', knobs: { 'producer.boundedClose': true }, config: {} },
      variant('Kafka 0.9', '0.9'),
    ],
  }),
  requestPreset({
    id: 'unanswered-request',
    link: 'unanswered',
    title: 'A broker goes offline, and a request gets no response',
    question: 'How long does a record wait with and without the request timeout of KIP-19?',
    measure: 'slowest',
    expectsFailure: true,
    picture: { measure: 'slowest', timers: ['request', 'tcp-retries'] },
    inputs: [REQUEST, 'tcp_retries2'],
    until: 'auto',
    world: produceWorld(
      1,
      produceWorkload([sendAt(), sendAt(2000)]),
      [{ at: 1000, kind: 'black hole', node: 0, on: true }],
      { kernel: kernelBefore65 },
    ),
    variants: [variant('Kafka 0.8.2', '0.8.2'), variant('Kafka 0.9', '0.9')],
  }),
  requestPreset({
    id: 'unsent-batch',
    link: 'unsent',
    title: 'The leader is offline before a batch is sent (the KIP-19 draft)',
    question: 'The connection to the leader never opens, so a batch is never sent. Does the request timeout apply?',
    inputs: [REQUEST, LINGER],
    until: 150_000,
    world: produceWorld(1, produceWorkload([sendAt()]), [{ at: 0, kind: 'black hole', node: 0, on: true }], {
      kernel: kernelBefore65,
    }),
    variants: [variant('KIP-19 draft', 'kip-19-draft'), variant('Kafka 0.9', '0.9')],
  }),
  requestPreset({
    id: 'exact-boundary',
    link: 'boundary',
    revision: 2,
    title: 'A broker stops responding (the moment of the request timeout)',
    question:
      'The producer’s wait for the network (its poll) ends exactly when request.timeout.ms expires, which is rare on a real system. How late does the producer detect the timeout?',
    inputs: [REQUEST, 'metadata.max.age.ms', 'retries'],
    until: 70_000,
    world: produceWorld(1, produceWorkload([sendAt()]), [unresponsiveBroker], { selectOvershootMs: 0 }),
    variants: [
      variant('Kafka 3.9', '3.9', { retries: 0 }),
      variant('Kafka 3.9, extra poll', '3.9', { 'metadata.max.age.ms': 30_005, retries: 0 }),
    ],
  }),
  requestPreset({
    id: 'late-answer',
    link: 'late',
    revision: 2,
    title: 'A broker freezes with several requests in flight',
    question:
      'Three requests are in flight to a frozen broker. Only the first one times out. What happens to the other two?',
    inputs: [REQUEST, 'retries', 'max.in.flight.requests.per.connection'],
    compare: [1, 2],
    until: 50_000,
    world: produceWorld(
      2,
      produceWorkload(
        [
          { at: 0, what: 'send', partition: 0 },
          { at: 1000, what: 'send', partition: 0, count: 3, every: 12_000 },
          { at: 0, what: 'send', partition: 1, count: 40, every: 1000 },
        ],
        { partitions: 2 },
      ),
      [{ at: 900, until: 40_000, kind: 'pause', node: 0, on: true }],
    ),
    variants: [
      variant('Kafka 1.1', '1.1'),
      variant('Kafka 2.7', '2.7', { retries: 0 }),
      variant('Kafka 3.9', '3.9', { retries: 0 }),
    ],
  }),
  requestPreset({
    id: 'retries-add-up',
    link: 'retries',
    revision: 3,
    title: 'A broker never answers a record (retries)',
    question: 'The broker does not respond. When does a record fail?',
    picture: { measure: 'slowest', timers: ['request', 'delivery'] },
    sliders: [DELIVERY, REQUEST, 'retries'],
    inputs: ['retries', REQUEST, DELIVERY, 'retry.backoff.ms'],
    compare: [0, 1],
    until: 130_000,
    world: produceWorld(1, produceWorkload([sendAt()]), [ignoresProduce]),
    variants: [variant('Kafka 4.4, retries=0', '4.4', { retries: 0 }), variant('Kafka 4.4, unlimited retries', '4.4')],
  }),
  requestPreset({
    id: 'delivery-budget',
    link: 'delivery',
    revision: 2,
    title: 'A record has no response, no leader or no connection',
    question:
      'A record waits for a response, a leader or a connection. Which of these waits does delivery.timeout.ms limit?',
    inputs: [DELIVERY, REQUEST, 'retries'],
    compare: [0, 1],
    until: 130_000,
    world: produceWorld(3, produceWorkload([sendAt()]), [
      unresponsiveBroker,
      { at: 0, kind: 'no leader', node: 0, on: false },
      { at: 0, kind: 'black hole', node: 0, on: false },
    ]),
    variants: ['Kafka 3.9 with no response', 'Kafka 3.9 with no leader', 'Kafka 3.9 with no connection'].map(
      (name, fault) => withOnlyFault(variant(name, '3.9'), fault, 3),
    ),
  }),
  requestPreset({
    id: 'batch-expiry',
    link: 'linger',
    title: 'The partition of a batch has no leader',
    question: 'A partition has no leader. When does an unsent batch expire, and does linger.ms count?',
    inputs: [LINGER, REQUEST, DELIVERY],
    compare: [2, 3],
    until: 6000,
    world: produceWorld(1, produceWorkload([sendAt()]), [{ at: 0, kind: 'no leader', node: 0, on: true }]),
    variants: [
      variant('Kafka 0.9 without linger', '0.9', { [REQUEST]: 2000 }),
      variant('Kafka 0.9', '0.9', { [REQUEST]: 2000, [LINGER]: 1000 }),
      variant('Kafka 2.0', '2.0', { [REQUEST]: 2000, [LINGER]: 1000 }),
      variant('Kafka 2.1', '2.1', { [REQUEST]: 2000, [DELIVERY]: 5000, [LINGER]: 1000 }),
    ],
  }),
  requestPreset({
    id: 'dead-leader-record',
    link: 'dead',
    title: 'A producer sends a record to an offline leader',
    question: 'The leader is offline, and all settings have their defaults. How long does a record wait?',
    inputs: [DELIVERY, REQUEST, 'until'],
    compare: [0, 3],
    until: 140_000,
    world: produceWorld(3, produceWorkload([sendAt()]), [{ at: 0, kind: 'black hole', node: 0, on: true }]),
    variants: [
      variant('Kafka 0.8.2', '0.8.2'),
      variant('Kafka 2.0', '2.0'),
      variant('Kafka 2.7', '2.7'),
      variant('Kafka 3.9', '3.9'),
    ],
  }),
  requestPreset({
    id: 'refused-leader',
    link: 'refused',
    title: 'The leader refuses every connection',
    question: 'A refused connection fails within one round trip. Does the record fail as fast?',
    inputs: [DELIVERY, REQUEST, 'reconnect.backoff.ms'],
    compare: [0, 2],
    until: 6000,
    world: produceWorld(1, produceWorkload([sendAt()]), [{ at: 0, kind: 'refuse', node: 0, on: true }]),
    variants: [
      variant('Kafka 0.9', '0.9', { [REQUEST]: 5000 }),
      variant('Kafka 3.9 with constant backoff', '3.9', {
        'reconnect.backoff.ms': 50,
        [REQUEST]: 5000,
        [DELIVERY]: 5000,
      }),
      variant('Kafka 3.9', '3.9', { [REQUEST]: 5000, [DELIVERY]: 5000 }),
    ],
  }),
  requestPreset({
    id: 'leader-moves',
    link: 'moves',
    revision: 2,
    title: 'The leader changes while a record is in flight',
    question:
      'Another broker becomes the leader before a record arrives. Does the record reach the new leader, and when?',
    inputs: ['retries', 'retry.backoff.ms', 'latency'],
    compare: [0, 2],
    until: 14_000,
    world: produceWorld(
      2,
      produceWorkload([sendAt(), sendAt(10_000)]),
      [{ at: 10_020, kind: 'take over', node: 1, partition: 0, on: true }],
      { latency: 50 },
    ),
    variants: [variant('Kafka 2.0', '2.0'), variant('Kafka 2.7', '2.7'), variant('Kafka 3.9', '3.9')],
  }),
  requestPreset({
    id: 'close-in-flight',
    link: 'close',
    title: 'A broker stops responding before close()',
    question:
      'The application closes its producer while a record is in flight. The broker does not respond. When does close() return?',
    measure: 'blocked',
    inputs: [REQUEST, DELIVERY, 'retries'],
    compare: [0, 2],
    until: 60_000,
    world: produceWorld(1, produceWorkload([sendAt(), sendAt(2000), { at: 3000, what: 'close', timeout: 5000 }]), [
      { at: 1000, kind: 'mute', node: 0, on: true },
    ]),
    variants: [
      variant('Kafka 0.8.2', '0.8.2'),
      variant('Kafka 1.1', '1.1'),
      variant('Kafka 3.9', '3.9'),
      variant('Kafka 3.9, short timeouts', '3.9', { [REQUEST]: 1500, [DELIVERY]: 4000 }),
    ],
  }),
  requestPreset({
    id: 'max-block',
    link: 'block',
    revision: 2,
    title: 'All brokers are offline when send() needs metadata',
    question: 'All bootstrap servers are offline for the first 40 s. How long does send() block, and does it succeed?',
    measure: 'blocked',
    inputs: [MAX_BLOCK, 'metadata.fetch.timeout.ms', 'socket.connection.setup.timeout.ms', 'firstBroker'],
    compare: [1, 2],
    until: 70_000,
    world: produceWorld(
      3,
      produceWorkload([sendAt()], { topicKnown: false }),
      [0, 1, 2].map((node) => ({ at: 0, until: 40_000, kind: 'black hole', node, on: true })),
      { firstBroker: 0 },
    ),
    variants: [
      variant('Kafka 0.8.2, short timeout', '0.8.2', { 'metadata.fetch.timeout.ms': 10_000 }),
      variant('Kafka 3.9, short timeout', '3.9', { [MAX_BLOCK]: 10_000 }),
      variant('Kafka 3.9', '3.9'),
    ],
  }),
  requestPreset({
    id: 'network-or-timeout',
    link: 'class',
    revision: 2,
    title: 'A broker stops responding or is killed (which exception?)',
    question: 'A request gets no response, and no retry is left. Which exception does the application get?',
    inputs: [REQUEST, 'retries', DELIVERY],
    compare: [1, 2],
    until: 40_000,
    world: produceWorld(1, produceWorkload([sendAt(), sendAt(1000)]), [
      { at: 500, kind: 'mute', node: 0, on: true },
      { at: 500, until: 2000, kind: 'mute', node: 0, on: false },
      { at: 2000, until: 2500, kind: 'stop', node: 0, on: false },
    ]),
    variants: [
      variant('Kafka 2.7', '2.7', { retries: 0 }),
      variant('Kafka 3.4', '3.4', { retries: 0 }),
      variant('Kafka 3.9', '3.9', { retries: 0 }),
      {
        ...variant('Kafka 3.9, connection lost', '3.9', { retries: 0 }),
        world: { faults: [0, 1, 2].map((fault) => [fault, fault > 0] as const) },
      },
    ],
  }),
  requestPreset({
    id: 'duplicates',
    link: 'twice',
    revision: 3,
    title: 'A broker freezes while a record is in flight',
    question:
      'A broker freezes for longer than request.timeout.ms and then continues. How many times does it write the record?',
    measure: 'duplicated',
    picture: { measure: 'duplicated', timers: ['request', 'delivery'] },
    inputs: ['enable.idempotence', REQUEST, 'retries', DELIVERY],
    compare: [0, 1],
    until: 50_000,
    world: produceWorld(1, produceWorkload([sendAt(), sendAt(2000)]), [
      { at: 1000, until: 41_000, kind: 'pause', node: 0, on: true },
    ]),
    variants: [variant('idempotence off', '4.4', { 'enable.idempotence': 'false' }), variant('idempotence on', '4.4')],
  }),
  requestPreset({
    id: 'buffer-full',
    link: 'memory',
    revision: 2,
    title: 'A broker freezes while the producer keeps sending (buffer size)',
    question: 'A broker freezes while the application keeps sending. What does send() do when buffer.memory is full?',
    measure: 'blocked',
    inputs: [MAX_BLOCK, 'buffer.memory', 'batch.size', 'block.on.buffer.full'],
    compare: [0, 3],
    until: 70_000,
    world: produceWorld(
      1,
      produceWorkload([sendAt(), { at: 100, what: 'send', count: 12, every: 250 }], { recordSize: 1000 }),
      [{ at: 50, kind: 'pause', node: 0, on: true }],
    ),
    variants: [
      variant('Kafka 0.8.2', '0.8.2', MEMORY),
      variant('Kafka 0.8.2, non-blocking', '0.8.2', { ...MEMORY, 'block.on.buffer.full': 'false' }),
      variant('Kafka 2.5', '2.5', MEMORY),
      variant('Kafka 3.9', '3.9', MEMORY),
    ],
  }),
]
