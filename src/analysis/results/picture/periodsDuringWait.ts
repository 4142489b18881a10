// Chooses the periods of a timer that show what happens during a measured wait.
//
// The timer's "usual lane", in the main picture, has only the periods that decide the result. The nested picture draws
// more. For example, a record waits from 5 s to 125 s for a broker that is offline. The request timeout then has the
// period of the record and that of the next metadata request, and the kernel has each attempt to connect.

import type { Range } from '../../../base/core/range.ts'
import { periodKnownAt, type Timer, type TimerPeriod } from '../../../base/core/timers.ts'
import { addNonOverlapping, hasExpired, listDrawnPeriods, type ShownTimer, usesVisibleTime } from './shownPeriods.ts'

/** The measured wait in ms. `isLimited` says that an overall timeout ends it, such as the delivery timeout. */
export type DrawnWait = Range & { readonly isLimited: boolean }

/** Returns the periods to draw. `usual` has those of the usual lane, and in `all` every period of the timer. */
export function choosePeriodsDuringWait(usual: ShownTimer, wait: DrawnWait): TimerPeriod[] {
  if (isAlwaysRunning(usual)) return chooseAlwaysRunningPeriods(usual, wait)
  return chooseAttemptPeriods(usual, wait).map((period) => cutAtLimit(period, wait))
}

/** Returns whether a timer runs all the time or on several nodes, like that of a heartbeat or a session. */
function isAlwaysRunning({ timer, all }: ShownTimer): boolean {
  // `sends` is the message that an interval sends each time, such as a heartbeat.
  if (timer.isPerNode || timer.sends) return true
  return all.some(({ end }) => end === 'reset')
}

/**
 * Returns the periods of the usual lane. Such a timer has too many others to draw, and the lane already shows each of
 * those as a tick. If the usual periods neither expire nor touch the wait, the first period that does touch it replaces
 * them.
 */
function chooseAlwaysRunningPeriods(usual: ShownTimer, wait: DrawnWait): TimerPeriod[] {
  const touchesWait = ({ armedAt, endedAt }: TimerPeriod): boolean => armedAt <= wait.to && endedAt >= wait.from
  const usualPeriods = listDrawnPeriods(usual)
  if (usualPeriods.some(touchesWait) || usualPeriods.some(hasExpired)) return usualPeriods
  const firstTouching = usual.all.find(touchesWait)
  return firstTouching ? [firstTouching] : usualPeriods
}

/**
 * Returns the periods of a timer that starts anew for each attempt: the usual ones during the wait, and others on the
 * same node that fit between them. Periods that take almost no time are left out, unless there is nothing else.
 */
function chooseAttemptPeriods(usual: ShownTimer, wait: DrawnWait): TimerPeriod[] {
  const allInWait = usual.all.filter((period) => belongsToWait(period, usual.timer, wait))
  const usualInWait = listDrawnPeriods(usual).filter((period) => belongsToWait(period, usual.timer, wait))
  const hasExpiryInWait = allInWait.some(hasExpired)

  function isWorthDrawing(period: TimerPeriod): boolean {
    const takesVisibleTime = usesVisibleTime(period)
    const losesPackets = Boolean(period.losses?.length)
    if (takesVisibleTime || losesPackets) return true
    // After an expiry, the attempt that succeeds is drawn, however quick it is.
    const endsWait = period.stoppedBy === 'response' && period.endedAt === wait.to
    return hasExpiryInWait && endsWait
  }

  const mainPeriods = usualInWait.filter(isWorthDrawing)
  // Periods are compared by their starts, because the usual lane can have a shortened copy of one.
  const mainStarts = new Set(mainPeriods.map(({ armedAt }) => armedAt))
  const firstInWait = usualInWait.at(0) ?? allInWait.at(0)
  const otherPeriods = allInWait
    .filter((period) => period.node === firstInWait?.node && !mainStarts.has(period.armedAt))
    .filter(isWorthDrawing)

  const periodsWorthDrawing = addNonOverlapping(mainPeriods, otherPeriods)
  if (periodsWorthDrawing.length > 0) return periodsWorthDrawing
  if (usualInWait.length > 0) return usualInWait
  return allInWait.slice(0, 1)
}

/**
 * Returns whether a period overlaps the wait. If a setting such as `retries` limits how often the timer runs (`count`),
 * only the periods with a `purpose`, such as `the record`, are such retries.
 */
function belongsToWait(period: TimerPeriod, timer: Timer, wait: DrawnWait): boolean {
  if (timer.count && period.purpose === undefined) return false
  return period.armedAt < wait.to && period.endedAt > wait.from
}

/** Returns the period cut off at the end of the wait, if an overall timeout ends the wait first. */
function cutAtLimit(period: TimerPeriod, wait: DrawnWait): TimerPeriod {
  const outlastsLimit = wait.isLimited && period.endedAt > wait.to
  if (!outlastsLimit) return period
  // The result is a copy that is still running at the end of the wait.
  return periodKnownAt(period, wait.to) ?? period
}
