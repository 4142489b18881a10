// Draws a message as a slanted arrow, from its send time at one edge of the row to its arrival time at the other. A
// lost message is a small cross at its send time.

import type { Track } from '../../../base/core/lanes/lane.ts'
import type { CanvasApi, Path } from '../canvasApi.ts'
import { LABEL_RANK, type LabelPlacer, labelFormsOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { addCross, CROSS, centerY, type DrawContext, type DrawMark, edgesOf, type LaneLabels, labelOf } from './mark.ts'
import { anyLost, forEachVisibleMark, isDense } from './visibleMarks.ts'

/** The minimum horizontal extent in pixels, so that a message that takes 1 ms is still slanted. */
const MIN_SLANT = 6
const HEAD = 4
const LABEL_INSET = 10
/** If the previous message is closer than this, only the line is drawn. */
const CROWDED_DISTANCE = 8
/** If the previous message is closer than this, nothing is drawn. */
const MIN_DISTANCE = 2

export const drawMessages: DrawMark = (paint, lane, track, box, labels) => {
  if (isDense(track, paint.axis)) drawDense(paint, track, box, labels)
  else drawArrows(paint, lane, track, box, labels)
}

/**
 * Fills the pixel columns in which a message is sent, in red if one is lost. Used when there are too many arrows to
 * draw.
 */
function drawDense(
  { canvas, axis, theme, piles }: DrawContext,
  track: Track,
  box: Box,
  { words, rows }: LaneLabels,
): void {
  const pile = (first: number, end: number, x: number) =>
    piles.add(x, anyLost(track, first, end) ? theme.fail : theme.ink3)
  piles.begin(axis.columns.length - 1)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const x = Math.floor(axis.x(track.from[i]))
      if (x >= 0) pile(i, i + 1, x)
    },
    pile,
  })
  canvas.globalAlpha = 0.6
  piles.draw(
    canvas,
    track.way === 'back'
      ? { top: box.top + box.height / 2, height: box.height / 2 }
      : { ...box, height: box.height / 2 },
  )
  canvas.globalAlpha = 1
  words.keepClear(rows.words ?? centerY(box), 0, axis.width)
}

const drawArrows: DrawMark = (paint, lane, track, box, { words, rows }) => {
  const strokes = new MessageBatch(paint.newPath)
  const y = rows.words ?? centerY(box)
  let lastWhole = Number.NEGATIVE_INFINITY
  let lastLine = Number.NEGATIVE_INFINITY
  let lastCross = Number.NEGATIVE_INFINITY
  const drawLost = (i: number) => {
    const x = paint.axis.x(track.from[i]) + CROSS
    if (x < 0 || x - lastCross < CROWDED_DISTANCE) return
    lastCross = x
    addCross(strokes.crosses, x, y)
    words.keepClear(y, x - CROSS, x + CROSS)
    requestLabel(paint, words, { x, y }, [`${labelFormsOf(labelOf(lane, track, i)).at(-1)} lost`])
  }
  const draw = (i: number, lost: boolean) => {
    if (lost) return drawLost(i)
    const [left, right] = edgesOf(paint, track, i)
    if (left - lastLine < MIN_DISTANCE) return
    lastLine = left
    const ends = endsOf(track, box, left, right)
    const crowded = left - lastWhole < CROWDED_DISTANCE
    if (!crowded) lastWhole = left
    strokes.add(ends, crowded)
    words.keepClear(y, ends.startX, ends.x + CROSS)
    if (!crowded) requestLabel(paint, words, { x: ends.x, y }, labelFormsOf(labelOf(lane, track, i)))
  }
  forEachVisibleMark(track, paint.axis, {
    one: (i) => draw(i, track.lost[i] === 1),
    // One arrow represents all messages sent in the same pixel column.
    pile: (first, end) =>
      anyLost(track, first, end) ? drawLost(first + track.lost.subarray(first, end).indexOf(1)) : draw(first, false),
  })
  strokes.draw(paint)
}

/** Batches all messages of a track into 4 paths. A canvas call costs more than a line. */
class MessageBatch {
  private readonly lines: Path
  private readonly crowd: Path
  private readonly heads: Path
  readonly crosses: Path

  constructor(newPath: () => Path) {
    this.lines = newPath()
    this.crowd = newPath()
    this.heads = newPath()
    this.crosses = newPath()
  }

  add(ends: Ends, crowded: boolean): void {
    const line = crowded ? this.crowd : this.lines
    line.moveTo(ends.startX, ends.startY)
    line.lineTo(ends.x, ends.y)
    if (!crowded) addHead(this.heads, ends)
  }

  draw({ canvas, theme }: DrawContext): void {
    stroke(canvas, this.crowd, theme.ink3, 0.75)
    stroke(canvas, this.lines, theme.ink2, 1.25)
    stroke(canvas, this.crosses, theme.fail, 1.6)
    canvas.fillStyle = theme.ink2
    canvas.fill(this.heads)
  }
}

function stroke(canvas: CanvasApi, path: Path, ink: string, thickness: number): void {
  canvas.strokeStyle = ink
  canvas.lineWidth = thickness
  canvas.stroke(path)
}

function addHead(path: Path, { startX, startY, x, y }: Ends): void {
  const angle = Math.atan2(y - startY, x - startX)
  path.moveTo(x, y)
  for (const turn of [-0.45, 0.45]) path.lineTo(x - HEAD * Math.cos(angle + turn), y - HEAD * Math.sin(angle + turn))
  path.closePath()
}

type Ends = { readonly startX: number; readonly startY: number; readonly x: number; readonly y: number }

/**
 * The end points of a message. It points down from the client and up toward it. A steep
 * response starts where the steep request before it ends, so that the two do not cross.
 */
function endsOf(track: Track, { top, height }: Box, left: number, right: number): Ends {
  const back = track.way === 'back'
  const missing = Math.max(MIN_SLANT - (right - left), 0)
  const startX = back ? left + missing : left
  const startY = back ? top + height : top
  return { startX, startY, x: startX + right - left + missing, y: back ? top : top + height }
}

function requestLabel(
  { axis, theme }: DrawContext,
  words: LabelPlacer,
  { x, y }: Pick<Ends, 'x' | 'y'>,
  texts: readonly string[],
): void {
  const range = { y, from: x + LABEL_INSET, to: axis.width, align: 'start' } as const
  words.request(theme.quietFont, [{ ...range, rank: LABEL_RANK.beside, ink: theme.ink3, texts }])
}
