// Models      a consumer's part in an eager or cooperative rebalance: JoinGroup, then SyncGroup.
// Kafka       AbstractCoordinator, ConsumerCoordinator.onJoinPrepare, KIP-429.
// Leaves out  the leader's work, which the coordinator does here; changes of the subscription.

import { LATENCY } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { type GroupResponse, isRetriable } from '../messages.ts'
import {
  ASSIGNMENT_COMPLETE,
  EAGER_REVOKE,
  INCREMENTAL_REVOKE,
  JOIN,
  JOIN_BACKOFF,
  JOIN_INTERVAL,
  POLL_BLOCKS,
  SESSION_LIMITS,
} from '../trace/rules.ts'
import { autoCommitNow, commitFirst, restartAutoCommit } from './commits.ts'
import { becomeStable } from './heartbeats.ts'
import { assign, dropMembership, endsMembership, releaseAll, retryJoin, revokeOthers } from './membership.ts'
import { reportActivity, sendRequest, writeResponse } from './output.ts'
import { type ConsumerTask, delayOf, NO_PARTITIONS, type Process } from './process.ts'

/** Commits, revokes and sends JoinGroup. An asynchronous commit leaves the rest to a later poll. */
export function joinClassic(self: Process, rule: number, task: ConsumerTask): void {
  const { behavior } = self.context.world
  const committing = behavior.asyncJoinCommit && self.joinPrepared === 'not' ? commitFirst(self, task) : undefined
  if (committing) {
    self.joinPrepared = 'committed'
    self.join = { event: committing.event, at: committing.at, rule }
    if (isEager(self) && !behavior.eagerReadsDuringCommit) stopReading(self, EAGER_REVOKE, committing.event)
    return
  }
  self.unstableEvent = sendRequest(self, 'JoinGroup', rule, prepareJoin(self, task))
  self.state = 'PREPARING_REBALANCE'
  self.stopwatches?.heartbeat.stop()
  self.stopwatches?.autoCommit.stop()
  if (!behavior.nonBlockingPoll && self.owned.length > 0) stopReading(self, POLL_BLOCKS, self.unstableEvent)
}

const isEager = ({ context }: Process): boolean => context.world.config.protocol === 'eager'

function stopReading(self: Process, rule: number, cause: EventIndex): void {
  self.standing = 'waiting'
  reportActivity(self, rule, cause)
}

function prepareJoin(self: Process, task: ConsumerTask): ConsumerTask {
  if (self.joinPrepared === 'fully' && !self.lost) return task
  if (self.joinPrepared === 'not' || self.lost) autoCommitNow(self)
  self.joinPrepared = 'fully'
  if (!self.lost) {
    if (!isEager(self)) return task
    if (self.owned.length > 0) self.standing = 'waiting'
  }
  return releaseAll(self, EAGER_REVOKE, task)
}

export function syncIfDue(self: Process): void {
  if (!self.sync || self.context.now < self.sync.at) return
  sendRequest(self, 'SyncGroup', JOIN, self.sync)
  self.sync = undefined
}

/** Handles the response to a JoinGroup or SyncGroup. */
export function handleJoinResponse(self: Process, response: GroupResponse): void {
  const { error } = response
  const { event, at } = writeResponse(self, response, error === 'INVALID_SESSION_TIMEOUT' ? SESSION_LIMITS : LATENCY)
  if (error === 'NONE' || error === 'MEMBER_ID_REQUIRED') self.member = response.member
  if (endsMembership(error)) dropMembership(self, error, event)
  else if (error === 'INVALID_SESSION_TIMEOUT') self.close = { event, at, remains: false }
  else if (isRetriable(error)) backOffJoin(self, response, event)
  else if (error !== 'NONE') retryJoin(self, JOIN, event, 0)
  else if (response.request.api === 'JoinGroup') {
    self.generation = response.generation
    self.state = 'COMPLETING_REBALANCE'
    self.sync = { event, at: at + (self.standing === 'joining' ? delayOf(self, 'first SyncGroup') : 0) }
  } else {
    self.assignment = { event, at, partitions: response.assignment ?? NO_PARTITIONS }
    becomeStable(self)
  }
}

function backOffJoin(self: Process, { request, error }: GroupResponse, event: EventIndex): void {
  const { config, behavior } = self.context.world
  const isRejected = request.api === 'JoinGroup' && error !== 'disconnected'
  if (behavior.joinInterval) retryJoin(self, JOIN_INTERVAL, event, (isRejected ? 2 : 1) * behavior.joinInterval)
  else retryJoin(self, JOIN_BACKOFF, event, config.retryBackoff)
}

/** Applies an assignment. A cooperative member revokes, in Java without a commit, and joins again to pass the partitions on. */
export function completeJoin(self: Process, partitions: readonly number[], task: ConsumerTask): void {
  if (self.context.world.behavior.commitsOnRevoke && self.owned.some((each) => !partitions.includes(each)))
    autoCommitNow(self)
  const next = revokeOthers(self, partitions, task)
  assign(self, partitions, ASSIGNMENT_COMPLETE, next)
  self.joinPrepared = 'not'
  restartAutoCommit(self)
  if (next !== task) self.join = { event: next.event, at: next.at, rule: INCREMENTAL_REVOKE }
}
