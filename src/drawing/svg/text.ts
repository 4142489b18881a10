// Measures, wraps and writes text. The reader's font is not known, so widths are estimates for the widest common one.

import { estimateWidth } from '../timeline/laneNames.ts'
import { type Attributes, element, escapeXml } from './xml.ts'

/** The size is in pixels. */
export type Font = { readonly size: number; readonly isBold?: boolean }
export type TextStyle = Font & { readonly color: string; readonly anchor?: 'middle' | 'end' }

/** How much wider bold text is. */
const BOLD_FACTOR = 1.07
/** The distance from the middle of a line to its baseline, in ems. Not all programs support `dominant-baseline`. */
const BASELINE = 0.33

/** Reads a font of the timeline's theme, such as `600 13px sans-serif`. */
export const fontOf = (css: string): Font => ({ size: Number(/([\d.]+)px/.exec(css)?.[1]), isBold: /^\d+ /.test(css) })

/** The estimated width in pixels. */
export const textWidth = (text: string, { size, isBold }: Font): number =>
  estimateWidth(text, size) * (isBold ? BOLD_FACTOR : 1)

/** The attributes of a line of text that is centered vertically on `y`. */
export function textAttributes(x: number, y: number, { size, isBold, color, anchor }: TextStyle): Attributes {
  const font = { 'font-size': size, 'font-weight': isBold ? 'bold' : undefined, 'text-anchor': anchor }
  return { x, y: y + BASELINE * size, ...font, fill: color }
}

export const textElement = (text: string, x: number, y: number, style: TextStyle, more: Attributes = {}): string =>
  text && element('text', { ...textAttributes(x, y, style), ...more }, escapeXml(text))

/** A space, except between a number and its unit or the rest of its digits. */
const BREAK = /(?<!\d) | (?!(?:ms|s|min|h|\d{3})\b)/

/** Between the words of a key or a class name. */
const WITHIN_NAME = /(?<=[._=])|(?<=[a-z])(?=[A-Z])/

/** Breaks a text into lines of at most `width` pixels: at spaces, and within a word that is longer than a line. */
export function wrap(text: string, font: Font, width: number, measure = textWidth): string[] {
  const lines: string[] = []
  const append = (part: string, separator: string): void => {
    const joined = `${lines.at(-1)}${separator}${part}`
    if (lines.length > 0 && measure(joined, font) <= width) lines[lines.length - 1] = joined
    else lines.push(part)
  }
  for (const word of text ? text.split(BREAK) : []) {
    const fits = (part: string): boolean => measure(part, font) <= width
    const parts = fits(word) ? [word] : word.split(WITHIN_NAME).flatMap((part) => (fits(part) ? part : [...part]))
    for (const [i, part] of parts.entries()) append(part, i === 0 ? ' ' : '')
  }
  return lines
}

/** The first line of `wrap`, with an ellipsis if there are more. */
export function firstLine(text: string, font: Font, width: number): string {
  const [first = '', ...rest] = wrap(text, font, width)
  return rest.length === 0 ? first : `${wrap(first, font, width - font.size)[0]}…`
}
