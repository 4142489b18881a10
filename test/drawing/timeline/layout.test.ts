// The vertical layout of the timeline.

import { describe, expect, test } from 'vitest'
import type { Mark } from '../../../src/base/core/lanes/lane.ts'
import { SPACINGS } from '../../../src/drawing/timeline/laneRows.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { type LaneSpec, laneGroupOf } from '../../support/lanes.ts'

const lane = (name: string, ...marks: readonly Mark[]): LaneSpec => [
  name,
  '',
  ...marks.map((mark) => [mark, [0, 1]] as const),
]
const broker = lane('broker', 'span', 'span')

describe.each([false, true])('a layout (narrow: %s)', (narrow) => {
  const groups = [
    laneGroupOf(lane('caller', 'span'), broker),
    laneGroupOf(broker, lane('idle'), lane('two', 'span', 'span')),
  ]
  const layout = layoutOf(groups, { narrow })

  test('stacks groups and lanes without a gap or an overlap', () => {
    let bottom = 0
    for (const group of layout.groups) {
      expect(group.top).toBeGreaterThanOrEqual(bottom)
      bottom = group.lanes[0].top
      expect(bottom).toBeGreaterThanOrEqual(group.top + layout.header)
      for (const box of group.lanes) {
        expect(box.top).toBe(bottom)
        bottom = box.top + box.height
      }
      expect(group.top + group.height).toBeGreaterThanOrEqual(bottom)
      bottom = group.top + group.height
    }
    expect(layout.height).toBe(bottom)
  })

  test('keeps every row within its lane', () => {
    const boxes = layout.groups[0]?.lanes[1]
    for (const box of boxes?.tracks ?? []) {
      expect(box.top).toBeGreaterThanOrEqual(boxes?.top ?? 0)
      expect(box.top + box.height).toBeLessThanOrEqual((boxes?.top ?? 0) + (boxes?.height ?? 0))
    }
  })

  test('gives a second track of states a row of its own', () => {
    const [first, second] = layout.groups[1]?.lanes[2]?.tracks ?? []
    expect(second?.top).toBeGreaterThan((first?.top ?? 0) + (first?.height ?? 0))
  })
})

test('names are beside the lanes where there is room', () => {
  expect(layoutOf([]).left).toBeGreaterThan(layoutOf([], { narrow: true }).left)
})

test('a longer name widens the column, and a name of 32 characters goes above its lane', () => {
  const [short, longer, longest] = ['n1', 'kafka-1.example', 'W'.repeat(32)].map((name) =>
    layoutOf([laneGroupOf(lane(name, 'span'))]),
  )
  expect(longer.left).toBeGreaterThan(short.left)
  expect(longest.left).toBe(short.left)
  expect([longer, longest].map(({ groups }) => groups[0].lanes[0].isNameAbove)).toEqual([false, true])
})

test('a name that wraps on a phone gets a second line', () => {
  const heightOf = (name: string) => layoutOf([laneGroupOf(lane(name, 'span'))], { narrow: true }).height
  expect(heightOf('W'.repeat(32)) - heightOf('n1')).toBe(16)
})

test('sizes follow the font size', () => {
  const { header, groups } = layoutOf([laneGroupOf(broker)], { scale: 1.5 })
  expect([header, groups[0].lanes[0].states.height]).toEqual([45, 36])
})

test('the lane of the faults is above the groups', () => {
  const { faults, groups } = layoutOf([laneGroupOf(broker)], { faults: laneGroupOf(broker).lanes[0] })
  expect(groups[0].top).toBe(faults.box.height)
})

describe.each([false, true])('two groups in one place (narrow: %s)', (narrow) => {
  const upper = laneGroupOf(lane('caller', 'span'), lane('broker 1', 'span'), lane('only above', 'span'))
  const lower = laneGroupOf(lane('caller', 'span'), lane('only below', 'span'), lane('broker 1', 'span', 'span'))
  const [first, second] = layoutOf([upper, lower], { narrow, overlay: [0, 1] }).groups

  test('cover the same area, below both headers', () => {
    expect([first.top, first.height]).toEqual([second.top, second.height])
    expect(first.lanes[0].top).toBeGreaterThanOrEqual(2 * 30)
  })

  test('have the lanes of one name right above each other, and each other lane once', () => {
    const order = [
      [first, 0],
      [second, 0],
      [first, 1],
      [second, 2],
      [first, 2],
      [second, 1],
    ] as const
    let bottom = first.lanes[0].top
    for (const [group, index] of order) {
      const box = group.lanes[index]
      expect(box?.top).toBe(bottom)
      bottom += box?.height ?? 0
    }
    expect(first.top + first.height).toBeGreaterThanOrEqual(bottom)
  })

  test('keep every mark within its half', () => {
    for (const { lanes } of [first, second])
      for (const { top, height, tracks } of lanes)
        for (const box of tracks) {
          expect(box.top).toBeGreaterThanOrEqual(top)
          expect(box.top + box.height).toBeLessThanOrEqual(top + height)
        }
  })
})

test.each<readonly [name: string, overlay: readonly [number, number], order: number[]]>([
  ['the first two', [0, 1], [0, 0, 1, 2]],
  ['the two in the middle', [1, 2], [0, 1, 1, 2]],
  ['the last two', [2, 3], [0, 1, 2, 2]],
  ['two that are not adjacent', [0, 2], [0, 1, 0, 2]],
])('an overlay of %s takes the place of its first group', (_, overlay, order) => {
  const { groups } = layoutOf(Array(4).fill(laneGroupOf(broker)), { overlay })
  const tops = [...new Set(groups.map(({ top }) => top))].sort((a, b) => a - b)
  expect(groups.map(({ top }) => tops.indexOf(top))).toEqual(order)
})

test.each(SPACINGS)('the state of a node has room for a name of two lines (span of $span px)', (spacing) => {
  const [state] = laneGroupOf(lane('Broker 1', 'span')).lanes
  const { groups } = layoutOf([{ lanes: [{ ...state, kind: 'state', node: 'broker 1' }] }], { spacing })
  expect(groups[0].lanes[0].height).toBeGreaterThanOrEqual(30)
})
