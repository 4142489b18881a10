// Models      a member of the consumer protocol: it joins, reconciles and acknowledges with heartbeats.
// Kafka       KIP-848; KAFKA-20332 (only a poll starts a revocation).
// Leaves out  topic IDs and metadata; commits with a stale member epoch.

import { LATENCY } from '../../../../core/trace/rules.ts'
import { ACKNOWLEDGE, HEARTBEAT_INTERVAL, JOIN_BACKOFF, NOT_A_MEMBER } from '../../trace/rules.ts'
import type { GroupResponse } from '../messages.ts'
import { autoCommitNow, restartAutoCommit } from './commits.ts'
import { becomeStable, handleHeartbeatResponse, restartHeartbeatInterval } from './heartbeats.ts'
import { changeAssignment, releaseAll, retryJoin } from './membership.ts'
import { sendRequest, writeResponse } from './output.ts'
import { drawUpTo, type Process, type Task } from './process.ts'

/** Recorded: an assignment takes up to this long from the network thread to the listener. */
const HANDOVER_MS = 100

export function joinWithHeartbeat(self: Process, rule: number, task: Task): void {
  autoCommitNow(self)
  sendRequest(self, 'ConsumerGroupHeartbeat', rule, releaseAll(self, NOT_A_MEMBER, task))
  self.state = 'PREPARING_REBALANCE'
}

export function handleGroupHeartbeatResponse(self: Process, response: GroupResponse): void {
  const { error, request, assignment } = response
  const { config } = self.context.world
  if (self.state === 'STABLE') handleHeartbeatResponse(self, response)
  else if (error === 'NONE') becomeStable(self)
  else retryJoin(self, JOIN_BACKOFF, writeResponse(self, response, LATENCY).row, Math.max(1, config.retryBackoff))
  if (error !== 'NONE') return
  self.member = response.member
  self.generation = response.generation
  if (!assignment) return
  const { row, at } = writeResponse(self, response, request.row < 0 ? HEARTBEAT_INTERVAL : LATENCY)
  // The application polls at least once in max.poll.interval.ms, so the handover alone never gets it fenced.
  const delay = drawUpTo(self, 'handover', Math.min(HANDOVER_MS, Math.floor(config.maxPollInterval / 2)))
  self.assignment = { row, at: at + delay, partitions: assignment }
}

/** Commits, calls the listener, and acknowledges without waiting for the heartbeat interval. */
export function reconcile(self: Process, partitions: readonly number[], task: Task): void {
  autoCommitNow(self)
  restartAutoCommit(self)
  sendRequest(self, 'ConsumerGroupHeartbeat', ACKNOWLEDGE, changeAssignment(self, partitions, task))
  self.heartbeatsInFlight++
  restartHeartbeatInterval(self)
}
