// Sets a text whose parts have different styles, such as a headline with its results, and wraps it. Sizes are in pixels.

import { widthInImage } from '../svg/interWidths.ts'
import { type TextStyle, textAttributes, wrap } from '../svg/text.ts'
import { element, escapeXml } from '../svg/xml.ts'
import { type ImageBlock, stack } from './block.ts'

export type TextSpan = TextStyle & {
  readonly text: string
  /** The color of a rounded box behind the text. */
  readonly ground?: string
  /** More space before the text, unless it starts a line. */
  readonly indent?: number | undefined
  readonly isCode?: boolean
}

export type TextColumn = { readonly x: number; readonly width: number; readonly lineHeight: number }

/** The part of a span that is in one line. `x` is its distance from the start of the line. */
type Piece = { readonly span: TextSpan; readonly x: number; text: string }

const GROUND_PADDING = 6
const CODE = { family: "Menlo, Consolas, 'Liberation Mono', monospace", scale: 0.92, letterWidth: 0.6 }
/** Before a space, except between a number and its unit. */
const BEFORE_WORD = /(?= )(?!(?<=\d) (?:ms|s|min|h)\b)/

const widthOf = (text: string, span: TextSpan): number =>
  span.isCode ? text.length * span.size * CODE.scale * CODE.letterWidth : widthInImage(text, span)

/** The width of spans in one line. */
export const spansWidth = (spans: readonly TextSpan[]): number =>
  spans.reduce((total, span) => total + widthOf(span.text, span), 0)

export const spansBlock = (spans: readonly TextSpan[], column: TextColumn): ImageBlock =>
  stack(linesOf(spans, column.width).map((line) => ({ xml: lineXml(line, column), height: column.lineHeight })))

/** A line ends before a space, or within a word that is longer than a line. A text on a box stays together if it can. */
function wordsOf(span: TextSpan, width: number): string[] {
  const fits = (text: string): boolean => widthOf(text, span) <= width
  if (span.ground && fits(span.text)) return [span.text]
  return span.text.split(BEFORE_WORD).flatMap((word) => (fits(word) ? word : wrap(word, span, width)))
}

function linesOf(spans: readonly TextSpan[], width: number): Piece[][] {
  const lines: Piece[][] = [[]]
  let x = 0
  for (const span of spans.filter(({ text }) => text)) {
    const padding = span.ground ? GROUND_PADDING : 0
    x += (x > 0 ? (span.indent ?? 0) : 0) + padding
    for (const word of wordsOf(span, width)) {
      const wraps = x > padding && x + widthOf(word, span) > width && !/^[,.:;] ?$/.test(word)
      if (wraps) {
        lines.push([])
        x = padding
      }
      const line = lines[lines.length - 1]
      const text = line.length === 0 ? word.trimStart() : word
      if (line.at(-1)?.span === span) line[line.length - 1].text += text
      else line.push({ span, x, text })
      x += widthOf(text, span)
    }
    x += padding
  }
  return lines.filter((line) => line.length > 0)
}

/** Only a piece beside a box or after an indent has its own position. The others follow in any font. */
function lineXml(line: readonly Piece[], { x: left, lineHeight }: TextColumn): string {
  const [first] = line
  const base = textAttributes(left + first.x, lineHeight / 2, first.span)
  const grounds = line.flatMap(({ span, x, text }) => {
    const [width, height] = [widthOf(text, span) + 2 * GROUND_PADDING, 1.2 * span.size]
    const box = { x: left + x - GROUND_PADDING, y: (lineHeight - height) / 2, width, height, rx: 6 }
    return span.ground ? element('rect', { ...box, fill: span.ground }) : []
  })
  const pieces = line.map(({ span, x, text }, n) => {
    const isPlaced = n > 0 && (span.ground || span.indent || line[n - 1].span.ground)
    const attributes = {
      x: isPlaced ? left + x : undefined,
      'font-family': span.isCode ? CODE.family : undefined,
      'font-size': span.size * (span.isCode ? CODE.scale : 1),
      'font-weight': span.isBold ? 'bold' : undefined,
      fill: span.color,
    }
    return element('tspan', attributes, escapeXml(n === line.length - 1 ? text.trimEnd() : text))
  })
  return grounds.join('') + element('text', { x: base.x, y: base.y }, pieces.join(''))
}
