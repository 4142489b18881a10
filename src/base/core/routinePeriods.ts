// Keeps a list of timer periods short. A producer that sends 10,000 requests has 10,000 periods of its request timeout, and
// nearly all are stopped after 2 ms. Such a period is routine, and each stretch of them is folded into one entry. The
// timeouts that expire, lose packets or last unusually long stay, and so does the longest period of each series.
//
// A series has the periods of one timer between two nodes. All times are in ms.
//
// A stretch is two or more routine periods of a series that follow each other without a pause.

import { groupBy } from './groupBy.ts'
import { RoutineRecorder } from './routineTimes.ts'
import type { TimerPeriod } from './timers.ts'

/** A series of at most this length is not folded. */
const MAX_UNFOLDED = 50
/** The expiries of an interval are routine only in a longer series than this. */
const MAX_UNFOLDED_EXPIRIES = 1000
/** A period that uses at most this share of its limit is always routine. */
const SMALL_SHARE = 0.01
/** A stopped period that uses more than this share of its limit is never routine. */
const LARGE_SHARE = 0.1
/** Between those shares, a period is routine if it lasts at most this many times as long as a usual one. */
const USUAL_LENGTH_FACTOR = 1.5
/** A pause of this many usual distances between periods ends a stretch. */
const PAUSE_FACTOR = 3

/** Returns whether a lab counts a period as routine, or undefined to leave that to the rules here. */
type RoutineOverride = (period: TimerPeriod) => boolean | undefined

/**
 * Returns the periods with their routine stretches folded. Both lists are in the order in which the periods are armed.
 * `intervalIds` are the timers whose expiry is no failure.
 */
export function foldRoutine(
  periods: readonly TimerPeriod[],
  intervalIds: readonly string[] = [],
  override?: RoutineOverride,
): TimerPeriod[] {
  const folded = splitIntoSeries(periods).flatMap((series) => {
    if (series.length <= MAX_UNFOLDED) return series
    const foldsExpiries = series.length > MAX_UNFOLDED_EXPIRIES && intervalIds.includes(series[0].timer)
    return foldSeries(series, createRoutineTest(series, foldsExpiries, override))
  })
  // Periods that start in the same ms are in the order of the events that arm them.
  return folded.sort((a, b) => a.armedAt - b.armedAt || a.armedEvent - b.armedEvent)
}

/** Returns how long a period has run. */
export const periodLengthMs = ({ armedAt, endedAt }: TimerPeriod): number => endedAt - armedAt

function splitIntoSeries(periods: readonly TimerPeriod[]): TimerPeriod[][] {
  const allSeries: TimerPeriod[][] = []
  for (const sameTimer of groupBy(periods, ({ timer }) => timer).values()) {
    for (const sameNode of groupBy(sameTimer, ({ node }) => node).values()) {
      allSeries.push(...groupBy(sameNode, ({ peer }) => peer).values())
    }
  }
  return allSeries
}

/** Returns a function that says whether a period of this series is routine. */
function createRoutineTest(
  series: readonly TimerPeriod[],
  foldsExpiries: boolean,
  override: RoutineOverride | undefined,
): (period: TimerPeriod) => boolean {
  const usualMs = findUsualValue(series.map(periodLengthMs))
  const longestPeriod = series.reduce((longest, period) =>
    periodLengthMs(period) > periodLengthMs(longest) ? period : longest,
  )
  return (period) => {
    // These always stay, even if the lab calls them routine.
    if (period === longestPeriod || period.end === 'running' || hasOwnDetails(period)) return false
    const isRoutineForLab = override?.(period)
    if (isRoutineForLab !== undefined) return isRoutineForLab
    // An interval, such as that of heartbeats, is meant to expire. In a very long series, all its other periods are
    // routine.
    if (foldsExpiries) return true
    return period.end !== 'expired' && isShort(period, usualMs)
  }
}

/** Returns whether folding would lose something: lost packets, an earlier folded stretch, or changes of the deadline. */
function hasOwnDetails({ losses, routine, knownDeadlines }: TimerPeriod): boolean {
  return Boolean(losses?.length || routine || knownDeadlines)
}

/** Returns whether a period is short, compared with its limit and with the usual length in its series. */
function isShort(period: TimerPeriod, usualMs: number): boolean {
  const usedMs = periodLengthMs(period)
  const limitMs = period.deadline - period.armedAt
  if (usedMs <= SMALL_SHARE * limitMs) return true
  // A timer that is reset again and again can use much of its limit each time, so `LARGE_SHARE` does not suit it. Its
  // bound is halfway between its usual length and its limit. With a reset each 3 s and a limit of 45 s, that is 24 s.
  const maxMs = period.end === 'reset' ? (usualMs + limitMs) / 2 : LARGE_SHARE * limitMs
  return usedMs <= maxMs && usedMs <= USUAL_LENGTH_FACTOR * usualMs
}

/** Replaces each stretch of routine periods by one entry. */
function foldSeries(series: readonly TimerPeriod[], isRoutine: (period: TimerPeriod) => boolean): TimerPeriod[] {
  const distancesToNext = series.slice(1).map((next, index) => next.armedAt - series[index].armedAt)
  const maxDistanceMs = PAUSE_FACTOR * findUsualValue(distancesToNext.filter((distanceMs) => distanceMs > 0))
  const isFollowedByRoutine = (index: number): boolean =>
    index + 1 < series.length && distancesToNext[index] <= maxDistanceMs && isRoutine(series[index + 1])

  const folded: TimerPeriod[] = []
  let first = 0
  while (first < series.length) {
    let last = first
    if (isRoutine(series[first])) {
      while (isFollowedByRoutine(last)) last++
    }
    folded.push(last > first ? foldStretch(series.slice(first, last), series[last]) : series[last])
    first = last + 1
  }
  return folded
}

/**
 * Returns the last period of a stretch, with a summary of the earlier ones in `routine`: when the first one started,
 * the mean distance between their starts, and their times as `RoutineRecorder` keeps them.
 */
function foldStretch(earlier: readonly TimerPeriod[], last: TimerPeriod): TimerPeriod {
  const recorder = new RoutineRecorder()
  for (const period of earlier) recorder.add(period)
  const from = earlier[0].armedAt
  const every = (last.armedAt - from) / earlier.length
  return { ...last, routine: { from, every, times: recorder.times() } }
}

/** Returns the upper quartile, or 0 without values. Unlike the median, it is stable if short and long values alternate. */
function findUsualValue(values: readonly number[]): number {
  const sorted = new Float64Array(values).sort()
  return sorted[Math.floor(0.75 * values.length)] ?? 0
}
