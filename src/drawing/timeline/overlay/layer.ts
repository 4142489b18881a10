// A layer over the timeline has its own elements and can handle drags. It can be added after the timeline is mounted.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { CoveredRange } from '../axis/ticks.ts'
import type { DragHandler, PlotPoint } from '../gestures.ts'
import type { Obstacle } from '../labels.ts'
import type { LaneBox, Layout } from '../layout.ts'

/** The interface that the timeline provides to a layer. */
export type LayerHost = {
  readonly root: HTMLElement
  /**
   * The element that contains the lanes. Its origin is at the top of the first group and the left edge of the lane
   * names.
   */
  readonly body: HTMLElement
  readonly axis: () => Axis
  readonly layout: () => Layout
  readonly groups: () => readonly LaneGroup[]
  /** The position of an event in plot pixels. */
  readonly point: (event: MouseEvent) => PlotPoint
  /**
   * Focuses the playhead. The tooltip stays hidden until the next selection, because it could cover the element that
   * had the focus.
   */
  readonly toPlayhead: () => void
  /** Requests a frame, in which `place` is called. */
  readonly redraw: () => void
}

export type TimelineLayer = {
  /**
   * Returns a handler if the layer has something to drag at the point. The folds of the axis do not change until the
   * drag ends.
   */
  readonly grab: (point: PlotPoint, event: PointerEvent) => DragHandler | undefined
  /** The layer has elements for the bars of the faults, so the canvas leaves them out. */
  readonly drawsFaults?: true
  /** The ranges of the axis that the layer's elements cover, in plot pixels. No axis label is placed there. */
  readonly covers?: (axis: Axis, layout: Layout) => readonly CoveredRange[]
  /** The places in the lanes that the layer's elements cover. No label is placed there. Called once per frame, before `place`. */
  readonly obstacles?: (axis: Axis, layout: Layout) => readonly Obstacle[]
  /** Positions the layer's elements for the current axis. Called once per frame. What happens after `paleAfter` ms is pale. */
  readonly place: (axis: Axis, layout: Layout, paleAfter?: number) => void
  readonly leave: () => void
}

/** `group` is -1 for the lane above the groups. */
type PlacedLane = { readonly group: number; readonly lane: Lane; readonly box: LaneBox }

export function placedLanes(timeline: LayerHost): PlacedLane[] {
  const { faults, groups } = timeline.layout()
  const own = timeline
    .groups()
    .flatMap(({ lanes }, group) => lanes.map((lane, n) => ({ group, lane, box: groups[group].lanes[n] })))
  return faults ? [{ group: -1, ...faults }, ...own] : own
}

export type LayerFactory = (timeline: LayerHost) => TimelineLayer
