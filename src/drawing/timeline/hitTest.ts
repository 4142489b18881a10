// Finds the mark at a point, by binary search in the track columns, and the mark of an event.

import type { Lane, LaneGroup, Track } from '../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Axis } from './axis/axis.ts'
import type { Box, Layout } from './layout.ts'
import { HIT_TOLERANCE, type MarkRef, marksNear } from './marks/nearMarks.ts'

/** Among equally near marks, a dot wins. So a bar counts as this many eighths of a pixel further away. */
const BAR_PENALTY = 3

/** The mark at a point. `x` is measured from the left edge of the plot, and `y` from the top of the first group. */
export function hitTest(
  groups: readonly LaneGroup[],
  layout: Layout,
  axis: Axis,
  x: number,
  y: number,
): MarkRef | undefined {
  for (const [group, groupBox] of layout.groups.entries()) {
    if (!within(groupBox, y, 0)) continue
    const lane = groupBox.lanes.findIndex((box) => within(box, y, 0))
    // The point may be in a lane of an overlaid group.
    if (lane < 0) continue
    const lanes = groups[group]?.lanes ?? []
    const boxes = groupBox.lanes[lane]?.tracks ?? []
    return nearestMark(lanes[lane], boxes, axis, x, y, { group, lane })
  }
  return undefined
}

const within = (box: Box, y: number, slack: number): boolean => y >= box.top - slack && y < box.top + box.height + slack

function nearestMark(
  { tracks }: Lane,
  boxes: readonly Box[],
  axis: Axis,
  x: number,
  y: number,
  place: { group: number; lane: number },
): MarkRef | undefined {
  let best: MarkRef | undefined
  let least = Number.POSITIVE_INFINITY
  for (const [track, columns] of tracks.entries()) {
    if (!within(boxes[track], y, columns.mark === 'span' ? 0 : 3)) continue
    for (const index of marksNear(columns, axis, x)) {
      if (columns.event[index] < 0) continue
      const away = distance(columns, index, axis, x)
      // A dot can lie on a span, which is at distance 0 all around it.
      const score = columns.mark === 'dot' ? away / HIT_TOLERANCE : away * 8 + BAR_PENALTY
      if (away > HIT_TOLERANCE || score >= least) continue
      least = score
      best = { ...place, track, index, event: columns.event[index] }
    }
  }
  return best
}

/** The horizontal distance from a mark to the pointer in pixels, or 0 inside the mark. */
function distance(track: Track, i: number, axis: Axis, x: number): number {
  const left = axis.x(track.from[i])
  const right = axis.x(track.to[i])
  return Math.max(left - x, x - right, 0)
}

const isDot = ({ mark }: Track): number => Number(mark === 'dot')

/**
 * The first mark that links to an event, or undefined if there is none. Tracks with `refers` are
 * used only if no other mark matches. Within a lane, a dot comes before the span or timer that it ends.
 */
export function markOfEvent(groups: readonly LaneGroup[], group: number, event: EventIndex): MarkRef | undefined {
  let behind: MarkRef | undefined
  for (const [lane, { tracks }] of (groups[group]?.lanes ?? []).entries()) {
    for (const [track, columns] of [...tracks.entries()].sort(([, a], [, b]) => isDot(b) - isDot(a))) {
      const index = columns.event.indexOf(event)
      if (index < 0) continue
      const spot: MarkRef = { group, lane, track, index, event }
      if (!columns.refers) return spot
      behind ??= spot
    }
  }
  return behind
}
