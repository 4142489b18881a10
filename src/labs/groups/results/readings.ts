// Reads the measures of a group's run, and whether its outcome is known.

import { amountsDiffer, thresholds } from '../../../analysis/results/compare.ts'
import { countReading, type Progress, type Reading, type Readings } from '../../../base/core/measure.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { rowsOfKind, timeOfRow } from '../../../base/core/trace/trace.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { ASSIGNED } from '../../../simulation/group/trace/events.ts'
import { checkBatches } from '../../shared/group/scenario/batches.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import type { groupMeasures } from '../measures.ts'
import type { GroupWordingId } from '../wordings.ts'
import type { GroupRun } from './groupRun.ts'
import { isOverloaded, keepsRebalancing, lagGrowthOf, usualLagOf } from './lag.ts'
import type { Gap } from './metrics.ts'
import { decidingRowOf } from './waits.ts'

/** Any eager rebalance stops the consumers for a few round trips. */
export const NOTABLE_STOP_MS = 1000

export function readingsOf(run: GroupRun): Readings<typeof groupMeasures, GroupWordingId> {
  const { longestGap: gap, longestStop, stoodStill, processedTwice, lag, world } = run
  const growth = lagGrowthOf(run)
  const isEndless = keepsRebalancing(run)
  const { partitions, isExact } = describeUnread(run)
  const isOpen = gap?.endRow === -1
  const rebalances = rebalancesOf(run, isEndless)
  // A new group reads nothing until its first rebalance is over.
  const isStartup = gap && !isOpen && rebalances.isHealthy && gap.from <= timeOfRow(run.trace, rebalances.row)
  return {
    lagGrowth: {
      value: growth,
      row: growth > 0 ? (run.longBatches[0] ?? -1) : -1,
      severity: growth > 0 ? 'failure' : 'none',
      wording: chooseGrowthWording(run),
      noun: 'record',
    },
    unread: gap
      ? {
          value: lengthOf(gap),
          atLeast: isOpen,
          row: decidingRowOf(run.trace, gap),
          severity: isOpen && growth === 0 ? 'failure' : 'problem',
          outcome: partitions,
          wording: run.gaps.some((other) => isSeparateGap(other, gap)) ? 'reading stops repeatedly' : 'reading stops',
          endlessWording: 'reading never resumes',
          detail: partitions,
          isUpperBound: !isExact,
          isHealthy: isStartup ? true : undefined,
        }
      : { value: 0, row: -1, severity: 'none', wording: 'always read' },
    removals: removalsOf(run, isEndless),
    duplicates: {
      ...countReading(run.repeats, 'problem', 'processed twice', 'record'),
      value: processedTwice,
    },
    rebalances,
    stopped: {
      value: stoodStill,
      atLeast: longestStop?.endRow === -1,
      row: longestStop?.startRow ?? -1,
      severity: stoodStill >= NOTABLE_STOP_MS ? 'problem' : stoodStill > 0 ? 'ordinary' : 'none',
      wording: stoodStill > 0 ? 'others stop' : 'others never stop',
    },
    lag: {
      value: lag,
      row: -1,
      noun: 'record',
      ...(lag > usualLagOf(world)
        ? { severity: 'problem', wording: 'ends with lag' }
        : { severity: 'ordinary', wording: 'keeps up', isHealthy: true }),
    },
    skipped: skippedReadingOf(run.trace),
  }
}

function removalsOf({ timeouts }: GroupRun, isEndless: boolean): Reading<GroupWordingId> {
  const severity = isEndless ? 'failure' : 'problem'
  if (timeouts.length > 1) return countReading(timeouts, severity, 'several removals', 'time')
  return countReading(timeouts, severity, timeouts.length === 1 ? 'one removal' : 'no removal', 'consumer')
}

function chooseGrowthWording(run: GroupRun): GroupWordingId {
  if (lagGrowthOf(run) === 0) return 'keeps up'
  return keepsRebalancing(run) && !isOverloaded(run.world) ? 'keeps rebalancing' : 'falls behind'
}

const isSeparateGap = (other: Gap, longest: Gap): boolean =>
  lengthOf(other) >= NOTABLE_STOP_MS && (other.to <= longest.from || other.from >= longest.to)

/** The partitions that are unread for more than half of the longest gap, and whether all are for about that long. */
function describeUnread({ gaps, longestGap: longest }: GroupRun): { partitions: string; isExact: boolean } {
  const together = gaps.filter(
    ({ from, to }) => longest && 2 * (Math.min(to, longest.to) - Math.max(from, longest.from)) > lengthOf(longest),
  )
  const isExact =
    longest?.endRow === -1 ||
    together.every((gap) => longest && !amountsDiffer(thresholds.shown, lengthOf(gap), lengthOf(longest)))
  // "Up to" also covers the partitions that are unread for a smaller part of that time.
  const during = gaps.filter(
    (gap) => longest && gap.from < longest.to && gap.to > longest.from && lengthOf(gap) >= NOTABLE_STOP_MS,
  )
  const counted = new Set([...together, ...(isExact ? [] : during)].flatMap(({ partitions }) => partitions))
  return { partitions: formatCount(counted.size, 'partition'), isExact }
}

/** An overloaded group is followed for this many poll intervals, so that its batches can outgrow that timeout. */
const POLL_INTERVALS = 6
const SHORTEST_TRY_MS = 600_000

/** A group has settled when it reads all partitions, has no backlog, and no timer of an earlier change is running. */
export function progressOf(run: GroupRun, faultsEndAt: number): Progress {
  const { trace, world, gaps, lag } = run
  const { sessionTimeout, maxPollInterval, heartbeatInterval } = world.config
  const hasUnnoticedFault =
    world.faults.some(({ kind }) => kind !== 'start' && kind !== 'close') && run.removals.length === 0
  const changedAt = Math.max(
    faultsEndAt,
    ...[run.rebalances, run.removals, run.repeats].map((rows) =>
      rows.length > 0 ? timeOfRow(trace, rows[rows.length - 1]) : 0,
    ),
    ...gaps.map(({ to }) => to),
  )
  // A consumer without partitions leaves no gap, so only its session timeout shows that it is gone.
  const hasIdleConsumer = world.consumers.length > world.partitions
  const needsSession = world.faults.length === 0 || hasIdleConsumer || (hasUnnoticedFault && gaps.length === 0)
  const settledAt = changedAt + 2 * heartbeatInterval + (needsSession ? sessionTimeout : 0)
  const ongoing =
    (lagGrowthOf(run) > 0 && 'the lag keeps growing') ||
    (gaps.some(({ endRow }) => endRow < 0) && 'a partition is not read') ||
    (lag > usualLagOf(world) && `the group still has a lag of ${formatCount(lag, 'record')}`) ||
    undefined
  if (ongoing === undefined && settledAt <= trace.until && !isOverloaded(world)) return { settledAt }
  const span = Math.max(SHORTEST_TRY_MS, 2 * sessionTimeout, POLL_INTERVALS * Math.min(maxPollInterval, 3_600_000))
  const { lagGained, gainedIn } = run
  const doneAt =
    lagGained < 0 && !isOverloaded(world) && !keepsRebalancing(run)
      ? trace.until + (1.2 * lag * gainedIn) / -lagGained
      : 0
  const tryUntil = Math.max(faultsEndAt + span, doneAt <= limits.untilMs ? doneAt : 0)
  const outlook = outlookOf(run)
  return outlook ? { ongoing, outlook, tryUntil } : { ongoing, tryUntil }
}

/** The batches of an overloaded group grow with its lag. If it is only 5% too slow, they need hours to become full. */
function outlookOf({ world, pollTimeouts }: GroupRun): string | undefined {
  if (!isOverloaded(world) || pollTimeouts.length > 0) return undefined
  const { fullBatch, limitKey } = checkBatches(world)
  return fullBatch > world.config.maxPollInterval
    ? `The lag keeps growing, so batches become full after the run has ended. A full batch takes longer than ${limitKey}. Start with a backlog to test that, or lower max.poll.records.`
    : undefined
}

/** The rebalance that forms a new group counts, but it is no problem and explains none. */
function rebalancesOf({ trace, rebalances }: GroupRun, isEndless: boolean): Reading<GroupWordingId> {
  const reading: Reading<GroupWordingId> = {
    ...countReading(rebalances, isEndless ? 'failure' : 'problem', 'group count', 'rebalance'),
    endlessWording: isEndless ? 'never stops rebalancing' : undefined,
  }
  const formsGroup = rebalances[0] < rowsOfKind(trace, ASSIGNED)[0]
  if (!formsGroup) return reading
  return rebalances.length > 1
    ? { ...reading, row: rebalances[1] }
    : { ...reading, severity: 'ordinary', isHealthy: true }
}
