// Finding the idle intervals of a run.

import { describe, expect, test } from 'vitest'
import { foldsOf } from '../../../src/drawing/timeline/axis/folds.ts'
import { busyLaneGroup, laneGroupOf } from '../../support/lanes.ts'

const RUN = 100_000

describe('an idle interval', () => {
  test('is folded where no lane of any variant begins or ends anything', () => {
    const first = laneGroupOf(['caller', '', ['span', [0, 60_000]]])
    const second = laneGroupOf(['caller', '', ['span', [0, 20_000]]])
    const folds = foldsOf([first, second], RUN)
    expect(folds).toHaveLength(3)
    for (const { from, to } of folds) {
      for (const moment of [0, 20_000, 60_000]) expect(from < moment && moment < to).toBe(false)
    }
  })

  test('keeps a margin to the marks next to it', () => {
    const [fold] = foldsOf([laneGroupOf(['caller', '', ['span', [0, 500], [90_000, 90_500]]])], RUN)
    expect(fold?.from).toBeGreaterThan(500)
    expect(fold?.to).toBeLessThan(90_000)
  })

  test('at the end of the run is folded to the end', () => {
    expect(foldsOf([laneGroupOf(['caller', '', ['span', [0, 500]]])], RUN).at(-1)?.to).toBe(RUN)
  })

  test('is not split by equal marks that follow each other', () => {
    const looks = Array.from({ length: 1000 }, (_, i) => [i * 50, (i + 1) * 50, 'plain', 'looks'] as const)
    expect(foldsOf([laneGroupOf(['poll loop', '', ['span', ...looks]])], RUN)).toHaveLength(2)
  })

  test('is split by a timer, a dot and a fault', () => {
    const group = laneGroupOf([
      'broker',
      '',
      ['timer', [0, 30_000]],
      ['dot', [55_000, 55_000]],
      ['span', [80_000, Number.POSITIVE_INFINITY]],
    ])
    const folds = foldsOf([group], RUN)
    for (const moment of [30_000, 55_000, 80_000])
      expect(folds.some(({ from, to }) => from < moment && moment < to)).toBe(false)
  })
})

test.each<readonly [name: string, groups: Parameters<typeof foldsOf>[0]]>([
  ['a busy run has no folds', [busyLaneGroup(2, 1000, 100)]],
  [
    'a short idle interval is not folded, even if it is the only one left',
    [laneGroupOf(['caller', '', ['span', [0, 3], [5, 8], [10, RUN]]])],
  ],
])('%s', (_, groups) => expect(foldsOf(groups, RUN).filter(({ to }) => to < RUN / 2)).toEqual([]))

test('folds are in order, apart, and within the run', () => {
  const spans = Array.from({ length: 12 }, (_, i) => [i * i * 700, i * i * 700 + 40, 'plain', `n ${i}`] as const)
  const folds = foldsOf([laneGroupOf(['caller', '', ['span', ...spans]])], RUN)
  let last = 0
  for (const { from, to } of folds) {
    expect(from).toBeGreaterThanOrEqual(last)
    expect(to).toBeGreaterThan(from)
    last = to
  }
  expect(last).toBeLessThanOrEqual(RUN)
})
