import { expect, test } from 'vitest'
import { scrollOffsetFor } from '../../../src/drawing/timeline/overlay/scrollTo.ts'
import { laneGroupOf } from '../../support/lanes.ts'

const [SPAN, UNMARKED] = [1, 2]
const groups = [laneGroupOf(['Producer', ''], ['Broker', '', ['span', [0, 5, 'plain', '', SPAN]]])]

// The lanes start at 120 px and 300 px. The span is from 360 px to 380 px.
const laneBoxes = [
  { top: 120, height: 180, states: { top: 130, height: 20 }, tracks: [] },
  { top: 300, height: 100, states: { top: 320, height: 20 }, tracks: [{ top: 360, height: 20 }] },
]
const layout = { header: 20, groups: [{ top: 100, height: 300, lanes: laneBoxes }] }

test.each([
  ['a visible mark needs no scrolling', 0, SPAN, 360, 380, undefined],
  ['the whole group is shown if it fits', 0, SPAN, 0, 270, 120],
  ['the lane is shown if the group does not fit', 0, SPAN, 0, 269, 300],
  ['only the mark is shown if its lane does not fit', 0, SPAN, 0, 89, 350],
  ['a mark that is taller than the view is visible with any part', 0, SPAN, 365, 375, undefined],
  ['an event without a mark shows the top of its group', 0, UNMARKED, 300, 400, 120],
  ['a group that is not drawn needs no scrolling', 1, SPAN, 0, 100, undefined],
])('%s', (_, group, event, from, to, expected) => {
  expect(scrollOffsetFor(groups, layout, { group, event }, { from, to })).toBe(expected)
})
