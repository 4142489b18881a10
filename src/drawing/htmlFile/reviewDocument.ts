// The document of a review, as the HTML file shows it before the page starts, without scripts, and in print.

import {
  type Block,
  type DocumentCell,
  type DocumentTable,
  NO_LINK,
  type WaitBar,
} from '../../analysis/export/document/blocks.ts'
import { DOCUMENT_ID } from '../../analysis/export/htmlIds.ts'
import type { DocumentOptions, Pictures } from '../../analysis/review/formats/blocks.ts'
import { outlineWithPicturesOf } from '../../analysis/review/formats/outline.ts'
import { type RowNote, rowNotesOf } from '../../analysis/review/rowTexts.ts'
import { sharedSystemOf } from '../../analysis/review/sharedDraft.ts'
import type { Review } from '../../analysis/review/types.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { limits } from '../../base/scenario/limits.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { fontElement } from '../image/font.ts'
import type { RowImage } from '../image/rowImages.ts'
import { element, escapeXml } from '../svg/xml.ts'
import { STYLE } from './reviewStyle.ts'

/** In pixels. A wait of a few milliseconds is still a line. */
const BAR = { width: 80, height: 10, leastWidth: 2 }

/** The links open in the file itself. `urlOf` is only for the link to the team's page. `images` are from `rowImagesOf`. */
export function reviewDocumentOf(review: Review, options: DocumentOptions, images: readonly RowImage[]): string {
  const open = fragmentOf(sharedSystemOf(review))
  const parts = [
    `<style>${STYLE}</style>`,
    open ? `<nav>Timeout Lab ${element('a', { href: open }, 'Open the review')}</nav>` : '',
    ...outlineWithPicturesOf(review, options).flatMap((block) =>
      block.kind === 'pictures'
        ? images
            .filter(({ variant }) => variant === block.variant)
            .map((image) => writeFigure(image, rowNotesOf(review.variants[image.variant], image.failure), block))
        : writeBlock(block, options),
    ),
    '<noscript><p class="in-file">To open a run or change the system, use a browser with JavaScript.</p></noscript>',
    // The labels of a picture are placed for this font.
    images.length > 0 ? fontElement : '',
  ]
  // Without a link to click, the page must start by itself.
  return element('main', { id: open && DOCUMENT_ID }, parts.join('\n'))
}

function fragmentOf(scenario: Scenario): string | undefined {
  const link = encode(scenario)
  return link.length <= limits.linkLength ? `#${link}` : undefined
}

const inline = (text: RichText): string =>
  text
    .map((part) => {
      if (typeof part === 'string') return escapeXml(part)
      return part.as === 'code' || part.as === 'strong' ? tag(part.as, escapeXml(part.text)) : escapeXml(part.text)
    })
    .join('')

/** HTML does not close an element with `/>`, so an empty one gets a space. */
const tag = (name: string, content: string, attributes = {}): string => element(name, attributes, content || ' ')

function writeBlock(block: Block, { urlOf }: DocumentOptions): string {
  switch (block.kind) {
    case 'heading':
      return tag(`h${block.level}`, inline(block.text))
    case 'paragraph':
      return tag('p', inline(block.text))
    case 'list':
      return tag('ul', block.items.map((item) => tag('li', inline(item.text))).join(''))
    case 'code':
      return tag('pre', block.lines.map(escapeXml).join('\n'))
    case 'table':
      return writeTable(block)
    case 'link': {
      const href = urlOf(block.scenario)
      if (href) return tag('p', tag('a', `${block.text} at ${escapeXml(href.split('#')[0])}`, { href }))
      return fragmentOf(block.scenario) ? '' : tag('p', NO_LINK)
    }
  }
}

function writeValue({ text, tone }: DocumentCell): string {
  // A long key can break after a dot, and a number stays with its unit.
  const shown = inline(text)
    .replace(/(?<=[a-z]\.)(?=[a-z])/g, '<wbr>')
    .replace(/(?<=\d) (?=m?s\b)/g, '&nbsp;')
  return tone ? tag('span', shown, { class: tone }) : shown
}

/** On a phone, a row is a block, and each value has the `label` of its column. */
function writeCell(cell: DocumentCell, column: number, label: string): string {
  const { before, note, scenario } = cell
  const href = scenario && fragmentOf(scenario)
  const shown = (before ? `${writeValue(before)}&nbsp;→ ` : '') + writeValue(cell)
  const content =
    drawBar(cell) + (href ? tag('a', shown, { href }) : shown) + (note ? tag('small', escapeXml(note)) : '')
  return column === 0
    ? tag('th', content, { scope: 'row' })
    : tag('td', content, { 'data-label': content ? label : undefined })
}

function writeTable({ header, rows }: DocumentTable): string {
  const head = header.map((text) => tag('th', escapeXml(text), { scope: 'col' }))
  const body = rows.map(({ cells }) => tag('tr', cells.map((cell, n) => writeCell(cell, n, header[n])).join('')))
  const parts = [tag('thead', tag('tr', head.join(''))), tag('tbody', body.join('\n'))]
  return tag('section', tag('table', parts.join('')), { tabindex: 0 })
}

/** A gap near its end shows that a bar is cut. The figure is in the text of the cell. */
function drawBar({ bar, earlier, tone }: DocumentCell): string {
  if (!bar || (bar.share === 0 && !earlier)) return ''
  const { width, height, leastWidth } = BAR
  const box = ({ share }: WaitBar) => ({ width: Math.max(leastWidth, share * (width - 1)), height: height - 1, rx: 3 })
  const shapes = [
    bar.share > 0 ? element('rect', { class: tone === 'failed' ? tone : undefined, ...box(bar) }) : '',
    earlier ? element('rect', { class: 'earlier', ...box(earlier) }) : '',
    bar.isCut || earlier?.isCut ? element('path', { d: `M${width - 14} ${height}l5 ${-height - 1}` }) : '',
  ]
  return tag('svg', shapes.join(''), { class: 'bar', viewBox: `-0.5 -0.5 ${width} ${height}`, 'aria-hidden': 'true' })
}

/** The caveats are the notes of the table. */
function writeFigure({ failure, runs, svg }: RowImage, notes: readonly RowNote[], { said }: Pictures): string {
  const problems = notes.filter(({ kind, text }) => kind === 'problem' && !said.some((each) => each.includes(text)))
  const parts = [
    tag('figcaption', `${tag('strong', escapeXml(failure.title))}. ${escapeXml(runs)}`),
    tag('div', svg, { tabindex: 0 }),
    ...problems.map(({ band, text }) => tag('p', (band ? `${tag('strong', `${band}:`)} ` : '') + escapeXml(text))),
  ]
  return tag('figure', parts.join('\n'))
}
