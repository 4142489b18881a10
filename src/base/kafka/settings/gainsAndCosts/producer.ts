// What the settings of the producer gain and cost.

import { ACK_TIMEOUT_KEY, QUEUE_RECORDS_KEY } from '../librdkafkaKeys.ts'
import type { GainsAndCosts, GainsAndCostsById } from './types.ts'

const CAN_BE_LOST = 'A record that the producer reports as sent can be lost when its leader fails.'
const OUTLASTS_OUTAGE = 'Records can outlast a longer outage before they fail.'
const HOLDS_MORE = 'The producer can hold more records during an outage.'
const MORE_THROUGHPUT = 'A busy producer sends larger batches, which raises its throughput.'
const LESS_THROUGHPUT = 'A busy producer needs more requests, which lowers its throughput.'
const QUEUE_FILLS = 'During an outage, the queue is full sooner, and new records then fail.'

/** Only Kafka 0.8 accepts a number of replicas above 1. */
const severalAcks = {
  gain: 'A write waits for a fixed number of replicas, and not for the slowest one.',
  cost: 'An acknowledged record can be lost if a replica that lacks it becomes the leader.',
}

const acks: GainsAndCosts = {
  unsimulatedIn: ['requests'],
  moves: {
    0: { gain: 'The producer does not wait for any response.', cost: CAN_BE_LOST },
    1: { gain: 'A write does not wait for the followers.', cost: CAN_BE_LOST },
    2: severalAcks,
    3: severalAcks,
    all: {
      gain: 'An acknowledged record survives as long as one in-sync replica does.',
      cost: 'Each write waits for the followers.',
    },
  },
}

export const producerGainsAndCosts: GainsAndCostsById = {
  acks: acks,
  'request.required.acks': acks,
  'enable.idempotence': {
    moves: {
      true: {
        gain: 'Retries do not duplicate or reorder records.',
        cost: 'A new producer must get a producer ID before it can send its first record.',
      },
      false: {
        gain: 'The producer can use any acks, and does not wait for a producer ID.',
        cost: 'Retries can duplicate and reorder records.',
      },
    },
  },
  'delivery.timeout.ms': {
    moves: {
      higher: { gain: OUTLASTS_OUTAGE, cost: 'Waiting records take up buffer.memory for longer.' },
      lower: {
        gain: 'The application learns sooner that a record was not delivered.',
        cost: 'Records fail if an outage lasts longer than the new timeout.',
      },
    },
    inLibrdkafka: {
      unlimitedUpTo: 0,
      moves: {
        higher: { gain: OUTLASTS_OUTAGE, cost: 'Waiting records take up the queue for longer.' },
      },
    },
  },
  [ACK_TIMEOUT_KEY]: {
    moves: {
      higher: {
        gain: 'Slow followers have more time to copy a batch before its request fails.',
        cost: 'The producer learns later that the followers have not copied a batch.',
      },
      lower: {
        gain: 'The producer learns sooner that the followers have not copied a batch.',
        cost: 'If a request takes longer than the new timeout, the client sends it again.',
      },
    },
  },
  'max.in.flight.requests.per.connection': {
    moves: {
      higher: {
        gain: 'The producer can send more batches in each round trip.',
        cost: 'More requests fail together when a connection breaks.',
      },
      lower: {
        gain: 'Fewer requests fail together when a connection breaks.',
        cost: 'The producer can send fewer batches in each round trip, so records can queue up.',
      },
    },
  },
  'linger.ms': {
    moves: {
      higher: {
        gain: 'Larger batches compress better, and put less load on the brokers.',
        cost: 'A record waits longer for its batch to be sent.',
        unsimulated: 'gain',
      },
      lower: {
        gain: 'A record waits less for its batch to be sent.',
        cost: 'Smaller batches compress worse, and put more load on the brokers.',
        unsimulated: 'cost',
      },
    },
  },
  'batch.size': {
    moves: {
      higher: {
        gain: MORE_THROUGHPUT,
        cost: 'Each batch takes more of buffer.memory, even if it is almost empty.',
        unsimulated: 'gain',
      },
      lower: { gain: 'Each batch takes less of buffer.memory.', cost: LESS_THROUGHPUT, unsimulated: 'cost' },
    },
    inLibrdkafka: {
      moves: {
        higher: {
          gain: MORE_THROUGHPUT,
          cost: 'A batch can exceed the size that the broker accepts.',
          unsimulated: 'both',
        },
        lower: {
          gain: 'Each request is smaller, so a retry sends less data again.',
          cost: LESS_THROUGHPUT,
          unsimulated: 'both',
        },
      },
    },
  },
  'buffer.memory': {
    moves: {
      higher: {
        gain: HOLDS_MORE,
        cost: 'The producer needs enough heap for the larger buffer.',
        unsimulated: 'cost',
      },
      lower: {
        gain: 'The producer needs less heap.',
        cost: 'During an outage, the buffer is full sooner, and send() then blocks or fails.',
        unsimulated: 'gain',
      },
    },
    inLibrdkafka: {
      moves: {
        higher: {
          gain: HOLDS_MORE,
          cost: 'The producer needs enough memory for the larger buffer.',
          unsimulated: 'cost',
        },
        lower: { gain: 'The producer needs less memory.', cost: QUEUE_FILLS, unsimulated: 'gain' },
      },
    },
  },
  [QUEUE_RECORDS_KEY]: {
    unlimitedUpTo: 0,
    moves: {
      higher: {
        gain: HOLDS_MORE,
        cost: 'The producer needs more memory for the queued records, up to queue.buffering.max.kbytes.',
        unsimulated: 'cost',
      },
      lower: { gain: 'The producer needs less memory.', cost: QUEUE_FILLS, unsimulated: 'gain' },
    },
  },
  'block.on.buffer.full': {
    moves: {
      true: { gain: 'Records do not fail because the buffer is full.', cost: 'send() can block without a time limit.' },
      false: {
        gain: 'send() does not block forever when the buffer is full.',
        cost: 'Records fail when the buffer stays full.',
      },
    },
  },
  'partitioner.availability.timeout.ms': {
    unlimitedUpTo: 0,
    moves: {
      higher: {
        gain: 'Records stay evenly spread while a leader is only briefly slow.',
        cost: 'Records without a key keep going to an unavailable leader for longer.',
      },
      lower: {
        gain: 'Records without a key avoid an unavailable leader sooner.',
        cost: 'A briefly slow leader gets fewer records, so the other brokers get more load.',
        unsimulated: 'cost',
      },
    },
  },
}
