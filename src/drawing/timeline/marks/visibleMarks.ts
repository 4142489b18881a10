// Finds the visible marks of a track. The cost grows with the number of pixels, not of marks. Marks that begin in the
// same pixel column are skipped by binary search and reported together as a pile.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import { type Track, tones } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { Axis } from '../axis/axis.ts'

export type MarkVisitor = {
  /** Called for a mark that is drawn individually. */
  readonly one: (index: number) => void
  /**
   * Called for the marks [first, end) that begin in the pixel column [x, x + 1). If the longest also covers the next
   * column, it is passed to `one` first.
   */
  readonly pile?: (first: number, end: number, x: number) => void
}

/** Visits the visible marks of a track from left to right. */
export function forEachVisibleMark(track: Track, axis: Axis, { one, pile }: MarkVisitor): void {
  const { from, to } = track
  const { columns } = axis
  let i = lowerBound(from, axis.view.from)
  for (const index of marksEndingAfter(track, i, axis.view.from)) one(index)
  const end = upperBound(from, axis.view.to, i)
  const lastColumn = columns.length - 2
  for (let column = 0; i < end; ) {
    column = Math.min(columnOf(columns, from[i], column), lastColumn)
    const edge = column === lastColumn ? Number.POSITIVE_INFINITY : columns[column + 1]
    const next = endOfColumn(track, edge, i, end)
    const longest = next === i + 1 ? i : longestOf(track, i, next)
    if (next === i + 1 || to[longest] > (columns[column + 2] ?? edge)) one(longest)
    if (next > i + 1) pile?.(i, next, column)
    i = next
  }
}

/** The pixel column that contains an instant. The search starts at `column`. */
function columnOf(columns: Float64Array, at: number, column: number): number {
  let high = column + 1
  for (let step = 1; high < columns.length && columns[high] <= at; step *= 2) high += step
  return upperBound(columns, at, column, Math.min(high, columns.length)) - 1
}

/** The index in (i, end] of the first mark that begins at or after an instant. Uses exponential search. */
function endOfColumn({ from }: Track, at: number, i: number, end: number): number {
  let low = i + 1
  let high = low
  for (let step = 1; high < end && from[high] < at; step *= 2) {
    low = high + 1
    high += step
  }
  return lowerBound(from, at, low, Math.min(high, end))
}

const BLOCK = 64
/** Limits how many marks are drawn that begin before the view and extend into it. The latest ones are kept. */
const MAX_EARLIER_MARKS = 64

/**
 * Cached per track. `apart` is true if no marks overlap, as with states. `latest` is the latest end in each block of 64
 * marks.
 */
type Ends = { readonly apart: boolean; readonly latest: Float64Array }

const endsOf = memoize(({ from, to }: Track): Ends => {
  const latest = new Float64Array(Math.ceil(to.length / BLOCK)).fill(Number.NEGATIVE_INFINITY)
  let apart = true
  for (let i = 0; i < to.length; i++) {
    const block = Math.floor(i / BLOCK)
    latest[block] = Math.max(latest[block], to[i])
    if (i > 0 && to[i - 1] > from[i]) apart = false
  }
  return { apart, latest }
})

/** The indexes below `end` of the marks that end after `at`, in ascending order. */
export function marksEndingAfter(track: Track, end: number, at: number): number[] {
  const { apart, latest } = endsOf(track)
  const lasts = (i: number) => track.to[i] > at
  if (apart) return end > 0 && lasts(end - 1) ? [end - 1] : []
  const found: number[] = []
  for (let block = Math.floor((end - 1) / BLOCK); block >= 0 && found.length < MAX_EARLIER_MARKS; block--) {
    if (latest[block] <= at) continue
    for (let i = Math.min((block + 1) * BLOCK, end) - 1; i >= block * BLOCK; i--) if (lasts(i)) found.push(i)
  }
  return found.reverse()
}

/** The index of the mark in [first, end) that ends last. */
function longestOf(track: Track, first: number, end: number): number {
  const { apart, latest } = endsOf(track)
  if (apart) return end - 1
  let best = first
  for (let i = first; i < end; ) {
    const block = Math.floor(i / BLOCK)
    const past = Math.min((block + 1) * BLOCK, end)
    if (latest[block] > track.to[best]) {
      for (; i < past; i++) if (track.to[i] > track.to[best]) best = i
    }
    i = past
  }
  return best
}

/** A pile is drawn in the first of these tones that it contains. */
const TONE_PRIORITY = [
  'failed',
  'collateral',
  'fault',
  'changing',
  'kernel',
  'setting',
  'backoff',
  'leads',
  'healthy',
  'pending',
  'plain',
] as const
const rank = Uint8Array.from(tones, (tone) => TONE_PRIORITY.indexOf(tone))
const byRank = Uint8Array.from(TONE_PRIORITY, (tone) => tones.indexOf(tone))

/** Prefix sums per tone: the number of marks before each index. */
const toneCountsOf = memoize((track: Track): readonly (Uint32Array | undefined)[] => {
  const counts: (Uint32Array | undefined)[] = TONE_PRIORITY.map(() => undefined)
  for (let i = 0; i < track.tone.length; i++) {
    const place = rank[track.tone[i]]
    counts[place] ??= new Uint32Array(track.tone.length + 1)
  }
  for (const [place, tally] of counts.entries()) if (tally) fillToneCounts(tally, track, place)
  return counts
})

function fillToneCounts(tally: Uint32Array, track: Track, place: number): void {
  for (let i = 0; i < track.tone.length; i++) {
    tally[i + 1] = tally[i] + (rank[track.tone[i]] === place ? 1 : 0)
  }
}

/** The tone with the highest priority among the marks [first, end), as an index in `tones`. */
export function topPriorityTone(track: Track, first: number, end: number): number {
  const counts = toneCountsOf(track)
  for (let place = 0; place < counts.length; place++) {
    const tally = counts[place]
    if (tally && tally[end] > tally[first]) return byRank[place]
  }
  return track.tone[first]
}
