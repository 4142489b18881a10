// Does the routine polls of a consumer in one step, up to the first instant at which anything else can affect it. A
// routine poll returns the records of 1 arrival and writes no event, so the trace is the same as with single polls.

import type { SimpleNetwork } from '../context.ts'
import { nextAutoCommitAt } from './commits.ts'
import { nextHeartbeatAt } from './heartbeats.ts'
import { ownSessionDeadline } from './ownSession.ts'
import { isBlocked, isBusy, isSettled, NOTABLE_MS, type Process, roundTripOf } from './process.ts'
import { arrivalIntervalOf, arrivalOf, logEndAt, logEndOffset, nextRecordAt } from './records.ts'

/** Whether it has read all records, and waits only for the next ones or for a routine response. */
const isIdle = (self: Process): boolean =>
  !isBusy(self) && isSettled(self) && self.keepsUp && !self.host.slowBatch && !isBlocked(self)

/** The last log end offset whose poll needs no step of its own. A poll with its batch and commit takes `cycle` ms. */
function lastRoutineOffset(self: Process, cycle: number, until: number): number {
  const last = logEndAt(self.context.world, until - cycle - 1)
  // The last commit is really sent. It replaces the offsets and the session timer of all earlier ones.
  return self.commitsSync ? last - (self.context.world.recordsAtOnce ?? 1) : last
}

/** Skips the routine polls of a consumer. Returns true if it then has no work before its next response arrives. */
export function fastForward(self: Process): boolean {
  const { network } = self.context
  if (!network || !isIdle(self)) return false
  const ownWorkAt = Math.min(nextHeartbeatAt(self), nextAutoCommitAt(self), ownSessionDeadline(self))
  if (self.heartbeatsInFlight + self.commitsInFlight === 0) {
    skipPolls(self, network, ownWorkAt)
    return false
  }
  const responseAt = network.nextResponseAt(self.host.index)
  // A commitSync() would share the connection with the request in flight.
  if (!self.commitsSync && nextRecordAt(self) < responseAt) skipPolls(self, network, Math.min(ownWorkAt, responseAt))
  return responseAt <= Math.min(ownWorkAt, nextRecordAt(self))
}

/** Advances the offsets past the routine polls that end before `until`. */
function skipPolls(self: Process, network: SimpleNetwork, until: number): void {
  const { context, owned, position } = self
  const { config, recordsAtOnce = 1, timePerRecord, joinedPolls = 1 } = context.world
  const records = owned.length * recordsAtOnce
  if (records === 0 || records > Math.min(config.maxPollRecords * joinedPolls, self.largestBacklog)) return
  const takes = Math.ceil(records * timePerRecord)
  const cycle = takes + (self.commitsSync ? roundTripOf(self) : 0)
  if (cycle >= Math.min(Math.floor(arrivalIntervalOf(context.world)), NOTABLE_MS)) return
  const end = logEndOffset(self)
  if (lastRoutineOffset(self, cycle, until) <= end) return
  const last = lastRoutineOffset(self, cycle, Math.min(until, network.undisturbedUntil(self)))
  if (last <= end) return

  const { delivered, processed } = context.offsets
  for (const partition of owned) {
    position[partition] = last
    delivered[partition] = last
    processed[partition] = last
  }
  self.readTo = last
  self.rotation = ((self.rotation + owned.length - 1) % owned.length) + 1
  self.batchEndsAt = arrivalOf(context.world, last) + takes
  self.polledAt = self.batchEndsAt
}
