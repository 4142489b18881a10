// Scrolls the lanes to an event that was selected in another panel. It shows the whole group if that fits, or else as
// much above the mark as fits.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { markOfRow } from '../hitTest.ts'
import type { Box, Layout } from '../layout.ts'
import { arrowPathOf } from '../marks/arrowPath.ts'
import type { SelectedRow } from './highlight.ts'

/** The margin between a mark and the edge of the visible area. */
const SCROLL_MARGIN = 10

/**
 * The scroll offset that brings the mark of an event into view, or undefined if it is already within `seen`. For an
 * event without a mark, it scrolls to the group's header.
 */
export function scrollOffsetFor(
  groups: readonly LaneGroup[],
  layout: Layout,
  chosen: SelectedRow,
  seen: { readonly from: number; readonly to: number },
): number | undefined {
  const [mark, ...around] = boxesOf(groups, layout, chosen)
  if (!mark) return undefined
  const room = seen.to - seen.from
  const bottom = mark.top + mark.height
  if (mark.top >= seen.from && bottom <= seen.to) return undefined
  // A mark that is taller than the visible area counts as visible if any part of it is.
  if (mark.height > room && mark.top < seen.to && bottom > seen.from) return undefined
  const fits = [...around].reverse().find(({ top }) => bottom + SCROLL_MARGIN - top <= room)
  return fits ? fits.top : mark.top - SCROLL_MARGIN
}

/** The boxes of an event's mark, lane and group. The group's box excludes its header. */
function boxesOf(groups: readonly LaneGroup[], layout: Layout, { group, row }: SelectedRow): Box[] {
  const box = layout.groups[group]
  if (!box) return []
  const lanes = { top: box.top + layout.header, height: box.height - layout.header }
  const spot = markOfRow(groups, group, row)
  const lane = spot && box.lanes[spot.lane]
  const columns = spot && groups[group]?.lanes[spot.lane]?.tracks[spot.track]
  if (!lane || !columns) return [{ ...lanes, height: 0 }, lanes]
  const course = columns.mark === 'arrow' ? arrowPathOf(box, spot.lane, columns.other ?? spot.lane) : undefined
  const mark = course
    ? { top: Math.min(course.startY, course.endY), height: Math.abs(course.endY - course.startY) }
    : (lane.tracks[spot.track] ?? lane)
  return [mark, lane, lanes]
}
