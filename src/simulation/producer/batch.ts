// Models      a batch of records for one partition: its state, attempts and timestamps.
// Kafka       producer/internals/ProducerBatch (RecordBatch before 0.11). Sender and RecordAccumulator trigger the
//             transitions.
// Leaves out  sizes in bytes, compression, splitting.

import type { Rules } from '../../base/core/engine/stateMachine.ts'
import { elapsed, type Instant, later, type Ms, NEVER, plus } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { ProducerBehavior } from '../client/input/producerBehavior.ts'
import type { ClientConfig, ProducerConfig } from '../client/input/world.ts'

/** OPEN: never drained. RETRYING: back in the accumulator after a failed attempt. The last three are ProducerBatch.FinalState. */
export type BatchState = 'OPEN' | 'IN_FLIGHT' | 'RETRYING' | 'SUCCEEDED' | 'FAILED' | 'ABORTED'
export type BatchEvent = 'drained' | 'reenqueued' | 'succeeded' | 'failed' | 'aborted'

/** The producer epoch and the sequence number of a batch. */
export type BatchSequence = {
  readonly epoch: number
  readonly number: number
  /** For the broker, it is a part of the batch before it (librdkafka/producer/recordQueues.ts). */
  readonly continues?: true
}

/** ProducerAppendInfo.checkSequence: the number after `last` in the same epoch, or the first of a newer epoch. */
export function followsSequence(last: BatchSequence | undefined, { epoch, number }: BatchSequence): boolean {
  if (last === undefined || epoch > last.epoch) return number === 0
  return epoch === last.epoch && number === last.number + 1
}

export type Batch = {
  readonly number: number
  readonly partition: number
  readonly createdAt: Instant
  /** Record numbers, in append order. */
  readonly records: number[]
  /** How many records they stand for. It differs from their number only in a reduced run. */
  size: number
  /** The last reason that it was held back: a rule, and a node or NONE. */
  heldBy: { readonly why: number; readonly node: number } | undefined
  /** The latest iteration of the Sender in which it was held back. */
  heldIn: number
  state: BatchState
  attempts: number
  /** Assigned when an idempotent producer first drains the batch. */
  sequence: BatchSequence | undefined
  /** When the batch was created or last re-enqueued. ready() measures the wait from this time. */
  lastAttemptAt: Instant
  lastAppendAt: Instant
  /** The newest leader epoch seen, and the attempt count at that time. Both are -1 until an epoch is seen. */
  leaderEpoch: number
  attemptsAtLeaderChange: number
  /** The events of the batch's last state change and of its creation. */
  event: EventIndex
  openedEvent: EventIndex
}

export type BatchContext = {
  readonly now: Instant
  became(batch: Batch, from: BatchState): void
}

export const newBatch = (number: number, partition: number, now: Instant): Batch => ({
  number,
  partition,
  createdAt: now,
  records: [],
  size: 0,
  heldBy: undefined,
  heldIn: -1,
  state: 'OPEN',
  attempts: 0,
  sequence: undefined,
  lastAttemptAt: now,
  lastAppendAt: now,
  leaderEpoch: -1,
  attemptsAtLeaderChange: -1,
  event: -1,
  openedEvent: -1,
})

const enter =
  (state: BatchState) =>
  (b: Batch, x: BatchContext): void => {
    const from = b.state
    b.state = state
    x.became(b, from)
  }

const failed = enter('FAILED')
const aborted = enter('ABORTED')
const queued = { drained: enter('IN_FLIGHT'), failed, aborted }

export const rules: Rules<BatchState, BatchEvent, Batch, BatchContext> = {
  OPEN: queued,
  RETRYING: queued,
  IN_FLIGHT: { reenqueued, succeeded: enter('SUCCEEDED'), failed, aborted },
  SUCCEEDED: {},
  FAILED: {},
  ABORTED: {},
}

// ProducerBatch.reenqueued.
function reenqueued(b: Batch, x: BatchContext): void {
  b.attempts += 1
  b.lastAttemptAt = later(b.lastAppendAt, x.now)
  b.lastAppendAt = b.lastAttemptAt
  enter('RETRYING')(b, x)
}

export const isDone = (b: Batch): boolean => b.state === 'SUCCEEDED' || b.state === 'FAILED' || b.state === 'ABORTED'

/** waitedTimeMs. */
export const waitedTimeMs = (b: Batch, now: Instant): number => Math.max(elapsed(b.lastAttemptAt, now), 0)

/**
 * isFull: the batch was drained and is closed for appends, or it has `most` records. Since 0.11, the size allocated for
 * a single record is an upper bound, so one record never fills a batch.
 */
export const isFull = (b: Batch, most: number, behavior: ProducerBehavior): boolean =>
  b.state !== 'OPEN' || (b.size >= most && (b.size > 1 || behavior.singleRecordFills))

/**
 * maybeUpdateLeaderEpoch, then hasLeaderChangedForTheOngoingRetry (3.6.1, KAFKA-15415). `epoch` is undefined if
 * unknown.
 */
export function leaderChanged(b: Batch, epoch: number | undefined): boolean {
  if (epoch !== undefined && b.leaderEpoch < epoch) {
    b.leaderEpoch = epoch
    b.attemptsAtLeaderChange = b.attempts
  }
  return b.attempts > 0 && b.attempts === b.attemptsAtLeaderChange
}

/** The settings that determine when a batch expires. */
export type ExpiryConfig = Pick<ProducerConfig, 'linger' | 'deliveryTimeout'> &
  Pick<ClientConfig, 'requestTimeout' | 'retryBackoff'>

/**
 * The deadline of a batch in the accumulator. It is compared with `>=` for delivery.timeout.ms and with `>` for the
 * older rules. `full` can also mean that another batch is queued behind it.
 */
export function expiresAt(b: Batch, full: boolean, behavior: ProducerBehavior, by: ExpiryConfig): Instant {
  const after = (at: Instant, more: number): Instant => plus(at, (by.requestTimeout + more) as Ms)
  switch (behavior.batchExpiry) {
    case 'none':
      return NEVER
    case 'delivery timeout':
      return plus(b.createdAt, by.deliveryTimeout)
    case 'from last attempt': {
      const lingered = after(b.lastAttemptAt, by.linger)
      return full ? (Math.min(after(b.lastAppendAt, 0), lingered) as Instant) : lingered
    }
    case 'from last append': {
      if (b.state === 'RETRYING') return after(b.lastAttemptAt, by.retryBackoff)
      const lingered = after(b.createdAt, by.linger)
      return full ? (Math.min(after(b.lastAppendAt, 0), lingered) as Instant) : lingered
    }
  }
}

/** hasReachedDeliveryTimeout (`>=`); maybeExpire (`>`). */
export function isBatchExpired(
  b: Batch,
  full: boolean,
  now: Instant,
  behavior: ProducerBehavior,
  by: ExpiryConfig,
): boolean {
  const at = expiresAt(b, full, behavior, by)
  return behavior.batchExpiry === 'delivery timeout' ? now >= at : now > at
}
