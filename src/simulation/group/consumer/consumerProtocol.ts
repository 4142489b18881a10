// Models      a member of the consumer protocol: it joins, reconciles and acknowledges with heartbeats.
// Kafka       AbstractMembershipManager.maybeReconcile, AsyncKafkaConsumer.poll, KIP-848.
// Leaves out  topic IDs and metadata; commits with a stale member epoch.
//
// With group.protocol=consumer, the response to a heartbeat brings a member's new assignment. To reconcile is to move
// from the old assignment to the new one. For example, a member owns the partitions 0 and 1, and is told to keep only 0:
//
//   commit   It stops reading partition 1. With auto-commit, it commits and waits for the response.
//   revoke   It gives up partition 1. A rebalance listener has to be called for that, which only poll() can do.
//   assign   It takes over the new assignment, and acknowledges it with a heartbeat. A listener needs another poll.
//
// A task has the `event` that asks for a step, and the time from which it is due (`at`). Each step records its
// own event, and passes that on as the task of the next step.

import { isEqual } from '../../../base/core/isEqual.ts'
import { LATENCY } from '../../../base/core/trace/rules.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { GroupResponse } from '../messages.ts'
import { without } from '../partitions.ts'
import {
  ACKNOWLEDGE,
  ASSIGNMENT_COMPLETE,
  HEARTBEAT_INTERVAL,
  INCREMENTAL_REVOKE,
  JOIN_BACKOFF,
  NOT_A_MEMBER,
} from '../trace/rules.ts'
import { autoCommitNow, commitFirst, restartAutoCommit } from './commits.ts'
import { becomeStable, handleHeartbeatResponse, restartHeartbeatInterval } from './heartbeats.ts'
import { assign, endsMembership, releaseAll, retryJoin, revokeOthers } from './membership.ts'
import { reportActivity, sendRequest, writeResponse } from './output.ts'
import { type ConsumerTask, delayOf, isClassic, type Process, type Reconciliation } from './process.ts'

/** Joins the group: it commits, gives up the partitions that it still has, and sends the first heartbeat. */
export function joinWithHeartbeat(self: Process, rule: number, task: ConsumerTask): void {
  autoCommitNow(self)
  const nextTask = releaseAll(self, NOT_A_MEMBER, task)
  sendRequest(self, 'ConsumerGroupHeartbeat', rule, nextTask)
  self.state = 'PREPARING_REBALANCE'
}

/** Handles the response to a heartbeat. If the member is not STABLE yet, that heartbeat was its request to join. */
export function handleGroupHeartbeatResponse(self: Process, response: GroupResponse): void {
  const { error } = response
  if (self.state === 'STABLE') handleHeartbeatResponse(self, response)
  else handleResponseToJoin(self, response)

  if (endsMembership(error)) rejoinIfNoCallbackIsDue(self)
  if (error !== 'NONE') return
  self.member = response.member
  self.generation = response.generation
  acceptAssignment(self, response)
}

function handleResponseToJoin(self: Process, response: GroupResponse): void {
  if (response.error === 'NONE') {
    becomeStable(self)
    return
  }
  const responseEvent = writeResponse(self, response, LATENCY).event
  const backoffMs = Math.max(1, self.context.world.config.retryBackoff)
  retryJoin(self, JOIN_BACKOFF, responseEvent, backoffMs)
}

/**
 * Lets a member that the coordinator has removed join again at once. If it has a listener, it must wait for a poll
 * instead, which tells the application that its partitions are lost.
 */
function rejoinIfNoCallbackIsDue(self: Process): void {
  const { join: pendingJoin, lost: hasLostPartitions } = self
  if (!hasLostPartitions || !pendingJoin || self.context.world.hasListener) return
  self.join = undefined
  joinWithHeartbeat(self, pendingJoin.rule, pendingJoin)
}

/** Keeps the assignment of a response for the next reconciliation, if it has a new one. */
function acceptAssignment(self: Process, response: GroupResponse): void {
  const { request, assignment: partitions } = response
  if (!partitions) return
  // After a failed heartbeat, the next one is full. Its response has the assignment even if that has not changed.
  const knownPartitions = self.assignment?.partitions ?? self.reconciliation?.partitions ?? self.owned
  if (request.isFull && isEqual(partitions, knownPartitions)) return

  // A periodic heartbeat has no event. News that it brings has waited for the interval, and other news only for the
  // network.
  const wasPeriodicHeartbeat = request.event === NO_EVENT
  const { event, at } = writeResponse(self, response, wasPeriodicHeartbeat ? HEARTBEAT_INTERVAL : LATENCY)
  // `delayOf` is 0, except when a recording of a real consumer is replayed.
  self.assignment = { event, at: at + delayOf(self, 'handover'), partitions }
}

/**
 * Does the part of one poll in a reconciliation: it calls the listener once, or starts the reconciliation. The next
 * step needs another poll, so with a backlog each step costs a batch.
 *
 * @param hasPollEvent whether the network thread learns of this poll
 */
export function reconcileInPoll(self: Process, hasPollEvent: boolean): void {
  const { reconciliation, assignment, context } = self
  if (reconciliation) {
    if (reconciliation.step === 'revoke') revoke(self, reconciliation)
    else if (reconciliation.step === 'assign') assignAndAcknowledge(self, reconciliation)
    return
  }
  const isAssignmentDue = assignment !== undefined && assignment.at <= context.now
  if (hasPollEvent && isAssignmentDue) startReconciliation(self, assignment)
}

/** Does the steps that the network thread takes without a poll. */
export function reconcileInBackground(self: Process): void {
  const { reconciliation, context } = self
  const hasCommitted = reconciliation?.step === 'commit' && !self.awaitedCommit
  if (hasCommitted) continueAfterCommit(self, reconciliation)
  if (self.assignment && backgroundStartAt(self) <= context.now) startReconciliation(self, self.assignment)
}

/** Returns when the network thread starts to reconcile a new assignment, or Infinity if it does not. */
export function backgroundStartAt(self: Process): number {
  const { assignment, owned } = self
  if (!assignment || self.reconciliation || isClassic(self)) return Infinity
  // Only a poll can start it if the consumer auto-commits, or if it has to revoke and its release does that in a poll.
  if (!self.commitsSync) return Infinity
  const mustRevokeInPoll = self.context.world.behavior.revokesInPoll && without(owned, assignment.partitions).length > 0
  return mustRevokeInPoll ? Infinity : assignment.at
}

/** Stops reading the partitions that move, and commits. */
function startReconciliation(self: Process, assignment: NonNullable<Process['assignment']>): void {
  const { partitions } = assignment
  const former = self.owned
  // `commitFirst` sends the auto-commit. It returns undefined if there is nothing to commit, or auto-commit is off.
  const commitTask = commitFirst(self, assignment)
  self.assignment = undefined
  self.revoking = without(former, partitions)
  // `readTo` is the one offset that the consumer has in all of its partitions. From now on they can differ, so it is
  // unset.
  self.readTo = -1

  const task = commitTask ?? assignment
  reportActivity(self, INCREMENTAL_REVOKE, task.event)
  self.reconciliation = { ...task, step: 'commit', partitions, former }
  if (!commitTask) continueAfterCommit(self, self.reconciliation)
}

function continueAfterCommit(self: Process, reconciliation: Reconciliation): void {
  const needsPoll = self.context.world.hasListener && self.revoking.length > 0
  if (needsPoll) self.reconciliation = { ...reconciliation, step: 'revoke' }
  else revoke(self, reconciliation)
}

/** Gives up the partitions that are not in the new assignment. */
function revoke(self: Process, reconciliation: Reconciliation): void {
  const { hasListener, behavior } = self.context.world
  const nextTask = revokeOthers(self, reconciliation.partitions, reconciliation)
  self.reconciliation = { ...reconciliation, ...nextTask, step: 'assign' }
  const needsPoll = hasListener || behavior.assignsInPoll
  if (!needsPoll) assignAndAcknowledge(self, self.reconciliation)
}

/** Takes over the assignment, and acknowledges it without waiting for the heartbeat interval. */
function assignAndAcknowledge(self: Process, reconciliation: Reconciliation): void {
  const nextTask = assign(self, reconciliation.partitions, ASSIGNMENT_COMPLETE, reconciliation)
  self.reconciliation = undefined
  restartAutoCommit(self)
  sendRequest(self, 'ConsumerGroupHeartbeat', ACKNOWLEDGE, nextTask)
  self.heartbeatsInFlight++
  restartHeartbeatInterval(self)
}
