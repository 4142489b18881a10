import { expect, test } from 'vitest'
import { compareReadings, thresholds } from '../../../src/analysis/results/compare.ts'

const time = { unit: 'ms', better: 'less' }
const count = { unit: 'count', better: 'less' }
const opposite = { better: 'worse', same: 'same', worse: 'better' }

// biome-ignore format: a case is one line.
test.each([
  ['a late success after an early failure', time, { value: 30_000, fails: true }, { value: 50_000 }, 'better better better'],
  ['no end after a failure', time, { value: 30_000, fails: true }, { value: 1000, atLeast: true }, 'worse worse worse'],
  ['2 waits without an end', time, { value: 1000, atLeast: true }, { value: 90_000, atLeast: true }, 'same same same'],
  ['6 ms in 90 s', time, { value: 90_000 }, { value: 90_006 }, 'same same same'],
  ['10% longer', time, { value: 10_000 }, { value: 11_000 }, 'worse same same'],
  ['30% longer', time, { value: 10_000 }, { value: 13_000 }, 'worse worse same'],
  ['10 times a few ms', time, { value: 10 }, { value: 100 }, 'worse same same'],
  ['a count that appears', count, { value: 0 }, { value: 1 }, 'worse worse worse'],
  ['a count that grows', count, { value: 1 }, { value: 18_000 }, 'worse worse worse'],
  ['a larger margin', { unit: 'ms', better: 'more' }, { value: 300 }, { value: 4300 }, 'better better better'],
])('%s', (_, measure, was, is, expected) => {
  const orders = (a, b) => ['shown', 'sameCase', 'otherCase'].map((each) => compareReadings(measure, a, b, thresholds[each]))
  expect(orders(was, is).join(' ')).toBe(expected)
  expect(orders(is, was).map((order) => opposite[order]).join(' ')).toBe(expected)
})
