// Draws a quantity over time as a filled curve, and labels its highest visible value.

import { lowerBound, upperBound } from '../../../base/core/binarySearch.ts'
import { LABEL_RANK, labelFormsOf } from '../labels.ts'
import { centerY, type DrawMark, labelOf } from './mark.ts'

const LABEL_INSET = 8

export const drawCurve: DrawMark = ({ canvas, axis, theme, newPath }, lane, track, box, { words }) => {
  const { from, value = from, full = 1 } = track
  const first = Math.max(upperBound(from, axis.view.from) - 1, 0)
  const last = Math.min(lowerBound(from, axis.view.to), from.length - 1)
  const ground = box.top + box.height
  const [line, area] = [newPath(), newPath()]
  let peak = first
  area.moveTo(axis.x(from[first]), ground)
  for (let i = first; i <= last; i++) {
    const [x, y] = [axis.x(from[i]), ground - (box.height * value[i]) / full]
    if (i === first) line.moveTo(x, y)
    for (const path of [line, area]) path.lineTo(x, y)
    if (value[i] > value[peak]) peak = i
  }
  area.lineTo(axis.x(from[last]), ground)
  canvas.save()
  canvas.beginPath()
  canvas.rect(0, box.top - 2, axis.width, box.height + 4)
  canvas.clip()
  canvas.fillStyle = theme.line
  canvas.fill(area)
  canvas.strokeStyle = theme.ink2
  canvas.lineWidth = 1.5
  canvas.stroke(line)
  canvas.restore()
  const x = Math.min(axis.x(from[peak]), axis.width)
  const texts = labelFormsOf(labelOf(lane, track, peak))
  const style = { y: centerY(box), rank: LABEL_RANK.chip, ink: theme.ink, texts }
  words.request(theme.quietFont, [
    { ...style, from: x + LABEL_INSET, to: axis.width, align: 'start' },
    { ...style, from: 0, to: x - LABEL_INSET, align: 'end' },
  ])
}
