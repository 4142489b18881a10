// Models      a member of the consumer protocol: it joins, reconciles and acknowledges with heartbeats.
// Kafka       AbstractMembershipManager.maybeReconcile, AsyncKafkaConsumer.poll, KIP-848.
// Leaves out  topic IDs and metadata; commits with a stale member epoch.

import { isEqual } from '../../../base/core/isEqual.ts'
import { LATENCY } from '../../../base/core/trace/rules.ts'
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

export function joinWithHeartbeat(self: Process, rule: number, task: ConsumerTask): void {
  autoCommitNow(self)
  sendRequest(self, 'ConsumerGroupHeartbeat', rule, releaseAll(self, NOT_A_MEMBER, task))
  self.state = 'PREPARING_REBALANCE'
}

export function handleGroupHeartbeatResponse(self: Process, response: GroupResponse): void {
  const { error, request, assignment } = response
  const { config, hasListener } = self.context.world
  if (self.state === 'STABLE') handleHeartbeatResponse(self, response)
  else if (error === 'NONE') becomeStable(self)
  else retryJoin(self, JOIN_BACKOFF, writeResponse(self, response, LATENCY).row, Math.max(1, config.retryBackoff))
  // Without a listener, a fenced member has no callback to wait for.
  if (endsMembership(error) && self.lost && self.join && !hasListener) {
    const { join } = self
    self.join = undefined
    joinWithHeartbeat(self, join.rule, join)
  }
  if (error !== 'NONE') return
  self.member = response.member
  self.generation = response.generation
  if (!assignment) return
  if (request.isFull && isEqual(assignment, (self.assignment ?? self.reconciliation)?.partitions ?? self.owned)) return
  const { row, at } = writeResponse(self, response, request.row < 0 ? HEARTBEAT_INTERVAL : LATENCY)
  self.assignment = { row, at: at + delayOf(self, 'handover'), partitions: assignment }
}

/**
 * Does the part of one poll in a reconciliation: it calls the listener once, or starts the reconciliation. The next
 * step needs another poll, so with a backlog each step costs a batch.
 */
export function reconcileInPoll(self: Process, hasPollEvent: boolean): void {
  const { reconciliation, assignment, context } = self
  if (!reconciliation) {
    if (hasPollEvent && assignment && assignment.at <= context.now) startReconciliation(self, assignment)
  } else if (reconciliation.step === 'revoke') revoke(self, reconciliation)
  else if (reconciliation.step === 'assign') acknowledge(self, reconciliation)
}

/** Does the steps that the network thread takes without a poll. */
export function reconcileInBackground(self: Process): void {
  const { reconciliation, context } = self
  if (reconciliation?.step === 'commit' && !self.awaitedCommit) afterCommit(self, reconciliation)
  if (self.assignment && backgroundStartAt(self) <= context.now) startReconciliation(self, self.assignment)
}

/** When the network thread starts to reconcile a new assignment, or Infinity if only a poll can. */
export function backgroundStartAt(self: Process): number {
  const { assignment, owned } = self
  if (!assignment || self.reconciliation || !self.commitsSync || isClassic(self)) return Infinity
  return self.context.world.behavior.revokesInPoll && without(owned, assignment.partitions).length > 0
    ? Infinity
    : assignment.at
}

/** Stops reading the partitions that move, and commits. */
function startReconciliation(self: Process, assignment: NonNullable<Process['assignment']>): void {
  const { partitions } = assignment
  const former = self.owned
  const committing = commitFirst(self, assignment)
  self.assignment = undefined
  self.revoking = without(former, partitions)
  self.readTo = -1
  reportActivity(self, INCREMENTAL_REVOKE, (committing ?? assignment).row)
  self.reconciliation = { ...(committing ?? assignment), step: 'commit', partitions, former }
  if (!committing) afterCommit(self, self.reconciliation)
}

function afterCommit(self: Process, reconciliation: Reconciliation): void {
  if (self.context.world.hasListener && self.revoking.length > 0)
    self.reconciliation = { ...reconciliation, step: 'revoke' }
  else revoke(self, reconciliation)
}

function revoke(self: Process, reconciliation: Reconciliation): void {
  const { hasListener, behavior } = self.context.world
  self.reconciliation = {
    ...reconciliation,
    ...revokeOthers(self, reconciliation.partitions, reconciliation),
    step: 'assign',
  }
  if (!hasListener && !behavior.assignsInPoll) acknowledge(self, self.reconciliation)
}

/** Takes over the assignment, and acknowledges it without waiting for the heartbeat interval. */
function acknowledge(self: Process, reconciliation: Reconciliation): void {
  const next = assign(self, reconciliation.partitions, ASSIGNMENT_COMPLETE, reconciliation)
  self.reconciliation = undefined
  restartAutoCommit(self)
  sendRequest(self, 'ConsumerGroupHeartbeat', ACKNOWLEDGE, next)
  self.heartbeatsInFlight++
  restartHeartbeatInterval(self)
}
