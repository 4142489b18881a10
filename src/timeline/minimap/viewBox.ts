// The whole run on one strip, always linear: it shows how long each thing really lasts, which the elastic axis below it does not, and
// its box how much of the run is in view. Pixels from the left edge of the strip to views and back; nothing here draws.

import { rangeBetween } from '../../core/range.ts'
import type { View } from '../axis/axis.ts'
import { clampView, MIN_VIEW_SPAN, wholeRunView } from '../axis/view.ts'

export type MinimapScale = { readonly until: number; readonly width: number }

/** A part of the strip, in pixels. */
export type Box = { readonly left: number; readonly right: number }

/** What a press takes hold of. */
export type ViewBoxPart = 'start' | 'end' | 'box' | 'ground'

/** A narrower box could not be seen; it does not say how much is in view then, only where. */
const MIN_BOX_WIDTH = 6
/** So far from an edge of the box it is still meant, on the outside and on the inside. */
const EDGE_TOLERANCE_OUTSIDE = 10
const EDGE_TOLERANCE_INSIDE = 8

const lengthOf = ({ until }: MinimapScale): number => wholeRunView(until).to

/** The pixel of an instant. */
export const xOf = (strip: MinimapScale, at: number): number => (at / lengthOf(strip)) * strip.width

/** The instant of a pixel, within the run. */
export function instantAtX(strip: MinimapScale, x: number): number {
  return (Math.min(Math.max(x, 0), strip.width) / strip.width) * lengthOf(strip)
}

/** Where a view stands, widened about its middle where it would be too narrow to be seen, and within the strip. */
export function viewBoxOf(strip: MinimapScale, { from, to }: View): Box {
  const left = xOf(strip, from)
  const right = xOf(strip, to)
  const spare = Math.max(MIN_BOX_WIDTH - (right - left), 0)
  const shifted = Math.min(Math.max(left - spare / 2, 0), Math.max(strip.width - MIN_BOX_WIDTH, 0))
  return spare > 0 ? { left: shifted, right: shifted + MIN_BOX_WIDTH } : { left, right }
}

/** What is under a pixel. A box that is the whole strip cannot be moved: there, too, one draws a new one. */
export function viewBoxPartAt(strip: MinimapScale, box: Box, x: number): ViewBoxPart {
  const { left, right } = box
  const inside = Math.min(EDGE_TOLERANCE_INSIDE, (right - left) / 4)
  if (x >= left - EDGE_TOLERANCE_OUTSIDE && x < left + inside) return 'start'
  if (x > right - inside && x <= right + EDGE_TOLERANCE_OUTSIDE) return 'end'
  return x >= left && x <= right && right - left < strip.width - 1 ? 'box' : 'ground'
}

/** The view after a drag from one pixel to another. An edge stops before the other one. */
export function viewAfterDrag(strip: MinimapScale, hold: ViewBoxPart, view: View, startX: number, x: number): View {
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

/** Later for a positive length, stopped at the ends of the run. */
export const shiftView = (view: View, by: number, until: number): View =>
  clampView({ from: view.from + by, to: view.to + by }, until)

/** As long as it was, with an instant in its middle as far as the run goes. */
export const centerViewOn = (view: View, at: number, until: number): View =>
  shiftView(view, at - (view.from + view.to) / 2, until)

/** About its middle: shorter for a factor below 1. */
export function zoomView(view: View, factor: number, until: number): View {
  const middle = (view.from + view.to) / 2
  const half = ((view.to - view.from) / 2) * factor
  return clampView({ from: middle - half, to: middle + half }, until)
}
