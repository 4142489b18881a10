// The document of a review as text for a terminal. Only the link is longer than a line.

import { alignLeft, columnsOf } from '../../../base/core/text/columns.ts'
import { type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import { withoutControls, wrapIndented, wrapLines } from '../../../base/core/text/terminal.ts'
import { normalizeSpaces } from '../../results/text/transcript.ts'
import type { Review } from '../types.ts'
import { type Block, type Cell, type DocumentOptions, NO_LINK, type Table } from './blocks.ts'
import { outlineOf } from './outline.ts'

const WIDTH = 120
const INDENT = '  '
const GAP = '  '

const plain = (text: RichText): string => withoutControls(normalizeSpaces(toPlainText(text)))

export function reviewTextOf(review: Review, options: DocumentOptions): string {
  const lines = outlineOf(review, options).flatMap((block, n, all) => {
    const hasGap = block.kind !== 'heading' && block.kind !== 'link' && ['list', 'table'].includes(all[n - 1]?.kind)
    return [...(hasGap ? [''] : []), ...linesOf(block, options)]
  })
  return lines.map((line) => `${line.trimEnd()}\n`).join('')
}

function linesOf(block: Block, { urlOf }: DocumentOptions): string[] {
  const indented = (text: RichText, first = INDENT): string[] => wrapIndented(plain(text), WIDTH, first)
  switch (block.kind) {
    case 'heading':
      return [
        ...(block.level > 1 ? [''] : []),
        ...indented(block.text, ''),
        ...(block.level === 2 ? ['-'.repeat(Math.min(WIDTH, columnsOf(plain(block.text))))] : []),
      ]
    case 'paragraph':
      return indented(block.text)
    case 'list':
      return block.items.flatMap((item) => indented(item, `${INDENT}- `))
    case 'properties':
      return block.lines.map((line) => INDENT.repeat(3) + plain([line]))
    case 'link': {
      const url = urlOf(block.scenario)
      return ['', ...(url ? [`${INDENT}${block.text}:`, INDENT + url] : [INDENT + NO_LINK])]
    }
    case 'table':
      return tableLines(block)
  }
}

/** A value that fails has a mark, because text has no color. */
const writeValue = ({ text, tone }: Cell): string => plain(text).replace(/(?<!^fails)$/, tone === 'failed' ? '!' : '')

/** The note starts a new line. */
const partsOf = (cell: Cell): string[] => [
  (cell.before ? `${writeValue(cell.before)} → ` : '') + writeValue(cell),
  ...(cell.note ? [`(${plain([cell.note])})`] : []),
]

function tableLines({ header, rows }: Table): string[] {
  const texts = [header.map((text) => [plain([text])]), ...rows.map(({ cells }) => cells.map(partsOf))]
  const linesAt = (parts: readonly string[], width: number): string[] => parts.flatMap((part) => wrapLines(part, width))
  const widest = (split: (text: string) => string[]): number[] =>
    header.map((_, column) => Math.max(2, ...texts.flatMap((row) => row[column].flatMap(split).map(columnsOf))))
  const [widths, words] = [widest((text) => [text]), widest((text) => text.split(/ (?!m?s\b)/))]
  const room = WIDTH - INDENT.length - GAP.length * (header.length - 1)
  const heightWith = (narrower: number): number =>
    texts
      .map((row) =>
        Math.max(...row.map((parts, column) => linesAt(parts, widths[column] - Number(column === narrower)).length)),
      )
      .reduce((sum, height) => sum + height)
  // The column that adds the fewest lines gets narrower. A word is broken only if no other way is left.
  while (widths.reduce((sum, width) => sum + width) > room && Math.max(...widths) > 2) {
    const canWrap = widths.some((width, column) => width > words[column])
    const costs = widths.map((width, column) => {
      if (!canWrap) return -width
      return width > words[column] ? heightWith(column) - width / WIDTH : Infinity
    })
    widths[costs.indexOf(Math.min(...costs))]--
  }
  return texts.flatMap((row) => {
    const cells = row.map((parts, column) => linesAt(parts, widths[column]))
    return Array.from(
      { length: Math.max(...cells.map(({ length }) => length)) },
      (_, n) => INDENT + cells.map((lines, column) => alignLeft(lines[n] ?? '', widths[column])).join(GAP),
    )
  })
}
