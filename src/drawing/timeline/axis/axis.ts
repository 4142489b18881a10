// The shared time axis. It converts between instants and pixels for the visible part of the run.
//
//   instants   0 ──── 1.2 s ═══════════════ 9.9 s ── 10.3 s      ═══ fold: nothing begins or ends here
//   pixels     |  busy   |  fold, fixed width |  busy  |          busy segments share the remaining width
//
// A linear axis is an axis without folds. Zooming widens the busy segments. A fold keeps its width, so that the events
// on both sides of it stay visible.

import { upperBound } from '../../../base/core/binarySearch.ts'

/** The visible part of the run, in milliseconds of simulated time. */
export type AxisView = { readonly from: number; readonly to: number }

/** An idle interval that is collapsed on the axis. */
export type Fold = { readonly from: number; readonly to: number }

/**
 * How the run is laid out along the axis before zooming. `at` holds the breakpoints. `busy` and `cut` hold the total
 * busy weight and the number of folds up to each breakpoint.
 */
export type AxisLayout = {
  readonly until: number
  readonly at: readonly number[]
  readonly busy: readonly number[]
  readonly cut: readonly number[]
}

/** A visible segment between two breakpoints. `from` and `to` are in ms, `left` and `right` in pixels. */
export type AxisSegment = {
  readonly from: number
  readonly to: number
  readonly left: number
  readonly right: number
  /** The whole fold that this segment belongs to, or undefined for a busy segment. */
  readonly cut: Fold | undefined
}

export type Axis = {
  readonly view: AxisView
  readonly width: number
  readonly axisLayout: AxisLayout
  /** Pixels per unit of busy weight. Undefined if the view is entirely within one fold. */
  readonly scale: number | undefined
  /** The width of one fold in pixels. */
  readonly foldWidth: number
  readonly pieces: readonly AxisSegment[]
  /** Converts an instant to pixels from the left edge of the plot. */
  readonly x: (at: number) => number
  /** Converts pixels to an instant. */
  readonly at: (x: number) => number
  /**
   * The instant at the left edge of each pixel column, plus the end of the last column. Used to group marks by column.
   */
  readonly columns: Float64Array
}

/** The width of a fold in pixels, enough for `skips 127 s`. */
export const FOLD_WIDTH = 76
/** The visible folds together take at most this fraction of the width. */
const MAX_FOLDS_FRACTION = 0.5
/** A busy segment gets at least this fraction of the average weight, however short it is. */
const MIN_WEIGHT_FRACTION = 0.5

/**
 * Lays out a run along the axis. Without folds the layout is linear. With folds, the weight of a busy segment is the
 * square root of its duration, so that 2 ms of packets stay visible next to several seconds. The folds must be sorted,
 * disjoint and within the run.
 */
export function axisLayoutOf(folds: readonly Fold[], until: number): AxisLayout {
  const at = [0]
  const isFold: boolean[] = []
  for (const fold of folds) {
    if (fold.from > (at.at(-1) as number)) {
      at.push(fold.from)
      isFold.push(false)
    }
    at.push(fold.to)
    isFold.push(true)
  }
  if ((at.at(-1) as number) < until) {
    at.push(until)
    isFold.push(false)
  }
  return { until, at, busy: prefixSums(weightsOf(at, isFold)), cut: prefixSums(isFold.map(Number)) }
}

function weightsOf(at: readonly number[], isFold: readonly boolean[]): number[] {
  const roots = isFold.map((fold, i) => (fold ? 0 : Math.sqrt(at[i + 1] - at[i])))
  const busy = roots.filter((root) => root > 0)
  const least = (MIN_WEIGHT_FRACTION * busy.reduce((a, b) => a + b, 0)) / busy.length
  return roots.map((root) => root && Math.max(root, least))
}

function prefixSums(values: readonly number[]): number[] {
  let sum = 0
  return [0, ...values.map((value) => (sum += value))]
}

type Interpolator = (value: number) => number

/** Linear interpolation between ascending breakpoints. It extrapolates beyond both ends. */
export function piecewiseLinear(from: readonly number[], to: readonly number[]): Interpolator {
  return (value) => {
    const i = Math.max(upperBound(from, value, 1, from.length - 1) - 1, 0)
    const [x0, x1] = [from[i], from[i + 1]]
    const [y0, y1] = [to[i], to[i + 1]]
    return x1 === x0 ? y0 : y0 + ((value - x0) / (x1 - x0)) * (y1 - y0)
  }
}

/**
 * The axis for a view. `straight` blends from the elastic axis (0) to the linear axis (1), for the transition between
 * them.
 */
export function axisOf(axisLayout: AxisLayout, view: AxisView, width: number, straight = 0): Axis {
  const busy = piecewiseLinear(axisLayout.at, axisLayout.busy)
  const cut = piecewiseLinear(axisLayout.at, axisLayout.cut)
  const { scale, foldWidth } = scaleAndFoldWidth(busy(view.to) - busy(view.from), cut(view.to) - cut(view.from), width)
  const knots = [view.from, ...axisLayout.at.filter((at) => at > view.from && at < view.to), view.to]
  const bent: Interpolator = (at) =>
    (scale ?? 0) * (busy(at) - busy(view.from)) + foldWidth * (cut(at) - cut(view.from))
  const plain: Interpolator = (at) => ((at - view.from) / (view.to - view.from)) * width
  const xs = knots.map((at) => bent(at) * (1 - straight) + plain(at) * straight)
  const pieces = segmentsOf(axisLayout, knots, xs)
  const [x, at] = [piecewiseLinear(knots, xs), piecewiseLinear(xs, knots)]
  return { view, width, axisLayout, scale, foldWidth, pieces, x, at, columns: columnsOf(pieces, width) }
}

function scaleAndFoldWidth(
  busy: number,
  cuts: number,
  width: number,
): { scale: number | undefined; foldWidth: number } {
  if (busy <= 0) return { scale: undefined, foldWidth: width / cuts }
  const foldWidth = cuts > 0 ? Math.min(FOLD_WIDTH, (MAX_FOLDS_FRACTION * width) / cuts) : FOLD_WIDTH
  return { scale: (width - foldWidth * cuts) / busy, foldWidth }
}

function segmentsOf(axisLayout: AxisLayout, knots: readonly number[], xs: readonly number[]): AxisSegment[] {
  return knots.slice(1).map((to, i) => {
    const from = knots[i]
    return { from, to, left: xs[i], right: xs[i + 1], cut: foldAround(axisLayout, (from + to) / 2) }
  })
}

function columnsOf(pieces: readonly AxisSegment[], width: number): Float64Array {
  const columns = new Float64Array(Math.ceil(width) + 1).fill(pieces.at(-1)?.to ?? 0)
  for (const { from, to, left, right } of pieces) {
    const rate = (to - from) / (right - left)
    for (let x = Math.ceil(left); x < Math.min(right, columns.length); x++) columns[x] = from + (x - left) * rate
  }
  return columns
}

function foldAround(axisLayout: AxisLayout, at: number): Fold | undefined {
  const next = axisLayout.at.findIndex((knot) => knot > at)
  if (next < 1 || axisLayout.cut[next] === axisLayout.cut[next - 1]) return undefined
  return { from: axisLayout.at[next - 1], to: axisLayout.at[next] }
}

/**
 * Converts between instants and pixels from the start of the whole run, at a given scale. Zooming and panning use it.
 */
export function wholeRunScale(
  axisLayout: AxisLayout,
  scale: number,
  foldWidth: number,
): { x: Interpolator; at: Interpolator } {
  const along = axisLayout.at.map((_, i) => scale * axisLayout.busy[i] + foldWidth * axisLayout.cut[i])
  return { x: piecewiseLinear(axisLayout.at, along), at: piecewiseLinear(along, axisLayout.at) }
}
