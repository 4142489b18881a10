// The events of a node's timers, as dots in its lane. The periods themselves have their own lanes below it.

import { type Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type LabelSource } from '../../../base/core/lanes/label.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'

const expiryStyles: { readonly [timer: string]: readonly [Tone, LabelSource] | undefined } = {
  election: ['failed', 'election timeout'],
  'election-backoff': ['plain', 'backoff ends'],
  'check-quorum': ['failed', detailed('check-quorum timeout', 'too few voters have fetched')],
}

export class TimerDots {
  hasFetchTimerExpired = false
  /** The least time that was left on the fetch timer when it was reset, in ms. */
  smallestMargin = Number.MAX_VALUE
  private tightest: TimerPeriod | undefined
  private readonly fetchDots: TrackColumns

  /** `dots` gets the expiries of all timers but the fetch timer. */
  constructor(
    labels: Labels,
    private readonly dots: TrackColumns,
  ) {
    this.fetchDots = new TrackColumns('dot', labels)
  }

  add(period: TimerPeriod): void {
    const { timer, end, endedAt, endRow } = period
    const style = expiryStyles[timer]
    if (timer === 'fetch' || timer === 'successor-backoff') this.addFetchPeriod(period)
    else if (style && end === 'expired') this.dots.push(endedAt, endedAt, ...style, endRow)
  }

  /** The expiries of the fetch timer, or else its closest reset. */
  finish(isMain: boolean): TrackColumns {
    const { tightest, fetchDots, smallestMargin } = this
    if (tightest && !this.hasFetchTimerExpired) {
      const { endedAt, endRow } = tightest
      fetchDots.push(endedAt, endedAt, 'setting', `margin ${formatNumber(smallestMargin)} ms`, endRow)
    }
    if (!isMain) fetchDots.markAsDetail()
    return fetchDots
  }

  private addFetchPeriod(period: TimerPeriod): void {
    const { deadline, endedAt, end, endRow } = period
    const left = Math.max(0, deadline - endedAt)
    if (end === 'reset' && left < this.smallestMargin) [this.tightest, this.smallestMargin] = [period, left]
    if (end !== 'expired' || endRow < 0) return
    this.fetchDots.push(endedAt, endedAt, 'failed', 'fetch timeout', endRow)
    this.hasFetchTimerExpired = true
  }
}
