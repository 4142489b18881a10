// The click targets and the geometry of the cluster picture.

import type { Palette } from '../svg/palette.ts'
import type { Point, Rect, Shape } from '../svg/shapes.ts'
import { rect, type Size, text } from '../svg/shapes.ts'
import type { TextStyle } from '../svg/text.ts'
import type { ShownLink, ShownMessage, ShownNode } from './state.ts'

/** What a click selects. */
export type Target = { readonly row: number } & (
  | { readonly node: ShownNode }
  | { readonly link: ShownLink }
  | ShownMessage
  | { readonly isEvent: true }
)

export type ClusterShape = Shape<Target>

/** A part of the picture. Sizes are in pixels. */
export type Drawing = { readonly shapes: readonly ClusterShape[]; readonly height: number }

/** Where a part is drawn. */
export type Frame = Rect & { readonly palette: Palette }

/** A circle around its center. */
export type Disc = Point & { readonly radius: number }

/** A part of a caption. `origin` is its top left. */
export type Block = Size & { draw(origin: Point, palette: Palette): ClusterShape[] }

export const FONT = { size: 12 } as const
export const BOLD = { ...FONT, isBold: true } as const
export const LINE_HEIGHT = 16

export const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Lines of text below each other. `y` is the top of the first. */
export const textLines = (key: string, lines: readonly string[], { x, y }: Point, style: TextStyle): ClusterShape[] =>
  lines.map((line, n) => text(`${key} ${n}`, line, { x, y: y + (n + 0.5) * LINE_HEIGHT }, style))

export const centerOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 })

export const hitArea = (key: string, box: Rect, target: Target, label: string): ClusterShape => ({
  ...rect(`${key} area`, box, { rx: 6, fill: 'transparent' }),
  target,
  label,
})

/** A circle that starts at its top and runs clockwise. */
export const circlePath = ({ x, y, radius }: Disc): string =>
  `M${x} ${y - radius}a${radius} ${radius} 0 0 1 0 ${2 * radius}a${radius} ${radius} 0 0 1 0 ${-2 * radius}`

export const boxAround = ({ x, y, radius }: Disc): Rect => ({
  x: x - radius,
  y: y - radius,
  width: 2 * radius,
  height: 2 * radius,
})
