// Where the entries and labels of a log's picture are. Sizes are in pixels at the usual font size, from the plot's left.

import type { Range } from '../../../base/core/range.ts'
import { textWidth } from '../../../drawing/svg/text.ts'
import { formatClock, type LogLane, type LogTimeline } from '../timeline/timeline.ts'
import {
  type ClockAxis,
  type ClockEdges,
  type ClockLabel,
  type ClockTick,
  foldsOf,
  linearAxis,
  overlap,
  ticksOf,
  wholeAxis,
} from './clockAxis.ts'

/** A timer, a mark or a band. A mark has no length. */
export type LogPictureEntry = Range & {
  readonly kind: 'timer' | 'mark' | 'band'
  readonly line: number
  readonly count?: number
  readonly isSinceSend?: true
}
export type LogShape = ClockEdges & { readonly entry: LogPictureEntry }
/** `endsAtRight` aligns a caption to the right, because it stands before its shape. */
type Caption = ClockLabel & { readonly endsAtRight: boolean; readonly isOnBar?: boolean }
/** `caption` is absent if the lane has no room for it. It then has a line of its own. */
export type LogPictureRow = {
  readonly lane: LogLane
  readonly shapes: readonly LogShape[]
  readonly caption: Caption | undefined
}
type Start = Caption & { readonly at: number; readonly x: number; readonly time: string }

export type LogLayout = {
  readonly axis: ClockAxis
  readonly ticks: readonly ClockTick[]
  readonly folds: readonly ClockLabel[]
  readonly rows: readonly LogPictureRow[]
  readonly start: Start | undefined
}

/** What the user has chosen. Without a view, the whole log is drawn. */
type Choice = { readonly chosen?: LogPictureEntry | undefined; readonly view?: Range | undefined }

const FONT = { size: 13, isBold: true }
const GAP = 12
/** A click this near to a mark or an expiry selects it, and not the bar below it. */
const REACH = 6

/** In the order of their ends, which are the times of their lines. */
export const entriesOf = ({ timers, marks, bands }: LogLane): LogPictureEntry[] =>
  [
    ...timers.map((timer): LogPictureEntry => ({ kind: 'timer', ...timer })),
    ...marks.map(({ line, at }): LogPictureEntry => ({ kind: 'mark', line, from: at, to: at })),
    ...bands.map(({ line, from, to, count }): LogPictureEntry => ({ kind: 'band', line, from, to, count })),
  ].sort((a, b) => a.to - b.to || a.line - b.line)

export function layoutOf(timeline: LogTimeline, width: number, { chosen, view }: Choice = {}): LogLayout {
  const byLane = timeline.lanes.map(entriesOf)
  const entries = byLane.flat()
  const busy = entries.flatMap(({ kind, from, to }) =>
    kind === 'timer' ? { from, to } : [from, to].map((at) => ({ from: at, to: at })),
  )
  const axis = view ? linearAxis(view, width) : wholeAxis(busy, width)
  const isInView = ({ from, to }: Range): boolean => to >= axis.view.from && from <= axis.view.to
  const timers = entries.filter((entry) => entry.kind === 'timer' && isInView(entry))
  const start = startOf(timeline, axis, timers, chosen)
  const rows = timeline.lanes.map((lane, n): LogPictureRow => {
    const shapes = byLane[n].filter(isInView).map((entry) => ({
      entry,
      left: Math.max(axis.x(entry.from), 0),
      right: Math.min(axis.x(entry.to), width),
    }))
    return { lane, shapes, caption: captionOf(lane.caption, shapes, width, start?.x) }
  })
  return { axis, ticks: ticksOf(axis, (at) => formatClock(timeline, at)), folds: foldsOf(axis), rows, start }
}

/** The dashed line is at the start of the chosen timer, or else of the first one. */
function startOf(
  timeline: LogTimeline,
  axis: ClockAxis,
  timers: readonly LogPictureEntry[],
  chosen?: LogPictureEntry,
): Start | undefined {
  const timer = chosen?.kind === 'timer' ? chosen : timers.toSorted((a, b) => a.from - b.from).at(0)
  if (!timer || timer.from < axis.view.from || timer.from > axis.view.to) return undefined
  const [time, x] = [formatClock(timeline, timer.from), axis.x(timer.from)]
  const startedCount = timers.filter(({ from }) => formatClock(timeline, from) === time).length
  const text = describeStart(timer, startedCount, timers.length)
  const size = Math.min(textWidth(`${time} ${text}`, FONT), axis.width)
  const endsAtRight = x + size > axis.width && x > axis.width / 2
  const left = Math.max(Math.min(endsAtRight ? x - size : x, axis.width - size), 0)
  return { at: timer.from, x, time, text, left, right: Math.min(left + size, axis.width), endsAtRight }
}

/** Returns the label of the dashed line. `startedCount` of the picture's `timerCount` timers started at that time. */
function describeStart(timer: LogPictureEntry, startedCount: number, timerCount: number): string {
  const ofLine = timerCount === 1 ? '' : ` of line ${timer.line}`
  if (timer.isSinceSend) return `The request${ofLine} was sent here`
  if (startedCount === 1) return `The timer${ofLine} started here`
  if (startedCount === 2 && timerCount === 2) return 'Both timers started here'
  return `${startedCount} timers started here`
}

/** The first free place: after the entries, on a bar, or before an entry. */
function captionOf(text: string, shapes: readonly LogShape[], width: number, lineX?: number): Caption | undefined {
  const size = textWidth(text, FONT)
  const after = ({ right }: ClockEdges): Caption => ({
    text,
    left: right + GAP,
    right: right + GAP + size,
    endsAtRight: false,
  })
  const before = (x: number): Caption => ({ text, left: x - GAP - size, right: x - GAP, endsAtRight: true })
  const latestFirst = shapes.toReversed()
  const line = lineX === undefined ? [] : [{ left: lineX, right: lineX }]
  const onBars = latestFirst.flatMap(({ entry, left, right }) =>
    entry.kind === 'timer' && right - left >= size + 2 * GAP ? { ...before(right), isOnBar: true } : [],
  )
  const isFree = (place: Caption): boolean => {
    const obstacles = place.isOnBar
      ? shapes.map((shape) => (shape.entry.kind === 'timer' ? { left: shape.right, right: shape.right } : shape))
      : [...shapes, ...line]
    return place.left >= 0 && place.right <= width && obstacles.every((other) => !overlap(place, other, GAP / 2))
  }
  const places = latestFirst.map(after)
  return [...places.slice(0, 1), ...onBars, ...places, ...shapes.map(({ left }) => before(left))].find(isFree)
}

/** What a click at `x` means: the nearest mark or end, unless the click is within a bar and far from those. */
export function entryAt(shapes: readonly LogShape[], x: number): LogPictureEntry | undefined {
  const byEnd = shapes.toSorted((a, b) => Math.abs(a.right - x) - Math.abs(b.right - x))
  const distanceOf = ({ left, right }: LogShape): number => Math.max(left - x, x - right, 0)
  if (byEnd.length > 0 && Math.abs(byEnd[0].right - x) <= REACH) return byEnd[0].entry
  return byEnd.sort((a, b) => distanceOf(a) - distanceOf(b)).at(0)?.entry
}
