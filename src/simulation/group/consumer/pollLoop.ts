// Models      the application's thread: poll(), process the batch, commitSync() if auto-commit is off, and close().
// Kafka       KafkaConsumer.poll and close, ConsumerCoordinator.poll.
// Leaves out  empty polls: an idle application stays inside poll(), and its poll timer starts with the batch.
//
// `runProcess` does all that is due in one consumer at one instant, including the work of its background thread. For
// example, a poll at 0 s returns 500 records that take 10 ms each. The process runs again at 3 s for a heartbeat, and
// at 5 s to finish the batch and poll again. While it processes a batch or waits in commitSync(), it is called busy.
// Times are in ms, and Infinity means never.

import type { GroupResponse } from '../messages.ts'
import { CLOSED } from '../trace/events.ts'
import { CLOSING, REMAIN_IN_GROUP } from '../trace/rules.ts'
import { findRecordLimit, finishBatch, startBatch } from './batch.ts'
import { completeJoin, handleJoinResponse, joinClassic, syncIfDue } from './classic.ts'
import {
  autoCommitIfDue,
  backgroundCommitAt,
  checkCommitTimeout,
  commitOnClose,
  handleCommitResponse,
  nextAutoCommitAt,
  reportStall,
} from './commits.ts'
import {
  backgroundStartAt,
  handleGroupHeartbeatResponse,
  joinWithHeartbeat,
  reconcileInBackground,
  reconcileInPoll,
} from './consumerProtocol.ts'
import { fastForward } from './fastForward.ts'
import {
  checkCoordinator,
  checkPollTimer,
  collideWithCommit,
  coordinatorDeadline,
  handleHeartbeatResponse,
  heartbeatIfDue,
  nextHeartbeatAt,
  pollDeadline,
} from './heartbeats.ts'
import { leave, releaseAll } from './membership.ts'
import { reportActivity, writeStep } from './output.ts'
import { checkOwnSession, ownSessionDeadline } from './ownSession.ts'
import { type Closing, isBusy, isClassic, isInCommitSync, type Process } from './process.ts'
import { hasRecords, nextRecordAt, takeRecords } from './records.ts'

/** Does all that is due in a running process that is not paused. Returns when it next has work. */
export function runProcess(self: Process): number {
  const { now, world } = self.context
  // In the consumer protocol, commitSync() wakes the network thread, which sends the commit first and checks the poll
  // timer later. So a commit that the batch below starts must not cause that check yet, and this is read before it.
  const wokeNetworkThread = !isClassic(self) && isInCommitSync(self)
  if (self.batchSize > 0 && now >= self.batchEndsAt) finishBatch(self)

  // What happens whether or not the application polls. `checkOwnSession` is for librdkafka, which ends its own session.
  checkOwnSession(self)
  readInbox(self)
  reconcileInBackground(self)
  if (now >= backgroundJoinAt(self)) joinIfDue(self)
  checkCoordinator(self)
  checkCommitTimeout(self)
  reportStall(self)
  if (isBusy(self) || wokeNetworkThread) checkPollTimer(self)

  // The application's next call.
  if (!isBusy(self)) {
    if (self.close) {
      const waitsForCommit = commitOnClose(self)
      if (!waitsForCommit) {
        close(self, self.close)
        return Infinity
      }
    } else {
      poll(self)
    }
    reportStall(self)
  }

  // What the background thread sends.
  if (now >= backgroundCommitAt(self)) autoCommitIfDue(self)
  if (world.behavior.heartbeatThread) heartbeatIfDue(self)

  // `fastForward` does many routine polls in one step. It returns true if nothing is due before the next response
  // arrives, which will run the process again.
  const hasSkippedAhead = fastForward(self)
  return hasSkippedAhead ? Infinity : findNextWorkAt(self)
}

/** Returns when the process has to run again, unless a response arrives earlier. */
function findNextWorkAt(self: Process): number {
  const backgroundAt = findNextBackgroundWorkAt(self)
  if (isBusy(self)) {
    // The application is free again when its batch ends, or at the latest when commitSync() times out.
    const freeAt = self.batchSize > 0 ? self.batchEndsAt : self.commitDeadline
    // Without a second thread, everything waits for the application.
    if (!self.context.world.behavior.heartbeatThread) return freeAt
    return Math.min(backgroundAt, pollDeadline(self), freeAt)
  }
  const joinAt = self.join?.at ?? Infinity
  const assignmentTask = self.reconciliation ?? self.assignment
  const assignmentAt = assignmentTask?.at ?? Infinity
  return Math.min(backgroundAt, joinAt, assignmentAt, nextAutoCommitAt(self), nextRecordAt(self))
}

function findNextBackgroundWorkAt(self: Process): number {
  const losesCoordinatorAt = self.lacksCoordinator ? Infinity : coordinatorDeadline(self)
  const syncGroupAt = self.sync?.at ?? Infinity
  return Math.min(
    losesCoordinatorAt,
    ownSessionDeadline(self),
    nextHeartbeatAt(self),
    syncGroupAt,
    backgroundStartAt(self),
    backgroundJoinAt(self),
    backgroundCommitAt(self),
  )
}

/** Handles the responses that have arrived, if a thread is free to do that. Otherwise they wait for the batch to end. */
function readInbox(self: Process): void {
  if (canHandleResponses(self)) {
    for (let response = self.inbox.shift(); response; response = self.inbox.shift()) handleResponse(self, response)
    syncIfDue(self)
  }
  // Responses that are left over will be recorded as delayed by the batch.
  self.inboxWaited = self.inbox.first !== undefined
}

function canHandleResponses(self: Process): boolean {
  if (self.batchSize === 0 || !isClassic(self)) return true
  const { heartbeatThread, serveInterval } = self.context.world.behavior
  // Java's heartbeat thread is disabled while a JoinGroup is pending (AbstractCoordinator.MemberState.hasNotJoinedGroup).
  const isThreadDisabled = self.state === 'PREPARING_REBALANCE' && !serveInterval
  return heartbeatThread && !isThreadDisabled
}

function handleResponse(self: Process, response: GroupResponse): void {
  const { api, incarnation } = response.request
  // The consumer has restarted or dropped its membership since it sent the request.
  if (incarnation !== self.host.incarnation) return
  self.responseAt = self.context.now
  if (api === 'OffsetCommit') handleCommitResponse(self, response)
  else if (api === 'Heartbeat') handleHeartbeatResponse(self, response)
  else if (api === 'ConsumerGroupHeartbeat') handleGroupHeartbeatResponse(self, response)
  else handleJoinResponse(self, response)
}

/**
 * Does one call of poll(), and starts a batch if there are records.
 *
 * In the consumer protocol, poll() tells the network thread about itself with a poll event. In some releases, it skips
 * that event if it finds the previous poll's event and buffered records. It then neither restarts the poll timer nor
 * commits.
 */
function poll(self: Process): void {
  const { now, world } = self.context
  // In those releases, the end of this function sets `hasPollEvent`. With a backlog, every second poll then skips.
  const skipsPollEvent = self.hasPollEvent && self.state === 'STABLE' && hasRecords(self)
  const sendsPollEvent = !skipsPollEvent
  // A poll that skips its event leaves the timer running, and `pollTimerLead` is how long it has run already.
  self.pollTimerLead = skipsPollEvent ? now - self.polledAt : 0
  self.polledAt = now
  if (sendsPollEvent) self.stopwatches?.poll.reset()

  if (isClassic(self)) completeJoinIfDue(self)
  else reconcileInPoll(self, sendsPollEvent)
  joinIfDue(self)

  if (sendsPollEvent) {
    const hasCommitted = autoCommitIfDue(self)
    // In Kafka 0.9, a commit can displace a heartbeat that is due at the same time.
    if (hasCommitted) collideWithCommit(self)
  }
  heartbeatIfDue(self)

  const recordCount = takeRecords(self, findRecordLimit(self))
  self.cluster?.sendFetches()
  if (recordCount > 0) startBatch(self, recordCount)
  // Without records, the application stays inside poll(), so the poll timer does not run down.
  if (!isBusy(self)) self.stopwatches?.poll.reset()

  const canSkipPollEvents = world.behavior.skipsPollEvent && !isClassic(self)
  self.hasPollEvent = canSkipPollEvents && sendsPollEvent && isBusy(self)
}

/** Takes over the assignment that a classic consumer has got with its SyncGroup. */
function completeJoinIfDue(self: Process): void {
  const { assignment, context } = self
  if (!assignment || assignment.at > context.now) return
  self.assignment = undefined
  completeJoin(self, assignment.partitions, assignment)
}

function joinIfDue(self: Process): void {
  const { join, context } = self
  if (!join || join.at > context.now) return
  self.join = undefined
  self.stopwatches?.joinBackoff.expire()
  if (isClassic(self)) joinClassic(self, join.rule, join)
  else joinWithHeartbeat(self, join.rule, join)
}

/** Returns when librdkafka joins during a batch. It can if it has no callback to run first (rd_kafka_cgrp_rejoin). */
function backgroundJoinAt(self: Process): number {
  const { behavior, config } = self.context.world
  if (!self.join || !behavior.serveInterval || config.protocol !== 'cooperative') return Infinity
  if (self.batchSize === 0) return Infinity
  // It needs the application's thread to report lost partitions, to apply an assignment, or to close.
  const needsApplication = self.lost || self.assignment !== undefined || self.close !== undefined
  return needsApplication ? Infinity : self.join.at
}

/** Ends the process. It leaves the group, unless the application has asked it to remain. */
function close(self: Process, closeTask: Closing): void {
  // The request to remain makes no difference to a static member (ConsumerMembershipManager.isLeavingGroup).
  const remainsInGroup = closeTask.remains && !self.isStatic
  // The releases that have onPartitionsLost also call onPartitionsRevoked in close().
  const revokesOnClose = self.context.world.behavior.lostCallback
  const nextTask = revokesOnClose ? releaseAll(self, CLOSING, closeTask) : closeTask
  if (!remainsInGroup) leave(self, CLOSING, nextTask)
  self.running = false

  const closedEvent = writeStep(self, CLOSED, remainsInGroup ? REMAIN_IN_GROUP : CLOSING, nextTask).event
  self.context.troubleEvents[self.host.index] = closedEvent
  self.context.stopwatches?.stopAll(self.host.index, closedEvent)
  reportActivity(self, CLOSING, closedEvent)
}
