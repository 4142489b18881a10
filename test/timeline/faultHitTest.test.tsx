// Which fault the pointer hits when faults overlap and each is enabled in only some variants.

import { describe, expect, test } from 'vitest'
import { axisLayoutOf, axisOf } from '../../src/drawing/timeline/axis/axis.ts'
import { FaultBand, type TimelineFault } from '../../src/drawing/timeline/faults/band.ts'
import { FaultHitTester } from '../../src/drawing/timeline/faults/hitTest.ts'
import { layoutOf } from '../../src/drawing/timeline/layout.ts'
import { laneGroupOf } from '../support/lanes.ts'

const RUN = 1000
const group = laneGroupOf(['node 1', '', ['band', [0, 1, 'fault', 'pause', 0]]])
const groups = [group, group]
const layout = layoutOf(groups)
const axis = axisOf(axisLayoutOf([], RUN), { from: 0, to: RUN }, RUN)
const under = { axis: () => axis, layout: () => layout, groups: () => groups }

const pause = (fault: number, at: number, until: number, on: readonly boolean[]): TimelineFault => ({
  fault,
  lanes: ['node 1'],
  kind: 'pause',
  at,
  until,
  lasts: true,
  on,
  words: `pause ${fault}`,
})

// The first fault is enabled in A. The second lies within it and is enabled in B.
const faults = [pause(0, 200, 800, [true, false]), pause(1, 300, 700, [false, true])]
const bands = groups.flatMap((_, index) => faults.map((fault) => new FaultBand(fault, index, 0)))

/** The fault that a drag at `x` (1 pixel is 1 ms) would move in a variant, and the one that a click there selects. */
function takenAt(x: number, variant: number, chosen?: FaultBand) {
  const aim = new FaultHitTester(
    under,
    () => 'node',
    () => ({ bands, chosen }),
  )
  const { top = 0, height = 0 } = layout.groups[variant]?.lanes[0] ?? {}
  const point = { x, y: top + height - 2 }
  const place = aim.laneAt(point)
  if (!place) throw new Error('no lane is there')
  const held = aim.dragTargetAt(point, place, false)
  return { held: held && `${held.part} ${held.band.of.fault}`, clicked: aim.bandAt(point, place)?.of.fault }
}

describe('among overlapping faults', () => {
  test.each([
    ['the middle', 500, 'whole'],
    ['the end of the inner one, which is off in A', 300, 'whole'],
    ['the end of the outer one', 201, 'start'],
  ])('the one that is enabled in A is hit at %s', (_, x, part) => {
    expect(takenAt(x, 0)).toEqual({ held: `${part} 0`, clicked: 0 })
  })

  test('the one that is enabled in B is hit first, and the other outside of it', () => {
    expect(takenAt(500, 1)).toEqual({ held: 'whole 1', clicked: 1 })
    expect(takenAt(201, 1)).toEqual({ held: 'start 0', clicked: 0 })
  })

  test('a selected but disabled fault does not come before an enabled one', () => {
    expect(takenAt(500, 0, bands[1]).held).toBe('whole 0')
    expect(takenAt(500, 1, bands[2]).held).toBe('whole 1')
  })
})
