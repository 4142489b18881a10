// Wraps phrases into a block of lines. Sizes are in pixels.

import { widthInImage } from '../svg/interWidths.ts'
import type { Rect, Size } from '../svg/shapes.ts'
import { type Font, wrap } from '../svg/text.ts'
import type { Phrase } from './parts.ts'

export const FONT_SIZE = 13
export const LINE_HEIGHT = 16

/** Each phrase in `lines` is one line. */
export type TextBlock = Size & { readonly lines: readonly Phrase[] }

export type PlacedText = TextBlock & Rect & { readonly align: 'start' | 'middle' | 'end' }

/** Browsers round the widths of letters, and bold text is a little wider than the table of widths says. */
const WIDTH_TOLERANCE = 1.05

/** Returns the most that a text takes in the font that the page and the images have. */
export const measure = (text: string, font: Font): number => widthInImage(text, font) * WIDTH_TOLERANCE

const widthOf = ({ text, isBold = false }: Phrase): number => measure(text, { size: FONT_SIZE, isBold })

/** Returns the phrases in lines of at most `width`. */
export function blockOf(phrases: readonly Phrase[], width: number): TextBlock {
  const lines = phrases.flatMap((phrase) =>
    wrap(phrase.text, { size: FONT_SIZE, isBold: phrase.isBold ?? false }, width, measure).map((text) => ({
      ...phrase,
      text,
    })),
  )
  return { lines, width: Math.max(0, ...lines.map(widthOf)), height: lines.length * LINE_HEIGHT }
}

/** Returns the least width at which no word of the phrases is broken. */
export const unbrokenWidthOf = (phrases: readonly Phrase[]): number =>
  Math.max(0, ...phrases.flatMap((phrase) => phrase.text.split(' ').map((text) => widthOf({ ...phrase, text }))))
