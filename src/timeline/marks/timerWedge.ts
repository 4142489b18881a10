// Draws timers (the `fuse` mark) as thin wedges. A wedge runs down to zero at its deadline, so a timer that was stopped
// early has a blunt end.

import type { Track } from '../../core/lanes/lane.ts'
import type { Path } from '../canvasApi.ts'
import type { Box } from '../layout.ts'
import type { ToneStyle } from '../theme.ts'
import { centerY, type DrawContext, type DrawMark, edgesOf } from './mark.ts'
import { forEachVisibleMark, isDense, topPriorityTone } from './visibleMarks.ts'

/** A shorter wedge is not drawn. */
const MIN_WIDTH = 3
const THICKNESS = 1.5

export const drawTimerWedges: DrawMark = (paint, lane, track, box, saying) => {
  if (isDense(track, paint.axis)) drawDense(paint, track, box)
  else drawIndividually(paint, lane, track, box, saying)
}

/** Fills the pixel columns in which a timer is running. Used when there are too many wedges to tell apart. */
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
  const { canvas, axis, theme, newPath } = paint
  const ground = box.top + box.height
  // All wedges of one tone share their paths. A canvas call costs more than a line.
  const paths = new Map<number, { readonly area: Path; readonly edge: Path }>()
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [left, right] = edgesOf(paint, track, i)
      if (right - left < MIN_WIDTH) return
      const tone = track.tone[i] as number
      const { area, edge } = paths.get(tone) ?? { area: newPath(), edge: newPath() }
      paths.set(tone, { area, edge })
      const from = track.from[i] as number
      const length = ((track.deadline ?? track.to)[i] as number) - from
      const yAt = (x: number) => box.top + box.height * Math.min((axis.at(x) - from) / length, 1)
      for (const path of [area, edge]) {
        path.moveTo(left, yAt(left))
        path.lineTo(right, yAt(right))
      }
      area.lineTo(right, ground)
      area.lineTo(left, ground)
    },
  })
  canvas.lineWidth = 1
  for (const [tone, { area, edge }] of paths) {
    canvas.fillStyle = canvas.strokeStyle = (theme.looks[tone] as ToneStyle).strong
    canvas.globalAlpha = 0.2
    canvas.fill(area)
    canvas.globalAlpha = 1
    canvas.stroke(edge)
  }
}
