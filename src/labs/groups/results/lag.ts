// Decides whether a consumer group keeps up with its records. Its lag is the number of records that have arrived and
// are not processed yet. Any failure raises the lag for a while, but there are three reasons why it can grow for good:
// - The group is overloaded. For example, a consumer has 3 partitions and needs 50 ms for a record, and each gets one
//   every 100 ms.
// - The group keeps rebalancing, because timeouts remove its consumers again and again.
// - No consumer is left, so all records that arrive add to the lag.
//
// A `backlog` is the lag with which a run starts. Times are in ms.

import { MINUTE_MS } from '../../../base/core/time.ts'
import { fieldOf, hasRule, NO_EVENT, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { usualBacklogOf } from '../../../simulation/group/consumer/records.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import type { GroupSeries } from '../../../simulation/group/trace/events.ts'
import { BATCH_SIZE } from '../../../simulation/group/trace/rules.ts'
import type { GroupRun } from './groupRun.ts'
import type { Gap } from './metrics.ts'

/** The lag has changed by `lagGained` records in the last `gainedIn` ms of the run. */
type LagGain = Pick<GroupRun, 'lagGained' | 'gainedIn'>

/**
 * Returns the records per minute that the lag has gained since the last fault. 0 if it only grows until a consumer
 * takes over.
 */
export function lagGrowthOf(run: GroupRun): number {
  const { world, lag } = run
  if (!isOverloaded(world) && !keepsRebalancing(run)) return 0

  // A group can work off a part of its backlog first, and then get stuck. Its total gain would hide that, so with a
  // backlog only the second half counts. The same goes for the records that pile up once, until a fault is noticed.
  const hasOneTimeLag = world.backlog > 0 || (world.faults.length > 0 && !keepsRebalancing(run))
  const { lagGained, gainedIn } = hasOneTimeLag ? measureSecondHalf(run) : run
  const recordsPerArrival = world.partitions * (world.recordsAtOnce ?? 1)
  // The lag jumps each time that records arrive. So a lag of up to two such arrivals is not growth.
  const isGrowing = lagGained > 0 && lag > 2 * recordsPerArrival
  if (!isGrowing) return 0
  const recordsPerMinute = (MINUTE_MS * lagGained) / Math.max(gainedIn, 1)
  return Math.max(1, Math.round(recordsPerMinute))
}

/** Returns the records per minute that arrive for the unread partitions, if no consumer is left to read them. Otherwise 0. */
export function abandonedRateOf({ world, gaps }: GroupRun): number {
  if (countWorkingConsumers(world) > 0) return 0
  const openGaps = gaps.filter(({ endEvent }) => endEvent === NO_EVENT)
  const unreadPartitions = new Set(openGaps.flatMap(({ partitions }) => partitions))
  return Math.ceil((MINUTE_MS * unreadPartitions.size) / world.recordEvery)
}

/**
 * Returns the gain in the second half of the time since the last fault. Without a sample there, it is that of the whole
 * time.
 */
function measureSecondHalf(run: GroupRun): LagGain {
  const { trace, lag, gainedIn } = run
  const halfwayAt = trace.until - gainedIn / 2
  const samples = readLagSamples(trace)
  for (let index = 0; index < samples.length; index += 2) {
    const sampledAt = samples[index]
    const lagThen = samples[index + 1]
    if (halfwayAt <= sampledAt && sampledAt < trace.until)
      return { lagGained: lag - lagThen, gainedIn: trace.until - sampledAt }
  }
  return run
}

/** Returns a flat list of pairs, each a time and the lag then: `[0, 500, 1000, 420]`. */
const readLagSamples = (trace: Trace): readonly number[] => (trace.series as GroupSeries).lag

/** Returns whether the records of the busiest consumer arrive faster than it processes them. */
export const isOverloaded = (world: GroupWorld): boolean => busiestWorkMsOf(world) > world.recordEvery

/** Returns whether the busiest consumer processes its records exactly as fast as they arrive. */
export const isAtCapacity = (world: GroupWorld): boolean => busiestWorkMsOf(world) === world.recordEvery

/** Returns the time that the busiest consumer needs for one record of each of its partitions. It is 0 without a consumer. */
function busiestWorkMsOf(world: GroupWorld): number {
  const { partitions, timePerRecord, latency, config, consumers } = world
  const consumerCount = countWorkingConsumers(world)
  if (consumerCount <= 0) return 0
  // Assignors spread the partitions evenly, so the busiest consumer has its share, rounded up.
  const mostPartitions = Math.ceil(partitions / consumerCount)
  // commitSync() takes a round trip for each batch.
  const commitMsPerRecord = consumers[0].commitsSync ? (2 * latency) / config.maxPollRecords : 0
  return mostPartitions * (timePerRecord + commitMsPerRecord)
}

/** A consumer works even while one of these faults lasts. */
const NON_STOPPING_FAULTS = ['start', 'slow link', 'move coordinator']

/** Returns the number of consumers that no fault stops for good. */
export function countWorkingConsumers({ consumers, faults }: GroupWorld): number {
  const finalStops = faults.filter(({ kind, until }) => until === Infinity && !NON_STOPPING_FAULTS.includes(kind))
  const stoppedConsumers = new Set(finalStops.map(({ consumer }) => consumer))
  return consumers.length - stoppedConsumers.size
}

/**
 * Returns whether timeouts keep removing consumers without a new fault, and the run ends before the next removal is
 * due.
 */
export function keepsRebalancing(run: GroupRun): boolean {
  // One fault can remove each consumer once. Only more timeouts than that show a repetition.
  if (run.timeouts.length <= run.world.consumers.length) return false
  // Either a batch that is too long is running, or the timeouts themselves keep coming. The second check is needed
  // because batches that fit into the poll interval can still miss every rebalance.
  return endsInLongFullBatch(run) || keepsTimingOutAfterFaults(run)
}

/** Returns whether the run ends during a batch that is long because of max.poll.records, and not because of a fault. */
function endsInLongFullBatch({ trace, longBatches }: GroupRun): boolean {
  // The rule of a long batch says why it is long. BATCH_SIZE stands for its number of records, and `takes` is its
  // length in ms.
  const batchEvent = longBatches.at(-1)
  if (batchEvent === undefined || !hasRule(trace, batchEvent, BATCH_SIZE)) return false
  const batchEndsAt = timeOf(trace, batchEvent) + fieldOf(trace, batchEvent, 'takes')
  return batchEndsAt >= trace.until
}

/** Returns whether there are more timeouts than consumers after the last fault, and the last one is recent. */
function keepsTimingOutAfterFaults({ trace, world, timeouts }: GroupRun): boolean {
  const { consumers, faults, config, timePerRecord } = world
  if (timePerRecord <= 0) return false
  const faultEdges = faults.flatMap(({ at, until }) => [at, until])
  const lastFaultAt = Math.max(0, ...faultEdges.filter((at) => at <= trace.until))
  const timeoutTimes = timeouts.map((event) => timeOf(trace, event)).filter((at) => at > lastFaultAt)
  if (timeoutTimes.length <= consumers.length) return false

  const sinceLastTimeoutMs = trace.until - timeoutTimes[timeoutTimes.length - 1]
  const longestRoundMs = 2 * Math.max(config.maxPollInterval, config.sessionTimeout)
  return sinceLastTimeoutMs < longestRoundMs
}

/** Returns the most records that can be waiting in a group that keeps up. */
export function usualLagOf(world: GroupWorld): number {
  return world.partitions * usualBacklogOf(world)
}

/**
 * Returns about when the group has worked off its backlog. Undefined if it has no notable backlog, or never works it
 * off.
 */
export function caughtUpAt({ trace, world }: GroupRun): number | undefined {
  if (world.backlog <= 0) return undefined
  const usualLag = usualLagOf(world)
  const samples = readLagSamples(trace)
  for (let index = 0; index < samples.length; index += 2) {
    const sampledAt = samples[index]
    const lagThen = samples[index + 1]
    // If the first sample is already usual, the backlog was not notable.
    if (lagThen <= usualLag) return index === 0 ? undefined : sampledAt
  }
  return undefined
}

/**
 * Returns the gap, which is a time in which partitions are unread, that explains the lag at the end. With a backlog,
 * more than half as many records as that lag must arrive during the gap.
 */
export function findGapBehindLag({ world, lag, longestGap }: GroupRun): Gap | undefined {
  if (!longestGap || world.backlog === 0) return longestGap
  const recordsInGap = ((longestGap.to - longestGap.from) * world.partitions) / world.recordEvery
  return recordsInGap > lag / 2 ? longestGap : undefined
}
