// The path of an arrow from the state row of one lane to the state row of another.

import type { Box, GroupBox, LaneBox } from '../layout.ts'

/** The y positions of the start and the end, in pixels. */
export type ArrowPath = {
  readonly startY: number
  readonly endY: number
  /** The index of the lane above the first gap that the arrow crosses. The label goes in that gap. */
  readonly air: number
}

/**
 * The path between the facing edges of two state rows. A message from a node to itself starts and ends at the bottom of
 * its row.
 */
export function arrowPathOf({ lanes }: GroupBox, lane: number, other: number): ArrowPath | undefined {
  const [start, end] = [lanes[lane]?.states, lanes[other]?.states]
  if (!start || !end) return undefined
  if (lane === other) return { startY: bottom(start), endY: bottom(start), air: lane }
  return end.top > start.top
    ? { startY: bottom(start), endY: end.top, air: lane }
    : { startY: start.top, endY: bottom(end), air: laneAbove(lanes, lane) }
}

const bottom = ({ top, height }: Box): number => top + height

/** The index of the lane directly above `lane`, or -1 if there is none. */
function laneAbove(lanes: readonly LaneBox[], lane: number): number {
  let best = -1
  for (const [i, { top }] of lanes.entries())
    if (top < lanes[lane].top && top > (lanes[best]?.top ?? Number.NEGATIVE_INFINITY)) best = i
  return best
}

/** The fraction of the path at which a message lost in transit ends: in the first label row that it crosses. */
export function lostFractionOf({ lanes }: GroupBox, path: ArrowPath): number {
  const lane = lanes[path.air]
  return lane && path.startY !== path.endY ? pathFractionAt(path, lane.rows.words ?? bottom(lane)) : 1
}

/** The fraction of the path at `y`: 0 at the start and 1 at the end. */
export const pathFractionAt = ({ startY, endY }: ArrowPath, y: number): number => (y - startY) / (endY - startY)
