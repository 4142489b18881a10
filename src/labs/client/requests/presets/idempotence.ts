// Presets about the waits that idempotence adds.

import type { Preset } from '../../../../base/scenario/preset.ts'
import { variant } from '../../presets/world.ts'
import { DELIVERY, produceWorkload, produceWorld, REQUEST, requestPreset, sendAt } from './parts.ts'

const IDEMPOTENCE = 'enable.idempotence'

export const idempotencePresets: readonly Preset[] = [
  requestPreset({
    id: 'no-producer-id',
    link: 'no-id',
    title: 'A broker does not answer the request for a producer ID',
    question:
      'A broker responds to Metadata, but not to InitProducerId or Produce. When does the first record of a new producer fail?',
    inputs: [IDEMPOTENCE, DELIVERY, REQUEST],
    compare: [0, 2],
    until: 200_000,
    world: produceWorld(1, produceWorkload([sendAt()], { topicKnown: false, newProducer: true }), [
      { at: 0, kind: 'mute', node: 0, answers: 'API versions and METADATA', on: true },
    ]),
    variants: [
      variant('Kafka 3.9', '3.9'),
      variant('Kafka 3.9 without idempotence', '3.9', { [IDEMPOTENCE]: 'false' }),
      variant('Kafka 2.8', '2.8'),
    ],
    phrases: ['with Kafka 3.9', 'with Kafka 3.9 and no idempotence', 'with Kafka 2.8'],
  }),
  requestPreset({
    id: 'one-retry-in-flight',
    link: 'ordered',
    title: 'A broker restarts with several batches in flight',
    question: 'A broker restarts while four batches of a partition are in flight. How long do their retries take?',
    inputs: [IDEMPOTENCE, 'max.in.flight.requests.per.connection', 'latency'],
    compare: [0, 1],
    until: 2400,
    world: produceWorld(
      1,
      produceWorkload([{ at: 0, what: 'send', count: 4 }], { recordsPerBatch: 1 }),
      [{ at: 450, until: 550, kind: 'stop', node: 0, on: true }],
      { latency: 100 },
    ),
    variants: [variant('Kafka 2.8', '2.8'), variant('Kafka 3.9', '3.9')],
  }),
]
