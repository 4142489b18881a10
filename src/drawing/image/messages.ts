// The Messages view of an image: the sequence diagrams of the drawn variants, side by side.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import type { HeadContent } from '../../analysis/results/headline/heads.ts'
import { shownUntilOf } from '../../analysis/results/picture/shownUntil.ts'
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
import { headBlock, onBand, shownHeadOf, tallest } from './heads.ts'
import type { Sheet } from './sheet.ts'

/** In pixels: the height that the diagrams try to fill, and the room between two of them. */
const HEIGHT = 600
const GUTTER = 4

export function messagesBlock(snapshot: Snapshot, sheet: Sheet): ImageBlock {
  const histories = historiesOf(snapshot)
  const excerpts = excerptsOf(snapshot, histories, sheet.width)
  const footer = [describeRows(snapshot.allMessages), describeLeftOut(histories, excerpts)].filter(Boolean).join(' ')
  return stack([
    diagramsBlock(snapshot, excerpts, messageHeadsOf(snapshot, sheet), sheet, HEIGHT),
    gap(8),
    paragraph(footer, { size: 12, color: sheet.palette.ink3 }, sheet),
    gap(8),
  ])
}

export const historiesOf = (snapshot: Snapshot): MessageHistory[] =>
  snapshot.drawn.map((variant) => historyOf(snapshot, variant, snapshot.groups[variant]))

/** Returns what the diagram of each drawn variant shows in an image of this width. */
export function excerptsOf(snapshot: Snapshot, histories: readonly MessageHistory[], width: number): Excerpt[] {
  const { range, allMessages } = snapshot
  const { maxLifelines } = arrange(histories.length, width)
  return histories.map((history) =>
    excerptOf(snapshot, history, {
      maxLifelines,
      allWithin: allMessages ? range : undefined,
      selectedEvent: markedEventIn(snapshot, history.variant),
    }),
  )
}

/** A snapshot always has a selected event, but only one that the user has chosen is marked. */
function markedEventIn({ scenario, selected }: Snapshot, variant: number): EventIndex | undefined {
  const isChosen = scenario.view?.selected !== undefined && scenario.view.playhead === undefined
  return isChosen && selected?.variant === variant ? selected.event : undefined
}

/** Returns the head of each drawn variant. */
export function messageHeadsOf(
  snapshot: Snapshot,
  sheet: Sheet,
  drawHead: (head: HeadContent, band: Sheet) => ImageBlock = headBlock,
): ImageBlock[] {
  const band = { ...sheet, width: arrange(snapshot.drawn.length, sheet.width).width - GUTTER }
  return snapshot.drawn.map((variant) => drawHead(shownHeadOf(snapshot, variant, { was: snapshot.was }), band))
}

/** Draws each diagram below the head of its variant. `height` is what the diagrams try to fill. */
export function diagramsBlock(
  snapshot: Snapshot,
  excerpts: readonly Excerpt[],
  heads: readonly ImageBlock[],
  sheet: Sheet,
  height: number,
): ImageBlock {
  const { scenario, drawn: variants } = snapshot
  const { palette } = sheet
  const { columns, width } = arrange(variants.length, sheet.width)
  const band = { ...sheet, width: width - GUTTER }
  // In a presentation, the end of the drawn rows shows the moment.
  const playhead = snapshot.shownUntil ? undefined : scenario.view?.playhead
  const bandHeight = tallest(heads)
  const blocks = layOutDiagrams(excerpts, width, height).map((diagram, n) => {
    const shownUntil = shownUntilOf(snapshot, snapshot.shownUntil, variants[n])
    const options = { palette, shownUntil, paleAfter: Infinity, selectedEvent: markedEventIn(snapshot, variants[n]) }
    const shapes = [...drawLines(diagram, options, playhead), ...drawRows(diagram, options)]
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
  return stack(lines)
}

/** An image has no button that shows all messages. So this returns a sentence about the kinds of request that it lacks, if there are any. */
function describeLeftOut(histories: readonly MessageHistory[], excerpts: readonly Excerpt[]): string | undefined {
  const drawnApis = new Set(excerpts.flatMap(({ arrows }) => arrows).map(({ message }) => message.api))
  const requests = histories.flatMap(({ messages }) => messages).filter(({ kind }) => kind === 'request')
  const apis = new Set(requests.map(({ api }) => api))
  const leftOut = [...apis].filter((api) => api !== '' && !drawnApis.has(api))
  return leftOut.length > 0 ? `The run also has ${formatList(leftOut)} requests.` : undefined
}
