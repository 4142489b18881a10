// A run as a self-contained SVG image. It needs no DOM, so the page and the CLI write the same file.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { differenceRowsOf, type Summary, summaryOf } from '../../analysis/export/summary.ts'
import { shownTab } from '../../analysis/results/picture/shownTab.ts'
import { element, escapeXml } from '../svg/xml.ts'
import { gap, type ImageBlock, MARGIN, paragraph, stack } from './block.ts'
import { legendBlock, sourceBlock } from './captions.ts'
import { clusterBlock } from './cluster.ts'
import { headlineBlock } from './headline.ts'
import { messagesBlock } from './messages.ts'
import { type Sheet, sheetOf } from './sheet.ts'
import { tableBlock } from './table.ts'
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

export const DEFAULT_WIDTH = 1000
/** Named fonts, because `system-ui` is for browsers. */
const FONT_FAMILY = "Arial, Helvetica, 'Liberation Sans', sans-serif"

/** Draws the headline, the picture that is shown, the differences between the variants, and the link. */
export function toSvg(snapshot: Snapshot, { theme = 'light', width = DEFAULT_WIDTH }: SvgOptions = {}): SvgImage {
  const sheet = sheetOf(theme, width)
  const summary = summaryOf(snapshot)
  return svgOf(sheet, summary, [
    headlineBlock(snapshot, summary, sheet),
    gap(12),
    ...pictureBlocks(snapshot, summary, sheet),
    gap(8),
    paragraph(summary.setup.join(' '), { size: 12, color: sheet.palette.ink2 }, sheet),
    tableBlock(differenceRowsOf(summary), sheet),
    gap(12),
    sourceBlock(snapshot, sheet),
  ])
}

function pictureBlocks(snapshot: Snapshot, summary: Summary, sheet: Sheet): ImageBlock[] {
  const tab = shownTab(snapshot.scenario, snapshot.scenario.view?.tab)
  if (tab === 'cluster') return [clusterBlock(snapshot, summary, sheet)]
  if (tab === 'messages') return [messagesBlock(snapshot, summary, sheet)]
  return [timelineBlock(snapshot, summary, sheet), gap(12), legendBlock(snapshot, sheet)]
}

/** Puts blocks on a sheet, below each other. The title may be empty. */
export function svgOf(
  sheet: Sheet,
  summary: Pick<Summary, 'title' | 'headline'>,
  blocks: readonly ImageBlock[],
): SvgImage {
  const { width } = sheet
  const { xml, height } = stack([gap(MARGIN), ...blocks, gap(MARGIN)])
  const content = [
    element('title', {}, escapeXml(summary.title || summary.headline)),
    element('desc', {}, escapeXml(summary.headline)),
    element('defs', {}, sheet.patterns.join('\n')),
    element('rect', { width, height, fill: sheet.palette.card }),
    xml,
  ]
  const size = { width, height, viewBox: `0 0 ${width} ${height}` }
  const root = { xmlns: 'http://www.w3.org/2000/svg', ...size, 'font-family': FONT_FAMILY }
  return { text: `${element('svg', root, `\n${content.join('\n')}\n`)}\n`, width, height, headline: summary.headline }
}
