// Models      auto-commit, and commitSync() after each batch.
// Kafka       ConsumerCoordinator.sendOffsetCommitRequest, OffsetCommitResponseHandler.
// Leaves out  the timeout of commitSync(); the wait for the commit before a join, which arrives first in any case.

import { INJECTED_FAULT, LATENCY } from '../../../../core/trace/rules.ts'
import { word } from '../../../../core/trace/words.ts'
import { COMMIT_FAILED } from '../../trace/events.ts'
import { JOIN, NOT_A_MEMBER } from '../../trace/rules.ts'
import type { GroupResponse } from '../messages.ts'
import { dropMembership, endsMembership } from './membership.ts'
import { reportActivity, requestOf, write } from './output.ts'
import { isClassic, type Process } from './process.ts'

/** Commits all that earlier polls returned. Outside a stable membership, it fails without a request. */
export function commit(self: Process): void {
  if (self.owned.length === 0) return
  if (self.state === 'STABLE') {
    const offsets = self.owned.map((partition) => self.position[partition] as number)
    self.commitsInFlight++
    self.context.send({ ...requestOf(self, 'OffsetCommit'), offsets })
  } else if (self.unstableRow >= 0) {
    const error = word(self.lost ? 'UNKNOWN_MEMBER_ID' : 'REBALANCE_IN_PROGRESS')
    write(self, COMMIT_FAILED, self.lost ? NOT_A_MEMBER : JOIN, self.unstableRow, [error, Number(self.commitsSync)])
    self.unstableRow = -1
  }
}

/** The commit before a join, a reconciliation or close(). */
export function autoCommitNow(self: Process): void {
  if (!self.commitsSync) commit(self)
}

export function restartAutoCommit(self: Process): void {
  self.autoCommitAt = self.context.now + Math.max(1, self.context.world.config.autoCommitInterval)
}

/** When the next periodic commit is due, or Infinity. */
export const nextAutoCommitAt = (self: Process): number =>
  self.commitsSync || self.state !== 'STABLE' || self.owned.length === 0
    ? Infinity
    : Math.max(self.autoCommitAt, self.lookupEndsAt)

/** Returns whether a periodic commit was due. */
export function autoCommitIfDue(self: Process): boolean {
  if (self.context.now < nextAutoCommitAt(self)) return false
  restartAutoCommit(self)
  if (self.commitsInFlight === 0 || !self.context.isBlocked(self.host.index)) commit(self)
  return true
}

/** Reports the start and the end of a commitSync() that waits for a moving coordinator. */
export function reportStall(self: Process): void {
  const { context, host } = self
  const commits = self.commitsSync && self.commitsInFlight > 0
  const stalled = commits && (self.stalled || (context.isBlocked(host.index) && !host.cutOff))
  if (stalled === self.stalled) return
  self.stalled = stalled
  if (stalled) context.troubleRows[host.index] = host.moveRow
  reportActivity(self, stalled ? INJECTED_FAULT : LATENCY, Math.max(host.moveRow, host.healedRow))
}

export function handleCommitResponse(self: Process, { request, error, cause }: GroupResponse): void {
  self.commitsInFlight--
  if (error === 'NONE') return
  const rule = endsMembership(error) ? NOT_A_MEMBER : JOIN
  const latest = Math.max(cause, self.host.healedRow, self.batchDoneRow)
  const row = write(self, COMMIT_FAILED, rule, latest, [word(error), Number(self.commitsSync)])
  // In the consumer protocol, only heartbeats change the membership.
  if (!isClassic(self) || self.state !== 'STABLE' || request.generation !== self.generation) return
  if (endsMembership(error)) {
    dropMembership(self, error, row)
    self.unstableRow = -1
  } else if (error === 'REBALANCE_IN_PROGRESS') self.join ??= { row, at: self.context.now, rule: JOIN }
}
