// Draws a fault as a tint behind its lane, with a line where it begins and ends.

import { type DrawMark, edgesOf, snapToPixel } from './mark.ts'
import { forEachVisibleMark } from './visibleMarks.ts'

const EDGE_WIDTH = 1.5
const TINT_ALPHA = 0.55

export const drawBands: DrawMark = (paint, _lane, track, { top, height }) => {
  const { canvas, axis, theme } = paint
  const fill = (ink: string, x: number, width: number): void => {
    canvas.fillStyle = ink
    canvas.fillRect(x, top + 1, width, height - 2)
  }
  canvas.globalAlpha = TINT_ALPHA
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [left, right] = edgesOf(paint, track, i).map((x) => snapToPixel(paint, x))
      fill(theme.failSoft, left, right - left)
      if (track.from[i] >= axis.view.from) fill(theme.fail, left - EDGE_WIDTH, EDGE_WIDTH)
      if (track.to[i] < axis.view.to && right > left) fill(theme.fail, right, EDGE_WIDTH)
    },
    pile: (_first, _end, x) => fill(theme.fail, x, EDGE_WIDTH),
  })
  canvas.globalAlpha = 1
}
