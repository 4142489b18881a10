// The texts of the timers of a producer's calls and batches.

import type { TimerHelp, TimerHelps } from '../../../../../base/core/timerHelp.ts'
import type { DescribedClient } from './describedClient.ts'

export const producerHelp = (client: DescribedClient): TimerHelps<'max-block' | 'delivery' | 'linger' | 'close'> => ({
  'max-block': client.isSince('0.9.0.0') ? maxBlock(client) : metadataTimeout,
  delivery: ['none', 'delivery timeout'].includes(client.producer.batchExpiry) ? delivery : batchExpiry(client),
  linger: linger(client),
  close,
})

const FUTURE_FAILS =
  'send() returns and does not throw. Its future and its callback get a TimeoutException. The record is never sent.'
const OLD_METADATA_LOG = 'Failed to update metadata after 60000 ms.'

const blockExamples: Pick<TimerHelp, 'tooShort' | 'tooLong'> = {
  tooShort: { lab: 'requests', preset: 'max-block', variant: 1, text: 'A record fails before the brokers are back' },
  tooLong: { lab: 'requests', preset: 'missing-topic', text: 'A missing topic blocks each send() for 60 s' },
}

const maxBlock = ({ isSince, producer }: DescribedClient): TimerHelp => ({
  starts:
    'when send() must wait for the topic’s metadata or for space in buffer.memory. The limit applies to both waits together.',
  stops: 'when the record is in a batch. send() then returns, without waiting for the broker.',
  expiry: FUTURE_FAILS,
  relation:
    producer.batchExpiry === 'delivery timeout'
      ? 'The delivery timeout starts only when send() stops blocking, so a record can take the sum of both timeouts. max.block.ms does not limit flush() or the future’s get().'
      : 'It does not limit flush() or the future’s get().',
  log: isSince('2.1.1') ? 'Topic orders not present in metadata after 60000 ms.' : OLD_METADATA_LOG,
  since: 'Kafka 0.9',
  kip: 'KIP-19',
  source: 'KafkaProducer.waitOnMetadata, BufferPool.allocate',
  ...blockExamples,
})

const metadataTimeout: TimerHelp = {
  starts: 'when send() must wait for the topic’s metadata.',
  stops: 'when the metadata arrives.',
  expiry: FUTURE_FAILS,
  relation:
    'It does not limit the wait for buffer memory. Kafka 0.9 replaces it with max.block.ms, which limits the waits for metadata and for memory.',
  log: OLD_METADATA_LOG,
  since: 'Kafka 0.8.2',
  source: 'KafkaProducer.waitOnMetadata',
  sourceIn: 'Kafka 0.8.2',
  ...blockExamples,
}

const delivery: TimerHelp = {
  starts: 'when send() creates the record’s batch. A retry does not restart it.',
  stops: 'when the batch is acknowledged, or fails with an error that is not retried.',
  expiry:
    'The future and the callback get a TimeoutException, even if a request is in flight. A record that was sent may still be written. A new idempotent producer starts to check this timeout only when it has its producer ID.',
  relation:
    'It covers all waits of a batch: for linger.ms, for a connection, for responses and between retries. It must be at least linger.ms + request.timeout.ms. If you set it lower, the producer does not start. If you do not set it, the producer raises it to that sum.',
  log: 'Expiring 1 record(s) for orders-0:120000 ms has passed since batch creation',
  since: 'Kafka 2.1',
  kip: 'KIP-91',
  source: 'ProducerBatch.hasReachedDeliveryTimeout, KafkaProducer.configureDeliveryTimeout',
  tooLong: {
    lab: 'requests',
    preset: 'retries-add-up',
    variant: 1,
    text: 'The application learns of a failure only after 120 s',
  },
}

function batchExpiry({ isSince }: DescribedClient): TimerHelp {
  // The words of the message changed several times within 0.10.
  const later = isSince('0.11.0.0')
    ? 'Expiring 1 record(s) for orders-0: 30001 ms has passed since batch creation plus linger time'
    : undefined
  return {
    starts: 'when a batch is full or has waited for linger.ms. Each retry restarts it.',
    stops: 'when the batch is sent.',
    expiry: 'The future and the callback get a TimeoutException. The batch is not retried.',
    relation:
      'It is as long as request.timeout.ms, but it runs before the request is sent. Before Kafka 2.1, which adds delivery.timeout.ms, you cannot limit the total time of a record.',
    log: isSince('0.10.0.0') ? later : 'TimeoutException: Batch Expired',
    since: 'Kafka 0.9',
    kip: 'KIP-19',
    source: 'RecordBatch.maybeExpire',
    sourceIn: 'Kafka 0.9',
  }
}

const lingerRelations: { readonly [expiry in DescribedClient['producer']['batchExpiry']]: string } = {
  none: 'It adds to the total time of a record, which you cannot limit in this release.',
  'from last attempt': 'The batch expiry counts from the end of this time.',
  'from last append': 'The batch expiry counts from the end of this time.',
  'delivery timeout': 'It counts toward the delivery timeout, but not toward the request timeout.',
}

const linger = ({ producer, isSince }: DescribedClient): TimerHelp => ({
  starts: 'when the first record creates a batch.',
  stops: `when the batch is full, memory runs out, or the application calls ${isSince('0.9.0.0') ? 'flush() or ' : ''}close().`,
  expiry: 'The batch is ready. The producer sends it as soon as the connection to its leader can take a request.',
  relation: lingerRelations[producer.batchExpiry],
  since: 'Kafka 0.8.2',
  source: 'RecordAccumulator.ready',
})

const close: TimerHelp = {
  starts: 'when the application calls close() with a timeout.',
  stops: 'when all records are acknowledged or have failed, and no request is in flight.',
  expiry: 'The producer fails all incomplete batches and closes. A record that was sent may still be written.',
  relation:
    'Without this timeout, close() waits until each record is acknowledged or has failed, which can take a whole delivery timeout.',
  default: 'no limit',
  since: 'Kafka 0.9',
  kip: 'KIP-15',
  source: 'KafkaProducer.close, RecordAccumulator.abortIncompleteBatches',
}
