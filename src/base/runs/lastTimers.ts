// A run that has not settled can still change, because a long timer may end what is going on. For example, writes have
// been blocked for 130 s, and the producer refreshes its metadata after 5 min. Only a run that outlasts such timers shows
// whether a wait never ends, or a count keeps growing. The page and the trials of a test get its length from here.

import { limits } from '../scenario/limits.ts'
import type { Measured } from './laterOutcome.ts'
import { GROWTH_FACTOR, LARGE_ATTEMPT_EVENTS, roundUpLength } from './outcome.ts'
import type { Plan } from './plan.ts'

/** Returns whether a variant's run has lasted until no timer is left that could change it. */
export const outlastsTimers = (run: Measured, variant: number): boolean => findTimersEnd(run, variant) <= run.until

/**
 * Returns the length in ms to which a variant's run should be followed. Undefined if the run is that long already, or if
 * no run within the limits outlasts the timers. `shownMs` is the length of the run that the user sees.
 */
export function chooseFollowedLength(plan: Plan, run: Measured, variant: number, shownMs: number): number | undefined {
  const timersEndAt = findTimersEnd(run, variant)
  const affordableMs = Math.min(limits.untilMs, estimateLength(run, variant, plan.maxEvents ?? limits.events))
  if (timersEndAt > affordableMs) return undefined
  // Chance can end a wait too, such as one of repeated elections. So a small run is followed beyond its timers.
  const cheapMs = Math.min(GROWTH_FACTOR * shownMs, estimateLength(run, variant, LARGE_ATTEMPT_EVENTS))
  const wantedMs = Math.max(timersEndAt, cheapMs)
  return wantedMs > run.until ? roundUpLength(wantedMs) : undefined
}

function findTimersEnd(run: Measured, variant: number): number {
  const progress = run.progress[variant]
  return 'tryUntil' in progress ? progress.tryUntil + (progress.longestTimer ?? 0) : 0
}

/** Returns about how many ms a variant can run with this number of events, at the rate of an earlier run. */
function estimateLength(run: Measured, variant: number, events: number): number {
  return (run.until * events) / run.events[variant]
}
