// What every mark is given. A mark draws what the view shows of one track, and wishes for labels; it decides nothing.

import type { Lane, Track } from '../../core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { LabelPlacer } from '../labels.ts'
import type { Box } from '../layout.ts'
import { PATTERN_PERIOD, type Theme } from '../theme.ts'
import type { PixelColumns } from './pixelColumns.ts'

export type DrawContext = {
  /** Its origin is the left edge of the plot and the top of the first group. */
  readonly canvas: CanvasRenderingContext2D
  readonly axis: Axis
  readonly theme: Theme
  readonly piles: PixelColumns
  /** Device pixels to a CSS pixel. */
  readonly density: number
}

/** The rows of a lane in which words stand. */
export type LabelRows = { readonly span: number; readonly words: number | undefined }

/** What a lane says is placed when all its marks are drawn. */
export type LaneLabels = { readonly words: LabelPlacer; readonly rows: LabelRows }

export type DrawMark = (paint: DrawContext, lane: Lane, track: Track, box: Box, saying: LaneLabels) => void

/** The nearest whole device pixel. */
export const snapToPixel = (paint: DrawContext, x: number): number => Math.round(x * paint.density) / paint.density

/** The pixels of a mark within the plot. */
export function edgesOf({ axis }: DrawContext, track: Track, i: number): [left: number, right: number] {
  const inside = (x: number) => Math.min(Math.max(x, 0), axis.width)
  return [inside(axis.x(track.from[i] as number)), inside(axis.x(track.to[i] as number))]
}

/** Fills with a pattern that starts at an instant, so that it moves along with it. */
export function fillAnchoredAt({ canvas, axis }: DrawContext, at: number, path: (shift: number) => void): void {
  const shift = axis.x(at) % PATTERN_PERIOD
  canvas.translate(shift, 0)
  path(shift)
  canvas.translate(-shift, 0)
}

/** The word of a mark. */
export const labelOf = (lane: Lane, track: Track, i: number): string => lane.labels[track.label[i] as number] ?? ''

/** The middle of a row, where its labels stand. */
export const centerY = (box: Box): number => box.top + box.height / 2
