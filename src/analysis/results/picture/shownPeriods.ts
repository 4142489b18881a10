// Chooses the periods that a timer's lane draws.
//
// A timer can have thousands of periods, on several nodes at once, and its lane has one row. It draws each period that
// ends a part of the measured wait, and the other expiries during the result for which there is room. For example, the
// fetch timers of n2 and n3 both expire after the leader crashes. That of n3 starts the election, so the lane draws it.
// Without such an expiry, the lane draws the period that the result has waited for, or else the one that came closest
// to its limit: during the result if that is a problem, and otherwise in the whole run.
//
// In this file, a "bar" is the time of a wait, and for a count or a margin the whole run.

import { upperBound } from '../../../base/core/binarySearch.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Run } from '../run.ts'
import { type Involvement, involvementOf } from './involvement.ts'
import { findResultBars } from './resultBars.ts'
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

/**
 * A result with the periods behind it. The `deciding` ones end the parts of its wait, and the `involved` ones are also
 * its other causes. An expiry after `decidedAt` ms changes nothing.
 */
type Result = ResultMarks & Involvement & { readonly decidedAt?: number }

/** Returns the timers that a picture is about, in the order of their lanes, each with the periods to draw. */
export function chooseShownTimers(
  run: Run,
  variant: number,
  variantPeriods: readonly TimerPeriod[],
  question: PictureQuestion,
): ShownTimer[] {
  const marks = resultMarksOf(run, variant, question.measure)
  const involvement = involvementOf(run, variant, variantPeriods, question.measure)
  const result = { ...marks, ...involvement, decidedAt: findDecisionTime(marks, variantPeriods) }
  const failedConnections = variantPeriods.filter(hasFailedConnection)
  const allTimers = run.model.timers?.(run.scenario, variant) ?? []
  const runEndAt = run.traces[variant].until

  const shownTimers: ShownTimer[] = []
  for (const timerId of question.timers) {
    const timer = allTimers.find(({ id }) => id === timerId)
    if (!timer) continue
    const all = variantPeriods.filter((period) => period.timer === timerId && period.armedAt <= runEndAt)
    shownTimers.push({ timer, all, variantPeriods, ...chooseShownPeriods(timer, all, result, failedConnections) })
  }
  return shownTimers
}

/**
 * Returns the time in ms of a count's last event, or of the last timeout that fails a record or a call. A client that
 * reconnects after that can time out again, but this changes nothing. It is Infinity without a count or such a timeout.
 */
function findDecisionTime({ form, marks }: ResultMarks, variantPeriods: readonly TimerPeriod[]): number {
  if (form !== 'count') return Infinity
  const periodsWithError = variantPeriods.filter(({ error }) => error)
  if (periodsWithError.length === 0) return Infinity
  let decidedAt = marks.at(-1)?.to ?? 0
  for (const { endedAt } of periodsWithError) decidedAt = Math.max(decidedAt, endedAt)
  return decidedAt
}

/** Returns the periods to draw. `all` are those of this timer, and `failedConnections` are periods of any timer. */
export function chooseShownPeriods(
  timer: Timer,
  all: readonly TimerPeriod[],
  result: Result,
  failedConnections: readonly TimerPeriod[],
): ShownPeriods {
  if (all.length === 0) return { periods: [] }
  // This period would end a wait that is still open when the run ends.
  const awaitedPeriod = all.findLast((period) => result.deciding.has(period) && !hasExpired(period))
  const { drawn, hidden } = chooseExpiries(timer, all, result, awaitedPeriod)

  const lastExpiry = drawn.at(-1)
  if (!lastExpiry) {
    if (awaitedPeriod) return { periods: [awaitedPeriod] }
    // A failed connection can explain why a timeout hardly runs, but says nothing about an interval.
    return chooseWithoutExpiry(all, result, timer.isInterval ? [] : failedConnections)
  }
  if (awaitedPeriod || timer.isInterval) return { periods: drawn, next: awaitedPeriod, hidden }
  return { periods: drawn, next: findNextAttempt(lastExpiry, all, result), hidden }
}

/**
 * Returns the expiries during a result: those that are `drawn`, and those that are `hidden` for lack of room. They get
 * their places in three rounds: the ones that end a part of the wait, the ones that are related to the result, and the
 * others.
 */
function chooseExpiries(
  timer: Timer,
  all: readonly TimerPeriod[],
  result: Result,
  awaitedPeriod: TimerPeriod | undefined,
): { readonly drawn: TimerPeriod[]; readonly hidden: TimerPeriod[] } {
  const { form, marks, deciding, involved, decidedAt = Infinity } = result
  const { endsInBar } = findResultBars(result)
  const expiries = all.filter((period) => hasExpired(period) && period.endedAt <= decidedAt)

  const decidingPeriods = expiries.filter((period) => deciding.has(period)).sort(byEndTime)
  // The awaited period has not expired. It is added only to keep its place free, and is removed again from `drawn`.
  if (awaitedPeriod) decidingPeriods.push(awaitedPeriod)

  // An expiry is related if it comes at the end of a mark, or if it is a timeout that leads to the result and ends in
  // its bar. The mark of a margin ends at the deadline of its timer.
  const markEnds = new Set(marks.map((mark) => mark.to))
  const relatedExpiries = expiries.filter((period) => {
    const endsWithMark = markEnds.has(form === 'margin' ? period.deadline : period.endedAt)
    return endsWithMark || (!timer.isInterval && involved.has(period) && endsInBar(period))
  })

  // For a wait, the other expiries must be on a node that has a deciding or related one, if any node has. For example,
  // a consumer that is cut off has timeouts too, but the wait is for the one that takes over.
  const relatedNodes = new Set([...decidingPeriods, ...relatedExpiries].map(({ node }) => node))
  const acceptsAnyNode = form !== 'wait' || relatedNodes.size === 0
  const fitsResult = (period: TimerPeriod): boolean =>
    endsInBar(period) && (acceptsAnyNode || relatedNodes.has(period.node))
  const otherExpiries = timer.isInterval ? [] : expiries.filter(fitsResult)

  const importantPeriods = addNonOverlapping(decidingPeriods, relatedExpiries)
  const drawn = addNonOverlapping(importantPeriods, otherExpiries).filter(hasExpired)
  // Beside a wait, the lane counts only what it draws, as the Why panel does.
  if (form === 'wait') return { drawn, hidden: [] }
  const drawnSet = new Set(drawn)
  return { drawn, hidden: otherExpiries.filter((period) => !drawnSet.has(period)) }
}

/** Returns the attempt that follows the last expiry of a wait, such as one with a doubled timeout. */
function findNextAttempt(expiry: TimerPeriod, all: readonly TimerPeriod[], result: Result): TimerPeriod | undefined {
  const { endAt: waitEndAt, meetsBar } = findResultBars(result)
  const laterAttempts = all
    .filter(({ node, armedAt }) => node === expiry.node && armedAt >= expiry.endedAt)
    .filter(meetsBar)
  if (result.isLimited) {
    // A limit on the whole wait, such as the delivery timeout, cuts the last attempt short.
    const lastAttempt = laterAttempts.find(({ endedAt }) => endedAt >= waitEndAt)
    if (!lastAttempt) return undefined
    return { ...lastAttempt, endedAt: waitEndAt, end: 'running', endEvent: NO_EVENT, stoppedBy: undefined }
  }
  // Otherwise the next attempt is drawn only after a deciding expiry, and only if it visibly takes time within the
  // wait.
  if (!result.deciding.has(expiry)) return undefined
  return laterAttempts.find((period) => {
    const stopsForKnownReason = period.end === 'stopped' && period.stoppedBy !== undefined
    return stopsForKnownReason && period.endedAt <= waitEndAt && usesVisibleTime(period)
  })
}

/** Returns what to draw for a timer that does not expire during the result: the period that comes closest to its limit. */
function chooseWithoutExpiry(
  all: readonly TimerPeriod[],
  result: Result,
  failedConnections: readonly TimerPeriod[],
): ShownPeriods {
  const { meetsBar } = findResultBars(result)
  const duringResult = all.filter(meetsBar)
  const closest = findClosestToLimit(listCandidates(all, duringResult, result))
  if (hasExpired(closest)) return { periods: [closest] }

  // Attempts that lose their packets are behind the result too, although another timer ends them.
  const lossyAttempts = duringResult.filter(
    (period) => period !== closest && !hasExpired(period) && period.losses?.length,
  )
  if (usesVisibleTime(closest) || lossyAttempts.length > 0)
    return { periods: addNonOverlapping([closest], lossyAttempts) }

  // The timer hardly runs. If a connection fails at once, the lane shows that as the reason. It then draws this timer's
  // last period on that connection up to the failure, provided that this one hardly runs either.
  const failure =
    duringResult.find(hasFailedConnection) ??
    failedConnections.find((period) => period.node === closest.node && meetsBar(period))
  if (!failure) return { periods: [closest] }
  const periodAtFailure = all.findLast(
    ({ node, peer, endedAt }) => node === failure.node && peer === failure.peer && endedAt <= failure.endedAt,
  )
  if (!periodAtFailure || usesVisibleTime(periodAtFailure)) return { periods: [closest] }
  // `nominal` is a period's limit before jitter. After many refusals, a setup timeout has grown far beyond the value of
  // its slider. Such a period would confuse, so the lane then keeps the closest one.
  const hasSameLimit = periodAtFailure.nominal === closest.nominal
  return hasSameLimit ? { periods: [periodAtFailure], failure } : { periods: [closest] }
}

/**
 * Returns the periods that have the most to do with the result, which is the first of the lists below that has any.
 * `duringResult` has the periods that overlap its bar. With `isHarmless`, the result is no problem.
 */
function listCandidates(
  all: readonly TimerPeriod[],
  duringResult: readonly TimerPeriod[],
  result: Result,
): readonly TimerPeriod[] {
  const { form, marks, involved, isHarmless } = result
  const { endsInBar } = findResultBars(result)
  const isHarmfulWait = form === 'wait' && marks.length > 0 && !isHarmless
  const endingInWait = isHarmfulWait ? duringResult.filter(endsInBar).filter(usesVisibleTime) : []
  // The session of a frozen consumer starts before the wait, and is restarted just after it.
  const spansWait = ({ end, armedAt, endedAt }: TimerPeriod): boolean =>
    end === 'reset' && armedAt <= marks[0].from && marks[0].to <= endedAt
  const spanningWait = isHarmfulWait ? duringResult.filter(spansWait) : []
  const behindMargin = form === 'margin' ? all.filter(({ deadline }) => deadline === marks.at(0)?.to) : []
  const listsByPreference = [
    behindMargin,
    endingInWait.filter((period) => involved.has(period)),
    duringResult.filter(hasExpired),
    all.filter(hasExpired),
    [...endingInWait, ...spanningWait],
    isHarmless ? all : duringResult,
  ]
  return listsByPreference.find((periods) => periods.length > 0) ?? all
}

function findClosestToLimit(periods: readonly TimerPeriod[]): TimerPeriod {
  let closest = periods[0]
  for (const period of periods) if (measureUsedShare(period) > measureUsedShare(closest)) closest = period
  return closest
}

/** Adds each other period that overlaps neither a kept one nor an earlier one. All lists are in order of time. */
export function addNonOverlapping(kept: readonly TimerPeriod[], others: readonly TimerPeriod[]): TimerPeriod[] {
  const keptEnds = Float64Array.from(kept, ({ endedAt }) => endedAt)
  const periods = new Set(kept)
  let lastAddedEndAt = -Infinity
  for (const period of others) {
    const nextKept = kept.at(upperBound(keptEnds, period.armedAt))
    const overlapsKept = nextKept !== undefined && period.endedAt > nextKept.armedAt
    if (overlapsKept || period.armedAt < lastAddedEndAt) continue
    periods.add(period)
    lastAddedEndAt = period.endedAt
  }
  return [...periods].sort(byEndTime)
}

const byEndTime = (a: TimerPeriod, b: TimerPeriod): number => a.endedAt - b.endedAt

/** Returns all periods that a lane draws, including the one after its expiries. */
export const listDrawnPeriods = ({ periods, next }: ShownPeriods): TimerPeriod[] => periods.concat(next ?? [])

type NearExpiry = { readonly timer: Timer; readonly period: TimerPeriod }

/** Returns the period in a picture that comes closest to its timeout without expiring. */
export function nearestToExpiryOf(
  run: Run,
  variant: number,
  variantPeriods: readonly TimerPeriod[],
  question: PictureQuestion,
): NearExpiry | undefined {
  return findNearestToExpiry(chooseShownTimers(run, variant, variantPeriods, question))
}

/** Returns the period in these lanes that comes closest to its timeout without expiring. */
export function findNearestToExpiry(shownTimers: readonly ShownTimer[]): NearExpiry | undefined {
  let nearest: NearExpiry | undefined
  for (const shownTimer of shownTimers) {
    const { timer } = shownTimer
    if (timer.isInterval) continue
    for (const period of listDrawnPeriods(shownTimer)) {
      if (hasExpired(period) || period.deadline === Infinity) continue
      if (!nearest || measureUsedShare(period) > measureUsedShare(nearest.period)) nearest = { timer, period }
    }
  }
  return nearest
}

export const hasExpired = ({ end }: TimerPeriod): boolean => end === 'expired'

/** Returns whether a period stops because its connection fails. */
export const hasFailedConnection = ({ stoppedBy }: TimerPeriod): boolean =>
  stoppedBy === 'refusal' || stoppedBy === 'connection reset' || stoppedBy === 'unreachable'

/** A time below this share of a limit can hardly be seen, and is not worth a figure. */
const NEGLIGIBLE_SHARE = 0.02

/** Returns whether a period uses a visible share of its limit. */
export const usesVisibleTime = (period: TimerPeriod): boolean => measureUsedShare(period) >= NEGLIGIBLE_SHARE

/** Returns the share of its limit that a period uses, such as 0.5 for 15 s of 30 s. It is Infinity after an expiry. */
function measureUsedShare(period: TimerPeriod): number {
  if (hasExpired(period)) return Infinity
  const share = (period.endedAt - period.armedAt) / (period.deadline - period.armedAt)
  return Number.isNaN(share) ? 0 : share
}
