// The captions of a timer that does not expire, from long to short: "Limit of 60 s not reached: metadata arrived after 20 s".

import { formatPreciseDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { type PeriodStop, type Timer, type TimerPeriod, termWithArticle } from '../../../base/core/timers.ts'
import type { CaptionContext, CaptionSlots } from './captionSlots.ts'
import { hasExpired, hasFailedConnection, type ShownTimer, usesVisibleTime } from './shownPeriods.ts'

/** Returns the captions for a lane whose last period does not expire. */
export function unreachedCaptionsOf(slots: CaptionSlots, shown: ShownTimer, context: CaptionContext): string[] {
  const { limit, formula, nodes } = slots
  // If none of several nodes reaches the limit, their names add nothing.
  const where = nodes.length > 1 ? '' : slots.where
  const last = shown.periods[shown.periods.length - 1]
  const { deadline, endedAt } = last
  if (deadline < endedAt)
    return [
      `Limit of ${limit}${where} has passed, but is not checked in time`,
      `Limit of ${limit} not checked`,
      `${limit} limit`,
    ]

  const shortest = [`Limit of ${limit} not reached`, `${limit} limit`]
  // The drawn period is over before the connection fails, so the failure is not what ends it.
  const { failure } = shown
  if (failure?.stoppedBy && !hasFailedConnection(last)) {
    const later = `Later, ${FAILURES[failure.stoppedBy]}`
    return [`Limit of ${limit}${formula}${where} not reached. ${later}`, `${shortest[0]}. ${later}`, ...shortest]
  }

  const reason = reasonOf(slots, shown, context)
  if (!reason) return [`Limit of ${limit}${formula}${where} not reached`, ...shortest]

  // For a timer that restarts all the time, the time that is left says how close it comes to expiring.
  const hasMargin = shown.periods.length === 1 && last.end === 'reset' && usesVisibleTime(last)
  if (hasMargin) {
    const left = formatResultDuration(deadline - endedAt, slots.isExact)
    return [
      `Limit of ${limit}${formula}${where} not reached: ${reason}, with ${left} left`,
      `Limit of ${limit} not reached: ${left} left`,
      `${limit} limit, ${left} left`,
      `${limit} limit`,
    ]
  }
  return [
    `Limit of ${limit}${formula}${where} not reached: ${reason}`,
    `Limit of ${limit} not reached: ${reason}`,
    ...shortest,
  ]
}

const FAILURES: { readonly [stop in PeriodStop]?: string } = {
  refusal: 'the connection was refused',
  'connection reset': 'the connection was reset',
  unreachable: 'the host was unreachable',
}

/** Returns why the limit is not reached, or undefined if that is not worth saying. */
function reasonOf(slots: CaptionSlots, shown: ShownTimer, context: CaptionContext): string | undefined {
  const { periods, failure } = shown
  if (failure?.stoppedBy) return FAILURES[failure.stoppedBy]

  const last = periods[periods.length - 1]
  const overtaken = [periods[0], last].find(({ stoppedBy }) => stoppedBy === 'other timeout')
  if (overtaken) {
    const rival = rivalOf(overtaken, shown, context)
    return rival ? `${termWithArticle(rival)} came first` : 'another timeout came first'
  }
  return periods.length === 1 ? endOf(last, slots) : undefined
}

function endOf(period: TimerPeriod, { isExact }: CaptionSlots): string | undefined {
  const { end, stoppedBy, waitsFor } = period
  const used = formatUsedTime(period, isExact)
  if (end === 'reset') return `the timer restarted after ${used}`
  if (stoppedBy === 'response' && period.getsErrorResponse) return `an error response arrived after ${used}`
  if (stoppedBy === 'response' && waitsFor === 'metadata') return `metadata arrived after ${used}`
  if (stoppedBy === 'response') return `the response arrived after ${used}`
  if (stoppedBy === 'connection') return `the client connected after ${used}`
  if (stoppedBy === 'TCP connection') return `the timer stopped when TCP connected, after ${used}`
  if (stoppedBy) return `${FAILURES[stoppedBy]} after ${used}`
  if (!usesVisibleTime(period)) return undefined
  return end === 'running' ? 'the timer is still running' : `the timer stopped after ${used}`
}

/** Returns the time that a period has run. It has more digits if it would otherwise be rounded to the limit. */
function formatUsedTime({ armedAt, endedAt, deadline }: TimerPeriod, isExact: boolean): string {
  const rounded = formatResultDuration(endedAt - armedAt, isExact)
  const isLikeLimit = rounded === formatResultDuration(deadline - armedAt, isExact)
  return isLikeLimit ? formatPreciseDuration(endedAt - armedAt) : rounded
}

/** Returns the timeout whose expiry ends a period, if the same node runs it. A period with a peer needs the same peer. */
function rivalOf(
  { endedAt, node, peer }: TimerPeriod,
  { variantPeriods = [] }: ShownTimer,
  { run, variant }: CaptionContext,
): Timer | undefined {
  const expiries = variantPeriods
    .filter((other) => other.endedAt === endedAt && hasExpired(other) && other.node === node)
    .filter((other) => peer === undefined || other.peer === peer)
  const declared = run.model.timers?.(run.scenario, variant) ?? []
  return declared.find(({ id, isInterval }) => !isInterval && expiries.some(({ timer }) => timer === id))
}
