// Draws a node as a disc in the tone of its state, with its rings and its caption. Draws a zone as a box.

import { formatCount } from '../../base/core/text/grammar.ts'
import type { Palette } from '../svg/palette.ts'
import { path, rect, text } from '../svg/shapes.ts'
import { textWidth } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import { alignments } from './caption.ts'
import { describeNode } from './describe.ts'
import { drawRings } from './drawTimers.ts'
import { type PlacedNode, type PlacedZone, ZONE, zoneTitle } from './layout.ts'
import { BOLD, boxAround, type ClusterShape, circlePath, FONT, hitArea, LINE_HEIGHT, textLines } from './shapes.ts'

export function drawNode(placed: PlacedNode, at: number, palette: Palette, isChosen: boolean): ClusterShape[] {
  const { shown, lines, disc, timers, caption, box, side } = placed
  const { fill, ink, stroke } = colorsOf(shown.tone, palette)
  const key = `node ${shown.node.name}`
  const top = { x: disc.x, y: disc.y - (lines.length * LINE_HEIGHT) / 2 }
  const area = hitArea(key, boxAround(disc), { node: shown, row: shown.row }, describeNode(shown))
  let { y } = box
  return [
    path(key, circlePath(disc), { fill, stroke: isChosen ? palette.ink : stroke, 'stroke-width': isChosen ? 2.5 : 1 }),
    ...drawRings(timers, at, disc, palette),
    ...textLines(`${key} name`, lines, top, { ...BOLD, color: ink, anchor: 'middle' }),
    { ...area, attributes: { ...area.attributes, rx: disc.radius } },
    ...caption.flatMap(({ width, height, draw }) => {
      y += height
      return draw({ x: box.x + alignments[side] * (box.width - width), y: y - height }, palette)
    }),
  ]
}

const fillOf = ({ fault }: PlacedZone, palette: Palette): string => (fault ? palette['fail-soft'] : palette.paper)

export const drawZoneBox = (zone: PlacedZone, palette: Palette): ClusterShape =>
  rect(`zone ${zone.name}`, zone.box, {
    rx: 8,
    fill: fillOf(zone, palette),
    stroke: zone.fault ? palette.fail : palette.line,
    'stroke-dasharray': zone.fault ? '5 4' : 'none',
  })

/** Its name, which lies over the links, and the number of its nodes that are not drawn. */
export function drawZoneTexts(zone: PlacedZone, palette: Palette): ClusterShape[] {
  const { name, fault, box, hidden } = zone
  const key = `zone ${name}`
  const [x, room] = [box.x + ZONE.padding + 2, box.width - 2 * ZONE.padding - 2]
  const lines = zoneTitle(zone, box.width)
  const back = {
    x,
    y: box.y + ZONE.padding,
    width: Math.max(...lines.map((line) => textWidth(line, BOLD))),
    height: lines.length * LINE_HEIGHT,
  }
  const failed = hidden.filter(({ tone }) => tone === 'failed' || tone === 'fault').length
  const more = [
    `${formatCount(hidden.length, 'more broker')}${failed > 0 && !fault ? `, ${failed} failed` : ''}`,
    `${hidden.length} more`,
  ]
  const bottom = { x: box.x + box.width / 2, y: box.y + box.height - ZONE.padding - LINE_HEIGHT / 2 }
  const words = hidden.length > 0 ? more.find((each) => textWidth(each, FONT) <= room) : undefined
  return [
    {
      ...rect(`${key} back`, back, { fill: fillOf(zone, palette) }),
      label: [lines.join(' '), words ?? []].flat().join(', '),
    },
    ...textLines(`${key} name`, lines, back, { ...BOLD, color: fault ? palette.fail : palette.ink }),
    ...(words ? [text(`${key} more`, words, bottom, { ...FONT, color: palette.ink2, anchor: 'middle' })] : []),
  ]
}
