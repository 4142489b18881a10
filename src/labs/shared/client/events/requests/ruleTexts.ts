// The text and source of each rule that only the requests lab has.

import type { RuleIds, RuleTexts } from '../../../../../base/core/trace/rules.ts'
import { queueRuleTexts } from '../../trace/producerQueueTexts.ts'
import type { NewProducerRuleId } from '../../trace/ruleTexts.ts'

type Ids =
  | RuleIds<typeof import('../../../../../simulation/client/trace/producerRules.ts')>
  | RuleIds<typeof import('../../../../../simulation/client/trace/callRules.ts')>

export const requestRuleTexts: RuleTexts<Exclude<Ids, NewProducerRuleId>> = {
  ...queueRuleTexts,

  // The producer.
  'wait-linger': {
    source: 'RecordAccumulator.ready',
    description: 'A batch is waiting for more records. The producer checks again when linger.ms expires.',
  },
  'wait-batch-backoff': {
    source: 'RecordAccumulator.ready',
    description: 'A batch waits for its retry backoff before it is sent again.',
  },
  'wait-delivery-timeout': {
    source: 'Sender.sendProducerData; KIP-91',
    description: 'The producer checks again at the latest when the delivery timeout of its oldest batch expires.',
  },
  'held-by-linger': {
    source: 'RecordAccumulator.ready',
    description: 'A batch that is not full waits up to linger.ms for more records.',
  },
  'held-by-backoff': {
    source: 'RecordAccumulator.ready',
    description: 'After a failed attempt, a batch waits for its retry backoff.',
  },
  'held-by-order': {
    source: 'RecordAccumulator.isMuted',
    description:
      'With max.in.flight.requests.per.connection=1, the producer sends the next batch of a partition only after the previous batch completes.',
  },
  'held-without-leader': {
    source: 'RecordAccumulator.ready',
    description: 'The partition has no known leader, so the client requests metadata.',
  },
  'held-by-connection': {
    source: 'NetworkClient.ready',
    description: 'A batch waits until the connection to its leader is ready.',
  },
  'held-by-requests': {
    source: 'InFlightRequests.canSendMore',
    description: 'The connection to the leader has the maximum number of requests in flight.',
  },
  'held-by-update': {
    source: 'NetworkClient.isReady',
    description: 'A metadata update that is due has priority over all other requests.',
  },
  'batch-opened': {
    source: 'RecordAccumulator.append',
    description: 'The producer creates a new batch for the record. linger.ms counts from this moment.',
  },
  'batch-drained': {
    source: 'RecordAccumulator.drain',
    description: 'A batch leaves the producer’s queue (the accumulator) when the connection to its leader is ready.',
  },
  'produce-sent': {
    source: 'Sender.sendProduceRequest',
    description:
      'In each pass of its loop, the producer sends at most one PRODUCE request to each broker, with one batch per partition. The client waits up to request.timeout.ms for the response.',
  },
  'batch-retried': {
    source: 'Sender.reenqueueBatch',
    description: 'After a retriable failure, the batch returns to the front of the queue of its partition.',
  },
  'batch-retried-in-order': {
    source: 'RecordAccumulator.insertInSequenceOrder; KIP-98',
    description: 'After a retriable failure, the batch returns to its queue in sequence number order.',
  },
  'batch-known-again': {
    source: 'ProducerStateManager; UnifiedLog.analyzeAndValidateProducerState; KIP-98',
    description:
      'The broker recognizes a retry of an idempotent producer by its sequence number. It reports success, and does not write the batch again.',
  },
  'held-without-producer-id': {
    source: 'Sender.runOnce',
    description:
      'Without a producer ID, the producer does not send batches, and does not check whether they have expired. So delivery.timeout.ms does not limit this wait.',
  },
  'held-by-earlier-batch': {
    source: 'RecordAccumulator.shouldStopDrainBatchesForPartition',
    description: 'An idempotent producer retries a batch only when all earlier batches of its partition are complete.',
  },
  'wait-busy': {
    source: 'Sender.sendProducerData',
    description:
      'A broker is ready, so the poll timeout is 0 ms. The producer polls in a busy loop until the sequence numbers allow it to send the batch.',
  },
  'held-by-sequence': {
    source: 'RecordAccumulator.shouldStopDrainBatchesForPartition',
    description:
      'After a sent batch fails, the producer does not send a new batch to that partition until all batches in flight are complete.',
  },
  'batch-expired': {
    source: 'ProducerBatch.hasReachedDeliveryTimeout; KIP-91',
    description:
      'A batch expires delivery.timeout.ms after its creation, whether it is queued or in flight. The future and the callback of each record get the exception.',
  },
  'batch-expired-unsent': {
    source: 'ProducerBatch.maybeExpire',
    description:
      'A batch expires when it has waited in the producer’s queue for longer than request.timeout.ms. The future and the callback of each record get the exception.',
  },
  'retries-exhausted': {
    source: 'Sender.canRetry',
    description:
      'The attempt failed, and no retry is left. The future and the callback of each record get the exception.',
  },
  'not-retriable': {
    source: 'Sender.canRetry',
    description:
      'The broker returned an error that is not retriable. The future and the callback of each record get the exception.',
  },
  'close-forced': {
    source: 'KafkaProducer.close',
    description: 'When the timeout of close() expires, the producer is closed forcefully.',
  },
  'close-done': {
    source: 'Sender.run',
    description: 'close() returns when nothing is queued or in flight, or after a forced close.',
  },
  'send-after-close': { source: 'KafkaProducer.send', description: 'A closed producer does not accept records.' },
  'partitions-after-close': {
    source: 'Metadata.awaitUpdate; KAFKA-6897',
    description: 'A closed producer does not fetch metadata, so partitionsFor() throws.',
  },
  'append-to-retried-bug': {
    source: 'KAFKA-3594',
    description:
      'The newest batch of the partition is queued for a retry and cannot take more records, so send() throws.',
  },
  'leader-unknown': {
    source: 'Sender.sendProducerData',
    description: 'The producer keeps requesting metadata while a batch has no known leader.',
  },
  'error-asks-for-update': {
    source: 'Sender.completeBatch',
    description: 'The error indicates that the metadata may be out of date, so the producer requests an update.',
  },
  'memory-blocks': {
    source: 'BufferPool.allocate; KIP-19',
    description: 'Incomplete batches hold buffer.memory. send() waits for free memory for the rest of max.block.ms.',
  },
  'memory-blocks-for-ever': {
    source: 'BufferPool.allocate, 0.8.2',
    description:
      'Incomplete batches hold buffer.memory. With block.on.buffer.full=true, send() waits for free memory without a timeout.',
  },
  'memory-timed-out': {
    source: 'BufferPool.allocate; KAFKA-3720',
    description:
      'Not enough of buffer.memory became free within max.block.ms. The future and the callback get the exception.',
  },
  'memory-exhausted': {
    source: 'BufferPool.allocate, 0.8.2',
    description: 'Not enough of buffer.memory is free. With block.on.buffer.full=false, send() throws immediately.',
  },
  'memory-closed': {
    source: 'BufferPool.close; KAFKA-9449',
    description: 'A closed producer does not give out memory for new batches.',
  },
  'memory-freed': {
    source: 'RecordAccumulator.deallocate; BufferPool.deallocate',
    description: 'A completed batch frees its memory. The send() that has waited longest gets it first.',
  },
  'batch-too-large': {
    source: 'BufferPool.allocate',
    description: 'A new batch needs batch.size bytes. That is more than buffer.memory, so send() throws.',
  },
  'record-too-large': {
    source: 'KafkaProducer.ensureValidRecordSize',
    description: 'The record is larger than buffer.memory. The future and the callback get a RecordTooLargeException.',
  },
  // Calls of consumers and admin clients.
  'api-blocks': {
    source: 'KafkaConsumer, KIP-266; KafkaAdminClient, KIP-533',
    description: 'default.api.timeout.ms limits the whole call, including all attempts.',
  },
  'api-blocks-request': {
    source: 'Fetcher.getTopicMetadata; KafkaAdminClient, before default.api.timeout.ms',
    description: 'This release has no default.api.timeout.ms, so request.timeout.ms limits the whole call.',
  },
  'api-blocks-given': {
    source: 'KafkaConsumer, KIP-266; AbstractOptions.timeoutMs',
    description: 'The timeout argument of the call overrides the setting.',
  },
  'api-timed-out': {
    source: 'KafkaConsumer, KIP-266; KafkaAdminClient, KIP-533',
    description: 'The call fails when default.api.timeout.ms expires, even if an attempt is in flight.',
  },
  'api-timed-out-request': {
    source: 'Fetcher.getTopicMetadata; KafkaAdminClient, before default.api.timeout.ms',
    description: 'In this release, the whole call fails when request.timeout.ms expires.',
  },
  'api-timed-out-given': {
    source: 'KafkaConsumer, KIP-266; AbstractOptions.timeoutMs',
    description: 'The call fails when its timeout argument expires.',
  },
  'api-retries-exhausted': {
    source: 'KafkaAdminClient.Call.fail',
    description: 'The attempt failed, and no retry is left.',
  },
  'api-returns': {
    source: 'KafkaConsumer; KafkaAdminClient',
    description: 'The call returns when the response arrives.',
  },
  'attempt-begins': {
    source: 'NetworkClient.leastLoadedNode',
    description:
      'Any broker can handle the call. The client prefers a broker with a ready and idle connection, then one to which it is connecting, and then one without a connection (leastLoadedNode).',
  },
  'attempt-answered': { source: 'KafkaAdminClient.handleResponses; RequestFuture', description: 'A broker responded.' },
  'attempt-failed': {
    source: 'TopicMetadataFetcher.getTopicMetadata; KafkaAdminClient.Call.fail',
    description: 'The request or its connection failed. The client can retry after retry.backoff.ms.',
  },
  'attempt-unsent': {
    source: 'ConsumerNetworkClient.failExpiredRequests; 0.9: failUnsentRequests',
    description: 'The request was never sent, because the connection to its broker was not ready in time.',
  },
  'attempt-overtaken': {
    source: 'KafkaAdminClient.unassignUnsentCalls',
    description:
      'If a call is not sent yet, the client chooses its broker again when the connection is lost or new metadata arrives. This does not count as a retry.',
  },
  'node-never-ready': {
    source: 'KafkaAdminClient.sendEligibleCalls (KAFKA-12432)',
    description:
      'The connection was not ready within request.timeout.ms. The admin client closes it, and chooses a broker again for the calls that waited for it.',
  },
  'api-blocks-for-ever': {
    source: 'KafkaConsumer before KIP-266',
    description: 'Before Kafka 2.0, position(), committed() and commitSync() block without a limit.',
  },
  'poll-empty': {
    source: 'KafkaConsumer.poll',
    description: 'poll() returns no records when its timeout expires. It does not throw for a retriable error.',
  },
  'not-assigned': {
    source: 'KafkaConsumer.position; SubscriptionState',
    description: 'A consumer that subscribes has no partition until poll() has joined the group.',
  },
  'attempt-directed': {
    source: 'Fetcher; ConsumerCoordinator',
    description: 'Only the leader of the partition or the coordinator of the group can handle this request.',
  },
  'wait-api': {
    source: 'ConsumerNetworkClient.poll; KafkaAdminClient',
    description: 'The client polls again when its next call times out.',
  },
  'wait-heartbeat': {
    source: 'ConsumerNetworkClient.poll',
    description: 'A network poll of a consumer lasts at most heartbeat.interval.ms, and never more than 5 s.',
  },
  'wait-attempt': {
    source: 'ConsumerNetworkClient.poll; KafkaAdminClient.processRequests',
    description: 'While a call waits to be sent, the client polls the network every retry.backoff.ms.',
  },
}
