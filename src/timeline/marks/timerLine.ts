// Draws timer lines (the `fuse` mark): a dotted line under a span, up to a deadline.

import type { Track } from '../../core/lanes/lane.ts'
import type { Box } from '../layout.ts'
import type { FillStyle, ToneStyle } from '../theme.ts'
import { centerY, type DrawContext, type DrawMark, edgesOf, snapToPixel } from './mark.ts'
import { forEachVisibleMark, isDense, topPriorityTone } from './visibleMarks.ts'

/** A shorter timer line is not drawn. */
const MIN_WIDTH = 3
const THICKNESS = 1.5

export const drawTimerLines: DrawMark = (paint, lane, track, box, saying) => {
  if (isDense(track, paint.axis)) drawDense(paint, track, box)
  else drawIndividually(paint, lane, track, box, saying)
}

/** Fills the pixel columns in which a timer is running. Used when there are too many lines to tell apart. */
function drawDense(paint: DrawContext, track: Track, box: Box): void {
  const { canvas, axis, theme, piles } = paint
  let filledTo = 0
  const fill = (tone: number, left: number, right: number) => {
    for (let x = Math.max(Math.floor(left), filledTo); x < right; x++)
      piles.add(x, (theme.looks[tone] as ToneStyle).strong)
    filledTo = Math.max(filledTo, Math.ceil(right))
  }
  piles.begin(axis.columns.length - 1)
  forEachVisibleMark(track, axis, {
    one: (i) => fill(track.tone[i] as number, ...edgesOf(paint, track, i)),
    pile: (first, end, x) => fill(topPriorityTone(track, first, end), x, x + 1),
  })
  piles.draw(canvas, { top: Math.floor(centerY(box)), height: THICKNESS })
}

const drawIndividually: DrawMark = (paint, _lane, track, box) => {
  const { axis, theme, piles } = paint
  const y = Math.floor(centerY(box))
  const lines = new Map<number, Path2D>()
  const ends = new Map<number, Path2D>()
  piles.begin(axis.columns.length - 1)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [left, right] = edgesOf(paint, track, i)
      if (right - left < MIN_WIDTH) return
      const tone = track.tone[i] as number
      pathOf(lines, tone).rect(left, y, right - left, THICKNESS)
      if ((track.to[i] as number) <= axis.view.to)
        pathOf(ends, tone).rect(snapToPixel(paint, right) - THICKNESS, box.top, THICKNESS, box.height)
    },
    pile: (first, end, x) => piles.add(x, (theme.looks[topPriorityTone(track, first, end)] as ToneStyle).strong),
  })
  for (const [tone, path] of lines) fill(paint, path, (theme.looks[tone] as ToneStyle).dotted)
  for (const [tone, path] of ends) fill(paint, path, (theme.looks[tone] as ToneStyle).strong)
  piles.draw(paint.canvas, { top: box.top + 1, height: box.height - 2 })
}

/** All lines of one tone share one path. A canvas call costs more than a rectangle. */
function pathOf(paths: Map<number, Path2D>, tone: number): Path2D {
  const path = paths.get(tone) ?? new Path2D()
  paths.set(tone, path)
  return path
}

function fill({ canvas }: DrawContext, path: Path2D, ink: FillStyle): void {
  canvas.fillStyle = ink
  canvas.fill(path)
}
