// The legend and the source of an image.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { version } from '../../analysis/export/version.ts'
import { type LegendSample, legendOf } from '../../analysis/results/picture/legend.ts'
import { tones } from '../../base/core/lanes/lane.ts'
import { textElement, textWidth } from '../svg/text.ts'
import { element } from '../svg/xml.ts'
import { type ImageBlock, MARGIN, moved, paragraph, stack } from './block.ts'
import type { Sheet } from './sheet.ts'

const SWATCH = { width: 24, height: 14 }
const LEGEND_ROW_HEIGHT = 22
/** Nobody would type a longer link from a picture. */
const MAX_PRINTED_URL_LENGTH = 300

export function legendBlock({ shown }: Snapshot, sheet: Sheet): ImageBlock {
  const { width, palette } = sheet
  const style = { size: 12, color: palette.ink2 }
  const indent = SWATCH.width + 6
  const parts: string[] = []
  let [x, y] = [MARGIN, 0]
  for (const [sample, meaning] of legendOf(shown)) {
    const entryWidth = indent + textWidth(meaning, style)
    if (x + entryWidth > width - MARGIN) [x, y] = [MARGIN, y + LEGEND_ROW_HEIGHT]
    parts.push(moved(sampleOf(sample, sheet), x, y), textElement(meaning, x + indent, y + SWATCH.height / 2, style))
    x += Math.ceil(entryWidth) + MARGIN
  }
  return { xml: parts.join('\n'), height: y + LEGEND_ROW_HEIGHT }
}

function sampleOf(sample: LegendSample, { palette, theme }: Sheet): string {
  if (sample === 'hollow') return element('rect', { ...SWATCH, rx: 3, fill: 'none', stroke: palette.config })
  if (sample === 'tick') return element('path', { d: 'M22 -1v16', stroke: palette.fail, 'stroke-width': 3 })
  if (sample === 'resets') return element('path', { d: 'M11 4v6m6 -6v6m6 -6v6', stroke: palette.config })
  if (sample === 'cross')
    return element('path', { d: 'M18 4l6 6m0 -6l-6 6', stroke: palette.fail, 'stroke-width': 1.5 })
  const { fill, edge } = theme.looks[tones.indexOf(sample)]
  return element('rect', { ...SWATCH, rx: 3, fill: String(fill), stroke: edge, 'stroke-opacity': 0.45 })
}

/** The version, the date and the link. The link is also written out, because a PNG or a printout cannot be clicked. */
export function sourceBlock({ url, date }: Pick<Snapshot, 'url' | 'date'>, sheet: Sheet): ImageBlock {
  const style = { size: 12, color: sheet.palette.ink3 }
  const source = paragraph(`Simulated with Timeout Lab ${version} on ${date}`, style, sheet)
  if (url === undefined) return source
  const text = url.length > MAX_PRINTED_URL_LENGTH ? `${url.split('#')[0]}#… (the full link is too long to show)` : url
  const { xml, height } = paragraph(text, { ...style, color: sheet.palette.act }, sheet)
  return stack([source, { xml: element('a', { href: url }, xml), height }])
}
