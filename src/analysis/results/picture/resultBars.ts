// Tells whether a timer runs during a result. The lane of a wait draws it as one or more bars, such as one from 5 s to
// 36 s. A request timeout that runs from 5 s to 35 s ends in that bar, and one from 30 s to 60 s only meets it.

import { lowerBound } from '../../../base/core/binarySearch.ts'
import { joinRanges } from '../../../base/core/range.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { ResultMarks } from './resultMarks.ts'

export type ResultBars = {
  /** The time in ms at which the last bar ends. It is Infinity unless the result is a wait. */
  readonly endAt: number
  readonly endsInBar: (period: TimerPeriod) => boolean
  /** Returns whether a period overlaps a bar. One that starts when the bar ends does not. */
  readonly meetsBar: (period: TimerPeriod) => boolean
}

/** Returns the bars of a wait. For any other result, the whole run counts as its bar. */
export function findResultBars({ form, marks }: ResultMarks): ResultBars {
  const isWait = form === 'wait' && marks.length > 0
  const bars = isWait ? joinRanges(marks) : [{ from: 0, to: Infinity }]
  const barEnds = Float64Array.from(bars, (bar) => bar.to)

  function hasBarBetween(fromMs: number, toMs: number): boolean {
    const firstBarNotOver = bars.at(lowerBound(barEnds, fromMs))
    return firstBarNotOver !== undefined && firstBarNotOver.from <= toMs
  }
  return {
    endAt: barEnds[barEnds.length - 1],
    endsInBar: ({ endedAt }) => hasBarBetween(endedAt, endedAt),
    // `hasBarBetween` includes both ends. The added 1 ms excludes a period that starts just when a bar ends.
    meetsBar: ({ armedAt, endedAt }) => hasBarBetween(armedAt + 1, endedAt),
  }
}
