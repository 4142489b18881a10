// SVG cannot wrap text. So for an exported image, this file breaks a styled text into lines, and writes each line as a
// `<text>` element. The text is a list of "spans", each with its own style. For example, the headline "Writes stop for
// 30 s" has a plain span, and one for "30 s" on a colored box. Sizes are in pixels.
//
// A "ground" is such a box behind a span. A span that is broken over two lines becomes two "pieces".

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

/** The box behind a text. Its height is a multiple of the font size. */
const GROUND = { padding: 6, radius: 6, heightInEms: 1.2 }
/** Code is a little smaller than the text around it. The width of a letter is in ems. */
const CODE = { family: "Menlo, Consolas, 'Liberation Mono', monospace", scale: 0.92, letterWidth: 0.6 }

/** Matches before a space, except between a number and its unit. It splits `for 30 s` into `for` and ` 30 s`. */
const BEFORE_WORD = /(?= )(?!(?<=\d) (?:ms|s|min|h)\b)/
/** Matches a word that is only a punctuation mark, such as `,`. It must not start a line. */
const PUNCTUATION = /^[,.:;] ?$/

/** Returns the spans as lines that fit into the column. */
export function spansBlock(spans: readonly TextSpan[], column: TextColumn): ImageBlock {
  const lines = breakIntoLines(spans, column.width)
  return stack(lines.map((line) => ({ xml: writeLine(line, column), height: column.lineHeight })))
}

/** Returns the width of spans in one line. */
export function spansWidth(spans: readonly TextSpan[]): number {
  return spans.reduce((total, span) => total + measure(span.text, span), 0)
}

/** Returns the width of a text in the style of a span. */
function measure(text: string, span: TextSpan): number {
  return span.isCode ? text.length * span.size * CODE.scale * CODE.letterWidth : widthInImage(text, span)
}

/** Returns the pieces of each line. It fills a line word by word, and `x` is the width that is used so far. */
function breakIntoLines(spans: readonly TextSpan[], maxWidth: number): Piece[][] {
  let line: Piece[] = []
  const lines = [line]
  let x = 0
  for (const span of spans) {
    if (!span.text) continue
    const padding = span.ground ? GROUND.padding : 0
    const indent = x > 0 ? (span.indent ?? 0) : 0
    x += indent + padding

    for (const word of splitIntoWords(span, maxWidth)) {
      // If `x` has only the padding of this span, the line is still empty, and a new one would have no more room.
      const canBreak = x > padding && !PUNCTUATION.test(word)
      if (canBreak && x + measure(word, span) > maxWidth) {
        line = []
        lines.push(line)
        x = padding
      }
      const text = line.length === 0 ? word.trimStart() : word
      const lastPiece = line.at(-1)
      if (lastPiece?.span === span) lastPiece.text += text
      else line.push({ span, x, text })
      x += measure(text, span)
    }
    x += padding
  }
  return lines.filter((pieces) => pieces.length > 0)
}

/**
 * Returns the parts of a span between which a line may end, each with the space before it. A word that is longer than a
 * line is split too. A text on a box stays together if it can.
 */
function splitIntoWords(span: TextSpan, maxWidth: number): string[] {
  const fits = (text: string): boolean => measure(text, span) <= maxWidth
  if (span.ground && fits(span.text)) return [span.text]
  return span.text.split(BEFORE_WORD).flatMap((word) => (fits(word) ? [word] : wrap(word, span, maxWidth)))
}

/** Returns the XML of a line: first the boxes, and then the text on top of them. */
function writeLine(line: readonly Piece[], column: TextColumn): string {
  const grounds = line.filter((piece) => piece.span.ground).map((piece) => writeGround(piece, column))
  const tspans = line.map((_, index) => writePiece(line, index, column))
  const [firstPiece] = line
  const { x, y } = textAttributes(column.x + firstPiece.x, column.lineHeight / 2, firstPiece.span)
  return grounds.join('') + element('text', { x, y }, tspans.join(''))
}

function writeGround({ span, x, text }: Piece, column: TextColumn): string {
  const height = GROUND.heightInEms * span.size
  return element('rect', {
    x: column.x + x - GROUND.padding,
    y: (column.lineHeight - height) / 2,
    width: measure(text, span) + 2 * GROUND.padding,
    height,
    rx: GROUND.radius,
    fill: span.ground,
  })
}

function writePiece(line: readonly Piece[], index: number, column: TextColumn): string {
  const { span, x, text } = line[index]
  // Our widths are estimates, so most pieces get no `x`, and the viewer puts each right after the previous one. Only a
  // piece on a box, after a box or with an indent needs its own position.
  const hasOwnPosition = index > 0 && (span.ground || span.indent || line[index - 1].span.ground)
  const attributes = {
    x: hasOwnPosition ? column.x + x : undefined,
    'font-family': span.isCode ? CODE.family : undefined,
    'font-size': span.isCode ? span.size * CODE.scale : span.size,
    'font-weight': span.isBold ? 'bold' : undefined,
    fill: span.color,
  }
  const isLast = index === line.length - 1
  return element('tspan', attributes, escapeXml(isLast ? text.trimEnd() : text))
}
