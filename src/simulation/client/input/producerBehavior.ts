// Behavior switches of the producer, one event per generation. They are separate from the network layer's switches
// because scenarios of the client lab do not use them.
// switchTexts.ts describes each switch and names its source.

import type { BatchExpiry } from '../../../base/kafka/batchExpiry.ts'
import type { BehaviorId } from './behavior.ts'

/**
 * The behavior switches of the producer above the network layer (Sender, RecordAccumulator, ProducerBatch,
 * KafkaProducer).
 */
export type ProducerBehavior = {
  readonly batchExpiry: BatchExpiry
  readonly timedOut: 'NetworkException' | 'TimeoutException'
  readonly aborted: 'IllegalStateException' | 'KafkaException'
  readonly notLeader: 'NotLeaderForPartitionException' | 'NotLeaderOrFollowerException'
  readonly zeroBlocksForEver: boolean
  readonly mutes: boolean
  readonly retryBackoff: 'constant' | 'exponential'
  readonly leaderChangeEndsBackoff: boolean
  readonly singleRecordFills: boolean
  readonly appendToRetried: 'new batch' | 'throws'
  readonly drainsBackingOff: boolean
  readonly partitions: 'highest first' | 'lowest first'
  readonly emptyPartitionsAsk: boolean
  readonly newTopic: 'in turn' | 'at once' | 'at once, in full' | 'at once, looked through'
  readonly boundedClose: boolean
  readonly memoryFull: 'block.on.buffer.full' | 'TimeoutException' | 'BufferExhaustedException'
  readonly closeEndsMemoryWait: boolean
  readonly expiredInFlight: 'frees its memory' | 'keeps its memory'
  readonly batchHeader: 'none' | '61 bytes'
  readonly drainIndex: 'shared' | 'per node'
  readonly awaitReadyUsesPollDelay: boolean
  readonly lateFailureBumpsEpoch: boolean
  readonly anyFirstSequence: boolean
  /** Records wait, expire and are retried one by one (simulation/librdkafka/producer). It cannot be overridden. */
  readonly queuesRecords?: true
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
  anyFirstSequence: false,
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

const producer250: ProducerBehavior = { ...producer241, newTopic: 'at once, looked through', anyFirstSequence: true }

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

/** librdkafka 2.16. With `queuesRecords`, the switches of the Sender and the accumulator have no effect. */
export const librdkafkaProducer: ProducerBehavior = { ...producer392, queuesRecords: true, newTopic: 'in turn' }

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
  readonly [knob in Exclude<keyof ProducerBehavior, 'queuesRecords'> as `producer.${knob}`]: ProducerBehavior[knob]
}
