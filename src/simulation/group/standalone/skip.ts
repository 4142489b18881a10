// Skips the time in which a group only repeats its polls, heartbeats and commits, so that a day runs as fast as its
// faults. The phases of the timers after a skip are as valid as those of another seed.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { arrivalIntervalOf } from '../consumer/records.ts'
import type { Consumer, Coordinator, GroupContext } from '../context.ts'
import type { GroupWorld } from '../input/world.ts'
import { COORDINATOR_SUBJECT, SKIPPED } from '../trace/events.ts'
import { STEADY } from '../trace/rules.ts'
import type { GroupClock } from './clock.ts'

/** In ms. A run up to this length is simulated in full. */
export const LONGEST_FULL_RUN = 30 * 60_000
const SHORTEST_SKIP = 60_000

export type SkippableGroup = GroupContext & {
  readonly clock: GroupClock
  /** When the last row other than a routine one was written. */
  readonly changedAt: number
  readonly coordinator: Coordinator
  readonly consumers: readonly Consumer[]
  /** Counts the records that would have arrived in `length` skipped ms. */
  countSkipped(length: number): void
}

export const longestRoundTripOf = ({ latency, faults }: GroupWorld): number =>
  2 * (latency + Math.max(0, ...faults.map(({ slower }) => slower)))

const timeToNextChange = ({ clock, consumers }: SkippableGroup): number =>
  Math.min(clock.timeToScenarioEvent(), ...consumers.map((consumer) => consumer.longBatchLeft()))

/** No records arrive in skipped time. A time in which a backlog grows is skipped only if nobody reads it later. */
function isSteady(group: SkippableGroup): boolean {
  const { clock, world, coordinator, consumers } = group
  const isFinal = clock.scenarioTime + timeToNextChange(group) === world.until
  return (coordinator.isSteady() || (isFinal && coordinator.isIdle())) && consumers.every((each) => each.isSteady())
}

/** Checks periodically whether the group is steady, and then skips to shortly before the next fault or the end. */
export function skipSteadyTime(group: SkippableGroup, runEvent: EventIndex): void {
  const { clock, world } = group
  const { heartbeatInterval, autoCommitInterval, sessionTimeout, retryBackoff } = world.config
  // If the jitter of a heartbeat can exceed the session timeout, a member can be removed at any time.
  const dependsOnJitter =
    world.behavior.heartbeatThread &&
    world.config.protocol !== 'consumer' &&
    heartbeatInterval + retryBackoff + 2 * world.latency >= sessionTimeout
  if (world.until <= LONGEST_FULL_RUN || dependsOnJitter) return
  const autoCommits = world.consumers.some(({ commitsSync }) => !commitsSync)
  // Without periodic commits, a crash repeats all records, so those of the skipped time would be missing.
  if (autoCommits && autoCommitInterval === Infinity) return
  const margin = 2 * Math.max(heartbeatInterval, autoCommits ? autoCommitInterval : 0)
  const quietTime = sessionTimeout + longestRoundTripOf(world) + arrivalIntervalOf(world) + margin
  const check = clock.timer(() => {
    check.set(clock.now + margin)
    if (clock.now - group.changedAt < quietTime || !isSteady(group)) return
    const length = Math.floor((timeToNextChange(group) - margin) / heartbeatInterval) * heartbeatInterval
    if (length < SHORTEST_SKIP) return
    group.write(COORDINATOR_SUBJECT, SKIPPED, STEADY, runEvent, [length])
    group.countSkipped(length)
    group.stopwatches?.log.skip(length)
    clock.skip(length)
    for (const consumer of group.consumers) consumer.skip(length)
  })
  check.set(margin)
}
