// The text and source of each rule that only the requests lab has.

import type { RuleIds, RuleTexts } from '../../../../core/trace/rules.ts'

type Ids = RuleIds<typeof import('../../trace/producerRules.ts')> | RuleIds<typeof import('../../trace/callRules.ts')>

export const requestRuleTexts: RuleTexts<Ids> = {
  // The producer.
  'wait-linger': {
    source: 'RecordAccumulator.ready',
    says: 'A batch may still take records: it lingers, and the Sender looks again when its time is over.',
  },
  'wait-batch-backoff': {
    source: 'RecordAccumulator.ready',
    says: 'A batch that is to be sent again waits for its retry backoff.',
  },
  'wait-delivery-timeout': {
    source: 'Sender.sendProducerData; KIP-91',
    says: 'The Sender sleeps no longer than to the delivery timeout of its oldest batch.',
  },
  'held-by-linger': {
    source: 'RecordAccumulator.ready',
    says: 'The batch is not full: it waits up to linger.ms for more records.',
  },
  'held-by-backoff': {
    source: 'RecordAccumulator.ready',
    says: 'The batch came back from a failed attempt: it waits for its retry backoff.',
  },
  'held-by-order': {
    source: 'RecordAccumulator.isMuted',
    says: 'With one request in flight a connection, a partition waits until its batch in flight is answered.',
  },
  'held-without-leader': {
    source: 'RecordAccumulator.ready',
    says: 'The client knows of no leader for the partition: it asks for metadata.',
  },
  'held-by-connection': {
    source: 'NetworkClient.ready',
    says: 'The connection to the leader is not ready: the batch waits for it.',
  },
  'held-by-requests': {
    source: 'InFlightRequests.canSendMore',
    says: 'The connection to the leader carries as many requests as it may.',
  },
  'held-by-update': {
    source: 'NetworkClient.isReady',
    says: 'A metadata update is due: it goes first, and every other request waits for it.',
  },
  'batch-opened': { source: 'RecordAccumulator.append', says: 'A record opens a new batch: it lingers from now on.' },
  'batch-drained': {
    source: 'RecordAccumulator.drain',
    says: 'The leader is ready: the batch leaves the accumulator.',
  },
  'produce-sent': {
    source: 'Sender.sendProduceRequest',
    says: 'One PRODUCE a node and iteration, with a batch of each partition it leads. It may stay unanswered for request.timeout.ms.',
  },
  'batch-retried': {
    source: 'Sender.reenqueueBatch',
    says: 'The attempt failed and may be repeated: the batch goes back to the front of its partition.',
  },
  'batch-retried-in-order': {
    source: 'RecordAccumulator.insertInSequenceOrder; KIP-98',
    says: 'The attempt failed and may be repeated: the batch goes back before all with a later sequence number.',
  },
  'batch-known-again': {
    source: 'ProducerStateManager; UnifiedLog.analyzeAndValidateProducerState; KIP-98',
    says: 'The producer is idempotent: the broker knows the sequence number, answers that all is well, and writes nothing.',
  },
  'batch-expired': {
    source: 'ProducerBatch.hasReachedDeliveryTimeout; KIP-91',
    says: 'delivery.timeout.ms since its creation are over, wherever the batch is: its records fail.',
  },
  'batch-expired-unsent': {
    source: 'ProducerBatch.maybeExpire',
    says: 'The batch has waited in the accumulator for longer than request.timeout.ms: its records fail.',
  },
  'retries-exhausted': {
    source: 'Sender.canRetry',
    says: 'The attempt failed and no retry is left: the records fail.',
  },
  'not-retriable': {
    source: 'Sender.canRetry',
    says: 'The broker answered an error that no retry can mend: the records fail.',
  },
  'close-forced': {
    source: 'KafkaProducer.close',
    says: 'The time that close() was given is over: it forces the end.',
  },
  'close-done': {
    source: 'Sender.run',
    says: 'Nothing is queued or in flight any more, or the end was forced: close() returns.',
  },
  'send-after-close': { source: 'KafkaProducer.send', says: 'The producer is closed: it takes no more records.' },
  'partitions-after-close': {
    source: 'Metadata.awaitUpdate; KIP-276',
    says: 'The producer is closed: no metadata will come, and partitionsFor() throws.',
  },
  'append-to-retried-bug': {
    source: 'KAFKA-3594',
    says: 'The newest batch of the partition came back for a retry and is closed for appends: send() throws.',
  },
  'leader-unknown': {
    source: 'Sender.sendProducerData',
    says: 'A batch has no known leader: the Sender asks for metadata in each iteration.',
  },
  'error-asks-for-update': {
    source: 'Sender.completeBatch',
    says: 'The error says that the metadata may be out of date: the Sender asks for an update.',
  },
  'update-not-enough': {
    source: 'Metadata.update',
    says: 'The answer left something open, a partition without a leader or a topic asked for since: another update is due.',
  },
  'memory-blocks': {
    source: 'BufferPool.allocate; KIP-19',
    says: 'Batches that are not done hold buffer.memory: send() waits for one of them to be done, for what is left of max.block.ms.',
  },
  'memory-blocks-for-ever': {
    source: 'BufferPool.allocate, 0.8.2',
    says: 'Batches that are not done hold buffer.memory, and block.on.buffer.full is true: send() waits for ever for one of them to be done.',
  },
  'memory-timed-out': {
    source: 'BufferPool.allocate; KAFKA-3720',
    says: 'Too little of buffer.memory came back within max.block.ms: the future and the callback get the exception.',
  },
  'memory-exhausted': {
    source: 'BufferPool.allocate, 0.8.2',
    says: 'Too little of buffer.memory is left, and block.on.buffer.full is false: send() throws at once.',
  },
  'memory-closed': {
    source: 'BufferPool.close; KAFKA-9449',
    says: 'The producer is closed: nobody gets memory any more.',
  },
  'memory-freed': {
    source: 'RecordAccumulator.deallocate; BufferPool.deallocate',
    says: 'A batch that is done gives its part of buffer.memory back, to who has waited longest.',
  },
  'batch-too-large': {
    source: 'BufferPool.allocate',
    says: 'A new batch takes batch.size, and that is more than all of buffer.memory: send() throws.',
  },
  'record-too-large': {
    source: 'KafkaProducer.ensureValidRecordSize',
    says: 'The record is larger than all of buffer.memory: the future and the callback get a RecordTooLargeException.',
  },
  // Calls of consumers and admin clients.
  'api-blocks': {
    source: 'KafkaConsumer, KIP-266; KafkaAdminClient, KIP-533',
    says: 'The call may take default.api.timeout.ms in all, over every attempt.',
  },
  'api-blocks-request': {
    source: 'Fetcher.getTopicMetadata; KafkaAdminClient, before default.api.timeout.ms',
    says: 'This release has no default.api.timeout.ms: request.timeout.ms bounds the whole call, not one attempt.',
  },
  'api-blocks-given': {
    source: 'KafkaConsumer, KIP-266; AbstractOptions.timeoutMs',
    says: 'The call brought its own timeout, which stands in place of the setting.',
  },
  'api-timed-out': {
    source: 'KafkaConsumer, KIP-266; KafkaAdminClient, KIP-533',
    says: 'default.api.timeout.ms is over, whatever the attempt under way may still bring.',
  },
  'api-timed-out-request': {
    source: 'Fetcher.getTopicMetadata; KafkaAdminClient, before default.api.timeout.ms',
    says: 'request.timeout.ms, which bounds the whole call in this release, is over.',
  },
  'api-timed-out-given': {
    source: 'KafkaConsumer, KIP-266; AbstractOptions.timeoutMs',
    says: 'The timeout that the call brought is over.',
  },
  'api-retries-exhausted': {
    source: 'KafkaAdminClient.Call.fail',
    says: 'The last attempt that retries allows has failed.',
  },
  'api-returns': { source: 'KafkaConsumer; KafkaAdminClient', says: 'The answer is there: the call returns.' },
  'attempt-begins': {
    source: 'NetworkClient.leastLoadedNode',
    says: 'Any node will do, so leastLoadedNode chooses: an idle ready one, else one that is being connected, else one to connect to.',
  },
  'attempt-answered': { source: 'KafkaAdminClient.handleResponses; RequestFuture', says: 'A broker answered.' },
  'attempt-failed': {
    source: 'TopicMetadataFetcher.getTopicMetadata; KafkaAdminClient.Call.fail',
    says: 'Its request or its connection was lost, which may be retried: after retry.backoff.ms.',
  },
  'attempt-unsent': {
    source: 'ConsumerNetworkClient.failExpiredRequests; 0.9: failUnsentRequests',
    says: 'It was never sent: its node did not become ready in time.',
  },
  'attempt-overtaken': {
    source: 'KafkaAdminClient.unassignUnsentCalls',
    says: 'It had not been sent, and its node was lost or new metadata came: it is given to a node anew, which is no retry.',
  },
  'node-never-ready': {
    source: 'KafkaAdminClient.sendEligibleCalls (KAFKA-12432)',
    says: 'The node did not become ready within request.timeout.ms: the admin client closes it and takes its calls away.',
  },
  'wait-api': {
    source: 'ConsumerNetworkClient.poll; KafkaAdminClient',
    says: 'The next of its calls would time out then.',
  },
  'wait-heartbeat': {
    source: 'ConsumerNetworkClient.poll',
    says: 'No poll of a consumer is longer than heartbeat.interval.ms, nor than 5 s.',
  },
  'wait-attempt': {
    source: 'ConsumerNetworkClient.poll; KafkaAdminClient.processRequests',
    says: 'A call is not sent yet: its client looks again after retry.backoff.ms.',
  },
}
