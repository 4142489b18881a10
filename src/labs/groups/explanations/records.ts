// Explains why a group falls behind, processes records twice, or skips them.

import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { fieldOf, hasRule } from '../../../base/core/trace/trace.ts'
import { SINCE_AUTO_COMMIT, SINCE_SYNC_COMMIT } from '../../../simulation/group/trace/rules.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import type { GroupRun } from '../results/groupRun.ts'
import { caughtUpAt, countWorkingConsumers, isOverloaded, usualLagOf } from '../results/lag.ts'
import type { GroupEntry } from './facts.ts'

/** Returns a rate per second, with decimals only if it is small. */
function formatRate(perMs: number): string {
  const perSecond = 1000 * perMs
  return formatNumber(perSecond, Number.isInteger(perSecond) || perSecond >= 100 ? 0 : 2)
}

export const groupIsOverloaded: GroupEntry = ({ world }) => {
  if (!isOverloaded(world)) return undefined
  const busy = Math.min(countWorkingConsumers(world), world.partitions)
  const arrivingPerMs = world.partitions / world.recordEvery
  const capacityPerMs = busy / world.timePerRecord
  if (arrivingPerMs > capacityPerMs)
    return {
      text: `The group cannot keep up, because it receives ${formatRate(arrivingPerMs)} records per second and ${formatCount(busy, 'consumer')} can process only ${formatRate(capacityPerMs)}.`,
    }
  const partitions = formatCount(Math.ceil(world.partitions / busy), 'partition')
  return {
    text: `Only one consumer reads each partition. The consumer with ${partitions} receives records faster than it can process them.`,
  }
}

export const groupKeepsUp: GroupEntry = (run) => {
  if (run.lag > usualLagOf(run.world)) return undefined
  const caughtUpMs = caughtUpAt(run)
  if (caughtUpMs === undefined) return { text: 'Each consumer processes its records faster than they arrive.' }
  return {
    text: `The consumers process records faster than they arrive, so the group clears its backlog within ${formatResultDuration(caughtUpMs)}.`,
  }
}

export const backlogRemains: GroupEntry = ({ world }) => {
  if (world.backlog === 0) return undefined
  return { text: 'The group starts with a backlog, and the simulation ends before the consumers have cleared it.' }
}

/** Returns the REPEATED event with the most records. */
export function findLargestRepeat({ trace, repeats }: GroupRun): number | undefined {
  if (repeats.length === 0) return undefined
  return repeats.reduce((most, each) =>
    fieldOf(trace, each, 'records') > fieldOf(trace, most, 'records') ? each : most,
  )
}

export const recordsAreRepeated: GroupEntry = (run) => {
  const { trace, world } = run
  const event = findLargestRepeat(run)
  if (event === undefined) return { text: 'No consumer takes over records that were processed but not committed.' }
  if (hasRule(trace, event, SINCE_AUTO_COMMIT))
    return {
      text: `The next owner of a partition starts at the committed offset. Auto-commit runs every ${formatDuration(world.config.autoCommitInterval)}, so the records processed since the last commit are processed again.`,
      timers: ['auto-commit'],
    }
  if (hasRule(trace, event, SINCE_SYNC_COMMIT))
    return {
      text: 'The next owner of a partition starts at the committed offset. The consumer commits after each batch, so only a batch that was not committed is processed again.',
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
  }
}
