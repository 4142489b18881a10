// Places the nodes, and draws each with its state and its records or partitions.

import { capitalize } from '../../base/core/text/grammar.ts'
import type { Point, Rect, Size } from '../svg/shapes.ts'
import { rect } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'
import { describeNode } from './describe.ts'
import type { ItemLayout } from './drawItems.ts'
import { drawItems, layOutItems } from './drawItems.ts'
import type { ClusterShape, Frame } from './shapes.ts'
import { BOLD, centerOf, colorsOf, FONT, hitArea, LINE_HEIGHT, ringOf, textLines } from './shapes.ts'
import type { ShownNode } from './state.ts'

const GAP = 6
const PADDING = 3
/** The widths of the boxes on the left and on the right, as fractions of the whole. */
const COLUMNS = { hubs: 0.32, others: 0.41 }
const MAX_COLUMN_WIDTH = 200
const RING_NODE_WIDTH = { few: 116, many: 88 }
/** A ring needs this much height for each node. */
const RING_HEIGHT_PER_NODE = 38
const FEW_NODES = 5
/** A box grows to this fraction of the height that it has for itself. */
const STRETCH = 0.8

type Contents = {
  readonly title: readonly string[]
  readonly lines: readonly string[]
  readonly items: ItemLayout
  readonly height: number
}

/** The first fact follows the name if it fits there. Otherwise only a hub has a line for it. */
function contentsOf(shown: ShownNode, width: number): Contents {
  const { node, state, facts = [] } = shown
  const room = width - 2 * PADDING
  const name = /^n\d/.test(node.name) || node.name.includes('.') ? node.name : capitalize(node.name)
  const withFact = [name, ...facts.slice(0, 1)].join(', ')
  const fits = textWidth(withFact, BOLD) <= room
  const title = wrap(fits ? withFact : name, BOLD, room)
  const lines = [state, ...(fits || !node.isHub ? [] : facts.slice(0, 1))].flatMap((line) => wrap(line, FONT, room))
  const items = layOutItems(shown, room)
  return { title, lines, items, height: (title.length + lines.length) * LINE_HEIGHT + items.height + 2 * PADDING }
}

export const isRing = (nodes: readonly ShownNode[]): boolean => nodes.every(({ node }) => !node.isHub)

function sizesOf(nodes: readonly ShownNode[], whole: number): Size[] {
  const inRing = Math.min(RING_NODE_WIDTH[nodes.length > FEW_NODES ? 'many' : 'few'], whole / 3)
  return nodes.map((shown) => {
    const width = isRing(nodes)
      ? inRing
      : Math.min(whole * COLUMNS[shown.node.isHub ? 'hubs' : 'others'], MAX_COLUMN_WIDTH)
    return { width, height: contentsOf(shown, width).height }
  })
}

/** The indexes of the hubs, and of the others. */
const columnsOf = (nodes: readonly ShownNode[]): number[][] =>
  [true, false].map((is) => [...nodes.keys()].filter((n) => Boolean(nodes[n].node.isHub) === is))

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)

/** The least height in which the nodes fit. */
export function nodesHeight(nodes: readonly ShownNode[], width: number): number {
  if (isRing(nodes)) return RING_HEIGHT_PER_NODE * Math.max(nodes.length, 4)
  const sizes = sizesOf(nodes, width)
  return Math.max(...columnsOf(nodes).map((column) => sum(column.map((n) => sizes[n].height + GAP)) - GAP))
}

/** The box of each node. Together they span the area. */
export function placeNodes(nodes: readonly ShownNode[], area: Rect): Rect[] {
  const sizes = sizesOf(nodes, area.width)
  if (isRing(nodes)) return ringOf(sizes, area)
  const columns = columnsOf(nodes)
  const most = Math.max(...columns.map(({ length }) => length))
  const boxes: Rect[] = []
  for (const column of columns) {
    const { length } = column
    const least = column.map((n) => sizes[n].height)
    const spare = (area.height - sum(least) - GAP * (length - 1)) / length
    const heights = least.map((height) => Math.max(height, Math.min(height + spare, (STRETCH * area.height) / most)))
    const reachesEdges = length === most && length > 1
    const space = (area.height - sum(heights)) / (reachesEdges ? length - 1 : length)
    for (const [place, n] of column.entries()) {
      const { width } = sizes[n]
      const y = area.y + sum(heights.slice(0, place)) + (reachesEdges ? place : place + 0.5) * space
      boxes[n] = { x: area.x + (nodes[n].node.isHub ? 0 : area.width - width), y, width, height: heights[place] }
    }
  }
  return boxes
}

export function drawNode(shown: ShownNode, box: Rect, { palette }: Frame, isChosen: boolean): ClusterShape[] {
  const { fill, ink, stroke } = colorsOf(shown.tone, palette)
  const { title, lines, items, height } = contentsOf(shown, box.width)
  const key = `node ${shown.node.name}`
  const style = { color: ink, anchor: 'middle' } as const
  const line = (n: number): Point => ({
    x: centerOf(box).x,
    y: box.y + (box.height - height) / 2 + PADDING + n * LINE_HEIGHT,
  })
  return [
    rect(key, box, { rx: 8, fill, stroke: isChosen ? palette.act : stroke, 'stroke-width': isChosen ? 2.5 : 1 }),
    ...textLines(`${key} name`, title, line(0), { ...BOLD, ...style }),
    ...textLines(`${key} state`, lines, line(title.length), { ...FONT, ...style }),
    ...drawItems(
      `items ${shown.node.name}`,
      items,
      { ...line(title.length + lines.length), x: box.x + PADDING },
      palette,
    ),
    hitArea(key, box, { node: shown, row: shown.row }, describeNode(shown)),
  ]
}
