// Simulates how the application processes a batch, which is the records of one poll. For example, 500 records of 10 ms
// each keep it away from poll() for 5 s. Without auto-commit, it then calls commitSync().
//
// A run has very many batches, so the trace records only some. A long batch, which a fault has slowed down or which
// outlasts the poll timer, gets an event at its start and at its end. Any other batch of at least NOTABLE_MS (1 s) gets
// an event that is only drawn. Times are in ms.

import { INJECTED_FAULT } from '../../../base/core/trace/rules.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import { BATCH, BATCH_DONE, FIRST_CONSUMER_SUBJECT, LONG_BATCH } from '../trace/events.ts'
import { BATCH_SIZE, PROCESSING, SKIPPED_POLL_EVENT } from '../trace/rules.ts'
import { commitSync } from './commits.ts'
import { checkSession, watchPollTimer } from './heartbeats.ts'
import { reportActivity, write } from './output.ts'
import { type ConsumerHost, NOTABLE_MS, type Process } from './process.ts'
import { markProcessed } from './records.ts'

/** Returns the most records that the next batch can have. */
export function findRecordLimit({ context, host, commitsSync, cluster }: Process): number {
  const { world } = context
  // Only librdkafka fetches in the background. Its poll returns one record, so the fault makes just that record slow.
  if (host.slowBatch && world.behavior.fetchesInBackground) return 1
  // Batches that take no time and wait for no commit all fall into this instant, so they are taken as one.
  const takesTime = world.timePerRecord > 0 || commitsSync || host.slowBatch !== undefined
  if (!takesTime) return Infinity
  // To save time, one simulated poll can stand for several real ones.
  const realPolls = cluster?.pollsAtOnce() ?? world.joinedPolls ?? 1
  return world.config.maxPollRecords * realPolls
}

/** Starts to process the records of a poll, and sets `batchEndsAt`. A batch that takes no time is finished at once. */
export function startBatch(self: Process, recordCount: number): void {
  const { context, host } = self
  const slowBatchFault = host.slowBatch
  const durationMs = slowBatchFault?.takes ?? takeProcessingTime(self, recordCount)
  host.slowBatch = undefined
  watchPollTimer(self)
  self.batchSize = recordCount
  self.batchEndsAt = context.now + durationMs

  if (slowBatchFault || durationMs > context.world.config.maxPollInterval) {
    recordLongBatch(self, durationMs, slowBatchFault)
  } else if (durationMs >= NOTABLE_MS) {
    // A `pollTimerLead` means that the last poll did not restart the poll timer, and the rule tells the user so.
    const rule = self.pollTimerLead > 0 ? SKIPPED_POLL_EVENT : PROCESSING
    context.routine(FIRST_CONSUMER_SUBJECT + host.index, BATCH, rule, recordCount, durationMs)
  }
  if (durationMs >= NOTABLE_MS) noteProgress(self)
  if (durationMs === 0) finishBatch(self)
}

function recordLongBatch(self: Process, durationMs: number, fault: ConsumerHost['slowBatch']): void {
  const { context, host } = self
  // Without a fault, the cause is the latest of its assignment, its last long batch, and the end of a pause or cut link.
  const cause = fault?.event ?? Math.max(self.assignedEvent, self.batchDoneEvent, host.healedEvent)
  const rule = fault ? INJECTED_FAULT : BATCH_SIZE
  self.longBatchEvent = write(self, LONG_BATCH, rule, cause, [self.batchSize, durationMs])
  // If the consumer is removed from the group later, this event is named as the cause.
  context.troubleEvents[host.index] = self.longBatchEvent
  reportActivity(self, PROCESSING, self.longBatchEvent)
}

/**
 * Returns the time for a batch, rounded up to whole ms, and keeps the difference as `spareTime`. A batch that follows
 * at once gets that back, so a consumer that needs 2.5 ms for each batch takes 3 ms and 2 ms in turn.
 */
function takeProcessingTime(self: Process, recordCount: number): number {
  const { now, world } = self.context
  let exactMs = recordCount * world.timePerRecord
  if (self.commitsSync && self.cluster && world.reduction) {
    // A large group is simulated in a reduced form, in which this batch stands for several real ones. Only the
    // commitSync() after the last of them is simulated, so the time of the others is added here.
    const omittedCommits = Math.ceil(recordCount / world.config.maxPollRecords) - 1
    exactMs += omittedCommits * self.cluster.commitTime()
  }
  const followsAtOnce = self.batchEndsAt === now
  if (followsAtOnce) exactMs -= self.spareTime

  const roundedMs = Math.max(0, Math.ceil(exactMs))
  self.spareTime = roundedMs - exactMs
  return roundedMs
}

/** Ends the current batch: its records count as processed, and the application commits them if it uses commitSync(). */
export function finishBatch(self: Process): void {
  markProcessed(self)
  noteProgress(self)
  if (self.longBatchEvent !== NO_EVENT) {
    self.batchDoneEvent = write(self, BATCH_DONE, PROCESSING, self.longBatchEvent, [self.batchSize])
    self.longBatchEvent = NO_EVENT
    // Without a heartbeat thread, the consumer has sent no heartbeat during the batch, so its session may have expired.
    // `prefetched` says that the response to its last fetch is already waiting.
    if (!self.context.world.behavior.heartbeatThread) checkSession(self, self.batchDoneEvent, { prefetched: true })
    reportActivity(self, PROCESSING, self.batchDoneEvent)
  }
  self.batchSize = 0
  if (self.commitsSync) commitSync(self)
}

/**
 * Tells the log of progress about the batch, from which the lag of each partition is drawn. Only a run that is shown
 * has that log.
 */
function noteProgress({ context, batchPartitions, reading, readTo, batchEndsAt, polledAt }: Process): void {
  if (!context.progress) return
  const isReader = reading.length > 0
  // `readTo` is -1 unless the consumer has read all of its partitions up to the same offset.
  const leavesNoRecordBehind = readTo >= 0
  const isRoutine = leavesNoRecordBehind && batchEndsAt - polledAt < NOTABLE_MS
  context.progress.noteBatch(batchPartitions, isReader, isRoutine)
}
