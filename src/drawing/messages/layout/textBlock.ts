// Wraps phrases into a block of lines. Sizes are in pixels.

import { memoize, memoizeByValue } from '../../../base/core/memoize.ts'
import { widthInImage } from '../../svg/interWidths.ts'
import type { Rect, Size } from '../../svg/shapes.ts'
import { type Font, wrap } from '../../svg/text.ts'
import type { Phrase } from '../parts/parts.ts'

export const FONT_SIZE = 13
export const LINE_HEIGHT = 16

/** Each phrase in `lines` is one line. */
export type TextBlock = Size & { readonly lines: readonly Phrase[] }

export type PlacedText = TextBlock & Rect & { readonly align: 'start' | 'middle' | 'end' }

/** Browsers round the widths of letters, and bold text is a little wider than the table of widths says. */
const WIDTH_TOLERANCE = 1.05

/** A layout measures the same words for each width that it tries. */
const emsOf = {
  regular: memoizeByValue((text: string) => widthInImage(text, { size: 1 })),
  bold: memoizeByValue((text: string) => widthInImage(text, { size: 1, isBold: true })),
}

/** Returns the most that a text takes in the font that the page and the images have. */
export const measure = (text: string, { size, isBold }: Font): number =>
  emsOf[isBold ? 'bold' : 'regular'](text) * size * WIDTH_TOLERANCE

const widthOf = ({ text, isBold = false }: Phrase): number => measure(text, { size: FONT_SIZE, isBold })

/** Keeps a last number with its word, as in `broker 1.` */
const withoutOrphan = (text: string): string => text.replace(/ (?=\d+\.?$)/, '\u00a0')

/** Returns the phrases in lines of at most `width`. */
export const blockOf = (phrases: readonly Phrase[], width: number): TextBlock => wrapperOf(phrases)(width)

const wrapperOf = memoize((phrases: readonly Phrase[]) => memoizeByValue((width: number) => wrapped(phrases, width)))

function wrapped(phrases: readonly Phrase[], width: number): TextBlock {
  const lines = phrases.flatMap((phrase) =>
    wrap(withoutOrphan(phrase.text), { size: FONT_SIZE, isBold: phrase.isBold ?? false }, width, measure).map(
      (text) => ({
        ...phrase,
        text,
      }),
    ),
  )
  return { lines, width: Math.max(0, ...lines.map(widthOf)), height: lines.length * LINE_HEIGHT }
}

/** Returns the least width at which no word of the phrases is broken. */
export const unbrokenWidthOf = memoize((phrases: readonly Phrase[]): number =>
  Math.max(
    0,
    ...phrases.flatMap((phrase) =>
      withoutOrphan(phrase.text)
        .split(' ')
        .map((text) => widthOf({ ...phrase, text })),
    ),
  ),
)
