// The geometry of the minimap: converts between views and pixels from its left edge. The minimap is always linear, so
// unlike the elastic axis it shows true durations. Its view box shows the visible part of the run.

import { rangeBetween } from '../../../base/core/range.ts'
import type { AxisView } from '../axis/axis.ts'
import { clampView, MIN_VIEW_SPAN, shiftView, wholeRunView } from '../axis/view.ts'

export type MinimapScale = { readonly until: number; readonly width: number }

/** A range of the minimap, in pixels. */
export type ViewBox = { readonly left: number; readonly right: number }

/** The part of the minimap that is pressed. `ground` is the background. */
export type ViewBoxPart = 'start' | 'end' | 'box' | 'ground'

/** A narrower box would be invisible. At this width the box shows only the position of the view, not its length. */
const MIN_BOX_WIDTH = 6
/** How far outside and inside the box a press still hits its edge, in pixels. */
const EDGE_TOLERANCE_OUTSIDE = 10
const EDGE_TOLERANCE_INSIDE = 8

const lengthOf = ({ until }: MinimapScale): number => wholeRunView(until).to

/** Converts an instant to pixels. */
export const xOf = (strip: MinimapScale, at: number): number => (at / lengthOf(strip)) * strip.width

/** Converts pixels to an instant, clamped to the run. */
export function instantAtX(strip: MinimapScale, x: number): number {
  return (Math.min(Math.max(x, 0), strip.width) / strip.width) * lengthOf(strip)
}

/** The box for a view. A box that is too narrow is widened around its center and kept within the minimap. */
export function viewBoxOf(strip: MinimapScale, { from, to }: AxisView): ViewBox {
  const left = xOf(strip, from)
  const right = xOf(strip, to)
  const spare = Math.max(MIN_BOX_WIDTH - (right - left), 0)
  const shifted = Math.min(Math.max(left - spare / 2, 0), Math.max(strip.width - MIN_BOX_WIDTH, 0))
  return spare > 0 ? { left: shifted, right: shifted + MIN_BOX_WIDTH } : { left, right }
}

/**
 * The part at `x`. A box that fills the minimap cannot move, so it counts as background and dragging draws a new box.
 */
export function viewBoxPartAt(strip: MinimapScale, box: ViewBox, x: number): ViewBoxPart {
  const { left, right } = box
  const inside = Math.min(EDGE_TOLERANCE_INSIDE, (right - left) / 4)
  if (x >= left - EDGE_TOLERANCE_OUTSIDE && x < left + inside) return 'start'
  if (x > right - inside && x <= right + EDGE_TOLERANCE_OUTSIDE) return 'end'
  return x >= left && x <= right && right - left < strip.width - 1 ? 'box' : 'ground'
}

/** The view after a drag from `startX` to `x`. An edge cannot pass the other edge. */
export function viewAfterDrag(
  strip: MinimapScale,
  hold: ViewBoxPart,
  view: AxisView,
  startX: number,
  x: number,
): AxisView {
  const by = ((x - startX) / strip.width) * lengthOf(strip)
  const end = lengthOf(strip)
  switch (hold) {
    case 'start':
      return { from: Math.min(Math.max(view.from + by, 0), view.to - MIN_VIEW_SPAN), to: view.to }
    case 'end':
      return { from: view.from, to: Math.max(Math.min(view.to + by, end), view.from + MIN_VIEW_SPAN) }
    case 'box':
      return shiftView(view, by, strip.until)
    case 'ground': {
      const { from, to } = rangeBetween(instantAtX(strip, startX), instantAtX(strip, x), end)
      return clampView({ from, to }, strip.until)
    }
  }
}

/** Centers a view on an instant without changing its length. Stops at the ends of the run. */
export const centerViewOn = (view: AxisView, at: number, until: number): AxisView =>
  shiftView(view, at - (view.from + view.to) / 2, until)

/** Zooms around the center of a view. A factor below 1 zooms in. */
export function zoomView(view: AxisView, factor: number, until: number): AxisView {
  const middle = (view.from + view.to) / 2
  const half = ((view.to - view.from) / 2) * factor
  return clampView({ from: middle - half, to: middle + half }, until)
}
