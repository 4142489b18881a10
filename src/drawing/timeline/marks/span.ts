// Draws a state or a wait as a pale bar with a label.

import type { Label } from '../../../base/core/lanes/label.ts'
import type { Lane, Track } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import type { Axis } from '../axis/axis.ts'
import { clampView } from '../axis/view.ts'
import type { CanvasApi } from '../canvasApi.ts'
import { LABEL_RANK, type LabelPlacer, labelFormsOf } from '../labels.ts'
import type { Box } from '../layout.ts'
import { fillPale } from '../theme.ts'
import { centerY, type DrawContext, edgesOf, fillAnchoredAt, labelOf, snapToPixel } from './mark.ts'
import type { Piles } from './pixelColumns.ts'
import { repeatsIn } from './repeats.ts'
import { forEachVisibleMark, topPriorityTone } from './visibleMarks.ts'

/** Keeps a span of 1 ms visible. */
const MIN_WIDTH = 2
/** A span up to this width is drawn as plain pixel columns. */
const TINY_WIDTH = 6
/** A span of a few pixels needs more of its color than a wide one to be seen. */
const PILE_OPACITY = 0.45
const RADIUS = 4
const INSET = 8
/** The minimum space after a label. */
const END_INSET = 4
/** A span gets no label if it has less space than this, both inside and after it. */
const MIN_LABEL_WIDTH = 24

export function drawSpans(paint: DrawContext, lane: Lane, track: Track, box: Box, words: LabelPlacer): void {
  const { canvas, axis, theme, piles } = paint
  const isInFaultLane = lane.id === 'faults'
  const [font, ink] = isInFaultLane ? [theme.smallFont, theme.fail] : [theme.quietFont, theme.ink2]
  let drawnTo = Number.NEGATIVE_INFINITY
  const repeats = repeatsIn(lane, track, axis)
  const isMerged = (i: number): boolean => repeats.some(({ first, end }) => i >= first && i < end)
  for (const { first, end, tone, label } of repeats) {
    const range = { from: track.from[first], to: track.to[end - 1] }
    const [[left], [, right]] = [edgesOf(paint, track, first), edgesOf(paint, track, end - 1)]
    fillSpan(paint, range, tone, { left, right, ...box })
    words.addSpan(centerY(box), left, right)
    requestLabel(paint, words, box, { left, right, label, font, room: right, ink, isInFaultLane: false })
  }
  piles.begin(axis.columns.length - 1)
  forEachVisibleMark(track, axis, {
    one: (i) => {
      const [start, stop] = edgesOf(paint, track, i)
      const label = labelOf(lane, track, i)
      if (isMerged(i)) return
      // If the previous span was widened to stay visible, start after it.
      const left = snapToPixel(
        paint,
        start < drawnTo && stop > drawnTo + MIN_WIDTH ? Math.min(drawnTo, start + MIN_WIDTH) : start,
      )
      const right = Math.max(snapToPixel(paint, stop), left + MIN_WIDTH)
      drawnTo = right
      if (right - left <= TINY_WIDTH) fillColumns(piles, left, right, theme.looks[track.tone[i]].pile)
      else fillSpan(paint, { from: track.from[i], to: track.to[i] }, track.tone[i], { left, right, ...box })
      words.addSpan(centerY(box), left, right)
      requestLabel(paint, words, box, {
        left,
        right,
        label,
        font,
        room: nextSpanX(paint, track, i),
        ink,
        isInFaultLane,
      })
    },
    pile: (first, end, x) => {
      if (isMerged(first)) return
      piles.add(x, theme.looks[topPriorityTone(track, first, end)].pile)
      words.addSpan(centerY(box), x, x + 1)
    },
  })
  canvas.globalAlpha = isInFaultLane ? 1 : PILE_OPACITY
  piles.draw(canvas, box)
  canvas.globalAlpha = 1
}

/** The range that shows a span well, if it is too short to see. */
export function zoomRangeOf({ mark, from, to }: Track, i: number, { x, axisLayout }: Axis): Range | undefined {
  const length = to[i] - from[i]
  if (mark !== 'span' || length === 0 || x(to[i]) - x(from[i]) > TINY_WIDTH) return undefined
  return clampView({ from: from[i] - 2 * length, to: to[i] + 2 * length }, axisLayout.until)
}

function fillColumns(piles: Piles, left: number, right: number, color: string): void {
  for (let x = Math.round(left); x < Math.max(Math.round(right), left + 1); x++) piles.add(x, color)
}

type Area = Box & { readonly left: number; readonly right: number }

/** Corners are rounded where the span begins and ends, and square where the view clips it. */
function fillSpan(paint: DrawContext, { from, to }: Range, tone: number, area: Area): void {
  const { canvas, theme } = paint
  const look = theme.looks[tone]
  const { left, right, top, height } = area
  const start = from < paint.axis.view.from ? 0 : RADIUS
  const stop = to > paint.axis.view.to ? 0 : RADIUS
  const width = right - left - (stop ? 1 : 0)
  fillAnchoredAt(paint, from, (shift) => {
    canvas.beginPath()
    canvas.roundRect(left - shift, top, width, height, [start, stop, stop, start])
    fillPale(canvas, theme, tone, () => canvas.fill())
  })
  if (look.edge && width > 2 * RADIUS)
    outline(canvas, look.edge, { left, right: left + width, top, height }, [start, stop])
}

function outline(canvas: CanvasApi, ink: string, area: Area, [start, stop]: [number, number]): void {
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

type SpanLabel = {
  left: number
  right: number
  label: Label
  room: number
  font: string
  ink: string
  isInFaultLane: boolean
}

/** Requests a label inside the span, shortened if necessary, or else next to it if that space is free. */
function requestLabel(
  { axis, theme }: DrawContext,
  words: LabelPlacer,
  box: Box,
  { left, right, label, room, font, ink, isInFaultLane }: SpanLabel,
): void {
  if (!label.name || (Math.max(room - right, right - left) < MIN_LABEL_WIDTH && !isInFaultLane)) return
  // Equal faults each have their label.
  const key = isInFaultLane ? `${box.top} ${left}` : undefined
  const common = { y: centerY(box), align: 'start', texts: labelFormsOf(label), key } as const
  const inside = {
    ...common,
    from: Math.max(left, 0) + INSET,
    to: Math.min(right, axis.width) - END_INSET,
    ink,
    slides: true,
    rank: LABEL_RANK.inside,
  }
  const beside = { ...common, from: right + INSET, to: room - INSET, ink: theme.ink2, rank: LABEL_RANK.beside }
  const tight = { ...inside, from: Math.max(left, 0) + END_INSET, font: theme.quietFont }
  const before = {
    ...beside,
    from: 0,
    to: left - INSET,
    align: 'end',
    onGround: true,
    texts: common.texts.slice(0, 1),
  } as const
  // The label of the last fault or step must not be lost at the right edge.
  const sides = isInFaultLane && room === axis.width ? [{ ...beside, texts: before.texts }, before, beside] : [beside]
  words.request(font, [inside, tight, ...sides.map((side) => ({ ...side, font: theme.quietFont }))])
}
