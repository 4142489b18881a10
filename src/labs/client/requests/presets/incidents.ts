// Presets about common incidents, in which the error names a timeout but the cause is elsewhere.

import type { Fault } from '../../../../base/scenario/faults.ts'
import type { Preset } from '../../../../base/scenario/preset.ts'
import type { Variant } from '../../../../base/scenario/scenario.ts'
import { variant, world } from '../../presets/world.ts'
import { DELIVERY, MAX_BLOCK, produceWorkload, produceWorld, REQUEST, requestPreset, sendAt } from './parts.ts'

const IDLE = 'connections.max.idle.ms'
const API = 'default.api.timeout.ms'

const always = (kind: string): Fault[] => [{ at: 0, kind, node: 0, on: true }]
const withoutFault = (of: Variant): Variant => ({ ...of, world: { faults: [[0, false]] } })
const firstSend = produceWorkload([sendAt()], { topicKnown: false })

export const incidentPresets: readonly Preset[] = [
  requestPreset({
    id: 'wrong-advertised-address',
    link: 'advertised',
    revision: 2,
    title: 'The broker advertises a wrong address',
    question:
      'The bootstrap address works, but the advertised address refuses connections. What does the producer report?',
    inputs: ['call.1.at', DELIVERY, MAX_BLOCK],
    until: 130_000,
    world: produceWorld(1, firstSend, always('wrong address')),
    variants: [variant('a wrong address', '4.4'), withoutFault(variant('the right address', '4.4'))],
  }),
  requestPreset({
    id: 'idle-connection',
    link: 'idle',
    revision: 3,
    title: 'A load balancer drops an idle connection',
    question: 'A load balancer silently drops idle connections. How long does the slowest record take?',
    picture: { measure: 'slowest', timers: ['idle-limit', 'idle', 'request'] },
    sliders: [IDLE, 'fault.1.idleFor', REQUEST],
    inputs: ['fault.1.idleFor', IDLE, REQUEST, 'metadata.max.age.ms'],
    seed: 52,
    until: 'auto',
    // A metadata update keeps only 1 of the 3 connections in use.
    world: produceWorld(
      3,
      produceWorkload(
        [
          { at: 0, what: 'send', count: 3 },
          { at: 20_000, what: 'send', count: 3, afterIdle: true },
        ],
        { partitions: 3 },
      ),
      always('drop idle'),
    ),
    variants: [variant('the default idle timeout', '4.4'), variant('a short idle timeout', '4.4', { [IDLE]: 180_000 })],
  }),
  requestPreset({
    id: 'broker-closes-idle',
    link: 'idle-close',
    title: 'The broker closes an idle connection',
    question:
      'The client logs a disconnect. Is the next record delayed, as it is when a load balancer drops the connection?',
    inputs: ['fault.1.idleFor', 'call.2.at', IDLE],
    until: 320_000,
    world: produceWorld(1, produceWorkload([sendAt(), sendAt(240_000)]), [
      { at: 0, kind: 'close idle', node: 0, idleFor: 120_000, on: true },
      { at: 0, kind: 'drop idle', node: 0, idleFor: 120_000, on: false },
    ]),
    variants: [
      variant('a close by the broker', '4.4'),
      {
        ...variant('a drop by a load balancer', '4.4'),
        world: {
          faults: [
            [0, false],
            [1, true],
          ],
        },
      },
    ],
  }),
  requestPreset({
    id: 'broker-new-address',
    link: 'new-ip',
    title: 'A broker returns with a new IP address (KAFKA-7755)',
    question: 'The broker restarts under the same host name. Does the client find its new address?',
    inputs: ['fault.1.length', DELIVERY],
    compare: [0, 1],
    until: 160_000,
    world: produceWorld(1, produceWorkload([{ at: 0, what: 'send', count: 4, every: 10_000 }]), [
      { at: 4000, until: 24_000, kind: 'new address', node: 0, by: 'ARP', on: true },
    ]),
    variants: ['2.1.0', '2.1.1', '4.4'].map((kafka) => variant(`Kafka ${kafka}`, kafka)),
  }),
  requestPreset({
    id: 'missing-topic',
    link: 'no-topic',
    revision: 2,
    title: 'The topic does not exist',
    question: 'One thread sends three records to a topic that does not exist. How long does each send() block?',
    measure: 'blocked',
    picture: { measure: 'blocked', timers: ['max-block'] },
    inputs: [MAX_BLOCK, 'call.1.count', 'fault.1.end'],
    until: 190_000,
    world: produceWorld(
      1,
      produceWorkload([{ at: 0, what: 'send', count: 3 }], { topicKnown: false, oneThread: true }),
      always('no topic'),
    ),
    variants: [variant('the default timeout', '4.4'), variant('a short timeout', '4.4', { [MAX_BLOCK]: 5000 })],
  }),
  requestPreset({
    id: 'tls-mismatch',
    link: 'plaintext',
    title: 'Only one side uses TLS',
    question: 'The security.protocol of the client does not match the listener. What does send() report?',
    inputs: [MAX_BLOCK],
    until: 70_000,
    world: produceWorld(1, firstSend, always('tls mismatch')),
    variants: [variant('different protocols', '3.9'), withoutFault(variant('the same protocol', '3.9'))],
  }),
  requestPreset({
    id: 'fast-producer',
    link: 'too-fast',
    revision: 2,
    title: 'A producer sends records at a high rate',
    question: 'The producer sends 4 large records per second, and the broker needs 1 s per request. Do records expire?',
    inputs: ['call.1.every', 'service', 'batch.size', DELIVERY],
    until: 180_000,
    world: produceWorld(
      1,
      produceWorkload([{ at: 0, what: 'send', count: 200, every: 250 }], { recordSize: 10_000 }),
      [],
      { service: 1000 },
    ),
    variants: [variant('the default batch size', '4.4'), variant('larger batches', '4.4', { 'batch.size': 65_536 })],
  }),
  requestPreset({
    id: 'no-coordinator',
    link: 'no-coord',
    title: 'The group has no coordinator',
    question:
      'A consumer reads an assigned partition, but its group has no coordinator. How long does commitSync() block?',
    inputs: [API, 'fault.1.end'],
    until: 70_000,
    world: world(1, 0, {
      faults: always('no coordinator'),
      workload: {
        kind: 'consumer',
        known: false,
        calls: (['assign', 'seek', 'poll', 'commitSync'] as const).map((what) => ({ at: 0, what })),
      },
    }),
    variants: [
      variant('the default timeout', '3.9'),
      { ...variant('a short timeout', '3.9'), config: { consumer: { [API]: 10_000 } } },
    ],
  }),
]
