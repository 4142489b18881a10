// A report as Markdown, for a pull request or an issue.

import {
  escapeMarkdown,
  markdownCodeBlock,
  markdownLine,
  markdownLink,
  markdownTable,
} from '../../core/text/markdown.ts'
import type { Report } from '../report.ts'
import { type Block, type Item, outlineOf } from './outline.ts'
import { runLink } from './runLink.ts'

function writeItem({ text, depth = 0, scenario }: Item, pageUrl: string | undefined): string {
  const link = scenario && pageUrl ? ` ${markdownLink('Show the run', runLink(scenario, pageUrl))}` : ''
  return `${'  '.repeat(depth)}- ${markdownLine(text)}${link}`
}

function writeBlock(block: Block, pageUrl: string | undefined): string {
  switch (block.kind) {
    case 'title':
      return `## ${escapeMarkdown(block.text)}`
    case 'heading':
      return `### ${escapeMarkdown(block.text)}`
    case 'paragraph':
      return markdownLine(block.text)
    case 'diff':
      return markdownCodeBlock(block.text, 'diff')
    case 'list':
      return block.items.map((item) => writeItem(item, pageUrl)).join('\n')
    case 'table':
      return markdownTable(block.rows)
  }
}

/** Without the address of the page, runs have no links. */
export const toMarkdown = (report: Report, pageUrl?: string): string =>
  outlineOf(report)
    .map((block) => `${writeBlock(block, pageUrl)}\n`)
    .join('\n')
