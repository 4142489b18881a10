// Models      which records a poll returns, and which of them an application has seen before.
// Kafka       max.poll.records (KIP-41).
// Leaves out  fetch requests, their duration and their size limits.

import { REPEATED } from '../../trace/events.ts'
import { PREFETCHED, SINCE_AUTO_COMMIT, SINCE_SYNC_COMMIT } from '../../trace/rules.ts'
import { write } from './output.ts'
import type { Process } from './process.ts'

export const logEndOffset = ({ context }: Process): number => Math.floor(context.now / context.world.recordEvery)

const canFetch = ({ owned, host, doubt }: Process): boolean =>
  owned.length > 0 && !host.cutOff && (!doubt || doubt.prefetched)

/** When a consumer that has read everything gets its next record, or Infinity. */
export const nextRecordAt = (self: Process): number =>
  canFetch(self) ? (Math.max(logEndOffset(self), self.readTo) + 1) * self.context.world.recordEvery : Infinity

/**
 * Takes up to `limit` records, one partition after another, and returns their number. A consumer whose session has run
 * out gets only the response to its last fetch: 1 record per partition.
 */
export function takeRecords(self: Process, limit: number): number {
  if (!canFetch(self)) return 0
  const { owned, position, doubt, rotation } = self
  const end = logEndOffset(self)
  if (end === self.readTo && self.keepsUp && !doubt) return 0
  let taken = 0
  let backlog = 0
  for (let n = 0; n < owned.length; n++) {
    const index = (rotation + n) % owned.length
    const partition = owned[index] as number
    const from = position[partition] as number
    const count = Math.min(end - from, limit - taken, doubt ? 1 : Infinity)
    self.batchStart[partition] = from
    position[partition] = from + count
    if (count > 0) self.rotation = index + 1
    taken += count
    backlog += end - from
  }
  self.readTo = taken === backlog ? end : -1
  self.keepsUp = backlog - taken <= owned.length && backlog <= self.largestBacklog
  self.largestBacklog = Math.max(self.largestBacklog, backlog)
  if (doubt) doubt.prefetched = false
  if (taken > 0) markDelivered(self)
  return taken
}

function markDelivered(self: Process): void {
  const { delivered, repeated } = self.context.offsets
  let records = 0
  let partitions: number[] | undefined
  for (const partition of self.owned) {
    const to = self.position[partition] as number
    const seenTo = Math.min(to, delivered[partition] as number)
    const count = seenTo - Math.max(self.batchStart[partition] as number, repeated[partition] as number)
    raise(delivered, partition, to)
    if (count <= 0) continue
    repeated[partition] = seenTo
    records += count
    partitions ??= []
    partitions.push(partition)
  }
  if (!partitions) return
  const rule = self.commitsSync ? SINCE_SYNC_COMMIT : SINCE_AUTO_COMMIT
  write(self, REPEATED, self.doubt ? PREFETCHED : rule, self.doubt?.row ?? self.assignedRow, [records, ...partitions])
}

function raise(offsets: Int32Array, partition: number, to: number): void {
  if (to > (offsets[partition] as number)) offsets[partition] = to
}

export function markProcessed({ context, owned, position }: Process): void {
  for (const partition of owned) raise(context.offsets.processed, partition, position[partition] as number)
}

/** The offset that the application has reached in the unfinished batch. */
function reachedOffset(self: Process, partition: number): number {
  const share = Math.min(1, (self.context.now - self.polledAt) / (self.batchEndsAt - self.polledAt))
  const from = self.batchStart[partition]
  return from + Math.floor((self.position[partition] - from) * share)
}

export const doneInBatch = (self: Process): number =>
  self.owned.reduce(
    (sum, partition) =>
      sum + (Math.max(0, reachedOffset(self, partition) - self.context.offsets.processed[partition]) || 0),
    0,
  )

/** Ends a batch by a crash. The records that the application has not reached are new to the next owner. */
export function abandonBatch(self: Process): void {
  const { delivered, repeated, processed } = self.context.offsets
  for (const partition of self.owned) {
    raise(processed, partition, reachedOffset(self, partition))
    if (delivered[partition] === self.position[partition])
      delivered[partition] = Math.max(processed[partition], repeated[partition])
  }
}
