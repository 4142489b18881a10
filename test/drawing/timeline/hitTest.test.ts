// Finding the mark at a point, and the position of an event.

import { describe, expect, test } from 'vitest'
import type { Lane, LaneGroup } from '../../../src/base/core/lanes/lane.ts'
import type { EventIndex } from '../../../src/base/core/trace/trace.ts'
import { axisLayoutOf, axisOf } from '../../../src/drawing/timeline/axis/axis.ts'
import { hitTest, markOfEvent } from '../../../src/drawing/timeline/hitTest.ts'
import { layoutOf } from '../../../src/drawing/timeline/layout.ts'
import { busyLaneGroup, laneGroupOf } from '../../support/lanes.ts'

const RUN = 1000
const [result, broker] = laneGroupOf(
  ['caller', '', ['span', [0, 600, 'failed', 'blocked', 1]], ['dot', [600, 600, 'failed', 'timeout', 9]]],
  [
    'broker',
    '',
    ['span', [100, 300, 'kernel', 'CONNECTING', 2], [310, 400, 'backoff', 'backoff', 6]],
    ['span', [100, 300, 'setting', 'wait', 3]],
  ],
).lanes
const group: LaneGroup = { lanes: [{ ...result, kind: 'result' }, broker] }
const other = laneGroupOf(['caller', '', ['span', [0, 200, 'setting', 'blocked', 1]]])
const groups = [group, other]
const layout = layoutOf(groups)
const axis = axisOf(axisLayoutOf([], RUN), { from: 0, to: RUN }, RUN)

/** The event of the mark at an instant (1 pixel is 1 ms), in the middle of a lane's track. */
function eventAt(at: number, lane: number, track: number, of: readonly LaneGroup[] = groups): EventIndex | undefined {
  const box = layout.groups[0]?.lanes[lane]?.tracks[track]
  return box && hitTest(of, layout, axis, at, box.top + box.height / 2)?.event
}

describe('a point', () => {
  test.each<readonly [name: string, at: number, lane: number, track: number, event: EventIndex | undefined]>([
    ['lies in a span', 50, 0, 0, 1],
    ['lies in a span near its end', 590, 0, 0, 1],
    ['belongs to a dot that lies on a span', 597, 0, 0, 9],
    ['belongs to a dot near it', 603, 0, 1, 9],
    ['belongs to nothing far from everything', 700, 0, 0, undefined],
    ['belongs to the nearer of two spans', 308, 1, 0, 6],
    ['lies in a second row of spans', 200, 1, 1, 3],
  ])('%s', (_, at, lane, track, event) => expect(eventAt(at, lane, track)).toBe(event))

  test('on a header or below all lanes hits nothing', () => {
    expect(hitTest(groups, layout, axis, 50, 5)).toBeUndefined()
    expect(hitTest(groups, layout, axis, 50, layout.height + 5)).toBeUndefined()
  })

  test('finds its mark among very many', () => {
    const busy = [busyLaneGroup(1, 100_000, 20)]
    const wide = axisOf(axisLayoutOf([], 2_000_000), { from: 1_000_000, to: 1_001_000 }, 1000)
    const found = hitTest(busy, layoutOf(busy), wide, 505, 46)
    expect(found?.index).toBe(50_025)
  })
})

test('an event is found in its own lane before a lane that refers to it', () => {
  const refers = laneGroupOf(
    ['batch 0', '', ['dot', [5, 5, 'failed', 'collateral', 8]]],
    ['broker', '', ['dot', [5, 5, 'failed', 'closed', 8]]],
  )
  const [batch, broker] = refers.lanes
  const from = (lane: typeof batch) => lane?.tracks.map((track) => ({ ...track, refers: true as const })) ?? []
  const both = { lanes: [{ ...(batch as Lane), tracks: from(batch) }, broker as Lane] }
  expect(markOfEvent([both], 0, 8)?.lane).toBe(1)
  expect(markOfEvent([{ lanes: both.lanes.slice(0, 1) }], 0, 8)?.lane).toBe(0)
})

test('an event is found where it is drawn', () => {
  expect(markOfEvent(groups, 0, 6)).toEqual({ group: 0, lane: 1, track: 0, index: 1, event: 6 })
  expect(markOfEvent(groups, 1, 6)).toBeUndefined()
})

test('in an overlay, each half of a lane leads to the marks of its own group', () => {
  const over = layoutOf(groups, { overlay: [0, 1] })
  const spotAt = (of: number) => {
    const box = over.groups[of]?.lanes[0]?.tracks[0]
    return box && hitTest(groups, over, axis, 100, box.top + box.height / 2)
  }
  expect(spotAt(0)).toMatchObject({ group: 0, lane: 0, event: 1 })
  expect(spotAt(1)).toMatchObject({ group: 1, lane: 0, event: 1 })
})
