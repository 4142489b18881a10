// Models      periodic heartbeats, the poll timer, and the consumer's own view of its session.
// Kafka       AbstractCoordinator.HeartbeatThread (HeartbeatTask before KIP-62), AbstractHeartbeatRequestManager.poll.
// Leaves out  FindCoordinator requests and request timeouts, which a cluster's client adds.

import { LATENCY } from '../../../base/core/trace/rules.ts'
import type { GroupWorld } from '../input/world.ts'
import { type GroupResponse, isRetriable } from '../messages.ts'
import { POLL_TIMEOUT } from '../trace/events.ts'
import { HEARTBEAT_INTERVAL, JOIN, MAX_POLL_INTERVAL, NO_COORDINATOR, SKIPPED_POLL_EVENT } from '../trace/rules.ts'
import { dropMembership, endsMembership, leave } from './membership.ts'
import { reportActivity, requestOf, write, writeResponse } from './output.ts'
import { drawUpTo, isBlocked, isBusy, isClassic, type Process, roundTripOf, sendsOneAtATime } from './process.ts'

/** ConsumerNetworkThread.MAX_POLL_TIMEOUT_MS. */
export const MAX_NETWORK_WAIT_MS = 5000

export function restartHeartbeatInterval(self: Process): void {
  const { now, world } = self.context
  self.heartbeatAt = now + world.config.heartbeatInterval
  self.stopwatches?.heartbeat.expire()
  self.stopwatches?.heartbeat.start(world.config.heartbeatInterval)
  if (isClassic(self) && world.behavior.heartbeatThread)
    self.heartbeatDelay = drawUpTo(self, 'heartbeat delay', world.config.retryBackoff)
}

/** Starts the heartbeats of a consumer that the coordinator has accepted. */
export function becomeStable(self: Process): void {
  self.state = 'STABLE'
  self.confirmedAt = self.context.now
  self.unconfirmedExpiry = undefined
  // The classic heartbeat thread sleeps for retry.backoff.ms between its checks.
  const { config, behavior } = self.context.world
  if (isClassic(self)) self.pollCheckDelay = drawUpTo(self, 'poll check', behavior.serveInterval ?? config.retryBackoff)
  restartHeartbeatInterval(self)
}

/** When the next heartbeat is due, or Infinity. */
export function nextHeartbeatAt(self: Process): number {
  if (self.state !== 'STABLE' || (self.heartbeatsInFlight > 0 && sendsOneAtATime(self))) return Infinity
  const { lateHeartbeats, serveInterval } = self.context.world.behavior
  if (serveInterval && self.heartbeatsInFlight > 0) return Infinity
  const isLate = lateHeartbeats || (isBusy(self) && !serveInterval)
  return Math.max(self.heartbeatAt + (isLate ? self.heartbeatDelay : 0), self.lookupEndsAt)
}

export function heartbeatIfDue(self: Process): void {
  if (self.context.now < nextHeartbeatAt(self)) return
  restartHeartbeatInterval(self)
  if (self.heartbeatsInFlight > 0 && isBlocked(self)) return
  const request = requestOf(self, isClassic(self) ? 'Heartbeat' : 'ConsumerGroupHeartbeat')
  if (self.unconfirmedExpiry) self.unconfirmedExpiry.probe ??= request
  self.heartbeatsInFlight++
  self.context.send(self.failedHeartbeats > 0 ? { isFull: true, ...request } : request)
}

/**
 * Of a heartbeat and an auto-commit that are due together, 0.9 sends only one, because ConsumerNetworkClient.poll fails
 * the requests that it cannot write at once. A failed heartbeat counts as sent. The loss of a commit is left out.
 */
export function collideWithCommit(self: Process): void {
  if (
    !self.context.world.behavior.missedRebalance ||
    self.unconfirmedExpiry ||
    self.context.now < nextHeartbeatAt(self)
  )
    return
  if (drawUpTo(self, 'lost heartbeat', 1) === 1) restartHeartbeatInterval(self)
}

/** When a background thread detects that the poll timer has expired, or Infinity. A poll before then restarts it. */
export function pollDeadline(self: Process): number {
  const { config, behavior } = self.context.world
  if (!behavior.heartbeatThread || self.state !== 'STABLE') return Infinity
  const expiresAt = self.polledAt - self.pollTimerLead + config.maxPollInterval
  if (behavior.serveInterval) return expiresAt + self.pollCheckDelay
  return isClassic(self) ? Math.max(expiresAt + self.pollCheckDelay, self.lookupEndsAt) : networkWakeAt(self, expiresAt)
}

/**
 * When the network thread of the consumer protocol first runs at or after `from`, as far as that is known now. The poll
 * timer does not wake it (ConsumerNetworkThread.runOnce).
 */
function networkWakeAt({ context, polledAt, responseAt, heartbeatAt }: Process, from: number): number {
  const ranAt = Math.max(polledAt, responseAt, heartbeatAt - context.world.config.heartbeatInterval)
  const idleUntil = ranAt + Math.ceil(Math.max(0, from - ranAt) / MAX_NETWORK_WAIT_MS) * MAX_NETWORK_WAIT_MS
  const sendsAt = Math.max(heartbeatAt, context.now)
  return sendsAt >= from ? Math.min(sendsAt, idleUntil) : idleUntil
}

/** The longest time in ms from the expiry of the poll timer to its detection. */
export const longestPollCheckDelay = ({ protocol, heartbeatInterval, retryBackoff }: GroupWorld['config']): number =>
  protocol === 'consumer' ? Math.min(heartbeatInterval, MAX_NETWORK_WAIT_MS) : retryBackoff

/** Records the poll timer of an application that leaves poll(), or is paused in it. */
export function watchPollTimer({ stopwatches, context: { world }, pollTimerLead }: Process): void {
  if (world.behavior.heartbeatThread) stopwatches?.poll.start(world.config.maxPollInterval, pollTimerLead)
}

export function checkPollTimer(self: Process): void {
  const { now, troubleRows, world } = self.context
  if (now < pollDeadline(self)) return
  const cause = self.longBatchRow >= 0 ? self.longBatchRow : troubleRows[self.host.index]
  const pollsInTime = self.pollTimerLead > 0 && self.batchEndsAt - self.polledAt <= world.config.maxPollInterval
  const since = now - self.polledAt + self.pollTimerLead
  const row = write(self, POLL_TIMEOUT, pollsInTime ? SKIPPED_POLL_EVENT : MAX_POLL_INTERVAL, cause, [since])
  self.stopwatches?.poll.expireAfter(world.config.maxPollInterval, since, row)
  troubleRows[self.host.index] = row
  leave(self, MAX_POLL_INTERVAL, { row, at: now })
  dropMembership(self, 'UNKNOWN_MEMBER_ID', row)
}

/** `row` ends a time without heartbeats. If its session has expired, the consumer asks whether it is still a member. */
export function checkSession(self: Process, row: number, { prefetched }: { readonly prefetched: boolean }): void {
  const { now, world } = self.context
  if (world.behavior.endsOwnSession) return
  if (self.cluster || self.state !== 'STABLE' || now - self.confirmedAt < world.config.sessionTimeout) return
  // A fetch takes 1 round trip, like a heartbeat. A new connection to the coordinator takes several.
  const reconnects = isClassic(self) && world.behavior.reconnectsToCoordinator
  const backlogAt = reconnects ? now + Math.max(1, roundTripOf(self)) : Infinity
  self.unconfirmedExpiry = { row, prefetched: prefetched || reconnects, backlogAt }
  self.heartbeatAt = now
  self.heartbeatDelay = 0
  // The heartbeat thread marks the coordinator unknown, and sleeps during the lookup unless a poll wakes it.
  if (isClassic(self) && world.behavior.heartbeatThread)
    self.lookupEndsAt = now + 1 + drawUpTo(self, 'lookup', world.config.retryBackoff)
}

/** From when poll() returns nothing because the coordinator moves, or Infinity (ConsumerCoordinator.poll, KAFKA-8421). */
export function coordinatorDeadline(self: Process): number {
  const { context, host, state, confirmedAt } = self
  const { behavior, config } = context.world
  const blocks = !behavior.nonBlockingPoll && config.protocol !== 'consumer' && state === 'STABLE'
  return blocks && isBlocked(self) && !host.cutOff ? confirmedAt + config.sessionTimeout : Infinity
}

export function checkCoordinator(self: Process): void {
  const lacksCoordinator = self.context.now >= coordinatorDeadline(self)
  if (lacksCoordinator === self.lacksCoordinator) return
  self.lacksCoordinator = lacksCoordinator
  if (lacksCoordinator)
    self.context.stopwatches?.expireOwnSession(self.host.index, self.context.now - self.confirmedAt, -1)
  reportActivity(self, NO_COORDINATOR, self.host.moveRow)
}

export function handleHeartbeatResponse(self: Process, response: GroupResponse): void {
  const { error, request } = response
  self.heartbeatsInFlight--
  if (self.state !== 'STABLE' || (isClassic(self) && request.generation !== self.generation)) return
  if (endsMembership(error)) {
    dropMembership(self, error, writeResponse(self, response, HEARTBEAT_INTERVAL).row)
    return
  }
  if (self.cluster && isRetriable(error)) {
    if (self.context.world.behavior.serveInterval) return
    self.heartbeatAt = self.context.now + self.cluster.retryBackoff(self.failedHeartbeats++)
    return
  }
  self.failedHeartbeats = 0
  self.confirmedAt = self.context.now
  if (self.unconfirmedExpiry?.probe === request) {
    const { row } = self.unconfirmedExpiry
    self.unconfirmedExpiry = undefined
    reportActivity(self, LATENCY, row)
  }
  if (error === 'REBALANCE_IN_PROGRESS')
    self.join ??= { rule: JOIN, ...writeResponse(self, response, HEARTBEAT_INTERVAL) }
}
