import { expect, test } from 'vitest'
import { type Tone, tones } from '../../../src/base/core/lanes/lane.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { repeatsIn } from '../../../src/drawing/timeline/marks/repeats.ts'
import { laneGroupOf, type MarkSpec } from '../../support/lanes.ts'

/** 100 attempts of 2 ms, one each second, and then a connection that lasts. The view is 600 px wide. */
function repeatsOf(to: number, between: Tone) {
  const attempts = Array.from({ length: 100 }, (_, n): MarkSpec[] => [
    [1000 * n, 1000 * n + 2, 'failed', 'connecting · refused'],
    [1000 * n + 2, 1000 * (n + 1), between, between],
  ])
  const [lane] = laneGroupOf([
    'broker 1',
    '',
    ['span', ...attempts.flat(), [100_000, 200_000, 'healthy', 'connected']],
  ]).lanes
  const axis = axisOf(axisLayoutOf([], 200_000), { from: 0, to }, 600)
  return repeatsIn(lane, lane.tracks[0], axis)
}

test('spans that are too small to tell apart are one bar, named after those that take the most time', () => {
  expect(repeatsOf(200_000, 'backoff')).toEqual([
    { first: 0, end: 200, tone: tones.indexOf('backoff'), label: { name: 'backoff', details: ['100 times'] } },
  ])
})

test('they are drawn one by one after zooming in', () => {
  expect(repeatsOf(10_000, 'backoff')).toEqual([])
})

test('short failures of a working system are not merged', () => {
  expect(repeatsOf(200_000, 'healthy')).toEqual([])
})
