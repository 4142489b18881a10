// Finds spans that are too small to tell apart, so that they are drawn as one bar.
//
// A voter that cannot win an election changes its role 60 times in 2 minutes. At 8 pixels for a pair of spans, they are only
// stripes. They become one bar, "candidate, 30 times", until the user zooms in. Spans are not merged if the system works
// for a part of their time, because one color would hide that.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Label } from '../../../base/core/lanes/label.ts'
import { type Lane, type Track, tones } from '../../../base/core/lanes/lane.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Axis } from '../axis/axis.ts'
import { labelOf } from './mark.ts'
import { forEachVisibleMark } from './visibleMarks.ts'

/** The spans [first, end) of a track. `tone` is an index in `tones`. */
export type Repeats = { readonly first: number; readonly end: number; readonly tone: number; readonly label: Label }

/** In pixels. A wider span or gap ends a series. */
const MAX_SPAN_WIDTH = 16
/** In pixels. A narrower series has no room for its label. */
const MIN_WIDTH = 80
const MIN_SPANS = 12
const MAX_WORKING_FRACTION = 0.1
const WORKING = [tones.indexOf('healthy'), tones.indexOf('leads')]

/** The series that are in view, from left to right. */
export function repeatsIn(lane: Lane, track: Track, axis: Axis): Repeats[] {
  if (track.from.length < MIN_SPANS) return []
  const series: { first: number; end: number; readonly left: number; right: number }[] = []
  const add = (first: number, end: number, left: number, right: number): void => {
    if (right - left > MAX_SPAN_WIDTH) return
    const last = series.at(-1)
    if (!last || left - last.right > MAX_SPAN_WIDTH) series.push({ first, end, left, right })
    else
      Object.assign(last, {
        first: Math.min(last.first, first),
        end: Math.max(last.end, end),
        right: Math.max(last.right, right),
      })
  }
  const widthOf = (i: number): number => axis.x(track.to[i]) - axis.x(track.from[i])
  forEachVisibleMark(track, axis, {
    one: (i) => add(i, i + 1, axis.x(track.from[i]), axis.x(track.to[i])),
    pile: (first, end, x) => {
      if (widthOf(end - 1) > MAX_SPAN_WIDTH) add(first, end - 1, x, x + 1)
      else add(first, end, x, axis.x(track.to[end - 1]))
    },
  })
  return series.flatMap(({ first, end, left, right }) =>
    end - first >= MIN_SPANS && right - left >= MIN_WIDTH ? (summaryOf(lane, track, first, end) ?? []) : [],
  )
}

/** The spans with one label. `time` is their total length in ms, and `last` is the index of the last one. */
type Share = { count: number; time: number; last: number }

function summaryOf(lane: Lane, track: Track, first: number, end: number): Repeats | undefined {
  const shares = new Map<number, Share>()
  let working = 0
  for (let i = first; i < end; i++) {
    const time = track.to[i] - track.from[i]
    if (WORKING.includes(track.tone[i])) working += time
    const share = shares.get(track.label[i]) ?? { count: 0, time: 0, last: i }
    if (share.count++ === 0) shares.set(track.label[i], share)
    share.time += time
    share.last = i
  }
  if (shares.size < 2 || working > MAX_WORKING_FRACTION * (track.to[end - 1] - track.from[first])) return undefined
  const nameOf = ({ last }: Share): string => labelOf(lane, track, last).name
  const kinds = [...groupBy([...shares.values()], nameOf).values()]
  const total = (some: readonly Share[], of: 'count' | 'time'): number =>
    some.reduce((sum, share) => sum + share[of], 0)
  const main = kinds.reduce((a, b) => (total(b, 'time') > total(a, 'time') ? b : a))
  const usual = main.reduce((a, b) => (b.count > a.count ? b : a))
  // A lane that refers to others divides one attempt into several parts, so its count would mislead.
  const times = track.refers ? [] : [formatCount(total(main, 'count'), 'time')]
  return { first, end, tone: track.tone[usual.last], label: { name: nameOf(usual), details: times } }
}
