// Cuts the lane of a timer at an instant, so that a picture that stops there reveals nothing that comes later.
//
// For example, a request is sent at 5 s, and times out at 35 s. In a picture that stops at 20 s, its period is still
// running, and the retry is not drawn yet. All times are in ms.

import type { TimerMarks } from '../../../base/core/lanes/lane.ts'
import { listedWithin } from '../../../base/core/routineTimes.ts'
import { periodKnownAt, type TimerPeriod } from '../../../base/core/timers.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import { hasExpired, listDrawnPeriods, type ShownPeriods } from './shownPeriods.ts'

/** At the instant of a reset, one period ends and the next one begins. */
const MAX_PERIODS_AT_INSTANT = 2

/**
 * Returns what a lane draws at `now`. `whole` is what it draws for the whole run, and `all` are the timer's periods. In
 * both `whole` and the result, the `periods` have either all expired or none has. So a period that follows expired ones
 * is `next`. `hidden` has the expiries for which there is no room, and `failure` is a connection that fails at once.
 */
export function periodsSoFar(whole: ShownPeriods, all: readonly TimerPeriod[], now: number): ShownPeriods {
  if (now === Infinity || whole.periods.length === 0) return whole

  const knownPeriods = listPeriodsKnownAt(listDrawnPeriods(whole), now)
  if (knownPeriods.length === 0) {
    const runningPeriod = findRunningPeriod(whole.periods[0], all, now)
    return { periods: runningPeriod ? [runningPeriod] : [] }
  }

  const expiredPeriods = knownPeriods.filter(hasExpired)
  if (expiredPeriods.length === 0) {
    const hasFailedByNow = whole.failure !== undefined && whole.failure.endedAt <= now
    return { periods: knownPeriods, failure: hasFailedByNow ? whole.failure : undefined }
  }
  return {
    periods: expiredPeriods,
    hidden: whole.hidden?.filter(({ endedAt }) => endedAt <= now),
    next: knownPeriods.find((period) => !hasExpired(period)),
  }
}

/** Returns the periods that have begun by `now`. One that goes on is `running`, and ends there. */
export function listPeriodsKnownAt(periods: readonly TimerPeriod[], now: number): TimerPeriod[] {
  return periods.map((period) => periodKnownAt(period, now)).filter((period) => period !== undefined)
}

/**
 * Returns the period that runs at `now`, between the same nodes as the lane's first period. It fills the lane until that
 * one begins. Only a timer that is reset again and again has one, such as a session.
 */
function findRunningPeriod(first: TimerPeriod, all: readonly TimerPeriod[], now: number): TimerPeriod | undefined {
  const isEverReset = all.some(({ end }) => end === 'reset')
  if (!isEverReset) return undefined
  const candidates = all
    .filter(({ node, peer }) => node === first.node && peer === first.peer)
    .flatMap((period) => [...unfoldRoutineAt(period, now), period])
  return listPeriodsKnownAt(candidates, now).find(({ end }) => end === 'running')
}

/**
 * Returns the uneventful periods at `now`. A session that each heartbeat resets would have thousands of periods. So a
 * run does not list them, but keeps their times in the `routine` of the period after them. This restores the ones at
 * `now`.
 */
function unfoldRoutineAt(period: TimerPeriod, now: number): TimerPeriod[] {
  const { routine, armedAt } = period
  if (!routine || now < routine.from || now >= armedAt) return []
  const foldedPeriods = listedWithin(routine.times, { from: now, to: now }, MAX_PERIODS_AT_INSTANT)
  return foldedPeriods.map((times) => ({
    ...period,
    ...times,
    end: 'reset',
    armedEvent: NO_EVENT,
    knownDeadlines: undefined,
  }))
}

/** A time in which a timer is reset about `every` ms. The lane draws a tick for each reset. A single reset has 0. */
type ResetStretch = TimerMarks['resets'][number]

/** Returns the stretches of resets up to `now`. */
export function resetsSoFar(stretches: readonly ResetStretch[], now: number): ResetStretch[] {
  return stretches.filter(({ from }) => from <= now).map((stretch) => cutStretch(stretch, now))
}

/** Returns a stretch that ends with its last reset so far, so that its ticks stay in their places. */
function cutStretch({ from, to, every }: ResetStretch, now: number): ResetStretch {
  if (to <= now || every === 0) return { from, to: Math.min(to, now), every }
  const tickCount = Math.max(Math.round((to - from) / every), 1)
  const tickDistanceMs = (to - from) / tickCount
  const sinceLastTickMs = (now - from) % tickDistanceMs
  return { from, to: now - sinceLastTickMs, every: tickDistanceMs }
}
