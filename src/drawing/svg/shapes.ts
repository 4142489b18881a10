// SVG elements as data. The page joins them to the document, and an image writes them out.

import { firstLine, type TextStyle, textAttributes, textWidth } from './text.ts'
import { type Attributes, element, escapeXml } from './xml.ts'

export type Shape<Target = never> = {
  /** It stays the same while the shape changes. */
  readonly key: string
  readonly tag: 'rect' | 'path' | 'text'
  readonly attributes: Attributes
  readonly text?: string
  /** An invisible shape with a target lies over each part. `label` describes that part. */
  readonly target?: Target
  readonly label?: string
}

export type Point = { readonly x: number; readonly y: number }
export type Size = { readonly width: number; readonly height: number }
export type Rect = Point & Size

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(value, most))

export const rect = (key: string, box: Rect, look: Attributes): Shape => ({
  key,
  tag: 'rect',
  attributes: { ...box, ...look },
})

export const path = (key: string, d: string, look: Attributes): Shape => ({
  key,
  tag: 'path',
  attributes: { d, fill: 'none', ...look },
})

/** One line, centered vertically on `y`. It is shortened if it is wider than `room`. */
export const text = (key: string, words: string, { x, y }: Point, style: TextStyle, room = Infinity): Shape => ({
  key,
  tag: 'text',
  attributes: textAttributes(x, y, style),
  text: room === Infinity || textWidth(words, style) <= room ? words : firstLine(words, style, room),
})

/** Leaves out the shapes that are only there to be clicked. */
export const shapesToXml = (shapes: readonly Shape<unknown>[]): string =>
  shapes
    .flatMap(({ tag, attributes, text = '', target }) => (target ? [] : element(tag, attributes, escapeXml(text))))
    .join('\n')
