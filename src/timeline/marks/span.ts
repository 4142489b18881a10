// Draws a state or a wait as a filled bar with a label.

import type { Track } from '../../core/lanes/lane.ts'
import { LABEL_RANK, type LabelPlacer, labelFormsOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import type { ToneStyle } from '../theme.ts'
import { centerY, type DrawContext, type DrawMark, edgesOf, fillAnchoredAt, labelOf, snapToPixel } from './mark.ts'
import type { PixelColumns } from './pixelColumns.ts'
import { forEachVisibleMark, topPriorityTone } from './visibleMarks.ts'

/** Keeps a span of 1 ms visible. */
const MIN_WIDTH = 2
/** A span up to this width is drawn as plain pixel columns. */
const TINY_WIDTH = 6
const RADIUS = 4
const INSET = 6
/** A wait within a state is drawn lighter than a state. */
const INNER_WAIT_OPACITY = 0.45
/** A span gets no label if it has less space than this, both inside and after it. */
const MIN_LABEL_WIDTH = 24

export const drawSpans: DrawMark = (paint, lane, track, box, { words }) => {
  const { axis, theme, piles } = paint
  // The space next to a wait within a state may be taken by a sawtooth.
  const hasRoom = !track.within || lane.tracks.every(({ mark }) => mark !== 'saw')
  let drawnTo = Number.NEGATIVE_INFINITY
  piles.begin(axis.columns.length - 1)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [start, stop] = edgesOf(paint, track, i)
      // If the previous span was widened to stay visible, start after it.
      const left = snapToPixel(
        paint,
        start < drawnTo && stop > drawnTo + MIN_WIDTH ? Math.min(drawnTo, start + MIN_WIDTH) : start,
      )
      const right = Math.max(snapToPixel(paint, stop), left + MIN_WIDTH)
      const look = theme.looks[track.tone[i] as number] as ToneStyle
      drawnTo = right
      if (right - left <= TINY_WIDTH) fillColumns(piles, left, right, look.pile)
      else fillSpan(paint, track, i, look, { left, right, ...box })
      words.addSpan(centerY(box), left, right)
      requestLabel(paint, words, box, {
        left,
        right,
        text: labelOf(lane, track, i),
        room: hasRoom ? nextSpanX(paint, track, i) : right,
        inks: track.within ? [theme.ink, look.ink] : [look.ink, theme.ink2],
      })
    },
    pile: (first, end, x) => {
      piles.add(x, (theme.looks[topPriorityTone(track, first, end)] as ToneStyle).pile)
      words.addSpan(centerY(box), x, x + 1)
    },
  })
  if (track.within) paint.canvas.globalAlpha = INNER_WAIT_OPACITY
  piles.draw(paint.canvas, box)
  paint.canvas.globalAlpha = 1
}

function fillColumns(piles: PixelColumns, left: number, right: number, color: string): void {
  for (let x = Math.round(left); x < Math.max(Math.round(right), left + 1); x++) piles.add(x, color)
}

type Area = Box & { readonly left: number; readonly right: number }

/** Corners are rounded where the span begins and ends, and square where the view clips it. */
function fillSpan(paint: DrawContext, track: Track, i: number, look: ToneStyle, area: Area): void {
  const { canvas } = paint
  const { left, right, top, height } = area
  const start = (track.from[i] as number) < paint.axis.view.from ? 0 : RADIUS
  const stop = (track.to[i] as number) > paint.axis.view.to ? 0 : RADIUS
  const width = right - left - (stop ? 1 : 0)
  canvas.fillStyle = look.fill
  if (track.within) canvas.globalAlpha = INNER_WAIT_OPACITY
  fillAnchoredAt(paint, track.from[i] as number, (shift) => {
    canvas.beginPath()
    canvas.roundRect(left - shift, top, width, height, [start, stop, stop, start])
    canvas.fill()
  })
  canvas.globalAlpha = 1
  if (look.edge && width > 2 * RADIUS)
    outline(canvas, look.edge, { left, right: left + width, top, height }, [start, stop])
}

function outline(canvas: CanvasRenderingContext2D, ink: string, area: Area, [start, stop]: [number, number]): void {
  canvas.strokeStyle = ink
  canvas.lineWidth = 1
  canvas.globalAlpha = 0.45
  canvas.beginPath()
  const { left, right, top, height } = area
  canvas.roundRect(left + 0.5, top + 0.5, right - left - 1, height - 1, [start, stop, stop, start])
  canvas.stroke()
  canvas.globalAlpha = 1
}

/** The x position where the next span begins or the plot ends. */
function nextSpanX({ axis }: DrawContext, track: Track, i: number): number {
  const next = track.from[i + 1]
  return next === undefined ? axis.width : Math.min(axis.x(next), axis.width)
}

type SpanLabel = { left: number; right: number; text: string; room: number; inks: [inside: string, beside: string] }

/** Requests a label inside the span, shortened if necessary, or else next to it if that space is free. */
function requestLabel(
  { axis, theme }: DrawContext,
  words: LabelPlacer,
  box: Box,
  { left, right, text, room, inks }: SpanLabel,
): void {
  if (!text || Math.max(room - right, right - left) < MIN_LABEL_WIDTH) return
  const common = { y: centerY(box), align: 'start', texts: labelFormsOf(text) } as const
  const inside = {
    ...common,
    from: Math.max(left, 0) + INSET,
    to: Math.min(right, axis.width) - INSET,
    ink: inks[0],
    rank: LABEL_RANK.inside,
  }
  const beside = { ...common, from: right + INSET, to: room - INSET, ink: inks[1], rank: LABEL_RANK.beside }
  words.request(theme.strongFont, [inside, beside])
}
