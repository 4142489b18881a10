// Explains why a group falls behind, processes records twice, or skips them.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { type EventIndex, fieldOf, hasRule } from '../../../base/core/trace/trace.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import { SINCE_AUTO_COMMIT, SINCE_SYNC_COMMIT } from '../../../simulation/group/trace/rules.ts'
import { suspectsOf } from '../../shared/group/events/suspects.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import type { GroupRun } from '../results/groupRun.ts'
import { caughtUpAt, countWorkingConsumers, isOverloaded, usualLagOf } from '../results/lag.ts'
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

export const groupKeepsUp: GroupEntry = (run) => {
  if (run.lag > usualLagOf(run.world)) return undefined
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

export const nothingIsRepeated: GroupEntry = () => ({
  text: 'No consumer takes over records that were processed but not committed.',
})

/** `event` is the REPEATED event. */
export function explainRepeat({ trace, world }: GroupRun, event: EventIndex): WrittenExplanation {
  const { autoCommitInterval } = world.config
  const ofAutoCommit = { timers: ['auto-commit'], suspects: suspectsOf('auto-commit', world) }
  if (hasRule(trace, event, SINCE_AUTO_COMMIT) && autoCommitInterval === Infinity)
    return {
      text: 'The next owner of a partition starts at the committed offset. With auto.commit.interval.ms=0, librdkafka makes no periodic commits, so the records since the last commit are processed again.',
      ...ofAutoCommit,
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

export const recordsAreSkipped: GroupEntry = ({ trace }) => {
  if (skippedReadingOf(trace).value === 0)
    return { text: 'No consumer crashes with a record that it has committed but not finished.' }
  return {
    text: 'A consumer commits a record while it still works on it, and never finishes it. The next owner of the partition starts after that record.',
    suspects: [OFFSET_STORE_KEY],
    about: ['faults'],
  }
}
