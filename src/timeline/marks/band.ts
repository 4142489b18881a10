// Draws a fault as a labeled, light red hatched band behind the other marks of its lane.

import { LABEL_RANK } from '../labels.ts'
import { type DrawMark, edgesOf, fillAnchoredAt, labelOf, snapToPixel } from './mark.ts'
import { forEachVisibleMark } from './visibleMarks.ts'

const MIN_WIDTH = 2
const INSET = 6

export const drawBands: DrawMark = (paint, lane, track, box, { words, rows }) => {
  const { canvas, axis, theme } = paint
  const fill = (at: number, left: number, right: number) => {
    canvas.globalAlpha = 0.4
    canvas.fillStyle = theme.failSoft
    canvas.fillRect(left, box.top, right - left, box.height)
    canvas.globalAlpha = 0.12
    canvas.fillStyle = theme.fault
    fillAnchoredAt(paint, at, (shift) => canvas.fillRect(left - shift, box.top, right - left, box.height))
    canvas.globalAlpha = 1
  }
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [start, stop] = edgesOf(paint, track, i)
      const left = snapToPixel(paint, start)
      const right = Math.max(snapToPixel(paint, stop), left + MIN_WIDTH)
      fill(track.from[i] as number, left, right)
      const slot = {
        rank: LABEL_RANK.standing,
        ink: theme.fail,
        texts: [labelOf(lane, track, i)],
        onGround: true,
      } as const
      const end = { ...slot, from: Math.max(left, 0) + INSET, to: right - INSET, align: 'end' } as const
      const heights = rows.words === undefined ? [rows.span] : [rows.words, rows.span]
      words.request(
        theme.quietFont,
        heights.map((y) => ({ ...end, y })),
      )
    },
    pile: (first, _end, x) => fill(track.from[first] as number, x, x + 1),
  })
}
