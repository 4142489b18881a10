// The click targets and the geometry of the cluster picture.

import type { Palette } from '../svg/palette.ts'
import { type Point, type Rect, rect, type Shape, text } from '../svg/shapes.ts'
import type { TextStyle } from '../svg/text.ts'
import type { ShownLink, ShownMessage, ShownNode } from './state.ts'

/** What a click selects. */
export type ClickTarget = { readonly node: ShownNode } | { readonly link: ShownLink } | ShownMessage

export type ClusterShape = Shape<ClickTarget>

/** A part of the picture. Sizes are in pixels. */
export type Drawing = { readonly shapes: readonly ClusterShape[]; readonly height: number }

/** Where a part is drawn. */
export type Frame = Rect & { readonly palette: Palette }

export const FONT = { size: 12 } as const
export const BOLD = { ...FONT, isBold: true } as const
export const LINE_HEIGHT = 15
/** The least distance between 2 things on a line. */
export const SPACE = 6

export const rightOf = ({ x, width }: Rect): number => x + width
export const bottomOf = ({ y, height }: Rect): number => y + height
export const centerOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 })

export const overlap = (a: Rect, b: Rect): boolean =>
  a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a)

/** Lines of text below each other. `y` is the top of the first. */
export const textLines = (key: string, lines: readonly string[], { x, y }: Point, style: TextStyle): ClusterShape[] =>
  lines.flatMap((line, n) => (line ? text(`${key} ${n}`, line, { x, y: y + (n + 0.5) * LINE_HEIGHT }, style) : []))

export const hitArea = (key: string, box: Rect, target: ClickTarget, label: string): ClusterShape => ({
  ...rect(`${key} area`, box, { rx: 10, fill: 'transparent' }),
  target,
  label,
})
