// Finds the y positions at which the arrow of a message starts and ends. Its x positions are simply the times at which the
// message is sent and arrives. An arrow runs between the facing edges of the two lanes' state rows:
//
//   node 1   ████████████     startY, the bottom of this row
//               ╲ Fetch       the label is in the first gap that the arrow crosses
//   node 2   ████████████     the arrow passes behind this row
//                 ╲
//   node 3   ████████████     endY, the top of this row

import type { Box, GroupBox, LaneBox } from '../layout.ts'

/** Positions are in pixels. */
export type ArrowPath = {
  readonly startY: number
  readonly endY: number
  /** The index of the lane above the first gap that the arrow crosses. The label goes in that gap. */
  readonly labelLane: number
}

/** Returns the path between two lanes, which are given by index. Returns undefined if the group lacks one of them. */
export function findArrowPath({ lanes }: GroupBox, fromLane: number, toLane: number): ArrowPath | undefined {
  const fromRow = lanes[fromLane]?.states
  const toRow = lanes[toLane]?.states
  if (!fromRow || !toRow) return undefined

  const isToItself = fromLane === toLane
  if (isToItself) return { startY: bottomY(fromRow), endY: bottomY(fromRow), labelLane: fromLane }
  const pointsDown = toRow.top > fromRow.top
  if (pointsDown) return { startY: bottomY(fromRow), endY: toRow.top, labelLane: fromLane }
  return { startY: fromRow.top, endY: bottomY(toRow), labelLane: findLaneAbove(lanes, fromLane) }
}

const bottomY = ({ top, height }: Box): number => top + height

/** Returns the index of the lane directly above a lane on the screen, or -1 if there is none. */
function findLaneAbove(lanes: readonly LaneBox[], lane: number): number {
  let nearestLane = -1
  let nearestTop = -Infinity
  for (const [index, { top }] of lanes.entries()) {
    if (top < lanes[lane].top && top > nearestTop) {
      nearestLane = index
      nearestTop = top
    }
  }
  return nearestLane
}

/** Returns the fraction of the path that is drawn for a message that is lost in transit. It ends in the gap with its label. */
export function lostFractionOf({ lanes }: GroupBox, path: ArrowPath): number {
  const labelLane = lanes[path.labelLane]
  if (!labelLane || path.startY === path.endY) return 1
  // `rows.words` is the y of the lane's row for labels, if it has one.
  const labelY = labelLane.rows.words ?? bottomY(labelLane)
  return pathFractionAt(path, labelY)
}

/** Returns the fraction of the path at `y`: 0 at the start and 1 at the end. */
export const pathFractionAt = ({ startY, endY }: ArrowPath, y: number): number => (y - startY) / (endY - startY)
