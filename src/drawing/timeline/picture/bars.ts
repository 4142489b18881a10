// The shapes that the lanes of results, timers and states share. Sizes are in pixels.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import { joinRanges, type Range } from '../../../base/core/range.ts'
import type { LabelPlacer, WidthOf } from '../labels.ts'
import type { Box, LaneBox } from '../layout.ts'
import { type DrawContext, snapToPixel } from '../marks/mark.ts'
import type { ToneStyle } from '../theme.ts'

/** Draws all tracks of a lane, and requests its labels. */
export type DrawLane = (paint: DrawContext, lane: Lane, box: LaneBox, words: LabelPlacer, widthOf: WidthOf) => void

/** A bar that `isCut` continues beyond the axis, and ends in an arrowhead. */
export type Edges = { readonly left: number; readonly right: number; readonly isCut?: boolean | undefined }

const RADIUS = 4
const ARROWHEAD = 8
/** Keeps 1 ms visible. */
const MIN_WIDTH = 3
const EXPIRY_WIDTH = 3

export const isInView = ({ axis: { view } }: DrawContext, { from, to }: Range): boolean =>
  to >= view.from && from <= view.to

/** The edges of a range that is in view, cut to the plot. */
export function barEdgesOf(paint: DrawContext, { from, to }: Range, least = MIN_WIDTH): Edges {
  const { x, view } = paint.axis
  const left = snapToPixel(paint, x(Math.max(from, view.from)))
  return { left, right: Math.max(snapToPixel(paint, x(Math.min(to, view.to))), left + least), isCut: to > view.to }
}

function trace({ canvas }: DrawContext, { left, right, isCut }: Edges, { top, height }: Box, inset: number): void {
  const width = Math.max(right - left - 2 * inset, 0)
  canvas.beginPath()
  if (!isCut) {
    canvas.roundRect(left + inset, top + inset, width, height - 2 * inset, Math.min(RADIUS, width / 2))
    return
  }
  const base = Math.max(right - ARROWHEAD, left + inset)
  canvas.moveTo(left + inset, top + inset)
  canvas.lineTo(base, top + inset)
  canvas.lineTo(right - inset, top + height / 2)
  canvas.lineTo(base, top + height - inset)
  canvas.lineTo(left + inset, top + height - inset)
  canvas.closePath()
}

export function fillBar(
  paint: DrawContext,
  edges: Edges,
  box: Box,
  { fill, edge }: Pick<ToneStyle, 'fill'> & Partial<ToneStyle>,
): void {
  paint.canvas.fillStyle = fill
  trace(paint, edges, box, 0)
  paint.canvas.fill()
  if (edge) drawBorder(paint, edges, box, edge, 0.4)
}

/** A bar with a share of its color. The gridlines do not show through it. */
export function fillPaleBar(
  paint: DrawContext,
  edges: Edges,
  box: Box,
  { strong, edge }: Pick<ToneStyle, 'strong' | 'edge'>,
  opacity: number,
): void {
  fillBar(paint, edges, box, { fill: paint.theme.card })
  paint.canvas.globalAlpha = opacity
  fillBar(paint, edges, box, { fill: strong })
  paint.canvas.globalAlpha = 1
  if (edge) drawBorder(paint, edges, box, edge, 0.15)
}

/** In print and in forced colors, each bar has a border. */
function drawBorder(paint: DrawContext, edges: Edges, box: Box, ink: string, opacity: number): void {
  paint.canvas.globalAlpha = opacity
  strokeBar(paint, edges, box, ink, 1)
  paint.canvas.globalAlpha = 1
}

export function strokeBar(paint: DrawContext, edges: Edges, box: Box, ink: string, thickness: number): void {
  paint.canvas.strokeStyle = ink
  paint.canvas.lineWidth = thickness
  trace(paint, edges, box, thickness / 2)
  paint.canvas.stroke()
}

/** The time that a timer has left. */
export function drawHollowBar(paint: DrawContext, edges: Edges, box: Box, look: ToneStyle): void {
  fillBar(paint, edges, box, { fill: paint.theme.card })
  strokeBar(paint, edges, box, look.strong, 1.5)
  if (look.edge) drawBorder(paint, edges, box, look.edge, 0.4)
}

/** The red tick of an expiry or a failure. It stands out of its bar by `overhang`, but not above `highest`. */
export function drawExpiry(paint: DrawContext, x: number, box: Box, overhang: number, highest = -Infinity): void {
  const left = snapToPixel(paint, x - EXPIRY_WIDTH / 2)
  const top = Math.max(box.top - overhang, highest)
  const tall = { top, height: box.top + box.height + overhang - top }
  fillBar(paint, { left, right: left + EXPIRY_WIDTH }, tall, { fill: paint.theme.fail })
}

/** Keeps the labels of a row away from such a tick, or from all of them up to `lastX`. */
export function reserveExpiry(words: LabelPlacer, x: number, { top, height }: Box, lastX = x): void {
  words.addLine(top + height / 2, x - 1, lastX + 1)
}

/** Joins dots or ticks that are at most `gap` apart into bands. A mark that stands alone has a range without length. */
export const joinPlaces = (places: readonly number[], gap: number): Range[] =>
  joinRanges(
    places.map((x) => ({ from: x, to: x })),
    gap,
  )

/** Joins marks that are less than `gap` apart. They must be in order. */
export function joinEdges(all: readonly Edges[], gap: number): Edges[] {
  const ranges = all.map(({ left, right }) => ({ from: left, to: right }))
  const cut = all.find(({ isCut }) => isCut)
  return joinRanges(ranges, gap).map(({ from, to }) => ({ left: from, right: to, isCut: to === cut?.right }))
}
