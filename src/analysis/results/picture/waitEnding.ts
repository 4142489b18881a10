// Finds the timer that ends a measured wait, because that is the one that a user would change.
//
// For example, a producer waits for a frozen broker until its request timeout expires after 30 s. If the broker is
// repaired after 20 s, the repair ends the wait. The answer is then still the request timeout, which would have ended
// it.

import { joinRanges } from '../../../base/core/range.ts'
import { type Timer, type TimerPeriod, timerOfRule, timerWithKey } from '../../../base/core/timers.ts'
import { isBad } from '../measures.ts'
import type { Run } from '../run.ts'
import { endingPartOf } from '../waits/endingPart.ts'
import { measuredWaitOf } from '../waits/measuredParts.ts'
import type { Wait } from '../waits/wait.ts'
import { type EndedPart, isTimed, timerOfPart } from '../waits/waitEnds.ts'
import { findPeriodThatEnds, involvementOf } from './involvement.ts'
import { resultMarksOf } from './resultMarks.ts'

export type WaitEnding = {
  readonly parts: readonly EndedPart[]
  /** The part whose end lets the waiting side continue. A timer or a repair, which is the end of a fault, ends it. */
  readonly part: EndedPart
  /** After a repair, it is the waiting side's timer that was closest to expiring, if any was running. */
  readonly timer: Timer | undefined
  /** The period of that timer. Undefined also for a routine interval, such as a heartbeat, whose periods are not listed. */
  readonly period: TimerPeriod | undefined
}

/**
 * Returns what ends the wait of a measure. `periods` are those of all timers of the variant. Returns undefined unless the
 * measure is a single wait that is a problem, and that a timer or a repair ends without an error.
 */
export function waitEndingOf(
  run: Run,
  variant: number,
  periods: readonly TimerPeriod[],
  measureId: string,
): WaitEnding | undefined {
  const reading = run.readings[variant][measureId]
  const { form, parts } = resultMarksOf(run, variant, measureId)
  const isSingleWait = form === 'wait' && joinRanges(parts).length === 1
  // `atLeast` says that the run ends before the wait does.
  const endsWithSuccess = !reading?.fails && !reading?.atLeast
  if (!isSingleWait || !isBad(reading) || !endsWithSuccess) return undefined

  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const part = endingPartOf(parts, timers)
  if (!part) return undefined
  // A timer ends the wait.
  if (isTimed(part)) {
    const periodsOfTimer = periods.filter((period) => period.timer === part.timerId)
    return { parts, part, timer: timerOfPart(timers, part), period: findPeriodThatEnds(part, periodsOfTimer) }
  }

  // A repair ends the wait, so we look for the timeout of Kafka that was running then, and would have expired first.
  // One that leads to the result (`involved`) is preferred. Otherwise it must be the one that the lab names for this
  // part of the wait.
  const repairAt = part.to
  const timeouts = timers.filter(({ isInterval, owner }) => !isInterval && owner === 'setting')
  const runningPeriods = periods
    .filter((period) => isInterruptedAt(period, repairAt))
    .filter((period) => timeouts.some(({ id }) => id === period.timer))
    .sort((a, b) => a.deadline - b.deadline)
  const { involved } = involvementOf(run, variant, periods, measureId)
  const namedTimer = findTimerNamedByLab(measuredWaitOf(run, variant, measureId), timers, repairAt)
  const period =
    runningPeriods.find((running) => involved.has(running)) ??
    runningPeriods.find((running) => running.timer === namedTimer?.id)
  return { parts, part, timer: timeouts.find(({ id }) => id === period?.timer), period }
}

/** Returns whether a period runs at a time, and then ends before its deadline. */
function isInterruptedAt({ armedAt, endedAt, deadline }: TimerPeriod, timeMs: number): boolean {
  return armedAt < timeMs && timeMs <= endedAt && endedAt < deadline
}

/** Returns the timer that limits a wait at a time, according to the lab's own division of that wait. */
function findTimerNamedByLab(wait: Wait | undefined, timers: readonly Timer[], timeMs: number): Timer | undefined {
  const labPart = wait?.parts.find(({ from, to }) => from < timeMs && timeMs <= to)
  if (!labPart) return undefined
  return timerWithKey(timers, labPart.timer?.key) ?? timerOfRule(timers, labPart.rule)
}
