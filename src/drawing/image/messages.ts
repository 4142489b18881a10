// The Messages view of an image: the sequence diagrams of the drawn variants, side by side.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { headContentOf } from '../../analysis/results/headline/heads.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { describeRows, layOutDiagrams } from '../messages/diagram.ts'
import { drawLines } from '../messages/drawLines.ts'
import { drawRows } from '../messages/drawRows.ts'
import { type Excerpt, excerptOf } from '../messages/excerpt.ts'
import { drawHeads } from '../messages/heads.ts'
import { historyOf, type MessageHistory } from '../messages/history.ts'
import { arrange } from '../messages/layout/frame.ts'
import { shapesToXml } from '../svg/shapes.ts'
import { gap, type ImageBlock, moved, paragraph, stack } from './block.ts'
import { headBlock, onBand, tallest } from './heads.ts'
import type { Sheet } from './sheet.ts'

/** In pixels: the height that the diagrams try to fill, and the room between two of them. */
const HEIGHT = 600
const GUTTER = 4

export function messagesBlock(snapshot: Snapshot, sheet: Sheet): ImageBlock {
  const { scenario, groups, range, compared, was, allMessages, selected, drawn: variants } = snapshot
  const { palette } = sheet
  const { columns, width, maxLifelines } = arrange(variants.length, sheet.width)
  // A snapshot always has a selected event, but only one that the user has chosen is marked.
  const isChosen = scenario.view?.selected !== undefined && scenario.view.playhead === undefined
  const selectedEventIn = (variant: number): EventIndex | undefined =>
    isChosen && selected?.variant === variant ? selected.event : undefined
  const histories = variants.map((variant) => historyOf(snapshot, variant, groups[variant]))
  const excerpts = variants.map((variant, n) =>
    excerptOf(snapshot, histories[n], {
      compared,
      maxLifelines,
      allWithin: allMessages ? range : undefined,
      selectedEvent: selectedEventIn(variant),
    }),
  )
  const diagrams = layOutDiagrams(excerpts, width, HEIGHT)
  const band = { ...sheet, width: width - GUTTER }
  const heads = variants.map((variant) => headBlock(headContentOf(snapshot, variant, { was }), band))
  const bandHeight = tallest(heads)
  const blocks = diagrams.map((diagram, n) => {
    const options = { palette, shownUntil: Infinity, paleAfter: Infinity, selectedEvent: selectedEventIn(variants[n]) }
    const shapes = [...drawLines(diagram, options, scenario.view?.playhead), ...drawRows(diagram, options)]
    return stack([
      { xml: onBand(heads[n], bandHeight, band), height: bandHeight },
      { xml: shapesToXml(drawHeads(diagram.heads, palette)), height: diagram.headHeight },
      { xml: shapesToXml(shapes), height: diagram.height },
    ])
  })
  const lines: ImageBlock[] = []
  for (let first = 0; first < blocks.length; first += columns) {
    const line = blocks.slice(first, first + columns)
    lines.push({ xml: line.map(({ xml }, n) => moved(xml, n * width, 0)).join('\n'), height: tallest(line) })
  }
  const footer = [describeRows(allMessages), describeLeftOut(histories, excerpts)].filter(Boolean).join(' ')
  return stack([...lines, gap(8), paragraph(footer, { size: 12, color: palette.ink3 }, sheet), gap(8)])
}

/** An image has no button that shows all messages. So this returns a sentence about the kinds of request that it lacks, if there are any. */
function describeLeftOut(histories: readonly MessageHistory[], excerpts: readonly Excerpt[]): string | undefined {
  const drawnApis = new Set(excerpts.flatMap(({ arrows }) => arrows).map(({ message }) => message.api))
  const requests = histories.flatMap(({ messages }) => messages).filter(({ kind }) => kind === 'request')
  const apis = new Set(requests.map(({ api }) => api))
  const leftOut = [...apis].filter((api) => api !== '' && !drawnApis.has(api))
  return leftOut.length > 0 ? `The run also has ${formatList(leftOut)} requests.` : undefined
}
