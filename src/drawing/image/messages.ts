// The Messages view of an image: the sequence diagrams of the drawn variants, side by side.

import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { headContentOf } from '../../analysis/results/headline/heads.ts'
import { describeRows, layOutDiagrams } from '../messages/diagram.ts'
import { drawLines } from '../messages/drawLines.ts'
import { drawRows } from '../messages/drawRows.ts'
import { excerptOf } from '../messages/excerpt.ts'
import { drawHeads } from '../messages/heads.ts'
import { historyOf } from '../messages/history.ts'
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
  const selectedRowIn = (variant: number): number | undefined =>
    isChosen && selected?.variant === variant ? selected.row : undefined
  const excerpts = variants.map((variant) =>
    excerptOf(snapshot, historyOf(snapshot, variant, groups[variant]), {
      compared,
      maxLifelines,
      allWithin: allMessages ? range : undefined,
      selectedRow: selectedRowIn(variant),
    }),
  )
  const diagrams = layOutDiagrams(excerpts, width, HEIGHT)
  const band = { ...sheet, width: width - GUTTER }
  const heads = variants.map((variant) => headBlock(headContentOf(snapshot, variant, { was }), band))
  const bandHeight = tallest(heads)
  const blocks = diagrams.map((diagram, n) => {
    const options = { palette, shownUntil: Infinity, paleAfter: Infinity, selectedRow: selectedRowIn(variants[n]) }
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
  return stack([
    ...lines,
    gap(8),
    paragraph(describeRows(allMessages), { size: 12, color: palette.ink3 }, sheet),
    gap(8),
  ])
}
