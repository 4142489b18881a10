// Models      auto-commit, and commitSync() after each batch.
// Kafka       ConsumerCoordinator.sendOffsetCommitRequest, OffsetCommitResponseHandler and close; AsyncKafkaConsumer.close.
// librdkafka  rd_kafka_cgrp_offset_commit_tmr_cb, rd_kafka_cgrp_update_committed_offsets.
// Leaves out  the wait for the synchronous commit before a join, which arrives first in any case.

import { INJECTED_FAULT, LATENCY } from '../../../base/core/trace/rules.ts'
import { word } from '../../../base/core/trace/words.ts'
import { committedOffsetOf, type GroupRequest, type GroupResponse, isRetriable } from '../messages.ts'
import { COMMIT_FAILED, REQUEST } from '../trace/events.ts'
import { CLOSING, COMMIT_FIRST, COMMIT_TIMEOUT, JOIN, NOT_A_MEMBER, SLOW_COMMIT } from '../trace/rules.ts'
import { dropMembership, endsMembership } from './membership.ts'
import { reportActivity, requestOf, write, writeResponse, writeStep } from './output.ts'
import {
  type ConsumerTask,
  isBlocked,
  isClassic,
  isInCommitSync,
  NOTABLE_MS,
  type Process,
  roundTripOf,
  sendsOneAtATime,
  waitsForMove,
} from './process.ts'
import { takeStoredOffsets } from './records.ts'

/** The offsets of a commit, or 1 offset for all partitions. Between batches, they cover all that earlier polls returned. */
function takeOffsets(self: Process): number | number[] {
  if (self.batchSize > 0 && self.context.world.behavior.commitsInBackground) return takeStoredOffsets(self)
  return self.readTo >= 0 ? self.readTo : self.owned.map((partition) => self.position[partition])
}

/** Outside a stable membership, a commit fails without a request. */
function commit(self: Process, event = -1): GroupRequest | undefined {
  if (self.owned.length === 0) return undefined
  if (self.state === 'STABLE') {
    const request = requestOf(self, 'OffsetCommit', event, takeOffsets(self))
    self.commitsInFlight++
    self.context.send(request)
    return request
  }
  if (self.unstableEvent >= 0) {
    const error = word(self.lost ? 'UNKNOWN_MEMBER_ID' : 'REBALANCE_IN_PROGRESS')
    write(self, COMMIT_FAILED, self.lost ? NOT_A_MEMBER : JOIN, self.unstableEvent, [error, Number(self.commitsSync)])
    self.unstableEvent = -1
  }
  return undefined
}

export function commitSync(self: Process): void {
  self.awaitedCommit = commit(self)
  self.commitDeadline = self.context.now + self.context.world.config.commitTimeout
  if (self.awaitedCommit) self.stopwatches?.commit.start(self.context.world.config.commitTimeout)
}

export function checkCommitTimeout(self: Process): void {
  if (!isInCommitSync(self) || self.context.now < self.commitDeadline) return
  const cause = self.stalledBy?.event ?? self.context.troubleEvents[self.host.index]
  const rule = self.commitsOnClose ? CLOSING : COMMIT_TIMEOUT
  const event = write(self, COMMIT_FAILED, rule, cause, [word('TimeoutException'), Number(self.commitsSync)])
  self.stopwatches?.commit.expire(event)
  self.awaitedCommit = undefined
  self.stalledBy = undefined
  reportActivity(self, rule, event)
}

/** Sends the auto-commit that a step of a rebalance waits for. Undefined if there is nothing to commit. */
export function commitFirst(self: Process, task: ConsumerTask): ConsumerTask | undefined {
  if (self.commitsSync || self.state !== 'STABLE' || self.owned.length === 0) return undefined
  const { event } = writeStep(self, REQUEST, COMMIT_FIRST, task, [word('OffsetCommit')])
  self.awaitedCommit = commit(self, event)
  return { event, at: Infinity }
}

/**
 * Sends the auto-commit of close(), and returns whether close() waits for it. In a cluster it does, and so finds a
 * coordinator that has moved. Without one, the request to leave follows the commit to the same coordinator in any case.
 */
export function commitOnClose(self: Process): boolean {
  if (self.commitsSync || self.commitsOnClose) return false
  const request = commit(self)
  if (!request || !self.cluster) return false
  self.commitsOnClose = true
  self.awaitedCommit = request
  self.commitDeadline = self.context.now + self.cluster.closeTimeout
  return true
}

/** The commit before a join. */
export function autoCommitNow(self: Process): void {
  if (!self.commitsSync) commit(self)
}

const commitsPeriodically = ({ commitsSync, context }: Process): boolean =>
  !commitsSync && context.world.config.autoCommitInterval < Infinity

export function restartAutoCommit(self: Process): void {
  self.autoCommitAt = self.context.now + Math.max(1, self.context.world.config.autoCommitInterval)
  self.stopwatches?.autoCommit.expire()
  if (commitsPeriodically(self) && self.owned.length > 0)
    self.stopwatches?.autoCommit.start(self.autoCommitAt - self.context.now)
}

/** When the next periodic commit is due, or Infinity. */
export const nextAutoCommitAt = (self: Process): number =>
  !commitsPeriodically(self) ||
  self.awaitedCommit ||
  self.state !== 'STABLE' ||
  self.owned.length === 0 ||
  (self.commitsInFlight > 0 && sendsOneAtATime(self))
    ? Infinity
    : Math.max(self.autoCommitAt, self.lookupEndsAt)

/** When librdkafka's timer commits during a batch, or Infinity. It does not while a rebalance is pending. */
export const backgroundCommitAt = (self: Process): number =>
  self.context.world.behavior.commitsInBackground && self.batchSize > 0 && !self.join && !self.assignment
    ? nextAutoCommitAt(self)
    : Infinity

/** Returns whether a periodic commit was due. */
export function autoCommitIfDue(self: Process): boolean {
  if (self.context.now < nextAutoCommitAt(self)) return false
  restartAutoCommit(self)
  if (self.commitsInFlight > 0 && isBlocked(self)) return true
  if (self.context.world.behavior.commitsInBackground) commitNewOffsets(self)
  else commit(self)
  return true
}

/**
 * librdkafka's timer sends only the offsets above the committed ones (rd_kafka_topic_partition_list_set_offsets), so an
 * idle consumer sends no request. The commit for revoked partitions does not make that check.
 */
function commitNewOffsets(self: Process): void {
  const all = requestOf(self, 'OffsetCommit', -1, takeOffsets(self))
  const owned: number[] = []
  const offsets: number[] = []
  for (const [nth, partition] of all.owned.entries()) {
    const offset = committedOffsetOf(all, nth)
    if (offset <= self.knownCommitted[partition]) continue
    owned.push(partition)
    offsets.push(offset)
  }
  if (owned.length === 0) return
  self.commitsInFlight++
  self.context.send({ ...all, owned, offsets })
}

/** Remembers the offsets of an accepted commit. A truncation can have moved a position back since the request. */
function noteCommitted({ context, knownCommitted, position }: Process, request: GroupRequest): void {
  if (!context.world.behavior.commitsInBackground) return
  for (const [nth, partition] of request.owned.entries())
    knownCommitted[partition] = Math.min(committedOffsetOf(request, nth), position[partition])
}

/** Reports the start and the end of a commitSync() that waits for a moving coordinator or a slow link. */
export function reportStall(self: Process): void {
  const { host, stalledBy } = self
  if (!isInCommitSync(self)) {
    if (!stalledBy) return
    self.stalledBy = undefined
    const rule = stalledBy.fault === 'slow link' ? SLOW_COMMIT : LATENCY
    reportActivity(self, rule, Math.max(stalledBy.event, host.moveEvent, host.healedEvent))
  } else if (!stalledBy && !host.cutOff) {
    if (waitsForMove(self)) stall(self, { fault: 'move coordinator', event: host.moveEvent }, INJECTED_FAULT)
    else if (host.slowLinkEvent >= 0 && roundTripOf(self) >= NOTABLE_MS)
      stall(self, { fault: 'slow link', event: host.slowLinkEvent }, SLOW_COMMIT)
  }
}

function stall(self: Process, by: NonNullable<Process['stalledBy']>, rule: number): void {
  self.stalledBy = by
  self.context.troubleEvents[self.host.index] = by.event
  reportActivity(self, rule, Math.max(by.event, self.host.healedEvent))
}

export function handleCommitResponse(self: Process, response: GroupResponse): void {
  const { request, error, cause } = response
  const isAwaited = request === self.awaitedCommit
  self.commitsInFlight--
  // Nobody waits for the response to a commitSync() that has timed out.
  if (self.commitsSync && !isAwaited) return
  // A cluster's client repeats an awaited commit itself.
  if (isRetriable(error)) {
    self.autoCommitAt = self.context.now + Math.max(1, self.context.world.config.retryBackoff)
    return
  }
  if (isAwaited) self.awaitedCommit = undefined
  self.stopwatches?.commit.stop()
  if (isAwaited && !self.commitsSync && !self.commitsOnClose) {
    const task = writeResponse(self, response, LATENCY)
    if (self.reconciliation) self.reconciliation = { ...self.reconciliation, ...task }
    else self.join = { event: task.event, at: task.at, rule: JOIN }
  }
  if (error === 'NONE') return noteCommitted(self, request)
  const rule = endsMembership(error) ? NOT_A_MEMBER : JOIN
  const latest = Math.max(cause, self.host.healedEvent, self.batchDoneEvent)
  const event = write(self, COMMIT_FAILED, rule, latest, [word(error), Number(self.commitsSync)])
  // In the consumer protocol, only heartbeats change the membership.
  if (!isClassic(self) || self.state !== 'STABLE' || request.generation !== self.generation) return
  if (endsMembership(error)) {
    dropMembership(self, error, event)
    self.unstableEvent = -1
  } else if (error === 'REBALANCE_IN_PROGRESS') self.join ??= { event, at: self.context.now, rule: JOIN }
}
