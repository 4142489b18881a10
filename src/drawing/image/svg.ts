// A run as a self-contained SVG image. It needs no DOM, so the page and the CLI write the same file.

import { headlineText } from '../../analysis/answer/headline.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { type Summary, summaryOf } from '../../analysis/export/summary.ts'
import { isCoverage, textsOf } from '../../analysis/results/notes/note.ts'
import { shownTab } from '../../analysis/results/picture/shownTab.ts'
import { hasSteps, type StepRun } from '../../analysis/results/steps/stepRun.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import type { Size } from '../svg/shapes.ts'
import { element, escapeXml } from '../svg/xml.ts'
import { gap, type ImageBlock, MARGIN, stack } from './block.ts'
import { legendBlock, smallPrint, sourceBlock } from './captions.ts'
import { clusterBlock } from './cluster.ts'
import { FONT_FAMILY, fontElement } from './font.ts'
import { headlineBlock, hidesFuture, notesBlock, shownAnswerOf } from './headline.ts'
import { headBlock, onBand, otherVariantsBlock, shownHeadOf } from './heads.ts'
import { messagesBlock } from './messages.ts'
import { type Sheet, sheetOf } from './sheet.ts'
import { stepsBlock } from './steps.ts'
import { timelineBlock } from './timeline.ts'

/** The text of an SVG file, its size in pixels, and the headline that it shows. */
export type SvgImage = {
  readonly text: string
  readonly width: number
  readonly height: number
  readonly headline: string
}

export type SvgOptions = {
  readonly theme?: 'light' | 'dark' | undefined
  /** In pixels, at least 600. */
  readonly width?: number | undefined
}

/** What an image says to a screen reader. */
type Description = Pick<Summary, 'title' | 'headline'> & Partial<Pick<Summary, 'table'>>

export const DEFAULT_WIDTH = 1000

/** Draws the headline, the user's changes, the picture that is shown, and the link. */
export function toSvg(snapshot: Snapshot, { theme = 'light', width = DEFAULT_WIDTH }: SvgOptions = {}): SvgImage {
  const sheet = sheetOf(theme, width)
  const summary = summaryOf(snapshot)
  const setup = [...summary.setup, ...textsOf(summary.notes.filter(isCoverage))]
  const answer = shownAnswerOf(snapshot, summary)
  const described = hidesFuture(snapshot) ? { title: summary.title, headline: headlineText(answer) } : summary
  return svgOf(sheet, described, [
    headlineBlock(snapshot, summary, answer, sheet),
    gap(12),
    ...pictureBlocks({ ...snapshot, explanations: answer.explanations }, sheet),
    gap(8),
    notesBlock(answer, sheet),
    smallPrint(setup.join(' '), sheet),
    sourceBlock(snapshot, sheet),
  ])
}

function pictureBlocks(snapshot: Snapshot, sheet: Sheet): ImageBlock[] {
  const tab = shownTab(snapshot.scenario, snapshot.scenario.view?.tab)
  if (tab === 'cluster') return [clusterBlock(snapshot, sheet)]
  const others = otherVariantsBlock(snapshot, sheet)
  if (tab === 'messages') return [messagesBlock(snapshot, sheet), others]
  if (hasSteps(snapshot)) return [stepsOf(snapshot, sheet), others]
  return [timelineBlock(snapshot, sheet), others, gap(12), legendBlock(snapshot, sheet)]
}

function stepsOf(snapshot: Snapshot & StepRun, sheet: Sheet): ImageBlock {
  const { scenario, drawn: variants, range, cursor, selected, was } = snapshot
  const { width, palette } = sheet
  const bandOf = (variant: number, left: number): ImageBlock => {
    const head = headBlock(shownHeadOf(snapshot, variant, { was }), sheet, left)
    return { ...head, xml: onBand(head, head.height, sheet) }
  }
  const hasDetails = scenario.view?.allLanes ?? false
  return stepsBlock(snapshot, { variants, width, palette, range, cursor, selected, hasDetails, bandOf })
}

/** The results for screen readers, which get them as a table in the page. */
function describeResults([header, ...rows]: Summary['table']): string[] {
  return rows.map(([name, ...cells]) => {
    const figures = cells.map((cell, n) => `${toPlainText(header[n + 1])}: ${toPlainText(cell)}`)
    return `${toPlainText(name)}. ${figures.join('. ')}`
  })
}

/** Puts blocks on a sheet, below each other. The title may be empty. */
export const svgOf = (sheet: Sheet, summary: Description, blocks: readonly ImageBlock[]): SvgImage =>
  documentOf(sheet, summary, stack([gap(MARGIN), ...blocks, gap(MARGIN)]))

/** Returns the file for a block that fills a sheet. It is scaled to `shownSize`, if there is one. */
export function documentOf(
  sheet: Sheet,
  summary: Description,
  { xml, height }: ImageBlock,
  shownSize?: Size,
): SvgImage {
  const { width } = sheet
  const content = [
    element('title', {}, escapeXml(summary.title || summary.headline)),
    element('desc', {}, escapeXml([summary.headline, ...describeResults(summary.table ?? [])].join('. '))),
    element('defs', {}, sheet.patterns.join('\n')),
    element('rect', { width, height, fill: sheet.palette.card }),
    xml,
    fontElement,
  ]
  const size = shownSize ?? { width, height }
  const root = {
    xmlns: 'http://www.w3.org/2000/svg',
    ...size,
    viewBox: `0 0 ${width} ${height}`,
    'font-family': FONT_FAMILY,
  }
  return { text: `${element('svg', root, `\n${content.join('\n')}\n`)}\n`, ...size, headline: summary.headline }
}
