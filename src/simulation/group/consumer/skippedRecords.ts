// Finds the records that a group skips, because a consumer committed them and then failed to finish them.
//
// For example, a librdkafka consumer starts to process offset 7 at 12 s. Its timer commits offset 8 at 15 s, and it
// crashes at 30 s. The next owner starts at 8, so nobody finishes 7. The record counts as skipped once both have happened,
// in either order: the crash, and the start of a new owner after it. If the commit never arrived, the new owner starts
// at or before the record, and nothing is skipped. A hang without an end counts like a crash.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { GroupContext, UnfinishedRecord } from '../context.ts'
import { FIRST_CONSUMER_SUBJECT, RECORD_SKIPPED } from '../trace/events.ts'
import { STORED_AT_POLL } from '../trace/rules.ts'
import type { Process } from './process.ts'

/** The committed record that a running consumer has not finished. It has at most one. */
export function unfinishedRecordOf({ context, host }: Process): UnfinishedRecord | undefined {
  for (const record of context.offsets.unfinished)
    if (record.consumer === host.index && record.crashEvent === undefined) return record
  return undefined
}

/** A consumer commits the record that it is processing. One that any consumer has finished before cannot be skipped. */
export function noteEarlyCommit(self: Process, partition: number, offset: number): void {
  const { unfinished, processed } = self.context.offsets
  noteFinished(self)
  const hangEvent = self.batchEndsAt === Infinity ? self.longBatchEvent : undefined
  if (offset >= processed[partition]) unfinished.add({ consumer: self.host.index, partition, offset, hangEvent })
}

/** A consumer has finished the record of its last commit. */
export function noteFinished(self: Process): void {
  const { unfinished } = self.context.offsets
  const record = unfinished.size > 0 && unfinishedRecordOf(self)
  if (record) unfinished.delete(record)
}

export function noteCrash(context: GroupContext, record: UnfinishedRecord, event: EventIndex): void {
  record.crashEvent = event
  reportIfSkipped(context, record)
}

/** A consumer takes over a partition, and reads it from the offset `from`. */
export function noteNewOwner(context: GroupContext, partition: number, from: number): void {
  for (const record of context.offsets.unfinished) {
    if (record.partition !== partition) continue
    record.isPassed = from > record.offset
    if (record.isPassed) reportIfSkipped(context, record)
    else context.offsets.unfinished.delete(record)
  }
}

function reportIfSkipped(context: GroupContext, record: UnfinishedRecord): void {
  const { consumer, partition, crashEvent, hangEvent, isPassed } = record
  const cause = crashEvent ?? hangEvent
  if (cause === undefined || !isPassed) return
  context.offsets.unfinished.delete(record)
  context.write(FIRST_CONSUMER_SUBJECT + consumer, RECORD_SKIPPED, STORED_AT_POLL, cause, [partition])
}
