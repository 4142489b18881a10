// Chooses the periods that a timer's lane draws.
//
// A timer can have thousands of periods, on several nodes at once, and its lane has 1 row. It draws the expiries behind
// the result. Of those that overlap, it prefers one that the result names, and then the first. For example, the fetch
// timers of n2 and n3 both expire after the leader crashes. That of n3 starts the election, so the lane draws it.
// Without such an expiry, the lane draws the period that came closest to its limit: during the result if that is a
// problem, and otherwise in the whole run.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import { joinRanges } from '../../../base/core/range.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { ResultMarks } from './resultMarks.ts'

export type ShownPeriods = {
  /** In order of time, without overlaps. Either all have expired, or none has. */
  readonly periods: readonly TimerPeriod[]
  /** Other expiries behind the result overlap these. */
  readonly hasMore: boolean
  /** The period after the expired ones, as it is when another timer ends the wait. */
  readonly interrupted?: TimerPeriod | undefined
}

const hasExpired = ({ end }: TimerPeriod): boolean => end === 'expired'

const usedShareOf = (period: TimerPeriod): number =>
  hasExpired(period) ? Infinity : (period.endedAt - period.armedAt) / (period.deadline - period.armedAt) || 0

/** `all` are the periods of this timer. */
export function shownPeriodsOf(
  timer: Timer,
  all: readonly TimerPeriod[],
  { form, marks, isHarmless, isLimited }: ResultMarks,
): ShownPeriods {
  if (all.length === 0) return { periods: [], hasMore: false }
  const rows = new Set(marks.map(({ row }) => row).filter((row) => row >= 0))
  const ends = new Set(marks.map(({ to }) => to))
  const isNamed = ({ endRow, endedAt, deadline }: TimerPeriod): boolean =>
    rows.has(endRow) || ends.has(form === 'margin' ? deadline : endedAt)
  const bars = form === 'wait' && marks.length > 0 ? joinRanges(marks) : [{ from: 0, to: Infinity }]
  const barEnds = Float64Array.from(bars, ({ to }) => to)
  const endsInBar = ({ endedAt }: TimerPeriod): boolean => bars[lowerBound(barEnds, endedAt)]?.from <= endedAt
  const meetsBar = ({ armedAt, endedAt }: TimerPeriod): boolean =>
    bars[lowerBound(barEnds, armedAt + 1)]?.from <= endedAt

  const expired = all.filter(hasExpired)
  const named = expired.filter(isNamed)
  // A consumer that is cut off has timeouts too, but the wait is for the one that takes over.
  const nodes = new Set(named.map(({ node }) => node))
  const isInvolved = ({ node }: TimerPeriod): boolean => form !== 'wait' || nodes.size === 0 || nodes.has(node)
  const others = timer.isInterval
    ? []
    : expired.filter((period) => !isNamed(period) && endsInBar(period) && isInvolved(period))
  const periods = withoutOverlaps(named, others)
  const during = all.filter(meetsBar)
  const last = periods.at(-1)
  if (last) {
    const hasMore = periods.length < named.length + others.length
    const end = barEnds[barEnds.length - 1]
    const isInterrupted = ({ node, armedAt, endedAt }: TimerPeriod): boolean =>
      node === last.node && armedAt >= last.endedAt && endedAt >= end
    const interrupted = isLimited && !timer.isInterval ? during.find(isInterrupted) : undefined
    return {
      periods,
      hasMore,
      interrupted: interrupted && { ...interrupted, endedAt: end, end: 'running', endRow: -1 },
    }
  }
  const choices = [
    form === 'margin' ? all.filter(isNamed) : [],
    during.filter(hasExpired),
    expired,
    isHarmless ? all : during,
  ]
  const closest = (choices.find((some) => some.length > 0) ?? all).reduce((best, period) =>
    usedShareOf(period) > usedShareOf(best) ? period : best,
  )
  // Attempts that lose their packets are behind the result too, although another timer ends them.
  const lossy = hasExpired(closest) ? [] : during.filter((period) => period !== closest && period.losses?.length)
  return { periods: withoutOverlaps([closest], lossy), hasMore: false }
}

/** All that overlap neither a preferred period nor an earlier one. Both lists, and the result, are in order of time. */
function withoutOverlaps(preferred: readonly TimerPeriod[], others: readonly TimerPeriod[]): TimerPeriod[] {
  const kept = oneAfterAnother(preferred)
  const ends = Float64Array.from(kept, ({ endedAt }) => endedAt)
  const free = others.filter(
    ({ armedAt, endedAt }) => endedAt <= (kept.at(upperBound(ends, armedAt))?.armedAt ?? Infinity),
  )
  return [...kept, ...oneAfterAnother(free)].sort((a, b) => a.armedAt - b.armedAt)
}

function oneAfterAnother(periods: readonly TimerPeriod[]): TimerPeriod[] {
  const kept: TimerPeriod[] = []
  for (const period of periods) if (period.armedAt >= (kept.at(-1)?.endedAt ?? -Infinity)) kept.push(period)
  return kept
}
