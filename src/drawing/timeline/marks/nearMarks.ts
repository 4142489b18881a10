// Finds the marks of a track that are near the pointer.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import type { Track } from '../../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Axis } from '../axis/axis.ts'
import { marksEndingAfter } from './visibleMarks.ts'

/** Identifies one mark in the timeline. */
export type MarkRef = {
  readonly group: number
  readonly lane: number
  readonly track: number
  readonly index: number
  readonly event: EventIndex
}

/** The maximum distance from the pointer to a mark, in pixels. */
export const HIT_TOLERANCE = 6
/** The maximum number of marks checked on each side of the pointer. */
const MAX_CANDIDATES_PER_SIDE = 32

/** The indexes of the marks that begin near the pointer or extend over it. */
export function marksNear(track: Track, axis: Axis, x: number): number[] {
  const at = axis.at(x)
  const middle = upperBound(track.from, at)
  const first = Math.max(lowerBound(track.from, axis.at(x - HIT_TOLERANCE)), middle - MAX_CANDIDATES_PER_SIDE)
  const end = Math.min(upperBound(track.from, axis.at(x + HIT_TOLERANCE)), middle + MAX_CANDIDATES_PER_SIDE)
  const found = marksEndingAfter(track, first, axis.at(x - HIT_TOLERANCE))
  for (let i = first; i < end; i++) found.push(i)
  return found
}
