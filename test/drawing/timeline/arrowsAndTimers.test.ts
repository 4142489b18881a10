// Arrows: an arrow's path, which of many arrows are drawn, and which one the pointer hits.

import { describe, expect, test } from 'vitest'
import type { Lane, LaneGroup, Track } from '../../../src/base/core/lanes/lane.ts'
import { selectLanes } from '../../../src/base/core/lanes/selectLanes.ts'
import { type Axis, axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { hitTest, markOfRow } from '../../../src/drawing/timeline/hitTest.ts'
import { type GroupBox, layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { arrowTracksOf } from '../../../src/drawing/timeline/marks/arrow.ts'
import { findArrowPath, pathFractionAt } from '../../../src/drawing/timeline/marks/arrowPath.ts'
import { type MessageChoice, withShownMessages } from '../../../src/drawing/timeline/shownMessages.ts'
import { laneGroupOf, lanesAt, type MarkSpec, readLabel } from '../../support/lanes.ts'

const RUN = 1000
const axis = axisOf(axisLayoutOf([], RUN), { from: 0, to: RUN }, RUN)

/** The lane of a node that sends to another lane, given by its index in the group. Each message is from, to and event. */
function node(
  name: string,
  arrows: readonly (readonly [other: number, ...lines: MarkSpec[]])[],
  more: Partial<Track> = {},
): Lane {
  const [lane] = laneGroupOf([name, '', ['span', [0, RUN, 'healthy', 'Follower', 900]]]).lanes
  const sent = arrows.map(([other, ...lines]): Track => {
    const [track] = laneGroupOf([name, '', ['message', ...lines]]).lanes[0]?.tracks ?? []
    return { ...(track as Track), mark: 'arrow', other, lost: new Uint8Array(lines.length), ...more }
  })
  return { ...(lane as Lane), labels: ['Follower', ''].map(readLabel), tracks: [...(lane?.tracks ?? []), ...sent] }
}

const strip: Lane = laneGroupOf(['who leads', '', ['span', [0, RUN]]]).lanes[0] as Lane
const three: LaneGroup = {
  lanes: [
    strip,
    node('n1', [[3, [100, 140, 'healthy', '', 10]]]),
    node('n2', [
      [1, [200, 260, 'setting', '', 20]],
      [2, [300, 310, 'setting', '', 21]],
    ]),
    node('n3', [[1, [400, 500, 'setting', '', 30]]]),
  ],
}
const layout = layoutOf([three])
const box = layout.groups[0] as GroupBox
const statesOf = (lane: number) => box.lanes[lane]?.states ?? { top: 0, height: 0 }

describe('the path of an arrow', () => {
  test('runs from the near edge of one row of states to that of the other', () => {
    expect(findArrowPath(box, 1, 3)).toMatchObject({
      startY: statesOf(1).top + statesOf(1).height,
      endY: statesOf(3).top,
    })
    expect(findArrowPath(box, 3, 1)).toMatchObject({
      startY: statesOf(3).top,
      endY: statesOf(1).top + statesOf(1).height,
    })
  })

  test('has its label in the first gap that it crosses', () => {
    expect(findArrowPath(box, 1, 3)?.labelLane).toBe(1)
    expect(findArrowPath(box, 3, 1)?.labelLane).toBe(2)
    for (const lane of [1, 2]) expect(box.lanes[lane]?.rows.words).toBeDefined()
  })

  test('to its own lane starts and ends below the state row', () => {
    const course = findArrowPath(box, 2, 2)
    expect(course?.startY).toBe(course?.endY)
  })
})

describe('a lane of a node', () => {
  test('keeps waits and labels apart, within its height', () => {
    const [span] = laneGroupOf(['', '', ['span', [0, 1]]]).lanes[0]?.tracks ?? []
    const lane = node('n1', [[2, [0, 1]]])
    const parked: Track = { ...(span as Track), within: true }
    const tracks = [...lane.tracks, parked, { ...parked }]
    for (const narrow of [false, true]) {
      const [first] = layoutOf([{ lanes: [{ ...lane, tracks }, node('n2', [])] }], { narrow }).groups[0]?.lanes ?? []
      const [states, , one, two] = first?.tracks ?? []
      const bottomOf = (each = { top: 0, height: 0 }) => each.top + each.height
      expect(one?.top).toBeGreaterThanOrEqual(bottomOf(states))
      expect(two?.top).toBeGreaterThanOrEqual(bottomOf(one))
      expect(first?.rows.words).toBeGreaterThan(bottomOf(two))
      expect(first?.rows.words).toBeLessThan(bottomOf(first))
    }
  })
})

/** The event under the point at fraction `share` of an arrow's path, offset by `by` pixels. */
function rowAlong(from: number, to: number, lane: number, other: number, share: number, by = 0): number | undefined {
  const course = findArrowPath(box, lane, other)
  if (!course) return undefined
  const y = course.startY + (course.endY - course.startY) * share
  return hitTest([three], layout, axis, from + (to - from) * share + by, y)?.row
}

describe('a pointer', () => {
  test.each<readonly [name: string, row: number | undefined, place: Parameters<typeof rowAlong>]>([
    ['hits an arrow near its start', 10, [100, 140, 1, 3, 0.1]],
    ['hits an arrow near its end', 10, [100, 140, 1, 3, 0.9]],
    ['hits an arrow that points up', 30, [400, 500, 3, 1, 0.3]],
    ['hits an arrow next to it', 20, [200, 260, 2, 1, 0.5, 3]],
    ['misses an arrow that is further away', undefined, [200, 260, 2, 1, 0.5, 12]],
  ])('%s', (_, row, place) => expect(rowAlong(...place)).toBe(row))

  test('hits the state row where an arrow passes behind it', () => {
    const course = findArrowPath(box, 3, 1)
    const y = statesOf(2).top + 5
    const x = 400 + 100 * (course ? pathFractionAt(course, y) : 0)
    expect(hitTest([three], layout, axis, x, y)?.row).toBe(900)
  })
})

test('the arrow of a row is found in the lane of its sender', () => {
  expect(markOfRow([three], 0, 30)).toMatchObject({ lane: 3, index: 0 })
})

describe('the head of an arrow', () => {
  const arriving: Lane[] = three.lanes.map((lane, l) => ({
    ...lane,
    tracks: lane.tracks.map((track) =>
      l === 1 && track.mark === 'arrow' ? { ...track, arrival: track.row.map((row) => row + 1000) } : track,
    ),
  }))
  const group: LaneGroup = { ...three, lanes: arriving }
  const course = findArrowPath(box, 1, 3)
  const at = (share: number) => {
    const y = (course?.startY ?? 0) + ((course?.endY ?? 0) - (course?.startY ?? 0)) * share
    return hitTest([group], layout, axis, 100 + 40 * share, y)
  }

  test('leads to the arrival, and its tail to the departure', () => {
    expect(at(0.1)).toMatchObject({ row: 10 })
    expect(at(0.1)).not.toHaveProperty('head')
    expect(at(0.9)).toMatchObject({ row: 1010, head: true })
  })

  test('is the mark of the arrival', () => {
    expect(markOfRow([group], 0, 1010)).toMatchObject({ lane: 1, head: true })
    expect(markOfRow([group], 0, 10)).not.toHaveProperty('head')
  })
})

const arrowsOf = ({ lanes }: LaneGroup): Track[] =>
  lanes.flatMap(({ tracks }) => tracks.filter(({ mark }) => mark === 'arrow'))

describe('the messages that are shown', () => {
  const sent: MarkSpec[] = [1, 2, 3].map((row) => [100 * row, 100 * row + 1, 'setting', '', row])
  const group = {
    lanes: [
      node('n1', [[1, ...sent]], { lost: Uint8Array.of(0, 0, 1), arrival: Int32Array.of(11, 12, 13) }),
      node('n2', []),
    ],
  }
  const chain = (of: number, row: number): MessageChoice => ({ chain: { group: of, rows: new Set([row]) } })

  test.each<readonly [name: string, choice: MessageChoice, to: number, rows: number[]]>([
    ['are the lost ones without a selection', {}, RUN, [3]],
    ['include one that is sent in the chain', chain(0, 1), RUN, [1, 3]],
    ['include one that arrives in the chain', chain(0, 12), RUN, [2, 3]],
    ['ignore the chain of another variant', chain(1, 1), RUN, [3]],
    ['are all on demand', { allMessages: true }, RUN, [1, 2, 3]],
    ['are all when few are in a zoomed view', {}, 200, [1, 2, 3]],
  ])('%s', (_, choice, to, rows) => {
    const [shown] = withShownMessages([group], axisOf(axis.axisLayout, { from: 0, to }, RUN), choice)
    expect([...arrowsOf(shown)[0].row]).toEqual(rows)
  })

  test('are the only ones that can be hit', () => {
    const place = layoutOf([group])
    const shown = withShownMessages([group], axis, chain(0, 1))
    const y = place.groups[0].lanes[0].rows.words ?? 0
    expect([100, 200, 300].map((x) => hitTest(shown, place, axis, x, y)?.row)).toEqual([1, undefined, 13])
  })
})

describe('selecting lanes', () => {
  const [leader, n1, n2, n3] = three.lanes
  const tracks = n3.tracks.map((track): Track => (track.mark === 'span' ? { ...track, detail: true } : track))
  const group: LaneGroup = {
    step: 1000,
    lanes: [{ ...leader, role: 'summary' }, n1, { ...n2, role: 'detail' }, { ...n3, tracks }],
  }

  test('leaves out details, and arrows still point to their lanes', () => {
    const main = lanesAt(group, 'main')
    expect(arrowsOf(main).map(({ other = 0 }) => main.lanes[other].id)).toEqual(['n3', 'n1'])
    expect(main.lanes.map((lane) => lane.tracks.length)).toEqual([1, 2, 1])
    expect(main.step).toBe(1000)
  })

  test('keeps a requested lane with its details, but not its arrows to hidden lanes', () => {
    const { lanes } = selectLanes(group, [leader.id, 'n3'], ['n3'])
    expect(lanes.map((lane) => lane.tracks.map(({ mark }) => mark))).toEqual([['span'], ['span']])
  })
})

describe('of many arrows', () => {
  const every = (ms: number) => Array.from({ length: Math.floor(RUN / ms) }, (_, i): MarkSpec => [i * ms, i * ms + 5])
  const busy = [strip, node('n1', [[2, ...every(2)]]), node('n2', [[1, ...every(200)]])]
  const drawn = (view: Axis) => {
    const { apart, dense } = arrowTracksOf({ axis: view }, busy, layoutOf([{ lanes: busy }]).groups[0] as GroupBox)
    return [apart, dense].map((flights) => flights.map(({ count }) => count))
  }

  test('sparse tracks are drawn as arrows, and dense ones as a line along the sender', () => {
    expect(drawn(axis)).toEqual([[5], [500]])
  })

  test('all are drawn in a zoomed view', () => {
    expect(drawn(axisOf(axisLayoutOf([], RUN), { from: 0, to: 100 }, RUN))).toEqual([[1, 51], []])
  })
})
