// The figures that describe a run, and the one that a scenario is about.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { fieldOf, timeOfRow } from '../../../core/trace/trace.ts'
import { formatResultDuration } from '../../../results/answer.ts'
import type { ResultTone } from '../../../results/result.ts'
import { basePresetOf } from '../../../scenario/findPreset.ts'
import { hasRule } from '../explain/rows.ts'
import { BATCH_SIZE } from '../trace/rules.ts'
import { lengthOf } from './gaps.ts'
import type { VariantRun } from './variantRun.ts'

export type Measure = 'unread' | 'stopped' | 'rebalances' | 'removals' | 'duplicates'

/** In ms for `unread` and `stopped`, otherwise a count. Less is better. */
export const amountOf = (measure: Measure, run: VariantRun): number =>
  ({
    unread: run.longestGap ? lengthOf(run.longestGap) : 0,
    stopped: run.stoodStill,
    rebalances: run.rebalances.length,
    removals: run.timeouts.length,
    duplicates: run.processedTwice,
  })[measure]

/** The noun of each measure that is a count. */
export const countedNouns: { readonly [measure in Measure]?: string } = {
  rebalances: 'rebalance',
  removals: 'removal',
  duplicates: 'duplicate',
}

const presetMeasures: { readonly [id: string]: Measure | undefined } = {
  'slow-member': 'stopped',
  'consumer-rolling-restart': 'rebalances',
  'consumer-gc-pause': 'rebalances',
  'kip-62': 'removals',
  'heartbeat-interval': 'removals',
  'endless-rebalances': 'rebalances',
  'consumer-deployment': 'rebalances',
  'processed-twice': 'duplicates',
}

/** Unread times within this factor of each other are shown as one result. */
export const SIMILAR = 1.15

/** Timeouts have removed consumers repeatedly, and ordinary batches are still too long when the run ends. */
export function keepsRebalancing({ trace, world, timeouts, longBatches }: VariantRun): boolean {
  const last = longBatches.at(-1)
  if (last === undefined || timeouts.length <= world.consumers.length) return false
  return hasRule(trace, last, BATCH_SIZE) && timeOfRow(trace, last) + fieldOf(trace, last, 'takes') >= trace.until
}

/** The measure that says the most about the runs of a scenario without a preset. */
function measureWithoutPreset(runs: readonly VariantRun[]): Measure {
  // To stay in the group is a success only for a consumer that is alive and reads again.
  const goesDown = runs.some(({ world }) => world.faults.some(({ kind }) => kind === 'crash' || kind === 'close'))
  const stays = runs.some((run) => run.timeouts.length === 0 && !isOpen('unread', run))
  if (!goesDown && stays && runs.some(({ timeouts }) => timeouts.length > 0)) return 'removals'
  if (runs.some(keepsRebalancing)) return 'rebalances'
  const unread = runs.map((run) => amountOf('unread', run))
  const stopped = runs.map((run) => amountOf('stopped', run))
  const longest = Math.max(...unread)
  const stopsDiffer = Math.max(...stopped) - Math.min(...stopped) > longest / 2
  return stopsDiffer && longest <= SIMILAR * Math.min(...unread) ? 'stopped' : 'unread'
}

/** The measure that a scenario is about, or the unread time if that measure is 0 in all runs. */
export function mainMeasure(runs: readonly VariantRun[]): Measure {
  const preset = basePresetOf(runs[0].scenario)
  const measure = preset ? presetMeasures[preset.id] : measureWithoutPreset(runs)
  return measure && runs.some((run) => amountOf(measure, run) > 0) ? measure : 'unread'
}

/** Whether the run ends before the measured time does. */
export const isOpen = (measure: Measure, run: VariantRun): boolean =>
  (measure === 'unread' && run.longestGap?.endRow === -1) || (measure === 'stopped' && run.longestStop?.endRow === -1)

/** `480 ms`, `3.4 s`, `45 s`. More digits would only show where the heartbeats happen to fall. */
export const formatTime = (ms: number): string =>
  ms < 10_000 ? formatDuration(ms < 1000 ? ms : Math.round(ms / 100) * 100) : formatResultDuration(ms)

export const formatTimes = (n: number): string => ['never', 'once', 'twice'][n] ?? `${formatNumber(n)} times`

/** `3.4 s`, `at least 50 s`, `12 rebalances`. */
export function formatAmount(measure: Measure, run: VariantRun): string {
  const [amount, noun] = [amountOf(measure, run), countedNouns[measure]]
  return noun ? formatCount(amount, noun) : `${isOpen(measure, run) ? 'at least ' : ''}${formatTime(amount)}`
}

/**
 * The partitions that are unread for more than half of the longest gap. Their gaps can differ in length. `isExact` is
 * false if that shows in the formatted time.
 */
function unreadPartitions({ gaps, longestGap: longest }: VariantRun): { count: number; isExact: boolean } {
  const together = gaps.filter(
    ({ from, to }) => longest && 2 * (Math.min(to, longest.to) - Math.max(from, longest.from)) > lengthOf(longest),
  )
  return {
    count: together.reduce((sum, { partitions }) => sum + partitions.length, 0),
    isExact: new Set(together.map(({ from, to }) => formatTime(to - from))).size === 1,
  }
}

/** The start of a sentence that is true of all `runs`, up to the unread time: `Nobody reads 2 partitions for `. */
export function nobodyReads(...runs: readonly VariantRun[]): string {
  const unread = runs.filter(({ longestGap }) => longestGap).map(unreadPartitions)
  const isSame = unread.every(({ count }) => count === unread[0].count)
  const isExact = unread.every((each) => each.isExact)
  if (!isSame || (!isExact && runs.some((run) => isOpen('unread', run)))) return 'A partition is not read for '
  return `Nobody reads ${formatCount(unread[0].count, 'partition')} for ${isExact ? '' : 'up to '}`
}

/** A result is good if it is 0, or at most half of the worst one. So is a single rebalance without a removal. */
export function toneOf(measure: Measure, run: VariantRun, all: readonly VariantRun[]): ResultTone {
  if (measure === 'rebalances' && run.rebalances.length === 1 && run.removals.length === 0) return 'good'
  return !isOpen(measure, run) && all.some((other) => amountOf(measure, other) >= 2 * amountOf(measure, run))
    ? 'good'
    : 'bad'
}
