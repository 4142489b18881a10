// The fonts and distances of a table of steps, in pixels at the usual font size.

import { type Font, textWidth, wrap } from '../svg/text.ts'

export const SMALL: Font = { size: 12 }
export const BOLD: Font = { size: 12, isBold: true }
export const LINE_HEIGHT = 14
/** The font size of a row's name. */
export const NAME_SIZE = 13

/** The space between cells. */
export const GAP = 3

export type StepSpacing = {
  /** The space between a cell's edge and its contents. */
  readonly padding: number
  /** The same for the chip of a record. */
  readonly chipPadding: number
  /** The space after a chip. It holds the mark of the high watermark. */
  readonly chipGap: number
  /** The space before the name of a row. */
  readonly margin: number
  readonly headingFont: Font
}

/** A narrow table is tight, so that a phone shows six steps at once. */
export const SPACING: { readonly [width in 'wide' | 'narrow']: StepSpacing } = {
  wide: { padding: 5, chipPadding: 3, chipGap: 6, margin: 16, headingFont: BOLD },
  narrow: { padding: 2, chipPadding: 1, chipGap: 4, margin: 4, headingFont: SMALL },
}

/** The room in a heading for the arrow of its menu. */
export const ARROW_WIDTH = 8

/** Returns the lines of a heading in `room` pixels. The first line leaves room for the arrow. */
export function headingLinesOf(heading: string, font: Font, room: number): string[] {
  const fitsFirstLine = (text: string): boolean => textWidth(text, font) <= room - ARROW_WIDTH
  if (fitsFirstLine(heading)) return [heading]
  const [number, ...words] = heading.split(' ')
  const first = [number]
  while (fitsFirstLine([...first, words[0]].join(' '))) first.push(...words.splice(0, 1))
  return [first.join(' '), ...wrap(words.join(' '), font, room)]
}

/** A text in the 2 lines that need the least width. A single word has 1 line. */
export function twoLines(text: string, font: Font): string[] {
  const words = text.split(' ')
  const splits = words.map((_, n) => [words.slice(0, n + 1).join(' '), words.slice(n + 1).join(' ')].filter(Boolean))
  return splits.reduce((best, lines) => (widthOfLines(lines, font) < widthOfLines(best, font) ? lines : best))
}

export const widthOfLines = (lines: readonly string[], font: Font): number =>
  Math.max(...lines.map((line) => textWidth(line, font)))

export const twoLineWidth = (text: string, font: Font): number => widthOfLines(twoLines(text, font), font)
