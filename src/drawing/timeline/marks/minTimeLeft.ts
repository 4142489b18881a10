// Finds the minimum time left in a range of a sawtooth track. Cached minimums per block keep this fast for large
// ranges.

import type { Track } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'

const BLOCK = 64

const timeLeftAtEnd = ({ deadline, to }: Track, i: number): number => Math.max((deadline?.[i] ?? 0) - to[i], 0)

/** The minimum time left in each block of 64 teeth. */
const blocksOf = memoize((track: Track) => {
  const blocks = new Float64Array(Math.ceil(track.to.length / BLOCK)).fill(Number.POSITIVE_INFINITY)
  for (let i = 0; i < track.to.length; i++) {
    const block = Math.floor(i / BLOCK)
    blocks[block] = Math.min(blocks[block], timeLeftAtEnd(track, i))
  }
  return blocks
})

/** The minimum time left at the ends of the teeth [first, end), in ms. */
export function minTimeLeft(track: Track, first: number, end: number): number {
  const blocks = blocksOf(track)
  let least = Number.POSITIVE_INFINITY
  for (let i = first; i < end; ) {
    if (i % BLOCK === 0 && i + BLOCK <= end) {
      least = Math.min(least, blocks[i / BLOCK])
      i += BLOCK
    } else least = Math.min(least, timeLeftAtEnd(track, i++))
  }
  return least
}
