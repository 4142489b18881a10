// Models      the calls of the rebalance listener, and the end of a membership, in both protocols.
// Kafka       ConsumerCoordinator.onJoinPrepare, ConsumerRebalanceListener, KIP-429.
// Leaves out  the time that the listener takes.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { type GroupError, JOIN_EPOCH, LEAVE_EPOCH, NO_MEMBER, STATIC_LEAVE_EPOCH } from '../messages.ts'
import { without } from '../partitions.ts'
import { ASSIGNED, COMMIT_FAILED, LOST, REVOKED } from '../trace/events.ts'
import { INCREMENTAL_REVOKE, JOIN, NOT_A_MEMBER } from '../trace/rules.ts'
import { reportActivity, sendRequest, write, writeStep } from './output.ts'
import { type ConsumerTask, isClassic, isInCommitSync, NO_PARTITIONS, type Process } from './process.ts'
import { noteNewOwner } from './skippedRecords.ts'

/** Takes over `partitions`, which include those that it owns. It reads the added ones from their committed offsets. */
export function assign(self: Process, partitions: readonly number[], rule: number, task: ConsumerTask): ConsumerTask {
  const added = without(partitions, self.owned)
  for (const partition of added) {
    self.position[partition] = self.context.offsets.committed[partition]
    self.fetchedTo[partition] = self.position[partition]
    self.knownCommitted[partition] = self.position[partition]
  }
  const next = writeStep(self, ASSIGNED, rule, task, [self.generation, ...added])
  for (const partition of added) noteNewOwner(self.context, partition, self.position[partition])
  // SubscriptionState.assignFromSubscribed restores the order of the partitions. Only kept ones have buffered records.
  if (added.length === partitions.length) self.rotation = 0
  self.owned = partitions
  self.assignedEvent = next.event
  self.standing = 'polling'
  self.largestBacklog = 0
  self.readTo = -1
  reportActivity(self, rule, next.event)
  return next
}

/** Revokes what a new assignment lacks. */
export function revokeOthers(self: Process, partitions: readonly number[], task: ConsumerTask): ConsumerTask {
  const revoked = without(self.owned, partitions)
  if (revoked.length === 0) return task
  const next = writeStep(self, REVOKED, INCREMENTAL_REVOKE, task, revoked)
  self.owned = without(self.owned, revoked)
  self.revoking = NO_PARTITIONS
  reportActivity(self, INCREMENTAL_REVOKE, next.event)
  return next
}

/** Revokes all partitions, or reports them as lost. */
export function releaseAll(self: Process, reason: number, task: ConsumerTask): ConsumerTask {
  const { lostCallback } = self.context.world.behavior
  const { owned, lost } = self
  self.owned = NO_PARTITIONS
  self.revoking = NO_PARTITIONS
  self.lost = false
  if (lostCallback && owned.length === 0) return task
  const rule = lost ? NOT_A_MEMBER : reason
  const next = writeStep(self, lost && lostCallback ? LOST : REVOKED, rule, task, owned)
  reportActivity(self, rule, next.event)
  return next
}

/** Tells the coordinator that it leaves. A static member of the classic protocol says nothing (KIP-345). */
export function leave(self: Process, rule: number, task: ConsumerTask): void {
  if (self.member === NO_MEMBER) return
  if (!isClassic(self)) {
    self.generation = self.isStatic ? STATIC_LEAVE_EPOCH : LEAVE_EPOCH
    sendRequest(self, 'ConsumerGroupHeartbeat', rule, task)
  } else if (!self.isStatic) sendRequest(self, 'LeaveGroup', rule, task)
}

export const endsMembership = (error: GroupError): boolean =>
  error === 'UNKNOWN_MEMBER_ID' || error === 'ILLEGAL_GENERATION'

/** Forgets the membership and its requests. The next poll joins again, with the same ID after ILLEGAL_GENERATION. */
export function dropMembership(self: Process, error: GroupError, event: EventIndex): void {
  if (isInCommitSync(self)) write(self, COMMIT_FAILED, NOT_A_MEMBER, event, [word(error), Number(self.commitsSync)])
  self.context.stopwatches?.stopAll(self.host.index, event)
  self.host.incarnation++
  self.commitsInFlight = 0
  self.awaitedCommit = undefined
  self.stalledBy = undefined
  self.heartbeatsInFlight = 0
  if (error !== 'ILLEGAL_GENERATION') self.member = NO_MEMBER
  self.generation = JOIN_EPOCH
  self.state = 'UNJOINED'
  self.standing = 'joining'
  self.lost = self.owned.length > 0
  self.unstableEvent = event
  self.unconfirmedExpiry = undefined
  self.sync = undefined
  self.assignment = undefined
  self.reconciliation = undefined
  self.join = { event, at: self.context.now, rule: JOIN }
  reportActivity(self, NOT_A_MEMBER, event)
}

/** Repeats a failed join in the first poll after `delay` ms. */
export function retryJoin(self: Process, rule: number, event: EventIndex, delay: number): void {
  self.state = 'UNJOINED'
  self.join = { event, at: self.context.now + delay, rule }
  if (delay > 0) self.stopwatches?.joinBackoff.start(delay, 0, event)
}
