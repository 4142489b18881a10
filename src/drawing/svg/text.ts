// Measures, wraps and writes the texts of SVG pictures. SVG cannot wrap a text by itself, and the pictures are also
// drawn in Node, where no font can be measured. So a width is an estimate for the widest common font. For example, a
// narrow box can wrap "The request times out after 30 s" before "30 s", but not between the number and its unit.

import { estimateWidth } from '../timeline/laneNames.ts'
import { type Attributes, element, escapeXml } from './xml.ts'

/** The size is in pixels. */
export type Font = { readonly size: number; readonly isBold?: boolean }
export type TextStyle = Font & { readonly color: string; readonly anchor?: 'middle' | 'end' }

/** How much wider bold text is. */
const BOLD_FACTOR = 1.07
/** The distance from the middle of a line to its baseline, in ems. Not all programs support `dominant-baseline`. */
const BASELINE = 0.33

/** Reads a CSS font of the timeline's theme. For example, `600 13px sans-serif` is bold, with a size of 13. */
export function fontOf(css: string): Font {
  const sizeText = /([\d.]+)px/.exec(css)?.[1]
  const startsWithWeight = /^\d+ /.test(css)
  return { size: Number(sizeText), isBold: startsWithWeight }
}

/** Returns the estimated width in pixels. */
export function textWidth(text: string, { size, isBold }: Font): number {
  const regularWidth = estimateWidth(text, size)
  return isBold ? regularWidth * BOLD_FACTOR : regularWidth
}

/** Returns the attributes of a line of text that is centered vertically on `y`. */
export function textAttributes(x: number, y: number, { size, isBold, color, anchor }: TextStyle): Attributes {
  return {
    x,
    y: y + BASELINE * size,
    'font-size': size,
    'font-weight': isBold ? 'bold' : undefined,
    'text-anchor': anchor,
    fill: color,
  }
}

/** Returns the XML of one line of text, or nothing for an empty text. */
export function textElement(
  text: string,
  x: number,
  y: number,
  style: TextStyle,
  moreAttributes: Attributes = {},
): string {
  if (!text) return ''
  return element('text', { ...textAttributes(x, y, style), ...moreAttributes }, escapeXml(text))
}

/** Matches a space, except between a number and its unit or the rest of its digits, as in `30 s` and `10 000`. */
const BETWEEN_WORDS = /(?<!\d) | (?!(?:ms|s|min|h|\d{3})\b)/

/** Matches between the words of a key or a class name: `linger.|ms=|5`, `Timeout|Exception`. */
const WITHIN_NAME = /(?<=[._=])|(?<=[a-z])(?=[A-Z])/

/** Breaks a text into lines of at most `width` pixels: at spaces, and within a word that is longer than a line. */
export function wrap(text: string, font: Font, width: number, measure = textWidth): string[] {
  if (!text) return []
  const fits = (line: string): boolean => measure(line, font) <= width
  const lines: string[] = []
  for (const word of text.split(BETWEEN_WORDS)) {
    for (const [index, part] of splitLongWord(word, fits).entries()) {
      const lastLine = lines.at(-1)
      // Only the first part of a word has a space before it.
      const separator = index === 0 ? ' ' : ''
      if (lastLine !== undefined && fits(lastLine + separator + part)) lines[lines.length - 1] += separator + part
      else lines.push(part)
    }
  }
  return lines
}

/** Returns a word in parts that each fit into a line: whole, or as the words of a name, or as single letters. */
function splitLongWord(word: string, fits: (line: string) => boolean): string[] {
  if (fits(word)) return [word]
  return word.split(WITHIN_NAME).flatMap((part) => (fits(part) ? [part] : [...part]))
}

/** Returns the first line of a wrapped text, with an ellipsis if there are more. */
export function firstLine(text: string, font: Font, width: number): string {
  const lines = wrap(text, font, width)
  if (lines.length <= 1) return lines[0] ?? ''
  const ellipsisWidth = font.size
  const [shortenedLine] = wrap(lines[0], font, width - ellipsisWidth)
  return `${shortenedLine}…`
}
