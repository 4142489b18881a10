// Explains why a group falls behind, processes records twice, or skips them.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  restFieldsOf,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { GroupFault, GroupWorld } from '../../../simulation/group/input/world.ts'
import { endsProcess } from '../../../simulation/group/input/world.ts'
import { ASSIGNED, POLL_TIMEOUT } from '../../../simulation/group/trace/events.ts'
import { SINCE_AUTO_COMMIT, SINCE_SYNC_COMMIT } from '../../../simulation/group/trace/rules.ts'
import { suspectsOf } from '../../shared/group/events/suspects.ts'
import type { GroupRun } from '../results/groupRun.ts'
import { caughtUpAt, countWorkingConsumers, isAtCapacity, isOverloaded, usualLagOf } from '../results/lag.ts'
import type { GroupEntry } from './facts.ts'

/** Returns a rate per second, with decimals only if it is small. */
function formatRate(perMs: number): string {
  const perSecond = 1000 * perMs
  return formatNumber(perSecond, Number.isInteger(perSecond) || perSecond >= 100 ? 0 : 2)
}

/** More consumers than partitions do not read faster. */
function listLoadSuspects(world: GroupWorld): string[] {
  const ofRecords = ['timePerRecord', 'recordEvery', 'rate']
  return countWorkingConsumers(world) < world.partitions ? ['nodes', ...ofRecords] : ofRecords
}

export const groupIsOverloaded: GroupEntry = ({ world }) => {
  if (!isOverloaded(world)) return undefined
  const tested = { suspects: listLoadSuspects(world), about: ['faults'] } as const
  const busy = Math.min(countWorkingConsumers(world), world.partitions)
  const arrivingPerMs = world.partitions / world.recordEvery
  const capacityPerMs = busy / world.timePerRecord
  const fullSize = Math.min(world.consumers.length, world.partitions)
  const isTooSlowAnyway = busy < fullSize && arrivingPerMs > fullSize / world.timePerRecord
  if (isTooSlowAnyway)
    return {
      text: `The group receives ${formatRate(arrivingPerMs)} records per second. Even ${fullSize} consumers can process only ${formatRate(fullSize / world.timePerRecord)}, and after the fault it can process only ${formatRate(capacityPerMs)}.`,
      ...tested,
    }
  if (arrivingPerMs > capacityPerMs)
    return {
      text: `The group cannot keep up, because it receives ${formatRate(arrivingPerMs)} records per second and ${formatCount(busy, 'consumer')} can process only ${formatRate(capacityPerMs)}.`,
      ...tested,
    }
  const partitions = formatCount(Math.ceil(world.partitions / busy), 'partition')
  return {
    text: `Only one consumer reads each partition. The consumer with ${partitions} receives records faster than it can process them.`,
    ...tested,
  }
}

export const groupIsFastEnough: GroupEntry = ({ world }) => {
  const busy = Math.min(countWorkingConsumers(world), world.partitions)
  if (busy === 0 || isOverloaded(world)) return undefined
  if (isAtCapacity(world))
    return {
      text: 'In the end, a consumer can process its records exactly as fast as they arrive. So its lag stops growing, but does not shrink.',
      suspects: listLoadSuspects(world),
    }
  const arriving = formatRate(world.partitions / world.recordEvery)
  if (world.timePerRecord === 0)
    return { text: `The consumers need no time to process their ${arriving} records per second.` }
  return {
    text: `In the end, ${formatCount(busy, 'consumer')} can process ${formatRate(busy / world.timePerRecord)} records per second, and only ${arriving} arrive. So the group can catch up.`,
    suspects: listLoadSuspects(world),
  }
}

export const groupKeepsUp: GroupEntry = (run) => {
  if (run.lag > usualLagOf(run.world)) return undefined
  if (isAtCapacity(run.world)) return { text: 'Each consumer processes its records at least as fast as they arrive.' }
  const caughtUpMs = caughtUpAt(run)
  if (caughtUpMs === undefined) return { text: 'Each consumer processes its records faster than they arrive.' }
  return {
    text: `The consumers process records faster than they arrive, so the group clears its backlog within ${formatResultDuration(caughtUpMs)}.`,
    suspects: ['backlog', 'timePerRecord'],
  }
}

export const backlogRemains: GroupEntry = ({ world }) => {
  if (world.backlog === 0) return undefined
  return {
    text: 'The group starts with a backlog, and the simulation ends before the consumers have cleared it.',
    suspects: ['backlog', ...listLoadSuspects(world)],
  }
}

export const groupHasNotCaughtUp: GroupEntry = ({ world }) => ({
  text: 'The simulation ends before the group has caught up.',
  suspects: listLoadSuspects(world),
})

/** Returns the REPEATED event with the most records. */
export function findLargestRepeat({ trace, repeats }: GroupRun): number | undefined {
  if (repeats.length === 0) return undefined
  return repeats.reduce((most, each) =>
    fieldOf(trace, each, 'records') > fieldOf(trace, most, 'records') ? each : most,
  )
}

export const nothingIsRepeated: GroupEntry = ({ trace, world, rebalances, timeouts, gaps }) => {
  const hadNoPartition = (timeout: EventIndex): boolean => gaps.every(({ from }) => from >= timeOf(trace, timeout))
  if (world.consumers.length > world.partitions && timeouts.length > 0 && timeouts.every(hadNoPartition))
    return {
      text: 'The consumer that fails happens to have no partition. With another assignment, its records could be repeated.',
    }
  const [firstAssignment] = eventsOfKind(trace, ASSIGNED)
  const isOnlyForming = rebalances.length === 1 && timeOf(trace, firstAssignment) > 0 && world.faults.some(isStart)
  if (rebalances.length === 0 || isOnlyForming) {
    const restarts = world.faults.some(({ kind }) => endsProcess(kind))
    if (restarts)
      return { text: 'No other consumer takes over a partition, and no consumer reads a processed record again.' }
    return { text: 'No partition changes its owner, so no consumer has to go back to a committed offset.' }
  }
  return {
    text: 'The group rebalances, but the old owners of the partitions have committed all that they have processed.',
  }
}

const isStart = ({ kind }: GroupFault): boolean => kind === 'start'

/** Says whether the next owner gets the batch because of which a consumer misses its poll at `event`. */
export function describeFateOfBatch({ trace, world, repeats }: GroupRun, event: EventIndex): string | undefined {
  if (!hasKind(trace, event, POLL_TIMEOUT)) return undefined
  if (repeats.some((repeat) => repeat > event)) return undefined
  if (!world.config.commitsUnfinished || world.consumers.length === 1) return undefined
  return `The next owner does not repeat the slow record, because the consumer has already stored and committed its offset (${OFFSET_STORE_KEY}).`
}

/** `event` is the REPEATED event. */
export function explainRepeat({ trace, world }: GroupRun, event: EventIndex): WrittenExplanation {
  const { autoCommitInterval } = world.config
  const ofAutoCommit = { timers: ['auto-commit'], suspects: suspectsOf('auto-commit', world) }
  if (hasRule(trace, event, SINCE_AUTO_COMMIT) && autoCommitInterval === Infinity)
    return {
      text: 'The next owner of a partition starts at the committed offset. With auto.commit.interval.ms=0, librdkafka makes no periodic commits, so the records since the last commit are processed again.',
      ...ofAutoCommit,
    }
  const repeatedMs =
    (fieldOf(trace, event, 'records') * world.recordEvery) / Math.max(1, restFieldsOf(trace, event).length)
  // A consumer that works off a backlog processes more records in an interval than arrive in it.
  const exceedsInterval = world.backlog === 0 && !isOverloaded(world) && repeatedMs > 2 * autoCommitInterval
  if (hasRule(trace, event, SINCE_AUTO_COMMIT) && exceedsInterval)
    return {
      text: `The next owner of a partition starts at the committed offset. The old owner has processed the records of about ${formatResultDuration(repeatedMs)} without a commit that succeeds, as during a long rebalance.`,
      ...ofAutoCommit,
      about: ['faults'],
    }
  if (hasRule(trace, event, SINCE_AUTO_COMMIT))
    return {
      text: `The next owner of a partition starts at the committed offset. Auto-commit runs every ${formatDuration(autoCommitInterval)}, so the records processed since the last commit are processed again.`,
      ...ofAutoCommit,
    }
  if (hasRule(trace, event, SINCE_SYNC_COMMIT))
    return {
      text: 'The next owner of a partition starts at the committed offset. The consumer commits after each batch, so only a batch that was not committed is processed again.',
      suspects: suspectsOf('sync commit', world),
    }
  return {
    text: 'A removed consumer does not know at once that it was removed. It processes records that the new owner of its partitions processes too.',
  }
}

export const recordsAreSkipped: GroupEntry = () => ({
  text: 'A consumer commits a record while it still works on it, and never finishes it. The next owner of the partition starts after that record.',
  suspects: [OFFSET_STORE_KEY],
  about: ['faults'],
})

export const nothingIsSkipped: GroupEntry = ({ world }) => {
  if (world.config.commitsUnfinished)
    return { text: 'No consumer crashes with a record that it has committed but not finished.' }
  return { text: 'The consumers commit a record only after they have processed it, so the next owner cannot skip it.' }
}
