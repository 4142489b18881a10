// Behavior switches of the producer, one row per generation. They are separate from the network layer's switches
// because scenarios of the client lab do not use them.

import type { BehaviorId } from './connections.ts'

/**
 * The behavior switches of the producer above the network layer (Sender, RecordAccumulator, ProducerBatch,
 * KafkaProducer).
 */
export type ProducerBehavior = {
  /**
   * When a batch in the accumulator expires: never (0.8.2), request.timeout.ms after its last attempt plus linger (0.9,
   * KIP-19), request.timeout.ms after its last append, creation or attempt (0.10 to 2.0), or after delivery.timeout.ms,
   * even in flight (2.1, KIP-91).
   */
  readonly batchExpiry: 'none' | 'from last attempt' | 'from last append' | 'delivery timeout'
  /**
   * The exception for a timed-out request once retries are exhausted. It is TimeoutException in the KIP-19 draft and
   * since 3.5 (KAFKA-14317).
   */
  readonly timedOut: 'NetworkException' | 'TimeoutException'
  /** The exception for records that a forced close() aborts. */
  readonly aborted: 'IllegalStateException' | 'KafkaException'
  readonly notLeader: 'NotLeaderForPartitionException' | 'NotLeaderOrFollowerException'
  /** A metadata timeout of 0 ms blocks forever (0.8.2, Object.wait(0)). */
  readonly zeroBlocksForEver: boolean
  /** With at most one in-flight request per connection, a partition is muted while it has a batch in flight (0.10). */
  readonly mutes: boolean
  /**
   * retry.backoff.ms between attempts of a batch: constant, or growing to retry.backoff.max.ms with new jitter at every
   * check (3.7, KIP-580).
   */
  readonly retryBackoff: 'constant' | 'exponential'
  /** A batch skips the backoff if its leader has changed since the last attempt (3.6.1, KAFKA-15415). */
  readonly leaderChangeEndsBackoff: boolean
  /**
   * A single record can fill a batch (up to 0.10). Since 0.11 the allocated size is an upper bound, so the batch counts
   * as full only when another is queued behind it.
   */
  readonly singleRecordFills: boolean
  /** In 0.9.0, send() throws if the newest batch was re-enqueued for a retry, full or not (KAFKA-3594). */
  readonly appendToRetried: 'new batch' | 'throws'
  /** A batch in retry backoff is drained anyway when another batch is ready for the same leader (0.8.2). */
  readonly drainsBackingOff: boolean
  /** The order in which the Sender iterates over partitions: hash order, or by number (3.3). */
  readonly partitions: 'highest first' | 'lowest first'
  /** A partition without a leader triggers a metadata update even if it has no batch (up to 0.9). */
  readonly emptyPartitionsAsk: boolean
  /**
   * Metadata for an unknown topic is requested when the next update is allowed (up to 0.10.1), or immediately. Since
   * 2.3 (`in full`), another update follows if a topic was added in the meantime or a partition has no leader. Since
   * 2.5 (`looked through`), new topics also have their own request (KIP-526).
   */
  readonly newTopic: 'in turn' | 'at once' | 'at once, in full' | 'at once, looked through'
  /** flush() and close() with a timeout are available (0.9, KIP-8, KIP-15). */
  readonly boundedClose: boolean
  /**
   * What send() does when buffer.memory is exhausted. In 0.8.2, it blocks forever or throws immediately, depending on
   * block.on.buffer.full. Since 0.9 (KIP-19), it blocks for the rest of max.block.ms and fails with TimeoutException.
   * Since 2.6, it fails with the subclass BufferExhaustedException (KAFKA-3720).
   */
  readonly memoryFull: 'block.on.buffer.full' | 'TimeoutException' | 'BufferExhaustedException'
  /** close() immediately fails send() calls that are waiting for memory (2.4.1, KAFKA-9449). */
  readonly closeEndsMemoryWait: boolean
  /**
   * A batch that expires in flight frees its memory immediately, or when its request completes (3.9.2, 4.0.2, 4.1.2,
   * 4.2; KAFKA-19012).
   */
  readonly expiredInFlight: 'frees its memory' | 'keeps its memory'
  /** The overhead per batch. Batches have a header since message format 2 (0.11). */
  readonly batchHeader: 'none' | '61 bytes'
  /**
   * Where a drain starts after sequence numbers stopped the previous one: at the next index, which all nodes share, or
   * at the same partition of that node (3.3).
   */
  readonly drainIndex: 'shared' | 'per node'
  /** While the Sender waits for a node to request a producer ID from, a poll lasts at most pollDelayMs (3.9.1). */
  readonly awaitReadyUsesPollDelay: boolean
  /** If the request of a batch that expired in flight fails, an idempotent producer bumps its epoch (up to 3.5). */
  readonly lateFailureBumpsEpoch: boolean
}

const producer082: ProducerBehavior = {
  batchExpiry: 'none',
  timedOut: 'NetworkException',
  aborted: 'IllegalStateException',
  notLeader: 'NotLeaderForPartitionException',
  zeroBlocksForEver: true,
  mutes: false,
  retryBackoff: 'constant',
  leaderChangeEndsBackoff: false,
  singleRecordFills: true,
  appendToRetried: 'new batch',
  drainsBackingOff: true,
  partitions: 'highest first',
  emptyPartitionsAsk: true,
  newTopic: 'in turn',
  boundedClose: false,
  memoryFull: 'block.on.buffer.full',
  closeEndsMemoryWait: false,
  expiredInFlight: 'frees its memory',
  batchHeader: 'none',
  drainIndex: 'shared',
  awaitReadyUsesPollDelay: false,
  lateFailureBumpsEpoch: true,
}

const producer082Draft: ProducerBehavior = { ...producer082, timedOut: 'TimeoutException' }

const producer090: ProducerBehavior = {
  ...producer082,
  batchExpiry: 'from last attempt',
  appendToRetried: 'throws',
  boundedClose: true,
  drainsBackingOff: false,
  zeroBlocksForEver: false,
  memoryFull: 'TimeoutException',
}

const producer0100: ProducerBehavior = {
  ...producer090,
  batchExpiry: 'from last append',
  appendToRetried: 'new batch',
  mutes: true,
}

const producer0101: ProducerBehavior = { ...producer0100, emptyPartitionsAsk: false }

const producer0102: ProducerBehavior = { ...producer0101, newTopic: 'at once' }

const producer0110: ProducerBehavior = { ...producer0102, singleRecordFills: false, batchHeader: '61 bytes' }

const producer201: ProducerBehavior = { ...producer0110, aborted: 'KafkaException' }

const producer211: ProducerBehavior = { ...producer201, batchExpiry: 'delivery timeout' }

const producer231: ProducerBehavior = { ...producer211, newTopic: 'at once, in full' }

const producer241: ProducerBehavior = { ...producer231, closeEndsMemoryWait: true }

const producer250: ProducerBehavior = { ...producer241, newTopic: 'at once, looked through' }

const producer260: ProducerBehavior = {
  ...producer250,
  notLeader: 'NotLeaderOrFollowerException',
  memoryFull: 'BufferExhaustedException',
}

const producer332: ProducerBehavior = { ...producer260, partitions: 'lowest first', drainIndex: 'per node' }

const producer352: ProducerBehavior = { ...producer332, timedOut: 'TimeoutException' }

const producer362: ProducerBehavior = { ...producer352, leaderChangeEndsBackoff: true, lateFailureBumpsEpoch: false }

const producer372: ProducerBehavior = { ...producer362, retryBackoff: 'exponential' }

const producer392: ProducerBehavior = {
  ...producer372,
  expiredInFlight: 'keeps its memory',
  awaitReadyUsesPollDelay: true,
}

/** One id per network behavior, plus ids for releases that differ only in the producer. */
export type ProducerBehaviorId = BehaviorId | 'producer-2.4.1' | 'producer-2.5.0' | 'producer-3.8.1'

export const producerBehaviors: { readonly [id in ProducerBehaviorId]: ProducerBehavior } = {
  'no-request-timeout': producer082,
  'kip-19-draft': producer082Draft,
  'kip-19-shipped': producer090,
  'client-0.10.0.1': producer0100,
  'client-0.10.1.1': producer0101,
  'client-0.10.2.2': producer0102,
  'client-0.11.0.3': producer0110,
  'client-1.0.2': producer0110,
  'client-1.1.1': producer0110,
  'client-2.0.1': producer201,
  'client-2.1.1': producer211,
  'client-2.2.2': producer211,
  'client-2.3.1': producer231,
  'client-2.4.0': producer231,
  'producer-2.4.1': producer241,
  'producer-2.5.0': producer250,
  'kernel-bound': producer260,
  'kip-601-draft': producer260,
  'kip-601-shipped': producer260,
  'client-2.8.2': producer260,
  'client-3.0.2': producer260,
  'client-3.1.2': producer260,
  'client-3.3.2': producer332,
  'client-3.4.1': producer332,
  'client-3.5.2': producer352,
  'client-3.6.2': producer362,
  'client-3.7.2': producer372,
  'producer-3.8.1': producer372,
  current: producer392,
  'current-4': producer392,
}

/**
 * The producer's switches as overrides. The prefix distinguishes `producer.retryBackoff` from the network layer's
 * `retryBackoff`.
 */
export type ProducerSwitches = {
  readonly [knob in keyof ProducerBehavior as `producer.${knob}`]: ProducerBehavior[knob]
}
