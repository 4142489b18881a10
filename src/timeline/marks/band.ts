// Draws a fault as a thin red line above the spans of its lane, with a tick where it begins and ends.

import { LABEL_RANK, type LabelSlot, labelFormsOf } from '../labels.ts'
import { type DrawMark, edgesOf, labelOf, snapToPixel } from './mark.ts'
import { forEachVisibleMark } from './visibleMarks.ts'

/** The distance from the line to the spans. */
const OFFSET = 3
const TICK_WIDTH = 2
const TICK_HEIGHT = 5

export const drawBands: DrawMark = (paint, lane, track, _box, { words, rows, states }) => {
  const { canvas, axis, theme } = paint
  const y = states.top - OFFSET
  const drawTick = (x: number) => canvas.fillRect(x, y - (TICK_HEIGHT - 1) / 2, TICK_WIDTH, TICK_HEIGHT)
  canvas.fillStyle = theme.fail
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [start, stop] = edgesOf(paint, track, i)
      const left = snapToPixel(paint, start)
      const right = Math.max(snapToPixel(paint, stop), left + TICK_WIDTH)
      canvas.globalAlpha = 0.35
      canvas.fillRect(left, y, right - left, 1)
      canvas.globalAlpha = 1
      if ((track.from[i] as number) >= axis.view.from) drawTick(left)
      if ((track.to[i] as number) < axis.view.to) drawTick(right - TICK_WIDTH)
      // The fault is named elsewhere: in its peer's lane, or by the state below it.
      if (track.refers) return
      const texts = labelFormsOf(labelOf(lane, track, i))
      const style = { rank: LABEL_RANK.standing, ink: theme.fail, texts, onGround: true }
      const within: LabelSlot = { ...style, y: rows.span, from: left, to: right, align: 'end', slides: true }
      const below = { ...within, y: rows.words ?? rows.span }
      words.request(theme.quietFont, [within, below, { ...below, to: axis.width, align: 'start', slides: false }])
    },
    pile: (_first, _end, x) => drawTick(x),
  })
}
