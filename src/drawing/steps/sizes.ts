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

export type StepHeights = {
  readonly row: { readonly [kind in 'result' | 'note' | 'detail' | 'log' | 'stackedLog']: number }
  /** The space between rows. */
  readonly gap: number
  /** The space around the rows of a variant. It also sets its logs apart. */
  readonly margin: number
  /** The space above and below the box of a heading. */
  readonly headingMargin: number
  readonly chip: number
  /** Where the records stand above the role: the space above their chips, and from the role's middle to the cell's bottom. */
  readonly chipTop: number
  readonly labelBottom: number
}

/** A compact table is for a low window. Its rows have these heights only if they need two lines. */
export const HEIGHTS: { readonly [density in 'usual' | 'compact']: StepHeights } = {
  usual: {
    row: { result: 34, note: 24, detail: 34, log: 32, stackedLog: 42 },
    gap: GAP,
    margin: 8,
    headingMargin: 6,
    chip: 18,
    chipTop: 5,
    labelBottom: 10,
  },
  compact: {
    row: { result: 29, note: 29, detail: 29, log: 30, stackedLog: 30 },
    gap: 2,
    margin: 3,
    headingMargin: 2,
    chip: 15,
    chipTop: 1,
    labelBottom: 7,
  },
}
export const ONE_LINE_ROW_HEIGHT = 18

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
