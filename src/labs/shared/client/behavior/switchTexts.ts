// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../../../base/scenario/lab.ts'
import type { ClientSwitch } from './switches.ts'

/** The type requires an entry for every switch. */
export const switchTexts: { readonly [name in ClientSwitch]: SwitchTexts } = {
  nodeChoice: {
    help: 'How the client chooses a broker for a metadata request (leastLoadedNode). With “fewest in flight”, it compares all brokers. With “idle”, it prefers a connection without requests. With the other values, it chooses among the brokers that the client can connect to.',
    source: 'NetworkClient.leastLoadedNode; KIP-601',
  },
  setupTimeout: {
    help: 'When the client checks the setup timeout: when it chooses a broker, or in each network poll. With “none”, an attempt to connect lasts until the kernel gives up.',
    source: 'NetworkClient.handleTimedOutConnections; KIP-601',
  },
  backoff: {
    help: 'Which formula makes the reconnect backoff and the setup timeout grow: that of KIP-144, or that of Kafka’s class ExponentialBackoff. With the capped formula, they never exceed their maximum.',
    source: 'ClusterConnectionStates.updateReconnectBackoff; KIP-144, KIP-580',
  },
  retryBackoff: {
    help: 'Whether the wait after a failed metadata update is always retry.backoff.ms, or grows with each failure up to retry.backoff.max.ms.',
    source: 'Metadata.timeToAllowUpdate; KIP-580',
  },
  connectingDelay: {
    help: 'How long a network poll can last while the client waits for a connection to open: without a limit, or at most the setup timeout of that connection.',
    source: 'ClusterConnectionStates.connectionDelay; KAFKA-12762',
  },
  checkingFrom: {
    help: 'A connection enters the state CHECKING_API_VERSIONS either when TCP connects, or when the API versions request is queued. In the second case, the setup timeout also covers TLS and SASL.',
    source: 'NetworkClient.handleInitiateApiVersionRequests; KAFKA-13388',
  },
  checkingResetsBackoff: {
    help: 'Whether the client resets the reconnect backoff as soon as it requests API versions, before the connection is READY.',
    source: 'ClusterConnectionStates.checkingApiVersions; KAFKA-13879',
  },
  resetDraws: {
    help: 'Whether a backoff or timeout also varies at random (jitter) right after it was reset. Otherwise, it is exactly the configured value.',
    source: 'ClusterConnectionStates.resetReconnectBackoff',
  },
  lostConnection: {
    help: 'What the client does if it loses a connection while a metadata update is due. It either counts that as a failed update, so that the next update waits for retry.backoff.ms, or it only requests an update.',
    source: 'DefaultMetadataUpdater.handleServerDisconnect; KAFKA-8933',
  },
  firstUpdate: {
    help: 'When the client sends its first metadata request: at the first poll, after retry.backoff.ms, or only when an update is also requested. A send() to a new topic does not wait for this.',
    source: 'Metadata.timeToAllowUpdate',
  },
  expiresFor: {
    help: 'Whether the client checks the timeout of only the oldest in-flight request on a connection, or the timeouts of all its requests.',
    source: 'InFlightRequests.hasExpiredRequest',
  },
  cancels: {
    help: 'The order in which the in-flight requests of a lost connection fail.',
    source: 'InFlightRequests.clearAll',
  },
  tellsFatal: {
    help: 'Whether a call that waits for metadata fails with the authentication error.',
    source: 'DefaultMetadataUpdater.handleServerDisconnect',
  },
  resolvesAgain: {
    help: 'Whether the client resolves the host name again when it has tried all addresses. Only Kafka 2.1.0 does not do that.',
    source: 'NodeConnectionState.moveToNextAddress; KAFKA-7755',
  },
  forgetsAddresses: {
    help: 'Whether the client resolves the host name again after it loses an established connection.',
    source: 'ClusterConnectionStates.disconnected; KAFKA-12193',
  },
  skipsLastAddress: {
    help: 'After it resolves a host name again, the client does not start with the address that it tried last.',
    source: 'ClusterConnectionStates.currentAddress; KAFKA-15817',
  },
  closeLeavesConnecting: {
    help: 'If a connection is closed while it is still opening, the client keeps listing that broker as connecting. The next poll then throws an exception.',
    source: 'NetworkClient.close(node); KAFKA-12948',
  },
  timedOutFlag: {
    help: 'Whether the client marks a request as timed out, and not only as disconnected, when it cancels the request after a timeout.',
    source: 'NetworkClient.cancelInFlightRequests; KAFKA-14317',
  },
  expiryExcludesThrottle: {
    help: 'The time for which a broker throttles the client does not count toward request.timeout.ms.',
    source: 'InFlightRequests.hasExpiredRequest; KAFKA-16083',
  },
  sameBucketExpiry: {
    help: 'The order in which the client handles brokers whose requests time out in the same poll. It matters only if their IDs share a bucket of Java’s hash table.',
    source: 'InFlightRequests.nodesWithTimedOutRequests',
  },
  rebootstrap: {
    help: 'When a client with metadata.recovery.strategy=rebootstrap returns to its bootstrap servers: never, when no known broker is available, or also after metadata.recovery.rebootstrap.trigger.ms.',
    source: 'NetworkClient.handleRebootstrap; KIP-899, KIP-1102',
  },
  closeForgetsVersions: {
    help: 'After it has closed a connection, the client starts again with the highest version of the API versions request.',
    source: 'NetworkClient.close(node)',
  },
  reconnectBackoff: {
    help: 'The backoff is always reconnect.backoff.ms, or grows to reconnect.backoff.max.ms. With “jitter only”, each attempt resets the failure count, so the backoff never grows (a bug).',
    source: 'ClusterConnectionStates.connecting; KIP-144, KAFKA-6101',
  },
  disconnectOrder: {
    help: 'The order in which the client handles connections that are lost in the same poll.',
    source: 'NetworkClient.handleDisconnections',
  },
  negotiatesApiVersions: {
    help: 'The client starts with version 3 of the API versions request, and falls back to the version that the broker names. Otherwise, it starts with version 2 and falls back to version 0.',
    source: 'NetworkClient.handleApiVersionsResponse; KIP-511',
  },
  backoffFrom: {
    help: 'reconnect.backoff.ms counts from the start of the attempt or from the disconnect. In the first case, the backoff is over long before the kernel gives up.',
    source: 'ClusterConnectionStates.disconnected; KAFKA-2459',
  },
  scanOffset: {
    help: 'To choose a broker, the client goes through its list from a random starting point. It picks that point either once, or again for each choice.',
    source: 'NetworkClient.leastLoadedNode',
  },
  requestExpiry: {
    help: 'With “none”, requests never time out. With “oldest request”, a connection closes when its oldest request exceeds request.timeout.ms. Otherwise, each request times out separately and the connection stays open.',
    source: 'NetworkClient.handleTimedOutRequests; KIP-19',
  },
  requestsGoWithPoll: {
    help: 'Whether the client hands requests to its next network poll, which uses the time that its caller passes. Otherwise, it queues them immediately.',
    source: 'NetworkClient.poll and send',
  },
  emptyAnswer: {
    help: 'The client either ignores a metadata response without brokers, or counts it as a failed update. If the failure resets the age of the metadata, a periodic update is repeated only after metadata.max.age.ms.',
    source: 'DefaultMetadataUpdater.handleResponse',
  },
  awaitsChannel: {
    help: 'The client sends a request only after TLS and SASL are complete.',
    source: 'NetworkClient.canSendRequest',
  },
  'producer.batchExpiry': {
    help: 'With “from last attempt”, a queued batch expires request.timeout.ms after its last attempt plus linger.ms. With “from last append”, that time counts from its last append, its creation plus linger.ms, or its last attempt plus retry.backoff.ms. With “delivery timeout”, any batch expires delivery.timeout.ms after its creation.',
    source: 'RecordAccumulator.abortExpiredBatches, ProducerBatch.hasReachedDeliveryTimeout; KIP-19, KIP-91',
  },
  'producer.timedOut': {
    help: 'The exception that records get if their request times out and no retries remain.',
    source: 'Sender.handleProduceResponse; KAFKA-14317',
  },
  'producer.retryBackoff': {
    help: 'A batch waits for retry.backoff.ms between attempts. If exponential, the wait grows to retry.backoff.max.ms and gets new jitter at each check.',
    source: 'RecordAccumulator.shouldBackoff; KIP-580',
  },
  'producer.leaderChangeEndsBackoff': {
    help: 'If the leader has changed since the last attempt, the producer sends the batch to the new leader immediately.',
    source: 'ProducerBatch.hasLeaderChangedForTheOngoingRetry; KAFKA-15415',
  },
  'producer.drainsBackingOff': {
    help: 'A batch in backoff is sent early when another batch is ready for the same leader.',
    source: 'RecordAccumulator.drain',
  },
  'producer.mutes': {
    help: 'With max.in.flight.requests.per.connection=1, the producer skips a partition that has a batch in flight. No batch can then overtake a retry.',
    source: 'RecordAccumulator.mutePartition',
  },
  'producer.singleRecordFills': {
    help: 'A batch is full immediately if one record takes all its space. Otherwise, a batch counts as full only when another batch follows, because the reserved size is an upper bound.',
    source: 'ProducerBatch.isFull',
  },
  'producer.appendToRetried': {
    help: 'If the newest batch waits for a retry, the record starts a new batch, or send() throws an exception (a bug).',
    source: 'RecordAccumulator.append; KAFKA-3594',
  },
  'producer.partitions': {
    help: 'The order in which the producer goes through its partitions: in hash order, which puts the highest number first, or in ascending order.',
    source: 'RecordAccumulator.ready and expiredBatches',
  },
  'producer.newTopic': {
    help: 'When the producer asks for the metadata of a new topic: with the next allowed update, or immediately. With “separate request” and “full update”, it asks immediately, and asks again if the response has a partition without a leader.',
    source: 'Metadata.requestUpdateForNewTopics; KIP-526',
  },
  'producer.emptyPartitionsAsk': {
    help: 'Whether the producer asks for metadata for a partition without a leader, even if it has no batches for that partition.',
    source: 'RecordAccumulator.ready',
  },
  'producer.zeroBlocksForEver': {
    help: 'Whether send() waits forever for metadata if its timeout is 0 ms, like Object.wait(0). Otherwise, that timeout expires immediately.',
    source: 'Metadata.awaitUpdate',
  },
  'producer.boundedClose': {
    help: 'If the producer does not have these methods, the simulation skips flush(), and close() waits without a timeout.',
    source: 'KafkaProducer; KIP-8, KIP-15',
  },
  'producer.memoryFull': {
    help: 'What send() does when the buffer is full. It either follows block.on.buffer.full, or it waits for the rest of max.block.ms and then returns a future with the chosen exception.',
    source: 'BufferPool.allocate; KIP-19, KAFKA-3720',
  },
  'producer.closeEndsMemoryWait': {
    help: 'A send() that waits for memory throws an exception when the producer is closed. Otherwise, it keeps waiting.',
    source: 'BufferPool.close; KAFKA-9449',
  },
  'producer.expiredInFlight': {
    help: 'When the producer frees the memory of a batch that expires in flight: immediately, although the request may not be written yet, or only when the request ends.',
    source: 'Sender.failBatch; KAFKA-19012',
  },
  'producer.batchHeader': {
    help: 'The size of a batch without its records. Message format 2 adds a header.',
    source: 'DefaultRecordBatch; KIP-98',
  },
  'producer.drainIndex': {
    help: 'Where the producer continues to collect batches for a request after one batch had to wait because of its sequence number: at the following partition (shared), or at the same partition (per node).',
    source: 'RecordAccumulator.drainBatchesForOneNode',
  },
  'producer.awaitReadyUsesPollDelay': {
    help: 'While a new idempotent producer waits for a connection, a poll lasts no longer than the connection setup timeout.',
    source: 'NetworkClientUtils.awaitReady',
  },
  'producer.anyFirstSequence': {
    help: 'If a partition does not know an idempotent producer yet, the broker accepts any sequence number from that producer. It then rejects the batches with earlier numbers.',
    source: 'ProducerAppendInfo.checkSequence',
  },
  'producer.lateFailureBumpsEpoch': {
    help: 'If a batch expires in flight and its request then fails, an idempotent producer restarts its sequence numbers.',
    source: 'Sender.failBatch',
  },
  'producer.aborted': {
    help: 'The exception that unfinished records get when close() times out.',
    source: 'RecordAccumulator.abortBatches',
  },
  'producer.notLeader': {
    help: 'The exception that records get from a broker that no longer leads their partition.',
    source: 'protocol/Errors',
  },
}
