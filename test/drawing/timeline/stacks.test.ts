// Stacks of concurrent marks: what each pixel shows, and which mark is under a point.

import { describe, expect, test } from 'vitest'
import { type Tone, type Track, tones } from '../../../src/base/core/lanes/lane.ts'
import { type Axis, axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { meanCountsOf, stackedMarkAt, stackOf } from '../../../src/drawing/timeline/marks/stacks.ts'
import { laneGroupOf, type MarkSpec } from '../../support/lanes.ts'

const UNTIL = 100

const stack = (...lines: readonly MarkSpec[]): Track =>
  laneGroupOf(['partition 0', '', ['density', ...lines]]).lanes[0]?.tracks[0] as Track

/** 10 ms per pixel. */
const axis = (from = 0, to = UNTIL, width = 10): Axis => axisOf(axisLayoutOf([], UNTIL), { from, to }, width)

/** What each pixel shows, by tone. */
function shown(track: Track, on = axis()): { readonly [tone: string]: readonly number[] } {
  const of = stackOf(track)
  return Object.fromEntries(
    meanCountsOf(of, on).map((means, l) => [
      tones[of.layers[l]?.tone ?? 0],
      Array.from(means, (mean) => Math.round(mean * 100) / 100),
    ]),
  )
}

describe('a pixel shows the mean number of active marks', () => {
  test.each<
    readonly [name: string, lines: readonly MarkSpec[], shown: { readonly [tone in Tone]?: readonly number[] }]
  >([
    ['one that lasts', [[20, 50, 'healthy']], { healthy: [0, 0, 1, 1, 1, 0, 0, 0, 0, 0] }],
    ['a part of a pixel', [[25, 32, 'plain']], { plain: [0, 0, 0.5, 0.2, 0, 0, 0, 0, 0, 0] }],
    [
      'several of one tone, and of another',
      [
        [0, 40, 'plain'],
        [10, 30, 'plain'],
        [20, 30, 'healthy'],
      ],
      { healthy: [0, 0, 1, 0, 0, 0, 0, 0, 0, 0], plain: [1, 2, 2, 1, 0, 0, 0, 0, 0, 0] },
    ],
    [
      'many within one pixel',
      [
        [40, 42, 'healthy'],
        [42, 44, 'healthy'],
        [46, 47, 'healthy'],
      ],
      { healthy: [0, 0, 0, 0, 0.5, 0, 0, 0, 0, 0] },
    ],
    ['one that lasts no time', [[50, 50, 'failed']], { failed: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0] }],
  ])('%s', (_, lines, means) => expect(shown(stack(...lines))).toEqual(means))

  test('also in a view that begins within a mark', () => {
    const track = stack([0, 60, 'plain'], [50, 90, 'plain'])
    expect(shown(track, axis(40, 80, 4))).toEqual({ plain: [1, 2, 1, 1] })
  })

  test('also within a fold', () => {
    const folded = axisOf(axisLayoutOf([{ from: 20, to: 80 }], UNTIL), { from: 0, to: UNTIL }, 200)
    const of = stackOf(stack([0, 50, 'healthy']))
    const means = meanCountsOf(of, folded)[0] as Float64Array
    expect(means[0]).toBe(1)
    expect(means[199]).toBe(0)
  })
})

test.each<readonly [name: string, lines: readonly MarkSpec[], most: number]>([
  ['none', [], 0],
  [
    'one after the other',
    [
      [0, 10],
      [10, 20],
    ],
    1,
  ],
  [
    'two that overlap',
    [
      [0, 11],
      [10, 20],
    ],
    2,
  ],
  [
    'whatever their tones',
    [
      [0, 11, 'healthy'],
      [5, 20, 'plain'],
      [6, 7, 'backoff'],
    ],
    3,
  ],
])('the most at one instant: %s', (_, lines, most) => expect(stackOf(stack(...lines)).most).toBe(most))

describe('the mark under a point', () => {
  const box = { top: 100, height: 30 }
  const track = stack([0, 90, 'plain', 'a', 1], [10, 80, 'healthy', 'b', 2], [20, 70, 'plain', 'c', 3])
  /** The event of the mark at a height above the baseline. */
  const under = (at: number, above: number): number | undefined => {
    const index = stackedMarkAt(track, box, at, box.top + box.height - above)
    return index === undefined ? undefined : track.row[index]
  }

  test.each<readonly [name: string, at: number, above: number, row: number | undefined]>([
    ['the batch in flight is at the bottom', 50, 5, 2],
    ['the oldest waiting batch is above it', 50, 15, 1],
    ['the newest waiting batch is on top', 50, 25, 3],
    ['there is no mark above the stack', 15, 25, undefined],
    ['a batch that waits alone is at the bottom', 5, 5, 1],
    ['after the end there is nothing', 95, 5, undefined],
  ])('%s', (_, at, above, row) => expect(under(at, above)).toBe(row))
})
