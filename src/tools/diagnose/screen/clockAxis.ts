// The axis of a log, labeled with the log's own clock times. Sizes are in pixels.
//
// A log can have a timer of 5 s, and a line from 6 hours before. So the axis skips long times in which no timer runs
// and nothing begins or ends. All other time has one scale, so that the lengths of timers can be compared.
//
//   03:10:00 ─╎ skips 6 h ╎─ 09:14:10 ───── 09:14:15 ───

import { findCoveringRange, joinRanges, lengthOf, type Range, totalLengthOf } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { HOUR_MS } from '../../../base/core/time.ts'
import { textWidth } from '../../../drawing/svg/text.ts'
import { piecewiseLinear } from '../../../drawing/timeline/axis/axis.ts'

export type ClockEdges = { readonly left: number; readonly right: number }
export type ClockLabel = ClockEdges & { readonly text: string }
export type ClockTick = ClockLabel & { readonly at: number; readonly x: number }

export type ClockAxis = {
  readonly view: Range
  readonly width: number
  readonly skipped: readonly Range[]
  readonly x: (at: number) => number
}

const FONT = { size: 12 }
const LABEL_GAP = 12
const MIN_TICK_DISTANCE = 130
/** The labels have whole seconds, so a shorter view could lack one. */
const MIN_VIEW_MS = 2000
/** The room before the first entry and after the last one, as a share of the drawn time. */
const MARGIN = 0.06
/** Time is skipped only if it is more than this many times as long as the time that remains. */
const SKIP_RATIO = 4
const MIN_SKIPPED_MS = 60_000
const MAX_SKIPS = 3
/** A skip has this width, unless all of them would need more than that share of the axis. */
const SKIP = { width: 104, share: 0.36 }
const STEPS_IN_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200]
const DAY_MS = 24 * HOUR_MS

export const overlap = (a: ClockEdges, b: ClockEdges, gap = 0): boolean =>
  a.left < b.right + gap && b.left < a.right + gap

const widened = ({ from, to }: Range, margin: number): Range => ({ from: from - margin, to: to + margin })

/** The range of a timer, padded by its own length on each side. */
export const zoomedView = (timer: Range): Range => widened(timer, Math.max(lengthOf(timer), MIN_VIEW_MS / 2))

export const linearAxis = (view: Range, width: number): ClockAxis => ({
  view,
  width,
  skipped: [],
  x: piecewiseLinear([view.from, view.to], [0, width]),
})

/** The axis that has all of `busy`, and skips none of it. */
export function wholeAxis(busy: readonly Range[], width: number): ClockAxis {
  const joined = joinRanges(busy.toSorted((a, b) => a.from - b.from))
  const whole = findCoveringRange(joined)
  const gaps = joined.slice(1).map(({ from }, n) => ({ from: joined[n].to, to: from }))
  const longest = gaps.sort((a, b) => lengthOf(b) - lengthOf(a)).slice(0, MAX_SKIPS)
  const remainderAfter = (count: number): number => lengthOf(whole) - totalLengthOf(longest.slice(0, count))
  const count =
    1 + longest.findLastIndex((gap, n) => lengthOf(gap) > Math.max(SKIP_RATIO * remainderAfter(n + 1), MIN_SKIPPED_MS))
  const margin = Math.max(MARGIN * remainderAfter(count), (MIN_VIEW_MS - remainderAfter(count)) / 2)
  const view = widened(whole, margin)
  const skipped = longest
    .slice(0, count)
    .map((gap) => widened(gap, -margin))
    .sort((a, b) => a.from - b.from)
  const skipWidth = Math.min(SKIP.width, (SKIP.share * width) / count)
  const scale = (width - count * skipWidth) / (lengthOf(view) - totalLengthOf(skipped))
  const instants = [view.from, ...skipped.flatMap(({ from, to }) => [from, to]), view.to]
  const xs = [0]
  for (let n = 1; n < instants.length; n++)
    xs.push(xs[n - 1] + (n % 2 === 0 ? skipWidth : scale * (instants[n] - instants[n - 1])))
  return { view, width, skipped, x: piecewiseLinear(instants, xs) }
}

/** Each skipped time, with its length. The text is empty if it has no room. */
export const foldsOf = ({ skipped, x }: ClockAxis): ClockLabel[] =>
  skipped.map((range) => {
    const [left, right] = [x(range.from), x(range.to)]
    const unit = lengthOf(range) < 2 * HOUR_MS ? 60_000 : HOUR_MS
    const length = formatDuration(Math.round(lengthOf(range) / unit) * unit)
    const text = [`skips ${length}`, length].find((each) => textWidth(each, FONT) <= right - left) ?? ''
    return { left, right, text }
  })

/** Labels at round times, and in the middle of a part of the axis that has no round time. */
export function ticksOf(axis: ClockAxis, format: (at: number) => string): ClockTick[] {
  const { view, skipped, width, x } = axis
  const parts = [...skipped, { from: view.to }].map(({ from }, n) => ({
    from: skipped[n - 1]?.to ?? view.from,
    to: from,
  }))
  parts.sort((a, b) => lengthOf(b) - lengthOf(a))
  const widest = x(parts[0].to) - x(parts[0].from)
  const least = (lengthOf(parts[0]) / widest) * Math.min(MIN_TICK_DISTANCE, width / 4)
  const step = 1000 * (STEPS_IN_SECONDS.find((each) => 1000 * each >= least) ?? 0) || Math.ceil(least / DAY_MS) * DAY_MS
  const ticks: ClockTick[] = []
  const place = (at: number): void => {
    const text = format(at)
    const size = textWidth(text, FONT)
    const edges = [x(at), x(at) - size]
      .map((left) => ({ left, right: left + size }))
      .find((each) => each.left >= 0 && each.right <= width && ticks.every((other) => !overlap(each, other, LABEL_GAP)))
    if (edges) ticks.push({ ...edges, at, x: x(at), text })
  }
  for (const { from, to } of parts) {
    const before = ticks.length
    for (let at = Math.ceil(from / step) * step; at <= to; at += step) place(at)
    if (ticks.length === before) place(1000 * Math.round((from + to) / 2000))
  }
  return ticks
}
