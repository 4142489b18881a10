// Finds the arrow that the pointer is on. An arrow is a message from one lane to another, and stands for two events. Pointing
// at its first two thirds selects the sending, and pointing at the last third selects the arrival.
//
// A place on an arrow is given as a fraction of its path, from 0 at the sender's lane to 1 at the receiver's.
//
// A track has the arrows from one lane to one other lane, so they all share the same top and bottom. It stores them in
// columns: arrow `index` is sent at `from[index]` and arrives at `to[index]`. `row` and `arrival` have the indexes of its
// two events.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import { type EventIndex, NO_EVENT } from '../../../base/core/trace/trace.ts'
import type { Axis } from '../axis/axis.ts'
import type { GroupBox } from '../layout.ts'
import { arrowTracksOf } from './arrow.ts'
import { lostFractionOf, pathFractionAt } from './arrowPath.ts'
import { HIT_TOLERANCE, type MarkRef, marksNear } from './nearMarks.ts'

/** From this fraction of the drawn line on, the pointer counts as being on the arrowhead. */
const HEAD_FRACTION = 2 / 3
/** The value in a track's column `lost` for a message that is lost on its way. Its line stops early, at a cross. */
const LOST_IN_TRANSIT = 1

/** The indexes of an arrow's lane, track and mark. `row` is the event that a click on it selects. */
type PickedArrow = Omit<MarkRef, 'group'>

/** Returns the arrow that is nearest to the point (x, y), if one is within `HIT_TOLERANCE` pixels. */
export function pickArrow(
  lanes: readonly Lane[],
  box: GroupBox,
  axis: Axis,
  x: number,
  y: number,
): PickedArrow | undefined {
  // Arrows pass behind the bars of a lane's states, so they cannot be hit there.
  const isOnStateRow = box.lanes.some(({ states }) => y >= states.top && y <= states.top + states.height)
  if (isOnStateRow) return undefined

  // `apart` has the tracks whose messages are drawn as separate arrows. The others have too many for that at this zoom.
  const { apart: tracksWithArrows } = arrowTracksOf({ axis }, lanes, box)
  let nearestArrow: PickedArrow | undefined
  let nearestDistance = HIT_TOLERANCE
  for (const { lane, track, course: path, hops: staysInLane } of tracksWithArrows) {
    const pointerFraction = pathFractionAt(path, y)
    // Skip the track if its arrows have no height, or if the pointer is above or below them.
    if (staysInLane || pointerFraction < 0 || pointerFraction > 1) continue

    for (const index of marksNear(track, axis, x)) {
      const drawnFraction = track.lost[index] === LOST_IN_TRANSIT ? lostFractionOf(box, path) : 1
      // Take the drawn point at the pointer's height, or else the last one. Some lost messages have only their cross.
      const hitFraction = track.crossOnly?.[index] ? drawnFraction : Math.min(pointerFraction, drawnFraction)
      const startX = axis.x(track.from[index])
      const endX = axis.x(track.to[index])
      const distanceX = startX + (endX - startX) * hitFraction - x
      const distanceY = (hitFraction - pointerFraction) * (path.endY - path.startY)
      const distance = Math.hypot(distanceX, distanceY)
      if (distance > nearestDistance) continue

      nearestDistance = distance
      const place = { lane: lanes.indexOf(lane), track: lane.tracks.indexOf(track), index }
      const arrivalEvent: EventIndex = track.arrival?.[index] ?? NO_EVENT
      const isOnHead = hitFraction >= HEAD_FRACTION * drawnFraction
      if (isOnHead && arrivalEvent >= 0) nearestArrow = { ...place, row: arrivalEvent, head: true }
      else nearestArrow = { ...place, row: track.row[index] }
    }
  }
  return nearestArrow
}
