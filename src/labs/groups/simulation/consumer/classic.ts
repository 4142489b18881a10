// Models      a consumer's part in an eager or cooperative rebalance: JoinGroup, then SyncGroup.
// Kafka       AbstractCoordinator, ConsumerCoordinator.onJoinPrepare, KIP-429.
// Leaves out  the leader's work, which the coordinator does here; changes of the subscription.

import { LATENCY } from '../../../../core/trace/rules.ts'
import { EAGER_REVOKE, INCREMENTAL_REVOKE, JOIN, JOIN_BACKOFF, SESSION_LIMITS } from '../../trace/rules.ts'
import type { GroupResponse } from '../messages.ts'
import { without } from '../partitions.ts'
import { autoCommitNow, restartAutoCommit } from './commits.ts'
import { becomeStable } from './heartbeats.ts'
import { changeAssignment, dropMembership, endsMembership, releaseAll, retryJoin } from './membership.ts'
import { sendRequest, writeResponse } from './output.ts'
import { drawUpTo, NO_PARTITIONS, type Process, type Task } from './process.ts'

/** Recorded: the first SyncGroup of a member is sometimes so late that the next rebalance has already begun. */
const LATE_SYNC_MS = 10
const LATE_SYNC_ONE_IN = 4

function prepareJoin(self: Process, task: Task): Task {
  if (self.joinPrepared && !self.lost) return task
  self.joinPrepared = true
  autoCommitNow(self)
  if (!self.lost) {
    if (self.context.world.config.protocol !== 'eager') return task
    if (self.owned.length > 0) self.standing = 'waiting'
  }
  return releaseAll(self, EAGER_REVOKE, task)
}

export function joinClassic(self: Process, rule: number, task: Task): void {
  self.unstableRow = sendRequest(self, 'JoinGroup', rule, prepareJoin(self, task))
  self.state = 'PREPARING_REBALANCE'
}

export function syncIfDue(self: Process): void {
  if (!self.sync || self.context.now < self.sync.at) return
  sendRequest(self, 'SyncGroup', JOIN, self.sync)
  self.sync = undefined
}

/** Handles the response to a JoinGroup or SyncGroup. */
export function handleJoinResponse(self: Process, response: GroupResponse): void {
  const { error } = response
  const { row, at } = writeResponse(self, response, error === 'INVALID_SESSION_TIMEOUT' ? SESSION_LIMITS : LATENCY)
  if (error === 'NONE' || error === 'MEMBER_ID_REQUIRED') self.member = response.member
  if (endsMembership(error)) dropMembership(self, error, row)
  else if (error === 'INVALID_SESSION_TIMEOUT') self.close = { row, at }
  else if (error === 'NOT_COORDINATOR') retryJoin(self, JOIN_BACKOFF, row, self.context.world.config.retryBackoff)
  else if (error !== 'NONE') retryJoin(self, JOIN, row, 0)
  else if (response.request.api === 'JoinGroup') {
    const isLate = self.standing === 'joining' && drawUpTo(self, 'late sync', LATE_SYNC_ONE_IN - 1) === 0
    self.generation = response.generation
    self.state = 'COMPLETING_REBALANCE'
    self.sync = { row, at: isLate ? at + LATE_SYNC_MS : at }
  } else {
    self.assignment = { row, at, partitions: response.assignment ?? NO_PARTITIONS }
    becomeStable(self)
  }
}

/** Applies an assignment. A cooperative member revokes without a commit, and joins again to pass the partitions on. */
export function completeJoin(self: Process, partitions: readonly number[], task: Task): void {
  const revokes = without(self.owned, partitions).length > 0
  const next = changeAssignment(self, partitions, task)
  self.joinPrepared = false
  restartAutoCommit(self)
  if (revokes) self.join = { ...next, rule: INCREMENTAL_REVOKE }
}
