// Draws the periods of a node's timers in its lane: the fetch timer as a sawtooth, and those of other states as brackets.

import { type Labels, NumberedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { TimerSource, Track } from '../../../base/core/lanes/lane.ts'
import { TimeLeftColumns } from '../../../base/core/lanes/timeLeft.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { ELECTION, FETCH, settingKeys } from '../scenario/settingKeys.ts'

type BracketStyle = { readonly label: (ms: number) => string; readonly source: TimerSource; readonly expiry: string }

const RANDOM_BACKOFF = {
  instead: `No setting decides this backoff. It is random, and ${settingKeys.electionBackoffMax} only limits it.`,
}
const SHORTENED = {
  instead: 'No setting decides this timer. EndQuorumEpoch has shortened it, by the node’s place among the successors.',
}

const bracketStyles: { readonly [timer: string]: BracketStyle } = {
  election: { label: (ms) => `election timer ${formatNumber(ms)} ms`, source: ELECTION, expiry: 'election timeout' },
  'election-backoff': {
    label: (ms) => `election backoff ${formatNumber(ms)} ms`,
    source: RANDOM_BACKOFF,
    expiry: 'backoff ends',
  },
  'check-quorum': {
    label: (ms) => `check-quorum ${formatNumber(ms)} ms · a majority must fetch`,
    source: FETCH,
    expiry: 'check-quorum timeout · no majority has fetched',
  },
}

export class TimerTracks {
  hasFetchTimerExpired = false
  /** The least time that was left on the fetch timer when it was reset, in ms. */
  smallestMargin = Number.MAX_VALUE
  private tightest: TimerPeriod | undefined
  private hasBracketExpired = false
  private readonly saw: TimeLeftColumns
  private readonly sawDots: TrackColumns
  private readonly brackets: TrackColumns
  private readonly margins: NumberedLabel
  /** The labels of brackets, by the id of their timer. */
  private readonly lengths: { [timer: string]: NumberedLabel } = {}

  /** `dots` gets the expiries of the brackets. `fetchTimeout` is in ms. */
  constructor(
    private readonly labels: Labels,
    private readonly dots: TrackColumns,
    fetchTimeout: number,
  ) {
    this.saw = new TimeLeftColumns(labels, fetchTimeout)
    this.sawDots = new TrackColumns('dot', labels, undefined, { apart: true })
    this.brackets = new TrackColumns('bracket', labels)
    this.margins = new NumberedLabel(labels, (ms) => `margin ${formatNumber(ms)} ms`)
  }

  /** The periods must come in the order in which they are armed. */
  add(period: TimerPeriod): void {
    if (period.timer === 'fetch') this.addTooth(period, FETCH)
    else if (period.timer === 'successor-backoff') this.addTooth(period, SHORTENED)
    else if (period.timer in bracketStyles) this.addBracket(period)
  }

  /** `saws` is drawn behind the lane's other tracks, and `marks` in front of them. */
  finish(until: number, showsFetchTimer: boolean): { saws: Track[]; marks: TrackColumns[] } {
    const { tightest, saw, sawDots, brackets } = this
    if (tightest && !this.hasFetchTimerExpired)
      sawDots.push(tightest.endedAt, tightest.endedAt, 'setting', this.margins.of(this.smallestMargin), tightest.endRow)
    if (!showsFetchTimer) sawDots.markAsDetail()
    if (!this.hasBracketExpired) brackets.markAsDetail()
    return {
      saws: saw.length > 0 ? [{ ...saw.finish(until), ...(!showsFetchTimer && { detail: true }) }] : [],
      marks: [brackets, sawDots],
    }
  }

  private addTooth(period: TimerPeriod, source: TimerSource): void {
    const { armedAt, deadline, endedAt, end, armedRow, endRow } = period
    const [isReset, left] = [end === 'reset', Math.max(0, deadline - endedAt)]
    this.saw.set(Math.max(armedAt, 0), armedRow, deadline, source)
    this.saw.end(endedAt, endRow < 0 ? armedRow : endRow, isReset ? this.margins.of(left) : 'fetch timer', isReset)
    if (isReset && left < this.smallestMargin) [this.tightest, this.smallestMargin] = [period, left]
    if (end !== 'expired' || endRow < 0) return
    this.sawDots.push(endedAt, endedAt, 'failed', 'fetch timeout', endRow)
    this.hasFetchTimerExpired = true
  }

  private addBracket({ timer, armedAt, deadline, endedAt, end, armedRow, endRow }: TimerPeriod): void {
    const style = bracketStyles[timer]
    const isBackoff = timer === 'election-backoff'
    this.lengths[timer] ??= new NumberedLabel(this.labels, style.label)
    const label = this.lengths[timer].of(deadline - armedAt)
    const bracket = this.brackets.pushTimer(armedAt, deadline, style.source, label, armedRow)
    this.brackets.shortenTo(bracket, endedAt)
    if (isBackoff) this.brackets.setToneAndLabel(bracket, 'backoff', label)
    if (end !== 'expired') return
    this.dots.push(endedAt, endedAt, isBackoff ? 'plain' : 'failed', style.expiry, endRow)
    this.hasBracketExpired = true
  }
}
