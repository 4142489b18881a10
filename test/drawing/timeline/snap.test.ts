// Snapping a dragged edge.

import { describe, expect, test } from 'vitest'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import {
  nearestSnapTarget,
  roundInstant,
  roundingStepAt,
  roundTimeNear,
  type SnapTarget,
} from '../../../src/drawing/timeline/axis/snap.ts'

/** A linear axis, 1000 pixels wide. */
const axis = (until: number, from = 0, to = until) => axisOf(axisLayoutOf([], until), { from, to }, 1000)

const SNAPS: readonly SnapTarget[] = [
  { at: 7000, text: 'SYN 4' },
  { at: 7000, text: 'close' },
  { at: 7040, text: 'RST' },
  { at: 15_000, text: 'SYN 5' },
]
const near = (from: number, to: number) => SNAPS.filter(({ at }) => at >= from && at <= to)

// 10 ms per pixel.
test.each<readonly [name: string, at: number, word: string | undefined]>([
  ['an edge goes to an event 6 pixels away', 6940, 'SYN 4'],
  ['an edge 7 pixels away stays where it is', 6930, undefined],
  ['the first of several events at one instant wins', 7000, 'SYN 4'],
  ['the nearest of several events wins', 7030, 'RST'],
  ['the first of two equally near events wins', 7020, 'SYN 4'],
  ['an edge far from all events does not snap', 11_000, undefined],
])('%s', (_, at, word) => {
  expect(nearestSnapTarget(axis(10_000), at, near)?.text).toBe(word)
})

test('within a fold, what is near on the screen may be seconds away', () => {
  const folded = axisOf(axisLayoutOf([{ from: 1000, to: 129_000 }], 130_000), { from: 0, to: 130_000 }, 1000)
  const at = folded.at(folded.x(15_000) + 3)
  expect(at).toBeGreaterThan(20_000)
  expect(nearestSnapTarget(folded, at, near)?.text).toBe('SYN 5')
})

describe('the rounding step', () => {
  test.each([
    [1000, 1],
    [100, 1],
    [1999, 1],
    [2000, 2],
    [7000, 5],
    [10_000, 10],
    [150_000, 100],
    [24 * 3_600_000, 50_000],
  ])('of %i ms on 1000 pixels: %i ms', (until, step) => {
    expect(roundingStepAt(axis(until), until / 2)).toBe(step)
  })
})

test('an instant is rounded to the resolution of a pixel', () => {
  expect(roundInstant(axis(150_000), 12_345)).toBe(12_300)
  expect(roundInstant(axis(30_000), 19_975)).toBe(20_000)
  expect(roundInstant(axis(150_000, 12_000, 12_500), 12_345)).toBe(12_345)
})

test.each([
  [1_000_000, 221_160, 220_000],
  [150_000, 44_700, 45_000],
  [6000, 2630, 2600],
])('on an axis of %i ms, a drag to %i ms ends at %i ms', (until, at, round) =>
  expect(roundTimeNear(axis(until), at)).toBe(round),
)
