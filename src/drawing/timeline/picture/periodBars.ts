// The bars of the periods that the lane of a timer has in view. Sizes are in pixels.

import type { Lane, TimerMarks } from '../../../base/core/lanes/lane.ts'
import type { DrawContext } from '../marks/mark.ts'
import { barEdgesOf, type Edges, isInView, joinEdges } from './bars.ts'

/** A period in view. `used` is absent if that part is not. `limit` is where its deadline is, or its end if that is earlier. */
export type PeriodBar = Edges & {
  readonly period: TimerMarks['periods'][number]
  readonly used: Edges | undefined
  readonly limit: number
  readonly labels: readonly string[]
  readonly captions: readonly string[] | undefined
  readonly isPale: boolean
  /** The lane has more after the end of the axis. */
  readonly goesOn: boolean
}

/** Returns the periods that end at a red tick. The expiry of an interval is no failure, so it has none. */
export const expiredOf = ({ isInterval, periods }: TimerMarks): TimerMarks['periods'] =>
  isInterval ? [] : periods.filter(({ end }) => end === 'expired')

export function barsOf(
  paint: DrawContext,
  lane: Lane,
  { periods, periodLabels, periodCaptions, hidesLater }: TimerMarks,
): PeriodBar[] {
  const [track] = lane.tracks
  return periods.flatMap(({ armedAt: from, endedAt, deadline, isPale = false }, i) => {
    const whole = { from, to: track.to[i] }
    const used = { from, to: endedAt }
    if (!isInView(paint, whole)) return []
    const { left, right, isCut } = barEdgesOf(paint, whole)
    return {
      period: periods[i],
      left,
      right,
      isCut,
      isPale,
      goesOn: hidesLater ? isCut === true : track.to[track.to.length - 1] > paint.axis.view.to,
      used: isInView(paint, used) ? barEdgesOf(paint, used) : undefined,
      limit: deadline < endedAt ? Math.min(Math.max(paint.axis.x(deadline), left), right) : right,
      labels: periodLabels[i] ?? [],
      captions: periodCaptions?.[i],
    }
  })
}

/** Periods that are too small to tell apart overlap, and become one solid bar. */
export const solidsOf = (bars: readonly PeriodBar[], arePale: boolean): Edges[] =>
  joinEdges(
    bars.flatMap(({ used, isPale }) => (used && isPale === arePale ? used : [])).sort((a, b) => a.left - b.left),
    -0.5,
  )
