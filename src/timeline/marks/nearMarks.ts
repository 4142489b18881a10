// Which marks of a track are near a pointer.

import { lowerBound, upperBound } from '../../core/binarySearch.ts'
import type { Track } from '../../core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import { marksEndingAfter } from './visibleMarks.ts'

/** One mark of the picture. */
export type MarkRef = {
  readonly group: number
  readonly lane: number
  readonly track: number
  readonly index: number
  readonly row: number
  /** arrow: its head is meant, which leads to a row of its own. */
  readonly head?: true
}

/** How far beside a mark a pointer may be. */
export const HIT_TOLERANCE = 6
/** At most so many marks on each side of the pointer are looked at. */
const MAX_CANDIDATES_PER_SIDE = 32

/** Marks that begin near the pointer, and those that last over it. */
export function marksNear(track: Track, axis: Axis, x: number): number[] {
  const at = axis.at(x)
  const middle = upperBound(track.from, at)
  const first = Math.max(lowerBound(track.from, axis.at(x - HIT_TOLERANCE)), middle - MAX_CANDIDATES_PER_SIDE)
  const end = Math.min(upperBound(track.from, axis.at(x + HIT_TOLERANCE)), middle + MAX_CANDIDATES_PER_SIDE)
  const found = marksEndingAfter(track, first, axis.at(x - HIT_TOLERANCE))
  for (let i = first; i < end; i++) found.push(i)
  return found
}
