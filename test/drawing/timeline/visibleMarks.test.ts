// Compares the visible marks of a track with a linear scan.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Track, tones } from '../../../src/base/core/lanes/lane.ts'
import { type AxisView, axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import {
  forEachVisibleMark,
  marksEndingAfter,
  topPriorityTone,
} from '../../../src/drawing/timeline/marks/visibleMarks.ts'
import { laneGroupOf, type MarkSpec } from '../../support/lanes.ts'

const RUN = 10_000

function trackOf(...lines: readonly MarkSpec[]): Track {
  const track = laneGroupOf(['lane', '', ['span', ...lines]]).lanes[0]?.tracks[0]
  if (!track) throw new Error('no track')
  return track
}

function seen(
  track: Track,
  view: AxisView,
  width: number,
): { ones: number[]; piles: [first: number, end: number, x: number][] } {
  const ones: number[] = []
  const piles: [number, number, number][] = []
  const axis = axisOf(axisLayoutOf([], RUN), view, width)
  forEachVisibleMark(track, axis, { one: (i) => ones.push(i), pile: (first, end, x) => piles.push([first, end, x]) })
  return { ones, piles }
}

describe('a view', () => {
  const track = trackOf([0, 900], [1000, 2000], [2000, 2001], [2001, 2002], [2002, 6000], [7000, 7001])

  test.each<readonly [name: string, view: AxisView, ones: readonly number[], piles: number]>([
    ['shows each mark that has a column to itself', { from: 0, to: RUN }, [0, 1, 4, 5], 1],
    ['shows a mark that begins before it', { from: 500, to: 1500 }, [0, 1], 0],
    ['shows nothing where there is nothing', { from: 6100, to: 6900 }, [], 0],
    ['ends with its last instant', { from: 6500, to: 7000 }, [5], 0],
    ['separates the marks of a pile once there is room', { from: 1999, to: 2003 }, [1, 2, 3, 4], 0],
  ])('%s', (_, view, ones, piles) => {
    const found = seen(track, view, 100)
    expect(found.ones).toEqual(ones)
    expect(found.piles).toHaveLength(piles)
  })

  test('names a pile by its marks and its pixel', () => {
    expect(seen(track, { from: 0, to: RUN }, 100).piles).toEqual([[2, 5, 20]])
  })
})

/** Marks of any duration, which may overlap. */
const tracks = fc
  .array(fc.tuple(fc.integer({ min: 0, max: RUN }), fc.integer({ min: 0, max: 3000 }), fc.constantFrom(...tones)), {
    maxLength: 300,
  })
  .map((marks) => trackOf(...marks.map(([from, length, tone]): MarkSpec => [from, from + length, tone])))
const views = fc
  .tuple(fc.integer({ min: 0, max: RUN }), fc.integer({ min: 0, max: RUN }))
  .map(([a, b]): AxisView => ({ from: Math.min(a, b), to: Math.max(a, b) + 4 }))

test('every mark that begins in the view is reported alone or in one pile', () => {
  fc.assert(
    fc.property(tracks, views, fc.integer({ min: 20, max: 400 }), (track, view, width) => {
      const { ones, piles } = seen(track, view, width)
      const piled = new Set(piles.flatMap(([first, end]) => Array.from({ length: end - first }, (_, i) => first + i)))
      for (let i = 0; i < track.from.length; i++) {
        const from = track.from[i] as number
        const begins = from >= view.from && from <= view.to
        if (begins) expect(piled.has(i) || ones.includes(i)).toBe(true)
        else expect(piled.has(i)).toBe(false)
      }
      expect(ones.length + piles.length).toBeLessThanOrEqual(2 * (width + 1) + 64)
    }),
  )
})

test('a mark that extends into the view is found among longer and shorter ones', () => {
  fc.assert(
    fc.property(tracks, fc.integer({ min: 0, max: RUN }), (track, at) => {
      const end = track.from.findIndex((from) => from >= at)
      const before = end < 0 ? track.from.length : end
      const slow = Array.from({ length: before }, (_, i) => i).filter((i) => (track.to[i] as number) > at)
      if (slow.length < 64) expect(marksEndingAfter(track, before, at)).toEqual(slow)
      else expect(marksEndingAfter(track, before, at).length).toBeGreaterThanOrEqual(64)
    }),
  )
})

test('a pile has the tone with the highest priority', () => {
  const track = trackOf([0, 1, 'healthy'], [1, 2, 'failed'], [2, 3, 'kernel'], [3, 4, 'plain'])
  const toneOf = (first: number, end: number) => tones[topPriorityTone(track, first, end)]
  expect([toneOf(0, 4), toneOf(2, 4), toneOf(3, 4), toneOf(0, 1)]).toEqual(['failed', 'kernel', 'plain', 'healthy'])
})
