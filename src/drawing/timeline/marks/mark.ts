// Types and helpers for drawing marks. A draw function only draws the visible part of one track and requests labels.

import { type Label, NO_LABEL } from '../../../base/core/lanes/label.ts'
import type { Lane, Track } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { CanvasApi, Path } from '../canvasApi.ts'
import type { LabelPlacer } from '../labels.ts'
import type { Box } from '../layout.ts'
import { PATTERN_PERIOD, type Theme } from '../theme.ts'
import type { Piles } from './pixelColumns.ts'

export type DrawContext = {
  /** The origin is at the left edge of the plot and the top of the first group. */
  readonly canvas: CanvasApi
  readonly axis: Axis
  readonly theme: Theme
  readonly piles: Piles
  /** Device pixels per CSS pixel. */
  readonly density: number
}

/** The y positions of the label rows of a lane. */
export type LabelRows = { readonly span: number; readonly words: number | undefined }

/** The labels of a lane. They are placed after all its marks are drawn. */
export type LaneLabels = {
  readonly words: LabelPlacer
  readonly rows: LabelRows
}

/** Rounds to the nearest device pixel. */
export const snapToPixel = (paint: DrawContext, x: number): number => Math.round(x * paint.density) / paint.density

/** The left and right edges of a mark in pixels, clipped to the plot. */
export function edgesOf({ axis }: DrawContext, track: Track, i: number): [left: number, right: number] {
  const inside = (x: number) => Math.min(Math.max(x, 0), axis.width)
  return [inside(axis.x(track.from[i])), inside(axis.x(track.to[i]))]
}

/** Anchors the fill pattern at an instant, so that the pattern moves with the mark. */
export function fillAnchoredAt({ canvas, axis }: DrawContext, at: number, path: (shift: number) => void): void {
  const shift = axis.x(at) % PATTERN_PERIOD
  canvas.translate(shift, 0)
  path(shift)
  canvas.translate(-shift, 0)
}

/** Adds the cross of a lost message. `half` is half of its size. */
export function addCross(path: Path, x: number, y: number, half: number): void {
  path.moveTo(x - half, y - half)
  path.lineTo(x + half, y + half)
  path.moveTo(x + half, y - half)
  path.lineTo(x - half, y + half)
}

export const labelOf = (lane: Lane, track: Track, i: number): Label => lane.labels[track.label[i]] ?? NO_LABEL

/** The vertical center of a row, where its labels go. */
export const centerY = (box: Box): number => box.top + box.height / 2
