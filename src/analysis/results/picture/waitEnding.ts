// The timer that ends a drawn wait, or that would have ended it without a repair. It is the one that a user would change.

import { joinRanges } from '../../../base/core/range.ts'
import { type Timer, type TimerPeriod, timerOfRule, timerWithKey } from '../../../base/core/timers.ts'
import { endingOf } from '../compare.ts'
import { isBad } from '../measures.ts'
import type { Run } from '../run.ts'
import { endingPartOf } from '../waits/endingPart.ts'
import { measuredWaitOf } from '../waits/measuredParts.ts'
import { type EndedPart, isTimed, timerOfPart } from '../waits/waitEnds.ts'
import { involvementOf, periodEnding } from './involvement.ts'
import { resultMarksOf } from './resultMarks.ts'

export type WaitEnding = {
  readonly parts: readonly EndedPart[]
  /** One of `parts`. A timer or the end of a fault ends it. */
  readonly part: EndedPart
  /** After a repair, it is the waiting side's timer that was closest to expiring, if any was running. */
  readonly timer: Timer | undefined
  /** Undefined also for a routine interval, such as a heartbeat, whose periods are not listed one by one. */
  readonly period: TimerPeriod | undefined
}

/** Undefined unless the measure is a single wait that a timer or a repair ends without an error. `periods` are those of the variant. */
export function waitEndingOf(
  run: Run,
  variant: number,
  periods: readonly TimerPeriod[],
  measure: string,
): WaitEnding | undefined {
  const reading = run.readings[variant][measure]
  const { form, parts } = resultMarksOf(run, variant, measure)
  if (form !== 'wait' || !isBad(reading) || endingOf(reading) > 0 || joinRanges(parts).length !== 1) return undefined
  const timers = run.model.timers?.(run.scenario, variant) ?? []
  const part = endingPartOf(parts, timers)
  if (!part) return undefined
  if (isTimed(part)) {
    const period = periodEnding(
      part,
      periods.filter(({ timer }) => timer === part.timerId),
    )
    return { parts, part, timer: timerOfPart(timers, part), period }
  }
  const timerOf = (period: TimerPeriod | undefined): Timer | undefined =>
    timers.find(({ id, isInterval, owner }) => id === period?.timer && !isInterval && owner === 'setting')
  // A repair ends the wait. Prefer a running timer that is involved in the result, then one that the lab names for this
  // part. Among equals, take the earliest deadline.
  const own = measuredWaitOf(run, variant, measure)?.parts.find(({ from, to }) => from < part.to && part.to <= to)
  const named = own && (timerWithKey(timers, own.timer?.key) ?? timerOfRule(timers, own.rule))
  const { involved } = involvementOf(run, variant, periods, measure)
  const [period] = periods
    .filter((each) => each.armedAt < part.to && part.to <= each.endedAt && each.endedAt < each.deadline)
    .filter((each) => timerOf(each) && (each.timer === named?.id || involved.has(each)))
    .sort((a, b) => Number(involved.has(b)) - Number(involved.has(a)) || a.deadline - b.deadline)
  return { parts, part, timer: timerOf(period), period }
}
