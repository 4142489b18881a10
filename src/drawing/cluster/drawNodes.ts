// Places the nodes, and draws each with its state and its records or partitions.

import { capitalize } from '../../base/core/text/grammar.ts'
import type { Palette } from '../svg/palette.ts'
import type { Rect } from '../svg/shapes.ts'
import { path, rect, text } from '../svg/shapes.ts'
import { textWidth } from '../svg/text.ts'
import { describeNode } from './describe.ts'
import type { Frame, Shape } from './shapes.ts'
import { centerOf, colorsOf, FONT, hitArea, ringOf } from './shapes.ts'
import type { ShownNode } from './state.ts'

const NODE_HEIGHT = 38
const ITEM_HEIGHT = 18
const GAP = 6
const PADDING = 6
/** The widths of the boxes on the left and on the right, as fractions of the whole. */
const COLUMNS = { hubs: 0.3, others: 0.42 }
const RING_NODE_WIDTH = { few: 116, many: 88 }
/** A ring grows by this much with each node. */
const RING_HEIGHT_PER_NODE = 38
const FEW_NODES = 5

const heightOf = ({ items }: ShownNode): number => NODE_HEIGHT + (items ? ITEM_HEIGHT + 2 : 0)

/** The box of each node. */
export function placeNodes(nodes: readonly ShownNode[], { width, top }: Frame): Rect[] {
  const [hubs, others] = [true, false].map((is) => nodes.filter(({ node }) => Boolean(node.isHub) === is))
  if (hubs.length === 0) {
    const size = { width: RING_NODE_WIDTH[nodes.length > FEW_NODES ? 'many' : 'few'], height: NODE_HEIGHT }
    const height = nodes.length < 2 ? NODE_HEIGHT : Math.max(RING_HEIGHT_PER_NODE * nodes.length, 3.5 * NODE_HEIGHT)
    return ringOf(Array(nodes.length).fill(size), { x: 0, y: top, width, height })
  }
  const total = (column: readonly ShownNode[]): number => column.reduce((sum, node) => sum + heightOf(node) + GAP, 0)
  const height = Math.max(total(hubs), total(others))
  return nodes.map((node) => {
    const column = node.node.isHub ? hubs : others
    const n = column.indexOf(node)
    const space = (height - total(column)) / column.length
    const y = top + total(column.slice(0, n)) + (n + 0.5) * space
    const own = width * COLUMNS[node.node.isHub ? 'hubs' : 'others']
    return { x: node.node.isHub ? 0 : width - own, y, width: own, height: heightOf(node) }
  })
}

export function drawNode(shown: ShownNode, box: Rect, { palette }: Frame, isChosen: boolean): Shape[] {
  const { node, state, tone, facts = [], row } = shown
  const { fill, ink, stroke } = colorsOf(tone, palette)
  const key = `node ${node.name}`
  const { x } = centerOf(box)
  const room = box.width - 2
  const style = { ...FONT, color: ink, anchor: 'middle' } as const
  const name = /^n\d/.test(node.name) || node.name.includes('.') ? node.name : capitalize(node.name)
  const titles = [[name, ...facts.slice(0, 1)].join(', '), name]
  const title = titles.find((each) => textWidth(each, { ...FONT, isBold: true }) < room) ?? name
  return [
    rect(key, box, { rx: 8, fill, stroke: isChosen ? palette.act : stroke, 'stroke-width': isChosen ? 2.5 : 1 }),
    text(`${key} name`, title, { x, y: box.y + 12 }, { ...style, isBold: true }, room),
    text(`${key} state`, state, { x, y: box.y + 27 }, style, room),
    ...drawItems(shown, box, palette),
    hitArea(key, box, { node: shown, row }, describeNode(shown)),
  ]
}

/** If there is no room for all, a log keeps its end and says how many records are left out. */
function drawItems({ node, items = [], highWatermark }: ShownNode, box: Rect, palette: Palette): Shape[] {
  const step = Math.max(0, ...items.map(({ label }) => textWidth(label, FONT))) + PADDING
  const fitting = Math.floor((box.width - 2 * PADDING) / step)
  const kept = items.length > fitting ? Math.max(fitting - 2, 1) : items.length
  const first = highWatermark === undefined ? 0 : items.length - kept
  const restWidth = kept < items.length ? 2 * step : 0
  const left = box.x + PADDING + (first > 0 ? restWidth : 0)
  const y = box.y + NODE_HEIGHT - 2
  const key = `items ${node.name}`
  const style = { ...FONT, anchor: 'middle' } as const
  const chip = (n: number | 'rest', x: number, width: number, { label, tone }: (typeof items)[number]): Shape[] => {
    const { fill, ink, stroke } = colorsOf(tone, palette)
    const own = { x, y, width: width - 2, height: ITEM_HEIGHT }
    return [
      rect(`${key} ${n}`, own, { rx: 3, fill, stroke }),
      text(`${key} ${n} text`, label, centerOf(own), { ...style, color: ink }),
    ]
  }
  const rest = { label: `+${items.length - kept}`, tone: 'plain' } as const
  const markX = left + Math.max((highWatermark ?? 0) - first, 0) * step - 1
  return [
    ...items.slice(first, first + kept).flatMap((item, n) => chip(n, left + n * step, step, item)),
    ...(restWidth ? chip('rest', first > 0 ? left - restWidth : left + kept * step, restWidth, rest) : []),
    ...(highWatermark === undefined
      ? []
      : [path(`${key} mark`, `M${markX} ${y - 2}v${ITEM_HEIGHT + 4}`, { stroke: palette.ink, 'stroke-width': 2.5 })]),
  ]
}
