// Whether a group keeps up with its records.

import { fieldOf, hasRule, timeOfRow } from '../../../base/core/trace/trace.ts'
import { usualBacklogOf } from '../../../simulation/group/consumer/records.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import type { GroupSeries } from '../../../simulation/group/trace/events.ts'
import { BATCH_SIZE } from '../../../simulation/group/trace/rules.ts'
import type { GroupRun } from './groupRun.ts'
import type { Gap } from './metrics.ts'

/** Timeouts keep removing consumers without a new fault, and the run ends before the next one is due. */
export function keepsRebalancing({ trace, world, timeouts, longBatches }: GroupRun): boolean {
  const { consumers, faults, config, timePerRecord } = world
  if (timeouts.length <= consumers.length) return false
  const last = longBatches.at(-1)
  if (
    last !== undefined &&
    hasRule(trace, last, BATCH_SIZE) &&
    timeOfRow(trace, last) + fieldOf(trace, last, 'takes') >= trace.until
  )
    return true
  // Batches that fit into the poll interval can still miss every rebalance.
  const lastFaultAt = Math.max(0, ...faults.flatMap(({ at, until }) => [at, until]).filter((at) => at <= trace.until))
  const since = timeouts.map((row) => timeOfRow(trace, row)).filter((at) => at > lastFaultAt)
  const round = 2 * Math.max(config.maxPollInterval, config.sessionTimeout)
  return timePerRecord > 0 && since.length > consumers.length && trace.until - since[since.length - 1] < round
}

/** The consumers that no fault stops for good. */
export function workingConsumers({ consumers, faults }: GroupWorld): number {
  const lasting = faults.filter(
    ({ kind, until }) => until === Infinity && !['start', 'slow link', 'move coordinator'].includes(kind),
  )
  return consumers.length - new Set(lasting.map(({ consumer }) => consumer)).size
}

/** Whether the records of the busiest consumer arrive faster than it processes them. Assignors balance within 1 partition. */
export function isOverloaded(world: GroupWorld): boolean {
  const { partitions, timePerRecord, recordEvery, latency, config, consumers } = world
  const working = workingConsumers(world)
  const commitPerRecord = consumers[0].commitsSync ? (2 * latency) / config.maxPollRecords : 0
  return working > 0 && Math.ceil(partitions / working) * (timePerRecord + commitPerRecord) > recordEvery
}

/** The most records that a group which keeps up can have waiting. */
export const usualLagOf = (world: GroupWorld): number => world.partitions * usualBacklogOf(world)

/** The records per minute that the lag has gained since the last fault. 0 if it only grows until a consumer takes over. */
export function lagGrowthOf(run: GroupRun): number {
  const { world, lag } = run
  const { lagGained, gainedIn } = world.backlog > 0 ? lateGainOf(run) : run
  const grows =
    (isOverloaded(world) || keepsRebalancing(run)) &&
    lagGained > 0 &&
    lag > 2 * world.partitions * (world.recordsAtOnce ?? 1)
  return grows ? Math.max(1, Math.round((60_000 * lagGained) / Math.max(gainedIn, 1))) : 0
}

/** The gain in the second half of the time. A group can work off a part of its backlog first, and then get stuck. */
function lateGainOf(run: GroupRun): Pick<GroupRun, 'lagGained' | 'gainedIn'> {
  const { trace, lag, gainedIn } = run
  const samples = (trace.series as GroupSeries).lag
  const index = samples.findIndex((at, n) => n % 2 === 0 && at >= trace.until - gainedIn / 2 && at < trace.until)
  return index < 0 ? run : { lagGained: lag - samples[index + 1], gainedIn: trace.until - samples[index] }
}

/** About when the group has worked off its initial backlog, in ms. Undefined if it has no backlog or never does. */
export function caughtUpAt({ trace, world }: GroupRun): number | undefined {
  const { lag } = trace.series as GroupSeries
  const index = world.backlog > 0 ? lag.findIndex((value, n) => n % 2 === 1 && value <= usualLagOf(world)) : -1
  return index > 1 ? lag[index - 1] : undefined
}

/** Returns the gap that explains the lag at the end. With a backlog, enough records must arrive during that gap. */
export function gapBehindLagOf({ world, lag, longestGap: gap }: GroupRun): Gap | undefined {
  if (!gap) return undefined
  const recordsInGap = ((gap.to - gap.from) * world.partitions) / world.recordEvery
  return world.backlog === 0 || 2 * recordsInGap > lag ? gap : undefined
}
