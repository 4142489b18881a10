import { expect, test } from 'vitest'
import { spanOfTimelines } from '../../src/analysis/review/shownRows.ts'

test.each([
  [[12, 12, 12, 50], 50],
  [[12, 40, 70, 364], 70],
])('timelines of %j s have a scale of %i s', (seconds, scale) => {
  expect(spanOfTimelines(seconds.map((each) => ({ from: 0, to: 1000 * each, bars: [] })))).toBe(1000 * scale)
})
