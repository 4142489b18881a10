// The colors, click targets and geometry of the cluster picture.

import type { Tone } from '../../base/core/lanes/lane.ts'
import type { Palette } from '../svg/palette.ts'
import type { Point, Rect, Shape } from '../svg/shapes.ts'
import { rect, text } from '../svg/shapes.ts'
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

export const FONT = { size: 12 } as const
export const BOLD = { ...FONT, isBold: true } as const
export const LINE_HEIGHT = 16

export const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Lines of text below each other. `y` is the top of the first. */
export const textLines = (key: string, lines: readonly string[], { x, y }: Point, style: TextStyle): ClusterShape[] =>
  lines.map((line, n) => text(`${key} ${n}`, line, { x, y: y + (n + 0.5) * LINE_HEIGHT }, style))

type Colors = readonly [fill: keyof Palette, ink: keyof Palette, line: keyof Palette]

const toneColors: { readonly [tone in Tone]: Colors } = {
  plain: ['card', 'ink', 'edge'],
  pending: ['backoff', 'ink', 'edge'],
  backoff: ['line2', 'ink', 'edge'],
  kernel: ['kernel', 'kernel-ink', 'kernel'],
  changing: ['kernel', 'kernel-ink', 'kernel'],
  setting: ['config', 'config-ink', 'config'],
  healthy: ['ready', 'ready-ink', 'ready'],
  leads: ['leads', 'leads-ink', 'leads'],
  failed: ['fail-soft', 'fail', 'fail'],
  fault: ['fail-soft', 'fail', 'fail'],
  collateral: ['fail-soft', 'fail', 'fail'],
}

export function colorsOf(tone: Tone, palette: Palette): { fill: string; ink: string; stroke: string } {
  const [fill, ink, stroke] = toneColors[tone].map((name) => palette[name])
  return { fill, ink, stroke }
}

export const centerOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 })

export const hitArea = (key: string, box: Rect, target: Target, label: string): ClusterShape => ({
  ...rect(`${key} area`, box, { rx: 6, fill: 'transparent' }),
  target,
  label,
})

/** The point at which the line from the center of a box to `toward` leaves the box. */
export function borderPoint(box: Rect, toward: Point): Point {
  const { x, y } = centerOf(box)
  const [dx, dy] = [toward.x - x, toward.y - y]
  const share = Math.min(box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy))
  return { x: x + share * dx, y: y + share * dy }
}

/** Boxes of the given sizes on an ellipse that fills an area, clockwise. The first is at the top, or at the top left. */
export function ringOf(sizes: readonly Pick<Rect, 'width' | 'height'>[], area: Rect): Rect[] {
  const { length } = sizes
  const first = length === 2 || length === 4 ? -1 / 4 : 0
  const angles = sizes.map((_, n) => Math.PI * (first + (2 * n) / length))
  const spread = (values: number[]): number[] => {
    const [least, most] = [Math.min(...values), Math.max(...values)]
    return values.map((value) => (most - least < 1e-6 ? 0.5 : (value - least) / (most - least)))
  }
  const [xs, ys] = [spread(angles.map(Math.sin)), spread(angles.map((angle) => -Math.cos(angle)))]
  return sizes.map(({ width, height }, n) => ({
    x: area.x + xs[n] * (area.width - width),
    y: area.y + ys[n] * (area.height - height),
    width,
    height,
  }))
}
