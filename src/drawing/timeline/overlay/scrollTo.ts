// Decides how far the timeline scrolls when the user selects an event in another panel, such as the list of events.
//
// The event's mark must become visible, with as much context above it as fits. Say that the mark is in the third lane of a
// variant. If the window is tall enough, the variant's first lane goes to its top. Otherwise the third lane does, or, if
// even that does not fit, the mark itself. All positions are in pixels from the top of the timeline.
//
// A "group" is the lanes of one variant. A "mark" is what a lane draws for an event, such as a bar or a dot.

import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { markOfEvent } from '../hitTest.ts'
import type { Box, Layout } from '../layout.ts'
import type { EventSelection } from './highlight.ts'

/** The margin between a mark and the edge of the visible area. */
const SCROLL_MARGIN = 10

type ScrollTarget = {
  readonly mark: Box
  /** The positions that could go to the top of the window, from the one with the most context to the one with the least. */
  readonly contextTops: readonly number[]
}

/** Returns the position to scroll to the top of the visible area, or undefined if the event's mark is visible already. */
export function scrollOffsetFor(
  groups: readonly LaneGroup[],
  layout: Layout,
  selected: EventSelection,
  visible: { readonly from: number; readonly to: number },
): number | undefined {
  const target = findScrollTarget(groups, layout, selected)
  if (!target) return undefined
  const { mark, contextTops } = target
  const markBottom = mark.top + mark.height
  const visibleHeight = visible.to - visible.from

  const isFullyVisible = mark.top >= visible.from && markBottom <= visible.to
  if (isFullyVisible) return undefined
  // A mark that is taller than the visible area counts as visible if any part of it is.
  const isPartlyVisible = mark.top < visible.to && markBottom > visible.from
  if (isPartlyVisible && mark.height > visibleHeight) return undefined

  const contextTop = contextTops.find((top) => markBottom + SCROLL_MARGIN - top <= visibleHeight)
  return contextTop ?? mark.top - SCROLL_MARGIN
}

/** Returns where an event is drawn. An event without a mark counts as being directly below the header of its group. */
function findScrollTarget(
  groups: readonly LaneGroup[],
  layout: Layout,
  { group, event }: EventSelection,
): ScrollTarget | undefined {
  const groupBox = layout.groups[group]
  if (!groupBox) return undefined
  const firstLaneTop = groupBox.top + layout.header

  // This has the indexes of the lane and the track that draw the event.
  const markRef = markOfEvent(groups, group, event)
  const laneBox = markRef && groupBox.lanes[markRef.lane]
  if (!laneBox) return { mark: { top: firstLaneTop, height: 0 }, contextTops: [firstLaneTop] }

  return { mark: laneBox.tracks[markRef.track] ?? laneBox, contextTops: [firstLaneTop, laneBox.top] }
}
