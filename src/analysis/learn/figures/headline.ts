// Writes the headline of a figure, which is a page of Learn that shows all timers of one part of Kafka. The lab's own
// headline only says how long a wait is. A figure is about timers, so it adds the one that ends the wait or takes most of it:
//
//   Reading stops for 47 s on 2 partitions. Most of that is the session timeout

import { type Timer, type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import { headlineOf } from '../../answer/lead.ts'
import type { Headline } from '../../results/result.ts'
import type { Run } from '../../results/run.ts'
import { measuredPartsOf } from '../../results/waits/measuredParts.ts'
import { type EndedPart, isTimed, sumPartsByEnd, timerOfPart } from '../../results/waits/waitEnds.ts'
import type { FigureSituation } from './figure.ts'

/** The run of a figure has only this variant. */
const ONLY_VARIANT = 0
/** A timer that takes this share of a wait counts as all of it. */
const WHOLE_SHARE = 0.999

/** Returns the headline. `periods` has each time that a timer has run in the variant. */
export function headlineOfFigure(run: Run, periods: readonly TimerPeriod[], { measure }: FigureSituation): Headline {
  const headline = headlineOf(run, [ONLY_VARIANT])
  const hasDetail = run.readings[ONLY_VARIANT][measure]?.detail !== undefined
  if (!endsWithWait(headline, hasDetail)) return { sentence: headline.sentence }
  return { sentence: [...headline.sentence, describeTimer(run, periods, measure)] }
}

/** Returns whether a headline ends with the length of the wait, or with a detail after that, such as `on 2 partitions`. */
function endsWithWait({ sentence }: Headline, hasDetail: boolean): boolean {
  // A sentence is a list of strings and highlights. The length of the wait is its only highlight.
  const waitIndex = sentence.findIndex((piece) => typeof piece !== 'string')
  const piecesAfterWait = sentence.length - 1 - waitIndex
  return piecesAfterWait <= (hasDetail ? 1 : 0)
}

/** Returns the words that follow the length of a wait. They are empty unless a timeout ends it with an error, or takes half of it. */
function describeTimer(run: Run, periods: readonly TimerPeriod[], measureId: string): string {
  const reading = run.readings[ONLY_VARIANT][measureId]
  // `atLeast` says that the run ends before the wait does, so no timer has ended it.
  if (!reading || reading.atLeast) return ''
  // A wait is divided into parts, each with what ends it.
  const parts = measuredPartsOf(run, ONLY_VARIANT, measureId)
  if (parts.length === 0) return ''

  const timers = run.model.timers?.(run.scenario, ONLY_VARIANT) ?? []
  if (reading.fails) return describeFailingTimeout(timers, periods, parts[parts.length - 1].to)
  return describeLongestTimeout(timers, parts, reading.value)
}

/** Returns `, when the delivery timeout expires`. If several expire at once, the one that raises the error is named. */
function describeFailingTimeout(timers: readonly Timer[], periods: readonly TimerPeriod[], failedAt: number): string {
  const expiredPeriods = periods.filter(({ end, endedAt }) => end === 'expired' && endedAt === failedAt)
  const period = expiredPeriods.find(({ error }) => error) ?? expiredPeriods.at(0)
  const timeout = timers.find(({ id, isInterval }) => id === period?.timer && !isInterval)
  return timeout ? `, when ${nameTimer(timeout)} expires` : ''
}

/** Returns the words about the timeout whose parts add up to at least half of the wait. */
function describeLongestTimeout(timers: readonly Timer[], parts: readonly EndedPart[], waitMs: number): string {
  // A share adds up the parts that end in the same way, such as three request timeouts. `isTimed` says that a timer
  // ends them.
  const [largestShare] = sumPartsByEnd(parts)
  if (!isTimed(largestShare) || largestShare.total < waitMs / 2) return ''
  const timer = timerOfPart(timers, largestShare)
  // An interval, such as a backoff, is no timeout.
  if (!timer || timer.isInterval) return ''
  if (largestShare.total < WHOLE_SHARE * waitMs) return `. Most of that is ${nameTimer(timer)}`
  return `, until ${nameTimer(timer)} expires`
}

/** Returns `the request timeout`, but a key such as `max.block.ms` without an article. */
function nameTimer(timer: Timer): string {
  const term = termOf(timer)
  return term === timer.input ? term : `the ${term}`
}
