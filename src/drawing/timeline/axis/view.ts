// Zooming and panning. Each function returns a new view. They compute through the axis, so the instant under the
// pointer stays there even if the axis has folds.

import { type Axis, type AxisView, wholeRunScale } from './axis.ts'

/** The shortest view, in ms. The clock has a resolution of 1 ms, so zooming further would show nothing more. */
export const MIN_VIEW_SPAN = 4

export const wholeRunView = (until: number): AxisView => ({ from: 0, to: Math.max(until, MIN_VIEW_SPAN) })

/**
 * Clamps a view to an allowed length within the run. A view that extends past the run is moved rather than shortened.
 */
export function clampView(view: AxisView, until: number): AxisView {
  const end = Math.max(until, MIN_VIEW_SPAN)
  const span = Math.min(Math.max(view.to - view.from, MIN_VIEW_SPAN), end)
  const middle = (view.from + view.to) / 2
  const from = Math.min(Math.max(middle - span / 2, 0), end - span)
  return { from, to: from + span }
}

/**
 * Zooms around an instant, which stays at the same pixel. A factor below 1 zooms in, and a factor above 1 zooms out.
 */
export function zoomAt(axis: Axis, factor: number, at: number): AxisView {
  const { axisLayout, view } = axis
  if (axis.scale === undefined) {
    return clampView({ from: at - (at - view.from) * factor, to: at + (view.to - at) * factor }, axisLayout.until)
  }
  const next = wholeRunScale(axisLayout, axis.scale / factor, axis.foldWidth)
  const x = axis.x(at)
  const from = Math.max(next.at(next.x(at) - x), 0)
  const to = Math.min(next.at(next.x(at) + axis.width - x), axisLayout.until)
  return clampView(to - from < MIN_VIEW_SPAN ? narrowestView(axis, at) : { from, to }, axisLayout.until)
}

/** The shortest view that keeps an instant at the same pixel. */
function narrowestView(axis: Axis, at: number): AxisView {
  const before = (MIN_VIEW_SPAN * axis.x(at)) / axis.width
  return { from: at - before, to: at - before + MIN_VIEW_SPAN }
}

/** Pans by a number of pixels and stops at the ends of the run. A positive number moves to a later time. */
export function pan(axis: Axis, pixels: number): AxisView {
  const { axisLayout, view, width } = axis
  if (axis.scale === undefined) return shiftView(view, (pixels / width) * (view.to - view.from), axisLayout.until)
  const run = wholeRunScale(axisLayout, axis.scale, axis.foldWidth)
  const last = Math.max(run.x(axisLayout.until) - width, 0)
  const left = Math.min(Math.max(run.x(view.from) + pixels, 0), last)
  return clampView({ from: run.at(left), to: run.at(left + width) }, axisLayout.until)
}

/** Moves a view by `by` ms and stops at the ends of the run. A positive value moves to a later time. */
export const shiftView = (view: AxisView, by: number, until: number): AxisView =>
  clampView({ from: view.from + by, to: view.to + by }, until)

/** Pans so that an instant is at a fraction of the width, such as 0.5 for the center. Stops at the ends of the run. */
export function panToInstant(axis: Axis, at: number, share: number): AxisView {
  const { axisLayout, view, width } = axis
  // The axis has no folds outside the view, so use the scale of the whole run.
  const run = axis.scale === undefined ? axis : wholeRunScale(axisLayout, axis.scale, axis.foldWidth)
  return pan(axis, run.x(at) - run.x(view.from) - width * share)
}

/** Pans so that an instant is in the center. Stops at the ends of the run. */
export const panToCenter = (axis: Axis, at: number): AxisView => panToInstant(axis, at, 0.5)
