// Writes a document, such as a review or a report, as GitHub Flavored Markdown. A document is a list of blocks: headings,
// paragraphs, lists, code, links to scenarios, and tables (blocks.ts).
//
// Titles and names come from the user, and must be shown as they were typed. So all text is escaped, and a word that
// GitHub would turn into a link, such as `@orders` or `#12`, is written as code.

import { markdownCodeBlock, markdownLine, markdownUrl } from '../../../base/core/text/markdown.ts'
import { code, type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type Block, type DocumentCell, type DocumentTable, type ListItem, NO_LINK, type UrlOf } from './blocks.ts'

/**
 * Returns what follows the label of a link to a scenario: an address in parentheses, or a reference in brackets. Returns
 * undefined if there is no link.
 */
export type TargetOf = (scenario: Scenario) => string | undefined

/**
 * Captures a word with an address, a mention, an issue number or an emoji code: `www.example.com`, `@orders`, `#12`,
 * `:smile:`. The word has no backslash, because `\|` in code can end a cell.
 */
const AUTOLINK = /([^\s\\]*(?::\/\/|www\.|@\w|#\d|:[a-z_+]\w*:)[^\s\\]*)/i

/** Returns the Markdown of a document. An empty paragraph is left out. */
export function blocksToMarkdown(blocks: readonly Block[], targetOf: TargetOf): string {
  const texts = blocks.map((block) => writeBlock(block, targetOf)).filter((text) => text !== '')
  return `${texts.join('\n\n')}\n`
}

/** Returns a `TargetOf` that writes each address directly after its label. */
export function inlineTargets(urlOf: UrlOf): TargetOf {
  return (scenario) => {
    const url = urlOf(scenario)
    return url && `(${markdownUrl(url)})`
  }
}

function writeBlock(block: Block, targetOf: TargetOf): string {
  switch (block.kind) {
    case 'heading':
      return `${'#'.repeat(block.level + 1)} ${writeText([toPlainText(block.text)])}`
    case 'paragraph':
      return writeText(block.text)
    case 'list':
      if (!block.isNumbered) return block.items.map((item) => writeItem(item, '- ', targetOf)).join('\n')
      return block.items.map((item, index) => writeItem(item, `${index + 1}. `, targetOf)).join('\n\n')
    case 'code':
      return markdownCodeBlock(block.lines.join('\n'), block.syntax)
    case 'link': {
      const link = writeLink(block.text, targetOf(block.scenario)) ?? NO_LINK
      return [link, block.note].filter(Boolean).join(' · ')
    }
    case 'table':
      return writeTable(block, targetOf)
  }
}

/** Returns an item of a list, with its links and its inner blocks. All lines after the first are indented to its text. */
function writeItem({ text, depth = 0, links = [], blocks = [] }: ListItem, marker: string, targetOf: TargetOf): string {
  const linkTexts = links
    .map(({ label, scenario }) => writeLink(writeText([label]), targetOf(scenario)))
    .filter((link) => link !== undefined)
  const firstLine = `${writeText(text)} ${linkTexts.join(' · ')}`.trimEnd()
  const content = [firstLine, ...blocks.map((block) => writeBlock(block, targetOf))].join('\n')

  const start = '  '.repeat(depth) + marker
  const indent = ' '.repeat(start.length)
  return start + content.replaceAll('\n', `\n${indent}`)
}

function writeTable({ header, rows }: DocumentTable, targetOf: TargetOf): string {
  const headerCells = header.map((text) => writeText([text]))
  const ruleCells = header.map(() => '---')
  const bodyRows = rows.map(({ cells }) => cells.map((cell) => writeCell(cell, targetOf)))
  return [headerCells, ruleCells, ...bodyRows].map(writeRow).join('\n')
}

function writeRow(cells: readonly string[]): string {
  const escapedCells = cells.map((cell) => cell.replaceAll('|', '\\|'))
  return `| ${escapedCells.join(' | ')} |`
}

/** Returns a cell such as `31 s → 10 s (a note)`. If it has a scenario, its values link to that. */
function writeCell(cell: DocumentCell, targetOf: TargetOf): string {
  const { before, note, scenario } = cell
  const values = before ? `${writeValue(before)} → ${writeValue(cell)}` : writeValue(cell)
  const target = scenario && targetOf(scenario)
  const text = writeLink(values, target) ?? values
  return note ? `${text} (${writeText([note])})` : text
}

/** Returns the value of a cell, in bold if it fails. */
function writeValue({ text, tone }: DocumentCell): string {
  return writeText(tone === 'failed' ? [strong(toPlainText(text))] : text)
}

function writeLink(label: string, target: string | undefined): string | undefined {
  return target && `[${label}]${target}`
}

/** Returns text as one escaped line. */
function writeText(text: RichText): string {
  return markdownLine(text.flatMap(protectAutolinks)).trim()
}

/** Marks the words that match `AUTOLINK` as code. GitHub links them even if they are escaped, but not in code. */
function protectAutolinks(part: RichText[number]): RichText {
  const isCode = typeof part !== 'string' && part.as === 'code'
  if (isCode) return [part]
  // `split` puts each captured word at an odd index.
  const pieces = toPlainText([part]).split(AUTOLINK)
  if (pieces.length === 1) return [part]
  return pieces.map((piece, index) => (index % 2 === 1 ? code(piece) : piece))
}
