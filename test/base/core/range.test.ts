// Time ranges: creating one from two points, and clipping it to a run.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { clipRange, type Range, rangeBetween } from '../../../src/base/core/range.ts'

const RUN = 1000

describe('rangeBetween', () => {
  test.each<readonly [name: string, a: number, b: number, range: Range]>([
    ['the range spans the 2 times', 100, 300, { from: 100, to: 300 }],
    ['their order does not matter', 300, 100, { from: 100, to: 300 }],
    ['it counts in whole milliseconds', 99.6, 300.4, { from: 100, to: 300 }],
    ['it stays within the run', -50, 2000, { from: 0, to: RUN }],
    ['it is never empty', 400, 400, { from: 400, to: 401 }],
    ['not even at the end of the run', RUN, RUN + 5, { from: RUN - 1, to: RUN }],
  ])('%s', (_, a, b, range) => expect(rangeBetween(a, b, RUN)).toEqual(range))

  test('a run of 1 ms can be selected as a whole', () => expect(rangeBetween(0.2, 0.4, 1)).toEqual({ from: 0, to: 1 }))

  test('any drag gives a range within the run', () => {
    const at = fc.double({ min: -2e8, max: 2e8, noNaN: true })
    fc.assert(
      fc.property(at, at, fc.integer({ min: 1, max: 86_400_000 }), (a, b, until) => {
        const { from, to } = rangeBetween(a, b, until)
        expect(from).toBeGreaterThanOrEqual(0)
        expect(to).toBeGreaterThan(from)
        expect(to).toBeLessThanOrEqual(until)
      }),
    )
  })
})

describe('clipRange', () => {
  test.each<readonly [name: string, range: Range, part: Range | undefined]>([
    ['a range within the run is unchanged', { from: 10, to: 20 }, { from: 10, to: 20 }],
    ['a range is clipped at the end', { from: 900, to: 1200 }, { from: 900, to: RUN }],
    ['a range is clipped at the start', { from: -5, to: 20 }, { from: 0, to: 20 }],
    ['a range after the end is dropped', { from: RUN, to: 1200 }, undefined],
    ['a range before the start is dropped', { from: -20, to: 0 }, undefined],
  ])('%s', (_, range, part) => expect(clipRange(range, RUN)).toEqual(part))

  test('returns the same object for an unclipped range, to avoid a redraw', () => {
    const range = { from: 10, to: 20 }
    expect(clipRange(range, RUN)).toBe(range)
  })
})
