// Models      periodic heartbeats, the poll timer, and the consumer's own view of its session.
// Kafka       AbstractCoordinator.HeartbeatThread (HeartbeatTask before KIP-62), AbstractHeartbeatRequestManager.poll.
// Leaves out  FindCoordinator requests and request timeouts, which a cluster's client adds.
//
// A consumer stays in its group as long as it sends heartbeats and calls poll(). For example, it sends a heartbeat every
// 3 s, and its session expires after 45 s without one. Since 0.10.1, a background thread sends them, even during a long
// batch. That thread also watches the poll timer, and leaves the group after 300 s without a poll.
//
// `confirmedAt` is the last sign that the coordinator knows this member. If that is a session timeout ago, the consumer
// has an `unconfirmedExpiry`: it does not know whether it is still a member, until the heartbeat called `probe` is
// answered. Times are in ms.

import { LATENCY } from '../../../base/core/trace/rules.ts'
import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { GroupWorld } from '../input/world.ts'
import { type GroupRequest, type GroupResponse, isRetriable } from '../messages.ts'
import { POLL_TIMEOUT } from '../trace/events.ts'
import { HEARTBEAT_INTERVAL, JOIN, MAX_POLL_INTERVAL, NO_COORDINATOR, SKIPPED_POLL_EVENT } from '../trace/rules.ts'
import { dropMembership, endsMembership, leave } from './membership.ts'
import { reportActivity, requestOf, write, writeResponse } from './output.ts'
import {
  drawUpTo,
  isBlocked,
  isBusy,
  isClassic,
  type Process,
  roundTripOf,
  sendsOneAtATime,
  waitsForMove,
} from './process.ts'

/** The longest sleep of the consumer protocol's network thread (ConsumerNetworkThread.MAX_POLL_TIMEOUT_MS). */
export const MAX_NETWORK_WAIT_MS = 5000

// Heartbeats.

/** Starts the heartbeats of a consumer that the coordinator has accepted. */
export function becomeStable(self: Process): void {
  const { config, behavior } = self.context.world
  self.state = 'STABLE'
  self.confirmedAt = self.context.now
  self.unconfirmedExpiry = undefined
  if (isClassic(self)) {
    // The classic heartbeat thread sleeps for retry.backoff.ms between its checks. So it notices an expired poll timer
    // up to that much later.
    const checkIntervalMs = behavior.serveInterval ?? config.retryBackoff
    self.pollCheckDelay = drawUpTo(self, 'poll check', checkIntervalMs)
  }
  restartHeartbeatInterval(self)
}

export function restartHeartbeatInterval(self: Process): void {
  const { now, world } = self.context
  self.heartbeatAt = now + world.config.heartbeatInterval
  self.stopwatches?.heartbeat.expire()
  self.stopwatches?.heartbeat.start(world.config.heartbeatInterval)
  if (hasClassicHeartbeatThread(self)) {
    self.heartbeatDelay = drawUpTo(self, 'heartbeat delay', world.config.retryBackoff)
  }
}

function hasClassicHeartbeatThread(self: Process): boolean {
  return isClassic(self) && self.context.world.behavior.heartbeatThread
}

/** Returns when the next heartbeat is due, or Infinity if none can be sent. */
export function nextHeartbeatAt(self: Process): number {
  if (self.state !== 'STABLE') return Infinity
  const { lateHeartbeats, serveInterval } = self.context.world.behavior
  const isLibrdkafka = serveInterval !== undefined
  const waitsForResponse = self.heartbeatsInFlight > 0 && (sendsOneAtATime(self) || isLibrdkafka)
  if (waitsForResponse) return Infinity

  // The heartbeat thread sleeps between its checks, so it is `heartbeatDelay` late unless a poll wakes it. That does
  // not happen while the application is busy, and never in the old releases with `lateHeartbeats`.
  const isLate = lateHeartbeats || (isBusy(self) && !isLibrdkafka)
  const dueAt = isLate ? self.heartbeatAt + self.heartbeatDelay : self.heartbeatAt
  // It cannot send while it looks up the coordinator.
  return Math.max(dueAt, self.lookupEndsAt)
}

/** Sends a heartbeat if one is due, and starts the next interval. */
export function heartbeatIfDue(self: Process): void {
  if (self.context.now < nextHeartbeatAt(self)) return
  restartHeartbeatInterval(self)
  const isPreviousOneHeld = self.heartbeatsInFlight > 0 && isBlocked(self)
  if (isPreviousOneHeld) return

  const request = requestOf(self, isClassic(self) ? 'Heartbeat' : 'ConsumerGroupHeartbeat')
  // If its session has expired by its own clock, the first heartbeat since then shows whether it is still a member.
  if (self.unconfirmedExpiry) self.unconfirmedExpiry.probe ??= request
  self.heartbeatsInFlight++
  // After a failed heartbeat, the next one is full, which makes the coordinator repeat the assignment.
  self.context.send(self.failedHeartbeats > 0 ? { isFull: true, ...request } : request)
}

/**
 * Drops half of the heartbeats that are due together with an auto-commit, in 0.9. That release sends only one of the
 * two, because ConsumerNetworkClient.poll fails the requests that it cannot write at once. A failed heartbeat counts
 * as sent. The loss of a commit is left out.
 */
export function collideWithCommit(self: Process): void {
  // `missedRebalance` is the switch for that behavior of 0.9.
  if (!self.context.world.behavior.missedRebalance || self.unconfirmedExpiry) return
  if (self.context.now < nextHeartbeatAt(self)) return
  const isHeartbeatLost = drawUpTo(self, 'lost heartbeat', 1) === 1
  if (isHeartbeatLost) restartHeartbeatInterval(self)
}

/** Handles the response to a heartbeat. It can end the membership, ask for a retry, or announce a rebalance. */
export function handleHeartbeatResponse(self: Process, response: GroupResponse): void {
  const { error, request } = response
  self.heartbeatsInFlight--
  const isOfEarlierGeneration = isClassic(self) && request.generation !== self.generation
  if (self.state !== 'STABLE' || isOfEarlierGeneration) return

  if (endsMembership(error)) {
    const responseEvent = writeResponse(self, response, HEARTBEAT_INTERVAL).event
    dropMembership(self, error, responseEvent)
    return
  }
  if (self.cluster && isRetriable(error)) {
    // librdkafka waits for its next regular heartbeat, and the Java consumer only for a backoff.
    if (self.context.world.behavior.serveInterval) return
    self.heartbeatAt = self.context.now + self.cluster.retryBackoff(self.failedHeartbeats)
    self.failedHeartbeats++
    return
  }

  confirmMembership(self, request)
  if (error === 'REBALANCE_IN_PROGRESS' && !self.join) {
    const joinTask = writeResponse(self, response, HEARTBEAT_INTERVAL)
    self.join = { rule: JOIN, ...joinTask }
  }
}

/** Notes that the coordinator has answered a heartbeat, and so still knows this member. */
function confirmMembership(self: Process, heartbeat: GroupRequest): void {
  self.failedHeartbeats = 0
  self.confirmedAt = self.context.now
  // Only the response to the probe ends the doubt. A response to an earlier heartbeat can be from before the expiry.
  const expiry = self.unconfirmedExpiry
  if (expiry?.probe !== heartbeat) return
  self.unconfirmedExpiry = undefined
  reportActivity(self, LATENCY, expiry.event)
}

// The poll timer.

/** Returns when a background thread detects that the poll timer has expired, or Infinity. An earlier poll restarts it. */
export function pollDeadline(self: Process): number {
  const { config, behavior } = self.context.world
  if (!behavior.heartbeatThread || self.state !== 'STABLE') return Infinity
  // If the last poll did not restart the timer, `pollTimerLead` is how long it had already run.
  const startedAt = self.polledAt - self.pollTimerLead
  const expiresAt = startedAt + config.maxPollInterval

  if (behavior.serveInterval) return expiresAt + self.pollCheckDelay
  if (isClassic(self)) return Math.max(expiresAt + self.pollCheckDelay, self.lookupEndsAt)
  return findNetworkThreadWakeup(self, expiresAt)
}

/**
 * Returns when the network thread of the consumer protocol first runs at or after `from`, as far as that is known now.
 * It wakes for a heartbeat or after its longest sleep, but not for the poll timer (ConsumerNetworkThread.runOnce).
 */
function findNetworkThreadWakeup({ context, polledAt, responseAt, heartbeatAt }: Process, from: number): number {
  // The thread last ran for a poll, a response or a heartbeat. From then on it wakes after each longest sleep, unless
  // the next heartbeat comes first.
  const lastHeartbeatAt = heartbeatAt - context.world.config.heartbeatInterval
  const lastRunAt = Math.max(polledAt, responseAt, lastHeartbeatAt)
  const sleepCount = Math.ceil(Math.max(0, from - lastRunAt) / MAX_NETWORK_WAIT_MS)
  const sleepEndsAt = lastRunAt + sleepCount * MAX_NETWORK_WAIT_MS
  const nextSendAt = Math.max(heartbeatAt, context.now)
  return nextSendAt >= from ? Math.min(nextSendAt, sleepEndsAt) : sleepEndsAt
}

/** Returns the longest time from the expiry of the poll timer to its detection. */
export function longestPollCheckDelay({ protocol, heartbeatInterval, retryBackoff }: GroupWorld['config']): number {
  return protocol === 'consumer' ? Math.min(heartbeatInterval, MAX_NETWORK_WAIT_MS) : retryBackoff
}

/** Records the poll timer of an application that leaves poll(), or is paused in it. */
export function watchPollTimer(self: Process): void {
  const { config, behavior } = self.context.world
  if (behavior.heartbeatThread) self.stopwatches?.poll.start(config.maxPollInterval, self.pollTimerLead)
}

/** Makes the consumer leave its group if the poll timer has expired. */
export function checkPollTimer(self: Process): void {
  const { now, troubleEvents, world } = self.context
  if (now < pollDeadline(self)) return

  const { maxPollInterval } = world.config
  const cause = self.longBatchEvent === NO_EVENT ? troubleEvents[self.host.index] : self.longBatchEvent
  // The batch itself can be short enough, if the poll before it did not restart the timer.
  const isDueToSkippedPoll = self.pollTimerLead > 0 && self.batchEndsAt - self.polledAt <= maxPollInterval
  const rule = isDueToSkippedPoll ? SKIPPED_POLL_EVENT : MAX_POLL_INTERVAL
  const elapsedMs = now - self.polledAt + self.pollTimerLead
  const timeoutEvent = write(self, POLL_TIMEOUT, rule, cause, [elapsedMs])
  self.stopwatches?.poll.expireAfter(maxPollInterval, elapsedMs, timeoutEvent)
  troubleEvents[self.host.index] = timeoutEvent

  leave(self, MAX_POLL_INTERVAL, { event: timeoutEvent, at: now })
  dropMembership(self, 'UNKNOWN_MEMBER_ID', timeoutEvent)
}

// The session, as the consumer sees it.

/**
 * Checks the session after a time without heartbeats, which `resumeEvent` ends. If the session has expired by the
 * consumer's own clock, it asks at once whether it is still a member. `prefetched` means that records are waiting.
 */
export function checkSession(
  self: Process,
  resumeEvent: EventIndex,
  { prefetched }: { readonly prefetched: boolean },
): void {
  const { now, world } = self.context
  // librdkafka and the client of a cluster have their own checks.
  if (world.behavior.endsOwnSession || self.cluster) return
  if (self.state !== 'STABLE' || now - self.confirmedAt < world.config.sessionTimeout) return

  // Some releases open a new connection to the coordinator now, which takes several round trips. A fetch takes only
  // one, so it returns the waiting records at `backlogAt`, before the consumer knows whether it is still a member.
  const reconnects = isClassic(self) && world.behavior.reconnectsToCoordinator
  const backlogAt = reconnects ? now + Math.max(1, roundTripOf(self)) : Infinity
  self.unconfirmedExpiry = { event: resumeEvent, prefetched: prefetched || reconnects, backlogAt }
  self.heartbeatAt = now
  self.heartbeatDelay = 0
  if (hasClassicHeartbeatThread(self)) {
    // The heartbeat thread marks the coordinator unknown, and sleeps during the lookup unless a poll wakes it.
    self.lookupEndsAt = now + 1 + drawUpTo(self, 'lookup', world.config.retryBackoff)
  }
}

/**
 * Returns from when poll() returns nothing because the coordinator moves, or Infinity. That is one session timeout
 * after the last response, in releases whose poll() blocks without a coordinator (ConsumerCoordinator.poll,
 * KAFKA-8421).
 */
export function coordinatorDeadline(self: Process): number {
  const { behavior, config } = self.context.world
  const pollNeedsCoordinator = !behavior.nonBlockingPoll && isClassic(self) && self.state === 'STABLE'
  if (!pollNeedsCoordinator) return Infinity
  return waitsForMove(self) ? self.confirmedAt + config.sessionTimeout : Infinity
}

/** Records that poll() starts to wait for a coordinator, or no longer does. */
export function checkCoordinator(self: Process): void {
  const { context, host } = self
  const lacksCoordinator = context.now >= coordinatorDeadline(self)
  if (lacksCoordinator === self.lacksCoordinator) return
  self.lacksCoordinator = lacksCoordinator
  if (lacksCoordinator) context.stopwatches?.expireOwnSession(host.index, context.now - self.confirmedAt, NO_EVENT)
  reportActivity(self, NO_COORDINATOR, host.moveEvent)
}
