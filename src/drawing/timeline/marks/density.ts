// Draws the number of active marks over time as a stacked area chart. Each tone has one area, with a label if it is
// large enough.

import { type LabelSource, toLabel } from '../../../base/core/lanes/label.ts'
import { tones } from '../../../base/core/lanes/lane.ts'
import type { Path } from '../canvasApi.ts'
import { LABEL_RANK, labelFormsOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { fillPale } from '../theme.ts'
import { type DrawContext, type DrawMark, fillAnchoredAt, type LaneLabels } from './mark.ts'
import { heightPerMark, meanCountsOf, stackOf } from './stacks.ts'

/** Keeps any count above 0 visible. */
const MIN_HEIGHT = 1
const HALF_LABEL_HEIGHT = 7
const INSET = 4

export const drawDensity: DrawMark = (paint, _lane, track, box, labels) => {
  const stack = stackOf(track)
  const unit = heightPerMark(stack, box)
  const bottom = box.top + box.height
  let floor = new Float64Array(paint.axis.columns.length - 1).fill(bottom)
  for (const [l, means] of meanCountsOf(stack, paint.axis).entries()) {
    const tone = stack.layers[l]?.tone ?? 0
    const ceiling = floor.map((y, x) => {
      const mean = means[x]
      return mean > 0 ? Math.max(y - Math.max(mean * unit, MIN_HEIGHT), box.top) : y
    })
    fillBetween(paint, tone, stack.at[0] ?? 0, floor, ceiling)
    requestLabel(paint, labels, track.toneLabels?.[tones[tone]], floor, ceiling)
    floor = ceiling
  }
  drawBaseline(paint, box)
  for (let x = 0; x < floor.length; x++) if (floor[x] < bottom) labels.words.addSpan(labels.rows.span, x, x + 1)
}

function drawBaseline({ canvas, axis, theme }: DrawContext, { top, height }: Box): void {
  canvas.fillStyle = theme.line
  canvas.fillRect(0, top + height, axis.width, 1)
}

/** Fills the area between `floor` and `ceiling` with one path for all columns. */
function fillBetween(paint: DrawContext, tone: number, at: number, floor: Float64Array, ceiling: Float64Array): void {
  const { canvas, newPath, theme } = paint
  const look = theme.looks[tone]
  const edge = newPath()
  fillAnchoredAt(paint, at, (shift) => {
    const area = areaBetween(paint, edge, shift, floor, ceiling)
    fillPale(canvas, theme, tone, () => canvas.fill(area))
  })
  if (!look.edge) return
  canvas.strokeStyle = look.edge
  canvas.lineWidth = 1
  canvas.globalAlpha = 0.6
  canvas.stroke(edge)
  canvas.globalAlpha = 1
}

/**
 * Returns the path of the area, moved left by `shift` pixels. Also adds its upper edge to `edge`, without the shift.
 */
function areaBetween(
  { newPath }: DrawContext,
  edge: Path,
  shift: number,
  floor: Float64Array,
  ceiling: Float64Array,
): Path {
  const area = newPath()
  for (let x = 0; x < floor.length; ) {
    if (floor[x] === ceiling[x]) {
      x++
      continue
    }
    let end = x
    while (end < floor.length && floor[end] !== ceiling[end]) end++
    area.moveTo(x - shift, floor[x])
    traceSteps(area, ceiling, x, end, -shift)
    traceStepsBack(area, floor, x, end, -shift)
    edge.moveTo(x, ceiling[x])
    traceSteps(edge, ceiling, x, end, 0)
    x = end
  }
  return area
}

/**
 * Traces a step line along columns [from, to), offset by `by` pixels. It adds points only where the height changes,
 * because canvas calls are expensive.
 */
function traceSteps(path: Path, heights: Float64Array, from: number, to: number, by: number): void {
  for (let x = from; x < to; x++) {
    const y = heights[x]
    if (x === from || heights[x - 1] !== y) path.lineTo(by + x, y)
    if (x + 1 === to || heights[x + 1] !== y) path.lineTo(by + x + 1, y)
  }
}

/** Like `traceSteps`, but from right to left. */
function traceStepsBack(path: Path, heights: Float64Array, from: number, to: number, by: number): void {
  for (let x = to - 1; x >= from; x--) {
    const y = heights[x]
    if (x + 1 === to || heights[x + 1] !== y) path.lineTo(by + x + 1, y)
    if (x === from || heights[x - 1] !== y) path.lineTo(by + x, y)
  }
}

/** Requests a label centered in the widest part of the area that is tall enough for it. */
function requestLabel(
  paint: DrawContext,
  { words }: LaneLabels,
  label: LabelSource | undefined,
  floor: Float64Array,
  ceiling: Float64Array,
): void {
  const [from, to] = widestRange(floor, (x) => floor[x] - ceiling[x] >= 2 * HALF_LABEL_HEIGHT)
  if (!label || to - from < 2 * INSET) return
  const middle = Math.floor((from + to) / 2)
  const y = Math.round((mean(floor, from, to) + mean(ceiling, from, to)) / 2)
  const covers = (x: number) => ceiling[x] <= y - HALF_LABEL_HEIGHT && floor[x] >= y + HALF_LABEL_HEIGHT
  let [left, right] = [middle, middle]
  while (left > from && covers(left - 1)) left--
  while (right < to && covers(right)) right++
  const slot = {
    y,
    from: left + INSET,
    to: right - INSET,
    align: 'middle',
    rank: LABEL_RANK.inside,
    ink: paint.theme.ink2,
  } as const
  words.request(paint.theme.quietFont, [{ ...slot, texts: labelFormsOf(toLabel(label)) }])
}

function mean(columns: Float64Array, from: number, to: number): number {
  let sum = 0
  for (let x = from; x < to; x++) sum += columns[x]
  return sum / (to - from)
}

/** The widest range of columns for which `holds` is true. */
function widestRange(columns: Float64Array, holds: (x: number) => boolean): [from: number, to: number] {
  let best: [number, number] = [0, 0]
  for (let x = 0; x < columns.length; x++) {
    if (!holds(x)) continue
    const from = x
    while (x < columns.length && holds(x)) x++
    if (x - from > best[1] - best[0]) best = [from, x]
  }
  return best
}
