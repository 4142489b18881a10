// Decides which timer periods are strong, that is, drawn in full color. The others are pale: they do not affect the
// result.
//
// For example, a frozen leader holds up the producer until its request timeout expires, so that period is strong. In
// the other variant, the leader crashes and the request timer hardly runs. It is strong too, because it shows the
// difference. So is the period nearest to expiry, which the next edit can turn into an expiry.

import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { Involvement } from './involvement.ts'
import { findResultBars, type ResultBars } from './resultBars.ts'
import type { ResultMarks } from './resultMarks.ts'
import { findNearestToExpiry, hasExpired, listDrawnPeriods, type ShownTimer, usesVisibleTime } from './shownPeriods.ts'

/** What is known about the result when a period of one timer is judged. */
type Evidence = {
  /** Its `deciding` periods end the parts of its wait. The `involved` ones end with any event that leads to it. */
  readonly result: ResultMarks & Involvement
  /** The time that the result takes. */
  readonly bars: ResultBars
  /** Whether any timer causes a problem in this variant. */
  readonly hasProblemCause: boolean
  readonly nearestToExpiry: TimerPeriod | undefined
  /** The nodes on which this timer causes the result, in any drawn variant. */
  readonly causingNodes: ReadonlySet<string>
}

/** Returns the strong periods in the lanes of one variant. `otherResults` are those of the other drawn variants. */
export function strongPeriodsOf(
  shownTimers: readonly ShownTimer[],
  result: ResultMarks & Involvement,
  otherResults: readonly Involvement[],
): TimerPeriod[] {
  const bars = findResultBars(result)
  const causesHere = listCauses(result)
  const causesInAnyVariant = [...causesHere, ...otherResults.flatMap(listCauses)]
  // In a harmless result, an expiry can be what prevents the problem, as when a client closes its idle connection.
  const hasProblemCause = causesHere.length > 0 && !result.isHarmless
  const nearestToExpiry = findNearestToExpiry(shownTimers)?.period

  return shownTimers.flatMap((shownTimer) => {
    const periods = listDrawnPeriods(shownTimer)
    // A lane that shows a failed connection is always strong.
    if (shownTimer.failure) return periods
    // A cause in another variant counts too, because the same timer then explains why the variants differ.
    const causesOfTimer = causesInAnyVariant.filter((cause) => cause.timer === shownTimer.timer.id)
    const causingNodes = new Set(causesOfTimer.map((cause) => cause.node))
    const evidence = { result, bars, hasProblemCause, nearestToExpiry, causingNodes }
    return periods.filter((period) => isStrong(period, evidence))
  })
}

/** Returns the periods whose expiries lead to a result, or would end it. */
function listCauses({ deciding, involved }: Involvement): TimerPeriod[] {
  const involvedExpiries = [...involved].filter(hasExpired)
  return [...deciding, ...involvedExpiries]
}

function isStrong(period: TimerPeriod, evidence: Evidence): boolean {
  if (evidence.result.deciding.has(period)) return true
  return hasExpired(period) ? isStrongExpiry(period, evidence) : isStrongWithoutExpiry(period, evidence)
}

/** Returns whether an expiry that ends no part of the wait is strong all the same. */
function isStrongExpiry(period: TimerPeriod, { result, bars, hasProblemCause, causingNodes }: Evidence): boolean {
  // A count or a margin has a bar without an end. Only the first events of a count are traced to their causes, so if
  // this timer causes one, all its expiries are strong. They are also strong if no timer causes a problem.
  const isWait = bars.endAt !== Infinity
  if (!isWait) return causingNodes.size > 0 || !hasProblemCause

  // An outcome is what the expiry does, such as failing a record.
  if (period.outcome) return true
  const endsDuringWait = bars.endsInBar(period)
  // An attempt that still loses packets after the wait has held up nothing.
  const losesPacketsAfterWait = !endsDuringWait && Boolean(period.losses?.length)
  // If the wait is no problem, there is no cause to set apart from the other expiries.
  if (result.isHarmless && !losesPacketsAfterWait) return true

  // Otherwise the expiry must be on a node where this timer is a cause, and end during the wait or lead to it.
  if (!causingNodes.has(period.node)) return false
  return endsDuringWait || result.involved.has(period)
}

function isStrongWithoutExpiry(period: TimerPeriod, evidence: Evidence): boolean {
  const { result, bars, hasProblemCause, nearestToExpiry, causingNodes } = evidence
  const takesVisibleTime = usesVisibleTime(period)
  if (result.involved.has(period) && takesVisibleTime) return true
  // The timer causes the result elsewhere, so this period shows the difference.
  if (causingNodes.size > 0) return true

  // Only the period that comes closest to its limit is left. Next to a real cause, it must also visibly run during the
  // result.
  if (period !== nearestToExpiry) return false
  if (!hasProblemCause) return true
  return takesVisibleTime && bars.meetsBar(period)
}
