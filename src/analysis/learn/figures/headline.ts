// The headline of a figure: the lab's own, and the timer that ends its wait or takes most of it.

import { type Timer, type TimerPeriod, termOf } from '../../../base/core/timers.ts'
import { headlineOf } from '../../results/headline/headline.ts'
import type { Headline } from '../../results/result.ts'
import type { Run } from '../../results/run.ts'
import { measuredPartsOf } from '../../results/waits/measuredParts.ts'
import { endedSharesOf, isTimed, timerOfPart } from '../../results/waits/waitEnds.ts'
import type { Situation } from './figure.ts'

/** A part with this share of a wait counts as all of it. */
const WHOLE = 0.999

/** `the request timeout`, but `max.block.ms` without an article. */
const nameOf = (timer: Timer): string => (termOf(timer) === timer.input ? termOf(timer) : `the ${termOf(timer)}`)

/** What follows the length of a wait. Empty if no timer ends it with an error, or takes half of it. */
function timerClauseOf(run: Run, periods: readonly TimerPeriod[], measure: string): string {
  const reading = run.readings[0][measure]
  const parts = measuredPartsOf(run, 0, measure)
  if (!reading || reading.atLeast || parts.length === 0) return ''
  const timers = run.model.timers?.(run.scenario, 0) ?? []
  if (reading.fails) {
    const endedAt = parts[parts.length - 1].to
    const expired = periods.filter((period) => period.end === 'expired' && period.endedAt === endedAt)
    const { timer: id } = expired.find(({ error }) => error) ?? expired.at(0) ?? {}
    const timer = timers.find((each) => each.id === id && !each.isInterval)
    return timer ? `, when ${nameOf(timer)} expires` : ''
  }
  const [largest] = endedSharesOf(parts)
  const timer = isTimed(largest) ? timerOfPart(timers, largest) : undefined
  if (!timer || timer.isInterval || 2 * largest.total < reading.value) return ''
  return largest.total < WHOLE * reading.value
    ? `. Most of that is ${nameOf(timer)}`
    : `, until ${nameOf(timer)} expires`
}

/** `periods` are those of the run's only variant. */
export function headlineOfFigure(run: Run, periods: readonly TimerPeriod[], { measure }: Situation): Headline {
  const { sentence, linkedWords } = headlineOf(run, [0])
  // A clause about the wait can only follow its length, which is the only highlight, or a detail of it: `on 2 partitions`.
  const wordsAfterWait = sentence.length - 1 - sentence.findIndex((part) => typeof part !== 'string')
  const hasDetail = run.readings[0][measure]?.detail !== undefined
  const endsWithWait = !linkedWords && wordsAfterWait <= (hasDetail ? 1 : 0)
  return { sentence: endsWithWait ? [...sentence, timerClauseOf(run, periods, measure)] : sentence }
}
