// Ends a run when the group would only repeat its polls, heartbeats and commits.

import { NOTABLE_MS } from '../consumer/process.ts'
import { arrivalIntervalOf } from '../consumer/records.ts'
import { endsProcess, type GroupWorld } from '../input/world.ts'
import { longestRoundTripOf, type SkippableGroup } from './skip.ts'

/** Whether the consumers that no fault has ended keep up, with no timeout near. Other lasting faults leave doubt. */
function canBeSteady(world: GroupWorld): boolean {
  const { config, faults, consumers, partitions, timePerRecord, recordsAtOnce = 1, latency, behavior } = world
  const lasting = faults.filter(({ kind, until }) => until === Infinity && kind !== 'start')
  const records = recordsAtOnce * Math.ceil(partitions / Math.max(0, consumers.length - lasting.length))
  const commits = consumers.some(({ commitsSync }) => commitsSync) ? Math.ceil(records / config.maxPollRecords) : 0
  const cycle = records * timePerRecord + 2 * latency * commits
  return (
    behavior.heartbeatThread &&
    lasting.every(({ kind }) => endsProcess(kind)) &&
    cycle < Math.min(arrivalIntervalOf(world), NOTABLE_MS, config.maxPollInterval / 4) &&
    2 * (config.heartbeatInterval + config.retryBackoff + 2 * latency) < config.sessionTimeout
  )
}

/** Calls `end` when all faults are over, and each member has read its partitions and was heard since the last change. */
export function endWhenSteady(group: SkippableGroup & { lag(): number }, end: () => void): void {
  const { clock, world, coordinator, consumers } = group
  if (!canBeSteady(world)) return
  const faultsEndAt = Math.max(0, ...world.faults.map(({ at, until }) => (until < Infinity ? until : at)))
  const quietTime = longestRoundTripOf(world) + Math.ceil(arrivalIntervalOf(world))
  const check = clock.timer(() => {
    check.set(clock.now + world.config.heartbeatInterval)
    if (
      clock.scenarioTime <= faultsEndAt ||
      !coordinator.isSteady() ||
      group.lag() > world.partitions * (world.recordsAtOnce ?? 1)
    )
      return
    const isHeard = coordinator
      .sessions()
      .every(({ sessionStartedAt }) => sessionStartedAt > group.changedAt + quietTime)
    if (isHeard && consumers.every((each) => each.isSteady() && each.staleReadAt(coordinator) === Infinity)) end()
  })
  check.set(quietTime)
}
