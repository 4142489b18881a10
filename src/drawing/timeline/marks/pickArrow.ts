// Hit testing for arrows between lanes.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { GroupBox } from '../layout.ts'
import { arrowTracksOf } from './arrow.ts'
import { lostFractionOf, pathFractionAt } from './arrowPath.ts'
import { HIT_TOLERANCE, type MarkRef, marksNear } from './nearMarks.ts'

/** The arrowhead starts at this fraction of the path. Pointing at it selects the arrival event. */
const HEAD_FRACTION = 2 / 3

/** The arrow at a point. An arrow cannot be hit where it passes behind a state row. */
export function pickArrow(
  lanes: readonly Lane[],
  box: GroupBox,
  axis: Axis,
  x: number,
  y: number,
): Omit<MarkRef, 'group'> | undefined {
  if (box.lanes.some(({ states }) => y >= states.top && y <= states.top + states.height)) return undefined
  let best: Omit<MarkRef, 'group'> | undefined
  let least = HIT_TOLERANCE
  for (const { lane, track, course, hops } of arrowTracksOf({ axis }, lanes, box).apart) {
    const share = pathFractionAt(course, y)
    if (hops || share < 0 || share > 1) continue
    for (const index of marksNear(track, axis, x)) {
      const start = axis.x(track.from[index])
      const end = axis.x(track.to[index])
      const drawn = track.lost[index] === 1 ? lostFractionOf(box, course) : 1
      const nearest = track.crossOnly?.[index] ? drawn : Math.min(share, drawn)
      const away = Math.hypot(start + (end - start) * nearest - x, (nearest - share) * (course.endY - course.startY))
      if (away > least) continue
      least = away
      const place = { lane: lanes.indexOf(lane), track: lane.tracks.indexOf(track), index }
      const arrival = nearest >= HEAD_FRACTION * drawn ? (track.arrival?.[index] ?? -1) : -1
      best = arrival < 0 ? { ...place, row: track.row[index] } : { ...place, row: arrival, head: true }
    }
  }
  return best
}
