// The title, the headline and the answer's table at the top of an image.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { Summary } from '../../analysis/export/summary.ts'
import { headlineOf, headlineText } from '../../analysis/results/headline/headline.ts'
import { isCaveatOrCoverage, textsOf } from '../../analysis/results/notes/note.ts'
import type { Headline } from '../../analysis/results/result.ts'
import { type Palette, TONE_COLORS } from '../svg/palette.ts'
import { wrap } from '../svg/text.ts'
import { element, escapeXml } from '../svg/xml.ts'
import { gap, type ImageBlock, MARGIN, paragraph, stack } from './block.ts'
import type { Sheet } from './sheet.ts'
import { tableBlock } from './table.ts'

const SIZE = 20
const LINE_HEIGHT = 27

export function headlineBlock(snapshot: Snapshot, { title, answer, table, notes }: Summary, sheet: Sheet): ImageBlock {
  const style = { size: 13, color: sheet.palette.ink2 }
  const sentence = sentenceBlock(headlineOf(snapshot, snapshot.compared), sheet)
  return stack([
    paragraph(title, style, sheet),
    gap(4),
    sentence,
    paragraph(answer, style, sheet),
    tableBlock(table, sheet),
    gap(4),
    paragraph(textsOf(notes.filter(isCaveatOrCoverage)).join(' '), style, sheet),
  ])
}

export function sentenceBlock(headline: Headline, { width, palette }: Sheet): ImageBlock {
  const text = headlineText(headline)
  const attributes = { x: MARGIN, y: SIZE, 'font-size': SIZE, fill: palette.ink }
  let to = 0
  const lines = wrap(text, { size: SIZE, isBold: true }, width - 2 * MARGIN).map((line) => {
    const from = text.indexOf(line, to)
    to = from + line.length
    return { xml: element('text', attributes, highlighted(headline, from, to, palette)), height: LINE_HEIGHT }
  })
  return stack(lines)
}

/** The characters [from, to) of the sentence as XML. Results are bold, or `Kafka 2.7 20 s` would read as one number. */
function highlighted({ sentence }: Headline, from: number, to: number, palette: Palette): string {
  let start = 0
  const parts = sentence.map((part) => {
    const text = typeof part === 'string' ? part : part.text
    const xml = escapeXml(text.substring(from - start, to - start))
    start += text.length
    if (typeof part === 'string' || !xml) return xml
    return element('tspan', { 'font-weight': 'bold', fill: palette[TONE_COLORS[part.tone]] }, xml)
  })
  return parts.join('')
}
