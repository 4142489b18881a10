// Draws the records or partitions of a node as chips.

import type { Palette } from '../svg/palette.ts'
import { type Point, path, type Rect, rect } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'
import type { NodeItem, NodeState } from './cluster.ts'
import { type ClusterShape, centerOf, colorsOf, FONT, LINE_HEIGHT, textLines } from './shapes.ts'

const GAP = 2
const ROW_HEIGHT = LINE_HEIGHT + 2 * GAP
const MAX_ROWS = 2
/** No box has room for more. */
const MAX_ITEMS = 16

type Chip = Rect & { readonly item: NodeItem; readonly lines: readonly string[] }

/** Places are relative to the top left of the items. `mark` is that of the high watermark. */
export type ItemLayout = { readonly chips: readonly Chip[]; readonly height: number; readonly mark?: Point }

function flow(items: readonly NodeItem[], room: number): Chip[] {
  let [x, y, below] = [0, GAP / 2, GAP / 2]
  return items.map((item) => {
    const lines = wrap(item.label, FONT, room - 2 * GAP)
    const width = Math.max(...lines.map((line) => textWidth(line, FONT))) + 2 * GAP
    if (x + width > room) [x, y] = [0, below]
    const chip = { item, lines, x, y, width, height: lines.length * LINE_HEIGHT + GAP }
    ;[x, below] = [x + width + GAP, Math.max(below, y + chip.height + GAP)]
    return chip
  })
}

const centered = (chips: readonly Chip[], room: number): Chip[] =>
  chips.map((chip) => {
    const { x, width } = chips.findLast(({ y }) => y === chip.y) ?? chip
    return { ...chip, x: chip.x + (room - x - width) / 2 }
  })

/** If there is no room for all, the marked and the latest ones stay, after the number of the others. */
export function layOutItems({ items, highWatermark }: NodeState, room: number): ItemLayout {
  if (!items) return { chips: [], height: 0 }
  const byWeight = items.toSorted((a, b) => Number(a.tone === 'failed') - Number(b.tone === 'failed'))
  for (let hidden = Math.max(items.length - MAX_ITEMS, 0); ; hidden++) {
    const kept = byWeight.slice(hidden)
    const rest: NodeItem[] = hidden > 0 ? [{ label: `+${hidden}`, tone: 'plain' }] : []
    const chips = flow([...rest, ...items.filter((item) => kept.includes(item))], room)
    if (new Set(chips.map(({ y }) => y)).size > MAX_ROWS) continue
    const height = Math.max(ROW_HEIGHT, ...chips.map((chip) => chip.y + chip.height + GAP / 2))
    if (highWatermark === undefined) return { chips: centered(chips, room), height }
    const last = highWatermark > 0 ? chips.findLast(({ item }) => items.indexOf(item) < highWatermark) : undefined
    return { chips, height, mark: last ? { x: last.x + last.width + GAP / 2, y: last.y } : { x: 0, y: GAP / 2 } }
  }
}

export function drawItems(key: string, { chips, mark }: ItemLayout, origin: Point, palette: Palette): ClusterShape[] {
  const shapes = chips.flatMap(({ item, lines, x, y, width, height }, n) => {
    const { fill, ink, stroke } = colorsOf(item.tone, palette)
    const box = { x: origin.x + x, y: origin.y + y, width, height }
    return [
      rect(`${key} ${n}`, box, { rx: 3, fill, stroke }),
      ...textLines(
        `${key} ${n} text`,
        lines,
        { x: centerOf(box).x, y: box.y + GAP / 2 },
        { ...FONT, color: ink, anchor: 'middle' },
      ),
    ]
  })
  if (!mark) return shapes
  const line = `M${origin.x + mark.x} ${origin.y + mark.y - 1}v${ROW_HEIGHT}`
  return [...shapes, path(`${key} mark`, line, { stroke: palette.ink, 'stroke-width': 2.5 })]
}
