// Axis labels: round values, one unit, no overlap or overflow, and the duration of each fold.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type AxisView, axisLayoutOf, axisOf, type Fold } from '../../../src/drawing/timeline/axis/axis.ts'
import { type AxisLabels, axisLabelsOf, type CoveredRange, unitOf } from '../../../src/drawing/timeline/axis/ticks.ts'

const widthOf = (text: string): number => text.length * 6.3
const plain = (text: string): string => text.replace(/[\u00a0\u202f]/g, ' ')

function marking(
  until: number,
  view: AxisView = { from: 0, to: until },
  { folds = [] as readonly Fold[], width = 600, covered = [] as readonly CoveredRange[] } = {},
): AxisLabels {
  return axisLabelsOf(axisOf(axisLayoutOf(folds, until), view, width), widthOf, covered)
}

const labels = ({ ticks }: AxisLabels): string[] => ticks.map(({ text }) => plain(text))

describe('labels', () => {
  test.each<readonly [name: string, until: number, view: AxisView, first: readonly string[]]>([
    ['count in seconds over a usual run', 133_000, { from: 0, to: 133_000 }, ['0', '20 s', '40 s']],
    [
      'have a digit more where the steps need it',
      133_000,
      { from: 10_000, to: 12_500 },
      ['10.0 s', '10.5 s', '11.0 s'],
    ],
    [
      'count in milliseconds below two seconds',
      133_000,
      { from: 10_040, to: 10_060 },
      ['10,040 ms', '10,045 ms', '10,050 ms'],
    ],
    [
      'never point between two milliseconds',
      133_000,
      { from: 10_046, to: 10_050 },
      ['10,046 ms', '10,047 ms', '10,048 ms'],
    ],
    ['count in minutes from an hour on', 7_200_000, { from: 0, to: 7_200_000 }, ['0', '20 min', '40 min']],
  ])('%s', (_, until, view, first) => expect(labels(marking(until, view)).slice(0, first.length)).toEqual(first))

  test('a lone label has no more digits than it needs', () => {
    const folds = [
      { from: 1000, to: 59_900 },
      { from: 60_100, to: 132_000 },
    ]
    expect(labels(marking(133_000, undefined, { folds }))).toContain('60 s')
  })

  test('short pieces of a long run are labeled in minutes and seconds', () => {
    const folds = [{ from: 60_000, to: 7_190_500 }]
    expect(labels(marking(7_195_000, undefined, { folds })).at(-1)).toBe('119:55 min')
  })
})

test.each<readonly [span: number, unit: string]>([
  [4, 'ms'],
  [1999, 'ms'],
  [2000, 's'],
  [3_599_999, 's'],
  [3_600_000, 'min'],
])('a view of %i ms is labeled in %s', (span, unit) => expect(unitOf(span)).toBe(unit))

describe('folds', () => {
  const folds = [
    { from: 1200, to: 9900 },
    { from: 20_500, to: 130_950 },
  ]

  test('say how much time they skip', () => {
    expect(marking(133_000, undefined, { folds }).cuts.map(({ title }) => plain(title))).toEqual([
      'skips 8.7 s',
      'skips 110 s',
    ])
  })

  test('say the whole skipped time if they are partly in view', () => {
    expect(marking(133_000, { from: 0, to: 100_000 }, { folds }).cuts.map(({ title }) => plain(title))).toEqual([
      'skips 8.7 s',
      'skips 110 s',
    ])
  })

  test('have a label only where there is room, starting with the longest', () => {
    expect(plain(marking(133_000, undefined, { folds }).cuts[1].text)).toBe('skips 110 s')
    expect(marking(133_000, undefined, { folds, width: 110 }).cuts.map(({ text }) => text)).toEqual(['', ''])
  })
})

describe('in a covered range of the axis', () => {
  const folds = [{ from: 1200, to: 130_950 }]
  const cut = marking(133_000, undefined, { folds }).cuts[0]
  const middle = ((cut?.left ?? 0) + (cut?.right ?? 0)) / 2

  test('there is no label, and the others stay where they were', () => {
    const all = labels(marking(133_000))
    const covered = [{ from: 80, to: 104 }]
    const left = labels(marking(133_000, undefined, { covered }))
    expect(all.filter((label) => !left.includes(label))).toEqual(['20 s'])
  })

  test('a fold has no label', () => {
    const covered = [{ from: middle, to: middle + 24 }]
    expect(cut?.text).not.toBe('')
    expect(marking(133_000, undefined, { folds, covered }).cuts[0]?.text).toBe('')
  })
})

test('a fold that fills the picture has ticks', () => {
  const folds = [{ from: 20_500, to: 130_950 }]
  expect(labels(marking(133_000, { from: 40_000, to: 50_000 }, { folds })).slice(0, 2)).toEqual(['40 s', '42 s'])
})

test('no label lies over another, over an edge or under what covers it, in one unit', () => {
  const runs = fc.record({
    until: fc.integer({ min: 4, max: 86_400_000 }),
    edges: fc.tuple(fc.double({ min: 0, max: 1, noNaN: true }), fc.double({ min: 0, max: 1, noNaN: true })),
    cut: fc.option(
      fc.tuple(fc.double({ min: 0, max: 0.5, noNaN: true }), fc.double({ min: 0.51, max: 1, noNaN: true })),
    ),
    width: fc.integer({ min: 80, max: 2000 }),
    mark: fc.option(fc.double({ min: 0, max: 1, noNaN: true })),
  })
  fc.assert(
    fc.property(runs, ({ until, edges, cut, width, mark }) => {
      const from = Math.min(...edges) * (until - 4)
      const view = { from, to: Math.max(Math.min(Math.max(...edges) * until, until), from + 4) }
      const folds = cut && until > 100 ? [{ from: Math.floor(cut[0] * until), to: Math.ceil(cut[1] * until) }] : []
      const covered = mark === null ? [] : [{ from: mark * width, to: mark * width + 24 }]
      const { ticks, cuts, unit } = marking(until, view, { folds, width, covered })
      const row = [...ticks, ...cuts.filter(({ text }) => text)].sort((a, b) => a.textX - b.textX)
      for (const [i, { textX, text }] of row.entries()) {
        expect(textX).toBeGreaterThanOrEqual(-4.001)
        expect(textX + widthOf(text)).toBeLessThanOrEqual(width + 4.001)
        for (const other of covered) expect(textX + widthOf(text) <= other.from || textX >= other.to).toBe(true)
        const next = row[i + 1]
        if (next) expect(next.textX).toBeGreaterThanOrEqual(textX + widthOf(text))
      }
      for (const { at, text } of ticks) {
        expect(Number.isInteger(at)).toBe(true)
        expect(text === '0' || text.endsWith(`\u00a0${unit}`)).toBe(true)
      }
    }),
  )
})

test('a step has its number', () => {
  const stepped = (until: number, view: AxisView = { from: 0, to: until }): string[] =>
    labels(axisLabelsOf(axisOf(axisLayoutOf([], until), view, 900), widthOf, [], true))
  // A run of 4 steps ends at the end of the fourth step's interval.
  expect(stepped(5000)).toEqual(['0', '1', '2', '3', '4'])
  expect(stepped(100_000).slice(0, 3)).toEqual(['0', '10', '20'])
  expect(stepped(5000, { from: 1800, to: 2300 })).toEqual(['2'])
})
