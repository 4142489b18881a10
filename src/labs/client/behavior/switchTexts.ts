// The help text and source of each behavior switch. Only dialogs show them.

import type { SwitchTexts } from '../../lab.ts'
import type { ClientSwitch } from './switches.ts'

/** The type requires an entry for every switch. */
export const switchTexts: { readonly [name in ClientSwitch]: SwitchTexts } = {
  nodeChoice: {
    help: 'Which node leastLoadedNode picks for metadata: any with the fewest requests in flight, or else which of those that may be connected.',
    source: 'NetworkClient.leastLoadedNode; KIP-601',
  },
  setupTimeout: {
    help: 'Only the kernel, leastLoadedNode whenever it is called (lazy), or each poll once the setup timeout is over.',
    source: 'NetworkClient.handleTimedOutConnections; KIP-601',
  },
  backoff: {
    help: 'How reconnect backoff and setup timeout grow: as KIP-144 wrote it, as ExponentialBackoff does, or so and never beyond the maximum.',
    source: 'ClusterConnectionStates.updateReconnectBackoff; KIP-144, KIP-580',
  },
  retryBackoff: {
    help: 'After failed metadata updates in a row, retry.backoff.ms stays as it is or grows to retry.backoff.max.ms.',
    source: 'Metadata.timeToAllowUpdate; KIP-580',
  },
  connectingDelay: {
    help: 'A caller that waits for a connecting node lets the loop sleep without end, or for the setup timeout of that node.',
    source: 'ClusterConnectionStates.connectionDelay; KAFKA-12762',
  },
  checkingFrom: {
    help: 'When TCP is up, or only when the channel is ready too and the API versions request is queued: until then the setup timeout covers TLS and SASL.',
    source: 'NetworkClient.handleInitiateApiVersionRequests; KAFKA-13388',
  },
  checkingResetsBackoff: {
    help: 'The reconnect backoff starts over as soon as the API versions are asked for, not only once the connection is READY.',
    source: 'ClusterConnectionStates.checkingApiVersions; KAFKA-13879',
  },
  resetDraws: {
    help: 'A wait that starts over is drawn with jitter, or is the plain base.',
    source: 'ClusterConnectionStates.resetReconnectBackoff',
  },
  lostConnection: {
    help: 'While an update is due it counts as a failed one, so that the next waits for retry.backoff.ms, or it only asks for new metadata.',
    source: 'DefaultMetadataUpdater.handleServerDisconnect; KAFKA-9261',
  },
  firstUpdate: {
    help: 'It may go out at the first poll, waits for retry.backoff.ms, or waits for somebody to ask for it too.',
    source: 'Metadata.timeToAllowUpdate',
  },
  expiresFor: {
    help: 'Only its oldest request in flight is looked at, or any of them can close it.',
    source: 'InFlightRequests.hasExpiredRequest',
  },
  cancels: {
    help: 'What is in flight on a lost connection is told of it from the newest request on, or from the oldest on.',
    source: 'InFlightRequests.clearAll',
  },
  tellsFatal: {
    help: 'The caller that waits for metadata is told of a failed authentication.',
    source: 'DefaultMetadataUpdater.handleServerDisconnect',
  },
  forgetsAddresses: {
    help: 'A connection that was up and drops makes the client resolve the name again.',
    source: 'ClusterConnectionStates.disconnected; KAFKA-12193',
  },
  skipsLastAddress: {
    help: 'After the name is resolved again, the address tried last is not tried first.',
    source: 'ClusterConnectionStates.currentAddress; KAFKA-15817',
  },
  closeLeavesConnecting: {
    help: 'A node that is closed while it connects stays in the connecting set, and the next poll throws.',
    source: 'NetworkClient.close(node); KAFKA-12948',
  },
  timedOutFlag: {
    help: 'A request that is cancelled by a timeout is marked as timed out, and not only as disconnected.',
    source: 'NetworkClient.cancelInFlightRequests; KAFKA-14317',
  },
  expiryExcludesThrottle: {
    help: 'Time for which a broker throttled the client does not count towards request.timeout.ms.',
    source: 'InFlightRequests.hasExpiredRequest; KAFKA-16083',
  },
  sameBucketExpiry: {
    help: 'Which node goes first where requests to several expire in one poll and their ids share a hash bucket.',
    source: 'InFlightRequests.nodesWithTimedOutRequests',
  },
  rebootstrap: {
    help: 'With metadata.recovery.strategy=rebootstrap: never, once no known node is left, or also after metadata.recovery.rebootstrap.trigger.ms.',
    source: 'NetworkClient.handleRebootstrap; KIP-899, KIP-1102',
  },
  closeForgetsVersions: {
    help: 'A node that is closed is asked for its API versions from the highest one again.',
    source: 'NetworkClient.close(node)',
  },
  backoffFrom: {
    help: 'reconnect.backoff.ms counts from the start of the attempt, and is long over when the kernel gives it up, or from the moment the connection is lost.',
    source: 'ClusterConnectionStates.disconnected; KAFKA-2459',
  },
  scanOffset: {
    help: 'leastLoadedNode begins at one place for the whole life of the client, or at a place drawn for each scan.',
    source: 'NetworkClient.leastLoadedNode',
  },
  requestExpiry: {
    help: 'No request ever expires, a connection is closed once its oldest request is older than request.timeout.ms, or each request ends by itself when that is over and its connection stays open.',
    source: 'NetworkClient.handleTimedOutRequests; KIP-19',
  },
  requestsGoWithPoll: {
    help: 'Requests are handed over with the next poll, which goes on counting with the clock of its caller, or are queued at once.',
    source: 'NetworkClient.poll and send',
  },
  emptyAnswer: {
    help: 'It is ignored, or counts as a failed update; with the latter, metadata ages from its last success.',
    source: 'DefaultMetadataUpdater.handleResponse',
  },
  awaitsChannel: {
    help: 'A request goes out only once TLS and SASL are done.',
    source: 'NetworkClient.canSendRequest',
  },
  'producer.batchExpiry': {
    help: 'Never; request.timeout.ms after its last attempt and linger.ms; or after its last append, its creation and linger.ms, or its last attempt and retry.backoff.ms, as long as it is in the accumulator; or delivery.timeout.ms after its creation, wherever it is.',
    source: 'RecordAccumulator.abortExpiredBatches, ProducerBatch.hasReachedDeliveryTimeout; KIP-19, KIP-91',
  },
  'producer.timedOut': {
    help: 'What its records get once no retry is left: the exception of a lost connection, or one that names the timeout.',
    source: 'Sender.handleProduceResponse; KAFKA-14317',
  },
  'producer.retryBackoff': {
    help: 'Between its attempts it waits for retry.backoff.ms each time, or for a wait that grows to retry.backoff.max.ms and is drawn at every look.',
    source: 'RecordAccumulator.shouldBackoff; KIP-580',
  },
  'producer.leaderChangeEndsBackoff': {
    help: 'A batch whose partition has moved since its last attempt goes to the new leader at once.',
    source: 'ProducerBatch.hasLeaderChangedForTheOngoingRetry; KAFKA-15415',
  },
  'producer.drainsBackingOff': {
    help: 'It is sent early when another batch is ready for the same leader.',
    source: 'RecordAccumulator.drain',
  },
  'producer.mutes': {
    help: 'With max.in.flight.requests.per.connection=1 a partition with a batch in flight is passed over, so that nothing overtakes a retry.',
    source: 'RecordAccumulator.mutePartition',
  },
  'producer.singleRecordFills': {
    help: 'A batch of one record that takes all its room is full at once, or only with another batch behind it: what is reserved is an upper bound.',
    source: 'ProducerBatch.isFull',
  },
  'producer.appendToRetried': {
    help: 'Where the newest batch of the partition waits for its retry with room left, the record opens a new batch, or send() throws (bug).',
    source: 'RecordAccumulator.append; KAFKA-3594',
  },
  'producer.partitions': {
    help: 'The Sender looks at partitions as their names hash, the highest number first, or by number.',
    source: 'RecordAccumulator.ready and expiredBatches',
  },
  'producer.newTopic': {
    help: 'It is asked for when the next update is allowed, at once, or at once by a request of its own; a partition without a leader in its answer then asks for another update.',
    source: 'Metadata.requestUpdateForNewTopics; KIP-526',
  },
  'producer.emptyPartitionsAsk': {
    help: 'A partition that has lost its leader asks for an update although no batch waits for it.',
    source: 'RecordAccumulator.ready',
  },
  'producer.zeroBlocksForEver': {
    help: 'It never ends, as Object.wait(0) does not, or is over at once.',
    source: 'Metadata.awaitUpdate',
  },
  'producer.boundedClose': {
    help: 'They are there, or flush() is not called and close() waits for as long as it takes.',
    source: 'KafkaProducer; KIP-8, KIP-15',
  },
  'producer.memoryFull': {
    help: 'A send() waits as block.on.buffer.full says, or for what is left of max.block.ms; and the exception that it then gets.',
    source: 'BufferPool.allocate; KIP-19, KAFKA-3720',
  },
  'producer.closeEndsMemoryWait': {
    help: 'A send() that waits for memory throws when the producer is closed, or waits on.',
    source: 'BufferPool.close; KAFKA-9449',
  },
  'producer.expiredInFlight': {
    help: 'It comes back at once, though its request is still to be written, or when its request is over.',
    source: 'Sender.failBatch; KAFKA-19012',
  },
  'producer.batchHeader': {
    help: 'What a batch takes besides its records: nothing, or the header of message format 2.',
    source: 'DefaultRecordBatch; KIP-98',
  },
  'producer.aborted': {
    help: 'The exception of records for which close() waits no longer.',
    source: 'RecordAccumulator.abortBatches',
  },
  'producer.notLeader': {
    help: 'What records get of a broker that leads their partition no more.',
    source: 'protocol/Errors',
  },
}
