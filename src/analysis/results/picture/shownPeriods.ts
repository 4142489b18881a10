// Chooses the periods that a timer's lane draws.
//
// A timer can have thousands of periods, on several nodes at once, and its lane has 1 row. It draws each period that
// ends a part of the wait, and the other expiries during the result for which there is room. For example, the fetch
// timers of n2 and n3 both expire after the leader crashes. That of n3 starts the election, so the lane draws it.
// Without such an expiry, the lane draws the period that the result has waited for, or else the one that came closest
// to its limit: during the result if that is a problem, and otherwise in the whole run.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import { joinRanges } from '../../../base/core/range.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Run } from '../run.ts'
import { type Involvement, involvementOf } from './involvement.ts'
import { type ResultMarks, resultMarksOf } from './resultMarks.ts'

export type ShownPeriods = {
  /** In order of time. Either all have expired, or none has. Only those that end parts of a wait can overlap. */
  readonly periods: readonly TimerPeriod[]
  /** The other expiries during the result, which overlap these. */
  readonly hidden?: readonly TimerPeriod[] | undefined
  /** The period after the expired ones, if it takes a while too. It is `running` if the wait or the run ends first. */
  readonly next?: TimerPeriod | undefined
  /** A period of any timer whose connection fails at once, so that this timer has nothing to wait for. */
  readonly failure?: TimerPeriod | undefined
}

/** A timer with all of its periods in a run, and those that its lane draws. */
export type ShownTimer = ShownPeriods & {
  readonly timer: Timer
  readonly all: readonly TimerPeriod[]
  /** The periods of all timers of the variant. With them, a caption can name the timeout that comes first. */
  readonly variantPeriods?: readonly TimerPeriod[] | undefined
  /** The exception that the result's lane shows, which a caption need not repeat. */
  readonly resultError?: string | undefined
}

/** A time below this share of a limit can hardly be seen, and is not worth a figure. */
export const NEGLIGIBLE_SHARE = 0.02

export const hasExpired = ({ end }: TimerPeriod): boolean => end === 'expired'

export const hasFailed = ({ stoppedBy }: TimerPeriod): boolean =>
  stoppedBy === 'refusal' || stoppedBy === 'connection reset' || stoppedBy === 'unreachable'

const usedShareOf = (period: TimerPeriod): number =>
  hasExpired(period) ? Infinity : (period.endedAt - period.armedAt) / (period.deadline - period.armedAt) || 0

export const isUsed = (period: TimerPeriod): boolean => usedShareOf(period) >= NEGLIGIBLE_SHARE

/** The timers of a question, in the order of their lanes. `periods` are those of the variant. */
export function shownTimersOf(
  run: Run,
  variant: number,
  periods: readonly TimerPeriod[],
  { measure, timers }: PictureQuestion,
): ShownTimer[] {
  const declared = run.model.timers?.(run.scenario, variant) ?? []
  const marks = resultMarksOf(run, variant, measure)
  const result = { ...marks, ...involvementOf(run, variant, periods, measure), decidedAt: decidedAtOf(marks, periods) }
  const failures = periods.filter(hasFailed)
  return timers
    .flatMap((id) => declared.find((timer) => timer.id === id) ?? [])
    .map((timer) => {
      const all = periods.filter((period) => period.timer === timer.id && period.armedAt <= run.traces[variant].until)
      return { timer, all, variantPeriods: periods, ...shownPeriodsOf(timer, all, result, failures) }
    })
}

/**
 * For a count in a run in which timeouts fail records or calls: the time in ms of the last such error or counted event.
 * A client that reconnects after that can time out again, but this changes nothing.
 */
function decidedAtOf({ form, marks }: ResultMarks, periods: readonly TimerPeriod[]): number {
  const failing = form === 'count' ? periods.filter(({ error }) => error) : []
  if (failing.length === 0) return Infinity
  return failing.reduce((last, { endedAt }) => Math.max(last, endedAt), marks.at(-1)?.to ?? 0)
}

type Miss = { readonly timer: Timer; readonly period: TimerPeriod }

/** The drawn period that comes closest to its timeout without expiring. `periods` are those of the variant. */
export const nearestToExpiryOf = (
  run: Run,
  variant: number,
  periods: readonly TimerPeriod[],
  question: PictureQuestion,
): Miss | undefined => nearestToExpiryIn(shownTimersOf(run, variant, periods, question))

export const nearestToExpiryIn = (shown: readonly ShownTimer[]): Miss | undefined =>
  shown
    .flatMap(({ timer, periods, next }) => periods.concat(next ?? []).map((period) => ({ timer, period })))
    .filter(({ timer, period }) => !timer.isInterval && !hasExpired(period) && period.deadline < Infinity)
    .sort((a, b) => usedShareOf(b.period) - usedShareOf(a.period))
    .at(0)

type PeriodTest = (period: TimerPeriod) => boolean
type Bars = { readonly end: number; readonly endsInBar: PeriodTest; readonly meetsBar: PeriodTest }

/** How periods lie to the bars of a wait. For any other result, the whole run counts as its bar. */
export function barsOf({ form, marks }: ResultMarks): Bars {
  const bars = form === 'wait' && marks.length > 0 ? joinRanges(marks) : [{ from: 0, to: Infinity }]
  const ends = Float64Array.from(bars, ({ to }) => to)
  return {
    end: ends[ends.length - 1],
    endsInBar: ({ endedAt }) => bars[lowerBound(ends, endedAt)]?.from <= endedAt,
    meetsBar: ({ armedAt, endedAt }) => bars[lowerBound(ends, armedAt + 1)]?.from <= endedAt,
  }
}

type Result = ResultMarks & Involvement & { readonly decidedAt?: number }

/** `all` are the periods of this timer. `failures` are those of all timers whose connections fail. */
export function shownPeriodsOf(
  timer: Timer,
  all: readonly TimerPeriod[],
  result: Result,
  failures: readonly TimerPeriod[],
): ShownPeriods {
  if (all.length === 0) return { periods: [] }
  const { form, marks, deciding, involved, decidedAt = Infinity } = result
  const { endsInBar } = barsOf(result)
  const ends = new Set(marks.map(({ to }) => to))
  const expired = all.filter((period) => hasExpired(period) && period.endedAt <= decidedAt)
  const ending = expired.filter((period) => deciding.has(period)).sort((a, b) => a.endedAt - b.endedAt)
  const open = all.findLast((period) => deciding.has(period) && !hasExpired(period))
  const named = expired.filter(
    (period) =>
      ends.has(form === 'margin' ? period.deadline : period.endedAt) ||
      (!timer.isInterval && involved.has(period) && endsInBar(period)),
  )
  // A consumer that is cut off has timeouts too, but the wait is for the one that takes over.
  const nodes = new Set([...ending, ...named].concat(open ?? []).map(({ node }) => node))
  const isOnNode = ({ node }: TimerPeriod): boolean => form !== 'wait' || nodes.size === 0 || nodes.has(node)
  const others = timer.isInterval ? [] : expired.filter((period) => endsInBar(period) && isOnNode(period))
  const periods = [named, others].reduce(withThoseBetween, ending.concat(open ?? [])).filter(hasExpired)
  const last = periods.at(-1)
  if (!last) return open ? { periods: [open] } : closestOf(all, result, timer.isInterval ? [] : failures)
  const drawn = new Set(periods)
  const next = open ?? (timer.isInterval ? undefined : periodAfter(last, all, result))
  // Beside a wait, the lane counts what it draws, as Why does.
  return { periods, next, hidden: form === 'wait' ? [] : others.filter((period) => !drawn.has(period)) }
}

/** The attempt that follows the last expiry of a wait, such as one with a doubled timeout. */
function periodAfter(last: TimerPeriod, all: readonly TimerPeriod[], result: Result): TimerPeriod | undefined {
  const { end, meetsBar } = barsOf(result)
  const later = all.filter((period) => period.node === last.node && period.armedAt >= last.endedAt && meetsBar(period))
  if (result.isLimited) {
    const cut = later.find(({ endedAt }) => endedAt >= end)
    return cut && { ...cut, endedAt: end, end: 'running', endRow: -1, stoppedBy: undefined }
  }
  if (!result.deciding.has(last)) return undefined
  return later.find((period) => period.end === 'stopped' && period.stoppedBy && period.endedAt <= end && isUsed(period))
}

/** For a timer that does not expire during the result. */
function closestOf(all: readonly TimerPeriod[], result: Result, failures: readonly TimerPeriod[]): ShownPeriods {
  const { form, marks, involved, isHarmless } = result
  const { endsInBar, meetsBar } = barsOf(result)
  const during = all.filter(meetsBar)
  const ended = form === 'wait' && marks.length > 0 && !isHarmless ? during.filter(endsInBar).filter(isUsed) : []
  const choices = [
    form === 'margin' ? all.filter(({ deadline }) => deadline === marks.at(0)?.to) : [],
    ended.filter((period) => involved.has(period)),
    during.filter(hasExpired),
    all.filter(hasExpired),
    ended,
    isHarmless ? all : during,
  ]
  const closest = (choices.find((some) => some.length > 0) ?? all).reduce((best, period) =>
    usedShareOf(period) > usedShareOf(best) ? period : best,
  )
  if (hasExpired(closest)) return { periods: [closest] }
  // Attempts that lose their packets are behind the result too, although another timer ends them.
  const lossy = during.filter((period) => period !== closest && !hasExpired(period) && period.losses?.length)
  if (isUsed(closest) || lossy.length > 0) return { periods: withThoseBetween([closest], lossy) }
  const failure = during.find(hasFailed) ?? failures.find((each) => each.node === closest.node && meetsBar(each))
  const before =
    failure &&
    all.findLast(
      ({ node, peer, endedAt }) => node === failure.node && peer === failure.peer && endedAt <= failure.endedAt,
    )
  // After many refusals, a setup timeout has grown far beyond the value of its slider.
  return before && !isUsed(before) && before.nominal === closest.nominal
    ? { periods: [before], failure }
    : { periods: [closest] }
}

/** Adds each other period that overlaps neither a kept one nor an earlier one. All lists are in order of time. */
export function withThoseBetween(kept: readonly TimerPeriod[], others: readonly TimerPeriod[]): TimerPeriod[] {
  const ends = Float64Array.from(kept, ({ endedAt }) => endedAt)
  const free = others.filter(
    ({ armedAt, endedAt }) => endedAt <= (kept.at(upperBound(ends, armedAt))?.armedAt ?? Infinity),
  )
  return [...new Set([...kept, ...oneAfterAnother(free)])].sort((a, b) => a.endedAt - b.endedAt)
}

function oneAfterAnother(periods: readonly TimerPeriod[]): TimerPeriod[] {
  const kept: TimerPeriod[] = []
  for (const period of periods) if (period.armedAt >= (kept.at(-1)?.endedAt ?? -Infinity)) kept.push(period)
  return kept
}
