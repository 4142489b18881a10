// Draws the time left on a timer as a sawtooth. The area falls over time and jumps up when the timer is reset.
//
//   full  |\        |\
//         |  \      |  \
//   left  |    \    |    \
//         |______\__|______\___ ●      the time left at each reset is the margin

import type { Track } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { Path } from '../canvasApi.ts'
import { LABEL_RANK } from '../labels.ts'
import type { Box } from '../layout.ts'
import { type DrawContext, type DrawMark, edgesOf, type LaneLabels, labelOf, snapToPixel } from './mark.ts'
import { minTimeLeft } from './minTimeLeft.ts'
import { forEachVisibleMark, isDense } from './visibleMarks.ts'

const INSET = 4
/** A narrower tooth is drawn without its vertical edge. */
const MIN_WIDTH_FOR_EDGE = 10
/** A narrower tooth has no label. */
const MIN_WIDTH_FOR_LABEL = 240

export const drawSawtooth: DrawMark = (paint, lane, track, box, labels) => {
  if (isDense(track, paint.axis)) drawDense(paint, track, box)
  else drawTeeth(paint, lane, track, box, labels)
}

const drawTeeth: DrawMark = (paint, lane, track, box, labels) => {
  const { canvas, axis, theme, newPath } = paint
  const area = newPath()
  const edge = newPath()
  const ground = box.top + box.height
  const y = yScaleOf(track, box)
  const add = (i: number) => addTooth(paint, track, i, y, ground, area, edge)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      add(i)
      const text = labelOf(lane, track, i)
      if (text !== lane.about) requestLabel(paint, track, i, text, labels)
    },
    // The first tooth represents all teeth in the same pixel column.
    pile: (first) => add(first),
  })
  canvas.fillStyle = theme.actSoft
  canvas.fill(area)
  canvas.strokeStyle = theme.act
  canvas.lineWidth = 1
  canvas.stroke(edge)
}

/**
 * Used when there are too many teeth to draw. Each column is solid up to the minimum time left and translucent up to
 * the maximum. Equal adjacent columns are merged.
 */
function drawDense({ canvas, axis, theme, newPath }: DrawContext, track: Track, box: Box): void {
  const { least, most } = levelsOf(track, axis)
  const y = yScaleOf(track, box)
  const ground = box.top + box.height
  const area = newPath()
  const spread = newPath()
  const heightAt = (levels: Float64Array, x: number) => Math.round(2 * y(levels[x])) / 2
  for (let x = 0; x < least.length; ) {
    if (most[x] < 0) {
      x++
      continue
    }
    const [low, high] = [heightAt(least, x), heightAt(most, x)]
    let end = x + 1
    while (end < least.length && heightAt(least, end) === low && heightAt(most, end) === high) end++
    area.rect(x, low, end - x, ground - low)
    spread.rect(x, high, end - x, low - high)
    x = end
  }
  canvas.fillStyle = theme.actSoft
  canvas.fill(area)
  canvas.globalAlpha = 0.35
  canvas.fillStyle = theme.act
  canvas.fill(spread)
  canvas.globalAlpha = 1
}

/** The minimum and maximum time left in each pixel column. `most` is -1 where no timer is running. */
function levelsOf(track: Track, axis: Axis): { readonly least: Float64Array; readonly most: Float64Array } {
  const { columns } = axis
  const least = new Float64Array(columns.length - 1).fill(Number.POSITIVE_INFINITY)
  const most = new Float64Array(columns.length - 1).fill(-1)
  const add = (x: number, low: number, high: number) => {
    least[x] = Math.min(least[x], Math.max(low, 0))
    most[x] = Math.max(most[x], high, 0)
  }
  const deadlineOf = (i: number) => track.deadline?.[i] ?? 0
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const from = Math.max(track.from[i], axis.view.from)
      const to = Math.min(track.to[i], axis.view.to)
      for (let x = Math.floor(axis.x(from)); x < least.length && columns[x] < to; x++)
        add(x, deadlineOf(i) - Math.min(to, columns[x + 1]), deadlineOf(i) - Math.max(from, columns[x]))
    },
    pile: (first, end, x) => add(x, minTimeLeft(track, first, end), deadlineOf(first) - track.from[first]),
  })
  return { least, most }
}

/** Returns a function that converts the time left to a y position. */
function yScaleOf({ full = 1 }: Track, { top, height }: Box): (left: number) => number {
  return (left) => top + height - (Math.min(Math.max(left, 0), full) / full) * height
}

/** Adds the visible part of one tooth. The scale of the axis may change within the tooth. */
function addTooth(
  paint: DrawContext,
  track: Track,
  i: number,
  y: (left: number) => number,
  ground: number,
  area: Path,
  edge: Path,
): void {
  const { axis } = paint
  const [left, right] = edgesOf(paint, track, i)
  const deadline = track.deadline?.[i] ?? 0
  const from = Math.max(track.from[i], axis.view.from)
  const to = Math.min(track.to[i], axis.view.to)
  const start = snapToPixel(paint, left)
  const isJump = from === track.from[i] && right - left >= MIN_WIDTH_FOR_EDGE
  if (isJump) edge.moveTo(start, ground)
  edge[isJump ? 'lineTo' : 'moveTo'](start, y(deadline - from))
  area.moveTo(start, ground)
  area.lineTo(start, y(deadline - from))
  for (const at of [...axis.pieces.map((piece) => piece.to), deadline].sort((a, b) => a - b)) {
    if (at <= from || at >= to) continue
    edge.lineTo(axis.x(at), y(deadline - at))
    area.lineTo(axis.x(at), y(deadline - at))
  }
  edge.lineTo(right, y(deadline - to))
  area.lineTo(right, y(deadline - to))
  area.lineTo(right, ground)
}

/** Requests a label for the time left, below the end of a tooth. */
function requestLabel(paint: DrawContext, track: Track, i: number, text: string, { words, rows }: LaneLabels): void {
  const { theme } = paint
  const [left, right] = edgesOf(paint, track, i)
  if (rows.words === undefined || right - left < MIN_WIDTH_FOR_LABEL) return
  const slot = { y: rows.words, from: left + INSET, to: right - INSET, align: 'end' } as const
  words.request(theme.quietFont, [{ ...slot, rank: LABEL_RANK.beside, ink: theme.ink3, texts: [text] }])
}
