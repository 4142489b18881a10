// Models      which records a poll returns, and which of them an application has seen before.
// Kafka       max.poll.records (KIP-41).
// Leaves out  the size limits of fetches. Only a cluster's client has fetch requests.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { GroupWorld } from '../input/world.ts'
import { REPEATED } from '../trace/events.ts'
import { PREFETCHED, SINCE_AUTO_COMMIT, SINCE_SYNC_COMMIT } from '../trace/rules.ts'
import { write } from './output.ts'
import { type Process, readable } from './process.ts'
import { noteCrash, noteEarlyCommit, noteFinished, unfinishedRecordOf } from './skippedRecords.ts'

/** With a fractional interval, this keeps `logEndAt` and `arrivalOf` in agreement despite rounding errors. */
const ROUNDING_MS = 1e-6

/** The time between 2 arrivals of records in ms. It can be a fraction. */
export const arrivalIntervalOf = ({ recordEvery, recordsAtOnce = 1 }: GroupWorld): number => recordsAtOnce * recordEvery

export function logEndAt(world: GroupWorld, at: number): number {
  const { backlog, recordsAtOnce = 1 } = world
  return backlog + recordsAtOnce * Math.floor((at + ROUNDING_MS) / arrivalIntervalOf(world))
}

/** The instant in ms at which the partitions reach a log end offset. */
export function arrivalOf(world: GroupWorld, offset: number): number {
  const { backlog, recordsAtOnce = 1 } = world
  return Math.ceil(Math.ceil((offset - backlog) / recordsAtOnce) * arrivalIntervalOf(world) - ROUNDING_MS / 2) + 0
}

export const logEndOffset = ({ context }: Process): number => logEndAt(context.world, context.now)

const canFetch = (self: Process): boolean =>
  readable(self).length > 0 &&
  (!self.unconfirmedExpiry || self.unconfirmedExpiry.prefetched || self.context.now >= self.unconfirmedExpiry.backlogAt)

/** Whether a poll would return records at once. */
export const hasRecords = (self: Process): boolean =>
  canFetch(self) &&
  readable(self).some(
    (partition) => self.position[partition] < (self.cluster ? self.fetchedTo[partition] : logEndOffset(self)),
  )

/** When a consumer that has read everything gets its next record, or Infinity. */
export function nextRecordAt(self: Process): number {
  const { unconfirmedExpiry, context } = self
  if (self.cluster) return hasRecords(self) ? context.now : Infinity
  if (unconfirmedExpiry && unconfirmedExpiry.backlogAt > context.now) return unconfirmedExpiry.backlogAt
  return canFetch(self) ? arrivalOf(context.world, Math.max(logEndOffset(self), self.readTo) + 1) : Infinity
}

/** Takes up to `limit` records, one partition after another, and returns their number. */
export function takeRecords(self: Process, limit: number): number {
  if (!canFetch(self)) return 0
  const { position, unconfirmedExpiry, rotation } = self
  const owned = readable(self)
  const end = logEndOffset(self)
  if (end === self.readTo && self.keepsUp && !unconfirmedExpiry) return 0
  const { reduction, config } = self.context.world
  // Polls that are taken as one would each start with the next partition.
  const share = reduction
    ? Math.max(config.maxPollRecords * reduction.pollsPerTurn, Math.ceil(limit / owned.length))
    : limit
  let taken = 0
  let backlog = 0
  for (let n = 0; n < owned.length; n++) {
    const index = (rotation + n) % owned.length
    const partition = owned[index]
    const from = position[partition]
    const available = (self.cluster ? self.fetchedTo[partition] : end) - from
    const count = Math.min(available, limit - taken, share, unconfirmedExpiry?.prefetched ? 1 : Infinity)
    self.batchStart[partition] = from
    self.batchEnd[partition] = from + count
    position[partition] = from + count
    if (count > 0) self.rotation = index + 1
    taken += count
    backlog += available
  }
  if (reduction && taken > 0) continueTurn(self, owned, taken, reduction.pollsPerTurn)
  self.batchPartitions = owned
  self.readTo = taken === backlog && owned === self.owned && !self.cluster ? end : -1
  self.keepsUp =
    backlog - taken <= owned.length * (self.context.world.recordsAtOnce ?? 1) && backlog <= self.largestBacklog
  self.largestBacklog = Math.max(self.largestBacklog, backlog)
  if (unconfirmedExpiry) unconfirmedExpiry.prefetched = false
  if (taken > 0) markDelivered(self)
  return taken
}

/** Lets the next poll start with the partition that this one ended with, until its turn is over. */
function continueTurn(self: Process, owned: readonly number[], taken: number, pollsPerTurn: number): void {
  const partition = owned[self.rotation - 1]
  self.pollsInTurn += taken / self.context.world.config.maxPollRecords
  if (self.pollsInTurn < pollsPerTurn && self.position[partition] < self.fetchedTo[partition]) self.rotation--
  else self.pollsInTurn = 0
}

function markDelivered(self: Process): void {
  const { delivered, repeated } = self.context.offsets
  let records = 0
  let partitions: number[] | undefined
  for (const partition of self.batchPartitions) {
    const to = self.position[partition]
    const seenTo = Math.min(to, delivered[partition])
    const count = seenTo - Math.max(self.batchStart[partition], repeated[partition])
    if (to > self.batchStart[partition]) self.cluster?.delivered(partition, self.batchStart[partition], to)
    raise(delivered, partition, to)
    if (count <= 0) continue
    repeated[partition] = seenTo
    records += count
    partitions ??= []
    partitions.push(partition)
  }
  if (!partitions) return
  const rule = self.commitsSync ? SINCE_SYNC_COMMIT : SINCE_AUTO_COMMIT
  write(
    self,
    REPEATED,
    self.unconfirmedExpiry ? PREFETCHED : rule,
    self.unconfirmedExpiry?.event ?? self.assignedEvent,
    [records, ...partitions],
  )
}

function raise(offsets: Float64Array, partition: number, to: number): void {
  if (to > offsets[partition]) offsets[partition] = to
}

export function markProcessed(self: Process): void {
  const { context, batchPartitions, batchEnd } = self
  noteFinished(self)
  for (const partition of batchPartitions) raise(context.offsets.processed, partition, batchEnd[partition])
}

/** The offset that the application has reached in the unfinished batch. */
function reachedOffset(self: Process, partition: number, at = self.context.now): number {
  const share = Math.min(1, (at - self.polledAt) / (self.batchEndsAt - self.polledAt))
  const from = self.batchStart[partition]
  return from + Math.floor((self.batchEnd[partition] - from) * share)
}

/**
 * Takes the offsets of `owned` for a commit during a batch. They cover the finished records. By default, they also cover the
 * record in progress, because librdkafka stores its offset when poll() returns it (rd_kafka_update_app_pos).
 */
export function takeStoredOffsets(self: Process): number[] {
  const { owned, batchPartitions, position, context } = self
  const offsets = owned.map((each) => (batchPartitions.includes(each) ? reachedOffset(self, each) : position[each]))
  const current = owned.findIndex((partition, n) => offsets[n] < position[partition])
  if (context.world.config.commitsUnfinished && current >= 0) {
    noteEarlyCommit(self, owned[current], offsets[current])
    offsets[current]++
  }
  return offsets
}

export const doneInBatch = (self: Process): number =>
  self.batchPartitions.reduce(
    (sum, partition) =>
      sum + (Math.max(0, reachedOffset(self, partition) - self.context.offsets.processed[partition]) || 0),
    0,
  )

/** Ends a batch by the crash in the event `cause`. The records that the application has not reached are new to the next owner. */
export function abandonBatch(self: Process, cause: EventIndex): void {
  const { delivered, repeated, processed } = self.context.offsets
  for (const partition of self.batchPartitions) {
    raise(processed, partition, reachedOffset(self, partition))
    if (delivered[partition] === self.batchEnd[partition])
      delivered[partition] = Math.max(processed[partition], repeated[partition])
  }
  const record = unfinishedRecordOf(self)
  const workedUntil = self.host.paused ? self.host.pausedAt : self.context.now
  if (!record || record.offset < reachedOffset(self, record.partition, workedUntil)) return noteFinished(self)
  raise(delivered, record.partition, record.offset + 1)
  noteCrash(self.context, record, cause)
}

/** The most records that a partition has waiting if its consumer keeps up. */
export function usualBacklogOf({ recordEvery, recordsAtOnce = 1, latency, faults, consumers }: GroupWorld): number {
  const roundTrip = 2 * (latency + Math.max(0, ...faults.map(({ slower }) => slower)))
  return 2 * recordsAtOnce + (consumers[0].commitsSync ? 10 * Math.ceil(roundTrip / recordEvery) : 0)
}
