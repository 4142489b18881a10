// Ends a consumer group's run early when it has become steady: the group would only repeat its polls, heartbeats and
// commits. For example, one of three consumers crashes for good at 10 s, and the others have taken over and caught up
// by 60 s. Simulating the rest of the run would cost time, and would change no result. Times are in ms.
//
// Records arrive in a fixed rhythm. With each arrival, every partition gets `recordsAtOnce` of them, by default one.

import { NOTABLE_MS } from '../consumer/process.ts'
import { arrivalIntervalOf } from '../consumer/records.ts'
import { endsProcess, type GroupWorld } from '../input/world.ts'
import { longestRoundTripOf, type SkippableGroup } from './skip.ts'

/** `lag` returns the number of records that have arrived and are not processed yet. */
type RunningGroup = SkippableGroup & { lag(): number }

/** Checks the group once in each heartbeat interval, and calls `endRun` when it is steady. */
export function endWhenSteady(group: RunningGroup, endRun: () => void): void {
  const { clock, world } = group
  if (!canBeSteady(world)) return

  const lastChangeTimes = world.faults.map(({ at, until }) => (until < Infinity ? until : at))
  const faultsEndAt = Math.max(0, ...lastChangeTimes)
  // Within this time, each request gets its response, and each partition gets a record.
  const settlingMs = longestRoundTripOf(world) + Math.ceil(arrivalIntervalOf(world))

  const checkTimer = clock.timer(() => {
    checkTimer.set(clock.now + world.config.heartbeatInterval)
    // The run can skip quiet stretches. `scenarioTime` includes those, as the times of faults do, and `now` does not.
    if (clock.scenarioTime > faultsEndAt && isSteady(group, settlingMs)) endRun()
  })
  checkTimer.set(settlingMs)
}

/** Returns whether the group is stable and has caught up, and each member has been heard since the last change settled. */
function isSteady(group: RunningGroup, settlingMs: number): boolean {
  const { world, coordinator, consumers } = group
  if (!coordinator.isSteady()) return false

  const recordsPerArrival = world.partitions * (world.recordsAtOnce ?? 1)
  // The group has caught up if no more than the latest arrival is unprocessed.
  if (group.lag() > recordsPerArrival) return false

  // `changedAt` is the time of the last event that was not routine. Each heartbeat restarts the session of its member.
  const settledAt = group.changedAt + settlingMs
  const hasHeardAllMembers = coordinator.sessions().every((session) => session.sessionStartedAt > settledAt)
  if (!hasHeardAllMembers) return false

  // A consumer that the group has removed might still read the partitions that it had. That is a stale read.
  return consumers.every((consumer) => consumer.isSteady() && consumer.staleReadAt(coordinator) === Infinity)
}

/** Returns whether the consumers that are left after the faults keep up with the records, with no timeout near. */
function canBeSteady(world: GroupWorld): boolean {
  const { config, faults, consumers, latency, behavior } = world
  // Without that thread, heartbeats depend on the polls, which the estimate below does not cover.
  if (!behavior.heartbeatThread) return false

  // A consumer that has ended for good does nothing more. Any other fault without an end leaves doubt.
  const endlessFaults = faults.filter(({ kind, until }) => until === Infinity && kind !== 'start')
  if (!endlessFaults.every(({ kind }) => endsProcess(kind))) return false

  const remainingConsumers = Math.max(0, consumers.length - endlessFaults.length)
  const workMs = estimateWorkPerArrivalMs(world, remainingConsumers)
  // A batch of NOTABLE_MS or more gets an event, which ending early would leave out.
  const keepsUp = workMs < Math.min(arrivalIntervalOf(world), NOTABLE_MS, config.maxPollInterval / 4)

  const slowestHeartbeatMs = config.heartbeatInterval + config.retryBackoff + 2 * latency
  const keepsSessions = 2 * slowestHeartbeatMs < config.sessionTimeout
  return keepsUp && keepsSessions
}

/** Returns how long the busiest consumer needs to process and commit what arrives in its partitions at one time. */
function estimateWorkPerArrivalMs(world: GroupWorld, consumerCount: number): number {
  const { config, consumers, partitions, timePerRecord, recordsAtOnce = 1, latency } = world
  const records = recordsAtOnce * Math.ceil(partitions / consumerCount)
  // With commitSync(), each batch also waits for one round trip.
  const usesCommitSync = consumers.some((consumer) => consumer.commitsSync)
  const commits = usesCommitSync ? Math.ceil(records / config.maxPollRecords) : 0
  return records * timePerRecord + 2 * latency * commits
}
