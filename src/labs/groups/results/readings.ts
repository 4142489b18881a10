// Turns the run of a consumer group into its readings, and decides whether the run has settled.
//
// The main measure is `unread`, the length of the longest gap. A gap is a time in which nobody reads some partitions.
// For example, if a consumer crashes and its 2 partitions are unread for 47 s, the reading has the value 47000, the
// wording `reading stops` and the detail `2 partitions`.

import { amountsDiffer, thresholds } from '../../../analysis/results/compare.ts'
import { countReading, type Progress, type Reading, type Readings, type Severity } from '../../../base/core/measure.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { eventsOfKind, NO_EVENT, timeOf } from '../../../base/core/trace/trace.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { ASSIGNED } from '../../../simulation/group/trace/events.ts'
import { checkBatches } from '../../shared/group/scenario/batches.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import type { groupMeasures } from '../measures.ts'
import type { GroupWordingId } from '../wordings.ts'
import type { GroupRun } from './groupRun.ts'
import { abandonedRateOf, isOverloaded, keepsRebalancing, lagGrowthOf, usualLagOf } from './lag.ts'
import type { Gap } from './metrics.ts'
import { findEventDecidingGap } from './waits.ts'

type GroupReading = Reading<GroupWordingId>

/** A shorter stop is not a problem. Any eager rebalance stops the consumers for a few round trips. */
export const NOTABLE_STOP_MS = 1000

/** Returns the reading of each measure. */
export function readingsOf(run: GroupRun): Readings<typeof groupMeasures, GroupWordingId> {
  const rebalancesForever = keepsRebalancing(run)
  const lagGrowth = readLagGrowth(run, rebalancesForever)
  const rebalances = readRebalances(run, rebalancesForever)
  return {
    lagGrowth,
    unread: readUnreadTime(run, lagGrowth, rebalances),
    removals: readRemovals(run, rebalancesForever),
    duplicates: { ...countReading(run.repeats, 'problem', 'processed twice', 'record'), value: run.processedTwice },
    rebalances,
    stopped: readStoppedTime(run),
    lag: readFinalLag(run),
    skipped: skippedReadingOf(run.trace),
  }
}

/**
 * Returns the records per minute by which the lag keeps growing. Its event is the first long batch, if there is one.
 */
function readLagGrowth(run: GroupRun, rebalancesForever: boolean): GroupReading {
  const abandonedRate = abandonedRateOf(run)
  // Without a consumer, the failure is that reading never resumes. The lag only follows from that.
  if (abandonedRate > 0)
    return { value: abandonedRate, event: NO_EVENT, severity: 'ordinary', wording: 'falls behind', noun: 'record' }

  const recordsPerMinute = lagGrowthOf(run)
  if (recordsPerMinute === 0)
    return { value: 0, event: NO_EVENT, severity: 'none', wording: 'keeps up', noun: 'record' }
  const wording = rebalancesForever && !isOverloaded(run.world) ? 'keeps rebalancing' : 'falls behind'
  return {
    value: recordsPerMinute,
    event: run.longBatches[0] ?? NO_EVENT,
    severity: 'failure',
    wording,

    noun: 'record',
  }
}

function readRebalances({ trace, rebalances }: GroupRun, rebalancesForever: boolean): GroupReading {
  const reading: GroupReading = {
    ...countReading(rebalances, rebalancesForever ? 'failure' : 'problem', 'group count', 'rebalance'),
    endlessWording: rebalancesForever ? 'never stops rebalancing' : undefined,
  }
  const [firstRebalanceEvent, secondRebalanceEvent] = rebalances
  const [firstAssignmentEvent] = eventsOfKind(trace, ASSIGNED)
  // If the first rebalance starts before anyone has been assigned a partition, the run starts with a new group.
  const firstFormsGroup = firstRebalanceEvent < firstAssignmentEvent
  if (!firstFormsGroup) return reading

  // The rebalance that forms a new group counts, but it is no problem. So the reading points to the second one if there
  // is one.
  if (rebalances.length > 1) return { ...reading, event: secondRebalanceEvent }
  return { ...reading, severity: 'ordinary', isHealthy: true }
}

function readUnreadTime(run: GroupRun, lagGrowth: GroupReading, rebalances: GroupReading): GroupReading {
  const { trace, world, gaps, longestGap } = run
  if (!longestGap) return { value: 0, event: NO_EVENT, severity: 'none', wording: 'always read' }

  const outlastsRun = longestGap.endEvent === NO_EVENT
  // A new group reads nothing until its first rebalance is over.
  const isStartup = !outlastsRun && rebalances.isHealthy && longestGap.from <= timeOf(trace, rebalances.event)
  // Another notable gap at a different time changes the sentence.
  const stopsAgain = gaps.some((gap) => isNotable(gap) && measureOverlap(gap, longestGap) <= 0)
  const count = countUnreadPartitions(gaps, longestGap)
  const partitions = formatCount(count, 'partition')
  const takesTurns = gaps.some((gap) => isLikeOnOtherPartitions(gap, longestGap))
  return {
    value: lengthOf(longestGap),
    atLeast: outlastsRun,
    event: findEventDecidingGap(trace, longestGap),
    // If the consumers cannot keep up, the growth of the lag is the failure.
    severity: outlastsRun && lagGrowth.severity !== 'failure' ? 'failure' : 'problem',
    outcome: partitions,
    startsAt: stopsAgain ? longestGap.from : undefined,
    wording: stopsAgain ? 'reading stops repeatedly' : 'reading stops',
    endlessWording: 'reading never resumes',
    detail: partitions,
    scope: takesTurns ? undefined : { longest: count, shorter: 0, total: world.partitions },
    isHealthy: isStartup ? true : undefined,
  }
}

const isNotable = (gap: Gap): boolean => lengthOf(gap) >= NOTABLE_STOP_MS

/** Returns whether a gap repeats another one later or earlier on other partitions, as in a rolling restart. */
function isLikeOnOtherPartitions(gap: Gap, other: Gap): boolean {
  if (measureOverlap(gap, other) > 0 || amountsDiffer(thresholds.large, lengthOf(gap), lengthOf(other))) return false
  return gap.partitions.every((partition) => !other.partitions.includes(partition))
}

/** Returns the time in ms that two gaps share. It is 0 or less if one ends before the other starts. */
const measureOverlap = (a: Gap, b: Gap): number => Math.min(a.to, b.to) - Math.max(a.from, b.from)

/** Counts the partitions that are unread for more than half of the longest gap. It is uneven if some are unread for visibly less time. */
function countUnreadPartitions(gaps: readonly Gap[], longest: Gap): number {
  const mainGaps = gaps.filter((gap) => measureOverlap(gap, longest) > lengthOf(longest) / 2)
  const lengthsDiffer = mainGaps.some((gap) => amountsDiffer(thresholds.shown, lengthOf(gap), lengthOf(longest)))
  const isUneven = lengthsDiffer && longest.endEvent !== NO_EVENT

  // An uneven stop also includes the partitions that are unread for a smaller part of that time.
  const furtherGaps = isUneven ? gaps.filter((gap) => isNotable(gap) && measureOverlap(gap, longest) > 0) : []
  const partitions = new Set([...mainGaps, ...furtherGaps].flatMap((gap) => gap.partitions))
  return partitions.size
}

function readRemovals({ timeouts }: GroupRun, rebalancesForever: boolean): GroupReading {
  const severity = rebalancesForever ? 'failure' : 'problem'
  if (timeouts.length > 1) return countReading(timeouts, severity, 'several removals', 'time')
  return countReading(timeouts, severity, timeouts.length === 1 ? 'one removal' : 'no removal', 'consumer')
}

/** Reads the largest total time that one member waits without its partitions during rebalances. */
function readStoppedTime({ stoodStill: stoppedMs, longestStop }: GroupRun): GroupReading {
  return {
    value: stoppedMs,
    atLeast: longestStop?.endEvent === NO_EVENT,
    event: longestStop?.startEvent ?? NO_EVENT,
    severity: gradeStop(stoppedMs),
    wording: stoppedMs > 0 ? 'others stop' : 'others never stop',
  }
}

function gradeStop(stoppedMs: number): Severity {
  if (stoppedMs >= NOTABLE_STOP_MS) return 'problem'
  return stoppedMs > 0 ? 'ordinary' : 'none'
}

function readFinalLag({ lag, world }: GroupRun): GroupReading {
  const amount = { value: lag, event: NO_EVENT, noun: 'record' }
  if (lag > usualLagOf(world)) return { ...amount, severity: 'problem', wording: 'ends with lag' }
  return { ...amount, severity: 'ordinary', wording: 'keeps up', isHealthy: true }
}

/**
 * Returns when the run has settled, or else what still goes on and how long a run to try. A group has settled when it
 * reads all partitions, has no backlog, and no timer of an earlier change is running.
 */
export function progressOf(run: GroupRun, faultsEndAt: number): Progress {
  const settledAt = findLastChangeAt(run, faultsEndAt) + chooseQuietMs(run)
  const ongoing = describeOngoing(run)
  if (ongoing === undefined && settledAt <= run.trace.until && !isOverloaded(run.world)) return { settledAt }

  // No run longer than this is tried.
  const tryUntil = Math.max(faultsEndAt + chooseTryMs(run), estimateCaughtUpAt(run) ?? 0)
  const outlook = describeOutlook(run)
  return outlook ? { ongoing, outlook, tryUntil } : { ongoing, tryUntil }
}

function findLastChangeAt({ trace, rebalances, removals, repeats, gaps }: GroupRun, faultsEndAt: number): number {
  const lastEvents = [rebalances.at(-1), removals.at(-1), repeats.at(-1)].filter((event) => event !== undefined)
  const eventTimes = lastEvents.map((event) => timeOf(trace, event))
  const gapEnds = gaps.map(({ to }) => to)
  return Math.max(0, faultsEndAt, ...eventTimes, ...gapEnds)
}

/** Returns how long a run must go on after its last change, to show that nothing else follows. */
function chooseQuietMs({ world, removals, gaps }: GroupRun): number {
  const { sessionTimeout, heartbeatInterval } = world.config
  // A consumer without partitions leaves no gap, so only its session timeout shows that it is gone.
  const hasIdleConsumer = world.consumers.length > world.partitions
  // A consumer that starts or closes tells the coordinator. Any other fault that has had no effect yet can still expire
  // a session.
  const hasUnannouncedFault = world.faults.some(({ kind }) => kind !== 'start' && kind !== 'close')
  const hasUnnoticedFault = hasUnannouncedFault && removals.length === 0 && gaps.length === 0
  const needsWholeSession = world.faults.length === 0 || hasIdleConsumer || hasUnnoticedFault
  return 2 * heartbeatInterval + (needsWholeSession ? sessionTimeout : 0)
}

/** Returns a clause that says what still goes on at the end of the run, or undefined if nothing does. */
function describeOngoing(run: GroupRun): string | undefined {
  if (lagGrowthOf(run) > 0) return 'the lag keeps growing'
  if (run.gaps.some(({ endEvent }) => endEvent === NO_EVENT)) return 'a partition is not read'
  if (run.lag > usualLagOf(run.world)) return `the group still has a lag of ${formatCount(run.lag, 'record')}`
  return undefined
}

/** An overloaded group is followed for this many poll intervals, so that its batches can outgrow that timeout. */
const FOLLOWED_POLL_INTERVALS = 6
const LONGEST_FOLLOWED_INTERVAL_MS = 3_600_000
const SHORTEST_TRY_MS = 600_000

/** Returns for how long after the faults a run is worth continuing. */
function chooseTryMs({ world: { config } }: GroupRun): number {
  const pollIntervalMs = Math.min(config.maxPollInterval, LONGEST_FOLLOWED_INTERVAL_MS)
  return Math.max(SHORTEST_TRY_MS, 2 * config.sessionTimeout, FOLLOWED_POLL_INTERVALS * pollIntervalMs)
}

const CATCH_UP_MARGIN = 1.2

/**
 * Returns when the lag will be gone at its present rate. Undefined if it does not shrink for good, or no run lasts that
 * long.
 */
function estimateCaughtUpAt(run: GroupRun): number | undefined {
  const { trace, world, lag, lagGained, gainedIn } = run
  // The lag has changed by `lagGained` records in the last `gainedIn` ms.
  const isCatchingUp = lagGained < 0 && !isOverloaded(world) && !keepsRebalancing(run)
  if (!isCatchingUp) return undefined
  const recordsWorkedOff = -lagGained
  const caughtUpAt = trace.until + (CATCH_UP_MARGIN * lag * gainedIn) / recordsWorkedOff
  return caughtUpAt <= limits.untilMs ? caughtUpAt : undefined
}

/**
 * Returns a warning if a poll timeout can still come after the run. The batches of an overloaded group grow with its
 * lag. If it is only 5% too slow, they need hours to become full.
 */
function describeOutlook({ world, pollTimeouts }: GroupRun): string | undefined {
  if (!isOverloaded(world) || pollTimeouts.length > 0) return undefined
  // `limitKey` is the setting that limits the time between polls in this release.
  const { fullBatch: fullBatchMs, limitKey } = checkBatches(world)
  if (fullBatchMs <= world.config.maxPollInterval) return undefined
  return `The lag keeps growing, so batches become full after the run has ended. A full batch takes longer than ${limitKey}. Start with a backlog to test that, or lower max.poll.records.`
}
