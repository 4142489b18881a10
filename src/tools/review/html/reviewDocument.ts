// A review tests the user's system against a list of failures, and has one table row for each. It can be saved as one HTML
// file, which also contains the whole interactive page. That file must be readable before the page's script starts, without
// scripts, and in print. So this module writes the review as plain HTML.
//
// The content comes as a list of blocks (headings, paragraphs, tables and so on), which the other formats of a review
// share. For example, `{ kind: 'heading', level: 2, text: ['Results'] }` becomes `<h2>Results</h2>`. A link to a run
// is only a fragment (`#…`) that encodes its scenario, so it opens in the file itself.

import {
  type Block,
  type DocumentCell,
  type DocumentTable,
  NO_LINK,
  type WaitBar,
} from '../../../analysis/export/document/blocks.ts'
import { DOCUMENT_ID } from '../../../analysis/export/htmlIds.ts'
import type { RichText } from '../../../base/core/text/richText.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { encode } from '../../../base/scenario/link/link.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { fontElement } from '../../../drawing/image/font.ts'
import { type Attributes, element, escapeXml } from '../../../drawing/svg/xml.ts'
import { type FailureNote, failureNotesOf } from '../failureTexts.ts'
import type { DocumentOptions, Pictures } from '../formats/blocks.ts'
import { outlineWithPicturesOf } from '../formats/outline.ts'
import { sharedSystemOf } from '../sharedDraft.ts'
import type { Review } from '../types.ts'
import type { FailureImage } from './failureImages.ts'
import { STYLE } from './reviewStyle.ts'

/** The small bar that shows the length of a wait in a table's cell, in pixels. A wait of a few milliseconds is still a line. */
const BAR = { width: 80, height: 10, minWidth: 2 }

/**
 * Returns the `<main>` element. `images` are the pictures of the failures that miss a requirement. `options.urlOf`
 * returns the address of a scenario on a hosted copy of the page ("the team's page"), if there is one. Only the blocks
 * of the kind `link` use it.
 */
export function writeReviewDocument(review: Review, options: DocumentOptions, images: readonly FailureImage[]): string {
  // `sharedSystemOf` returns the scenario that opens this review in the page.
  const reviewLink = toFragmentLink(sharedSystemOf(review))
  const navigation = reviewLink ? `<nav>Timeout Lab ${element('a', { href: reviewLink }, 'Open the review')}</nav>` : ''
  const parts = [`<style>${STYLE}</style>`, navigation]

  for (const block of outlineWithPicturesOf(review, options)) {
    if (block.kind === 'pictures') parts.push(...writePictures(block, review, images))
    else parts.push(writeBlock(block, options))
  }

  parts.push(
    '<noscript><p class="in-file">To open a run or change the system, use a browser with JavaScript.</p></noscript>',
  )
  // The labels of a picture are placed for this font.
  parts.push(images.length > 0 ? fontElement : '')
  // If the page's script finds this id, it leaves the document on the screen until the user follows a link. A document
  // without the link "Open the review" gets no id, so that the page starts by itself.
  const id = reviewLink ? DOCUMENT_ID : undefined
  return element('main', { id }, parts.join('\n'))
}

/** Returns the link that opens a scenario in the file itself, or undefined if it would be too long. */
function toFragmentLink(scenario: Scenario): string | undefined {
  const link = encode(scenario)
  return link.length <= limits.linkLength ? `#${link}` : undefined
}

/** Writes an element around HTML that is already escaped. HTML does not close an element with `/>`, so an empty one gets a space. */
function tag(name: string, content: string, attributes: Attributes = {}): string {
  return element(name, attributes, content || ' ')
}

function writeRichText(text: RichText): string {
  const htmlParts = text.map((part) => {
    if (typeof part === 'string') return escapeXml(part)
    const html = escapeXml(part.text)
    return part.as === 'code' || part.as === 'strong' ? tag(part.as, html) : html
  })
  return htmlParts.join('')
}

function writeBlock(block: Block, { urlOf }: DocumentOptions): string {
  switch (block.kind) {
    case 'heading':
      return tag(`h${block.level}`, writeRichText(block.text))
    case 'paragraph':
      return tag('p', writeRichText(block.text))
    case 'list': {
      const items = block.items.map((item) => tag('li', writeRichText(item.text)))
      return tag('ul', items.join(''))
    }
    case 'code':
      return tag('pre', block.lines.map(escapeXml).join('\n'))
    case 'table':
      return writeTable(block)
    case 'link':
      return writeLinkToPage(block.text, block.scenario, urlOf(block.scenario))
  }
}

/**
 * Writes the link that opens a scenario on the team's page. Without a `url`, it writes nothing, because the file has a link
 * of its own. If the scenario is too long even for that one, it writes a remark that there is no link.
 */
function writeLinkToPage(text: string, scenario: Scenario, url: string | undefined): string {
  if (!url) return toFragmentLink(scenario) ? '' : tag('p', NO_LINK)
  const [pageAddress] = url.split('#')
  return tag('p', tag('a', `${text} at ${escapeXml(pageAddress)}`, { href: url }))
}

function writeTable({ header, rows }: DocumentTable): string {
  const headerCells = header.map((text) => tag('th', escapeXml(text), { scope: 'col' }))
  const bodyRows = rows.map((row) => {
    const cells = row.cells.map((cell, column) => writeCell(cell, column, header[column]))
    return tag('tr', cells.join(''))
  })
  const head = tag('thead', tag('tr', headerCells.join('')))
  const body = tag('tbody', bodyRows.join('\n'))
  return tag('section', tag('table', head + body), { tabindex: 0 })
}

function writeCell(cell: DocumentCell, column: number, columnLabel: string): string {
  let value = writeValue(cell)
  // If the user's changes alter a value, the cell shows the old one too: `30 s → 9 s`.
  if (cell.before) value = `${writeValue(cell.before)}&nbsp;→ ${value}`
  const href = cell.scenario && toFragmentLink(cell.scenario)
  if (href) value = tag('a', value, { href })

  let content = drawWaitBar(cell) + value
  if (cell.note) content += tag('small', escapeXml(cell.note))

  if (column === 0) return tag('th', content, { scope: 'row' })
  // On a phone, a row is a block, and each value has the label of its column.
  return tag('td', content, { 'data-label': content ? columnLabel : undefined })
}

/** Matches after each dot of `request.timeout.ms`, where a long key may break. */
const AFTER_DOT_IN_KEY = /(?<=[a-z]\.)(?=[a-z])/g
/** Matches the space in `30 s` or `500 ms`, which must not break. */
const SPACE_BEFORE_UNIT = /(?<=\d) (?=m?s\b)/g

function writeValue({ text, tone }: DocumentCell): string {
  const html = writeRichText(text).replace(AFTER_DOT_IN_KEY, '<wbr>').replace(SPACE_BEFORE_UNIT, '&nbsp;')
  return tone ? tag('span', html, { class: tone }) : html
}

/** Draws the bar of a wait, with the `earlier` wait before the changes as an outline. The figure is in the cell's text. */
function drawWaitBar({ bar, earlier, tone }: DocumentCell): string {
  if (!bar) return ''
  // `share` is the length of a bar, from 0 to 1.
  if (bar.share === 0 && !earlier) return ''
  const { width, height } = BAR

  let shapes = ''
  if (bar.share > 0) shapes += drawBarRect(bar, tone === 'failed' ? 'failed' : undefined)
  if (earlier) shapes += drawBarRect(earlier, 'earlier')
  // A bar is cut if its wait is longer than the scale, or does not end. A slanted gap near its end shows that.
  if (bar.isCut || earlier?.isCut) shapes += element('path', { d: `M${width - 14} ${height}l5 ${-height - 1}` })
  return tag('svg', shapes, { class: 'bar', viewBox: `-0.5 -0.5 ${width} ${height}`, 'aria-hidden': 'true' })
}

function drawBarRect({ share }: WaitBar, className: string | undefined): string {
  const width = Math.max(BAR.minWidth, share * (BAR.width - 1))
  return element('rect', { class: className, width, height: BAR.height - 1, rx: 3 })
}

/** Writes a figure for each failure of a variant that has a picture. */
function writePictures({ variant, said }: Pictures, review: Review, images: readonly FailureImage[]): string[] {
  const imagesOfVariant = images.filter((image) => image.variant === variant)
  return imagesOfVariant.map((image) => {
    const notes = failureNotesOf(review.variants[variant], image.failure)
    // Of a failure's notes, the table has the caveats, and the problems go below the picture. `said` has the sentences
    // that stand elsewhere in the document, so that no problem is repeated.
    const problems = notes.filter((note) => note.kind === 'problem')
    const newProblems = problems.filter((problem) => !said.some((sentence) => sentence.includes(problem.text)))
    return writeFigure(image, newProblems)
  })
}

/** `runs` is a sentence about which run is drawn, such as `This is the worst of 62 runs for “Failed”.` */
function writeFigure({ failure, runs, svg }: FailureImage, problems: readonly FailureNote[]): string {
  const caption = tag('figcaption', `${tag('strong', escapeXml(failure.title))}. ${escapeXml(runs)}`)
  const picture = tag('div', svg, { tabindex: 0 })
  return tag('figure', [caption, picture, ...problems.map(writeProblem)].join('\n'))
}

/** `band` names the part of the picture that the problem is about. */
function writeProblem({ band, text }: FailureNote): string {
  if (!band) return tag('p', escapeXml(text))
  const prefix = tag('strong', `${band}:`)
  return tag('p', `${prefix} ${escapeXml(text)}`)
}
