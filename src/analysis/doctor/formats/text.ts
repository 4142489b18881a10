// A report as text for a terminal.

import { alignLeft, columnsOf } from '../../../base/core/text/columns.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import type { CheckedFile, FormatOptions } from './format.ts'
import { runLink } from './format.ts'
import { outlineOf, type ReportBlock } from './outline.ts'

/** A longer cell does not widen its column. */
const MAX_COLUMN_WIDTH = 48

function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0].map((_, column) =>
    Math.max(...rows.map((row) => columnsOf(row[column])).filter((width) => width <= MAX_COLUMN_WIDTH)),
  )
  return rows.map((row) => row.map((cell, column) => `  ${alignLeft(cell, widths[column])}`).join(''))
}

function linesOf(block: ReportBlock, pageUrl: string): string[] {
  switch (block.kind) {
    case 'title':
      return ['', block.text, '='.repeat(columnsOf(block.text))]
    case 'heading':
    case 'closing':
      return ['', block.text]
    case 'paragraph':
      return [`  ${toPlainText(block.text)}`]
    case 'diff':
      return block.text.split('\n').map((line) => `    ${line}`)
    case 'list':
      return block.items.flatMap(({ text, depth = 0, scenario }) => [
        '  '.repeat(depth + 1) + toPlainText(text),
        ...(scenario ? ['  '.repeat(depth + 2) + runLink(scenario, pageUrl)] : []),
      ])
    case 'table':
      return alignColumns(block.rows.map((row) => row.map(toPlainText)))
  }
}

/** Control characters from the file become spaces. */
export const blocksToText = (blocks: readonly ReportBlock[], pageUrl: string): string =>
  blocks
    .flatMap((block) => linesOf(block, pageUrl))
    .map((line) => `${line.replace(/\p{Cc}/gu, ' ').trimEnd()}\n`)
    .join('')
    .trimStart()

export const toText = (files: readonly CheckedFile[], options: FormatOptions): string =>
  blocksToText(outlineOf(files, options), options.pageUrl)
