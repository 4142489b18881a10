import { expect, test } from 'vitest'
import { findWaitScaleMs, waitBarOf } from '../../../src/tools/review/shownFailures.ts'
import { smallReview } from '../../support/smallReview.ts'

test.each([
  [[12, 12, 12, 50], 50],
  [[12, 40, 70, 364], 70],
])('waits of %j s have a scale of %i s', (seconds, scale) => {
  const failures = seconds.map((each) => ({ outcomes: { outage: { reading: { value: 1000 * each } } } }))
  expect(findWaitScaleMs({ system: smallReview, variants: [{ failures }] })).toBe(1000 * scale)
})

test.each([
  ['within the scale has its share', { value: 25_000 }, { share: 0.5, isCut: false }],
  ['beyond the scale is full and cut', { value: 363_000 }, { share: 1, isCut: true }],
  ['that does not end is full and cut', { value: 25_000, atLeast: true }, { share: 1, isCut: true }],
])('the bar of a wait %s', (_, reading, bar) => expect(waitBarOf(reading, 50_000)).toEqual(bar))
