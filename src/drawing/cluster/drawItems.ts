// Draws the records or partitions of a node as chips.

import { type Rect, rect } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import type { NodeItem } from './cluster.ts'
import { type Block, centerOf, FONT, LINE_HEIGHT, textLines } from './shapes.ts'

const GAP = 2
const PADDING = 4
const MAX_ROWS = 2
/** No caption has room for more. */
const MAX_ITEMS = 16

type Chip = Rect & { readonly item: NodeItem; readonly lines: readonly string[] }

function flow(items: readonly NodeItem[], room: number): Chip[] {
  let [x, y, below] = [0, GAP / 2, GAP / 2]
  return items.map((item) => {
    const lines = wrap(item.label, FONT, room - 2 * PADDING)
    const width = Math.max(...lines.map((line) => textWidth(line, FONT))) + 2 * PADDING
    if (x + width > room) [x, y] = [0, below]
    const chip = { item, lines, x, y, width, height: lines.length * LINE_HEIGHT + GAP }
    ;[x, below] = [x + width + GAP, Math.max(below, y + chip.height + GAP)]
    return chip
  })
}

/** If there is no room for all, the marked and the latest ones stay, after the number of the others. */
function chipsOf(items: readonly NodeItem[], room: number): Chip[] {
  const byWeight = items.toSorted((a, b) => Number(a.tone === 'failed') - Number(b.tone === 'failed'))
  for (let hidden = Math.max(items.length - MAX_ITEMS, 0); ; hidden++) {
    const kept = byWeight.slice(hidden)
    const rest: NodeItem[] = hidden > 0 ? [{ label: `+${hidden}`, tone: 'plain' }] : []
    const chips = flow([...rest, ...items.filter((item) => kept.includes(item))], room)
    if (new Set(chips.map(({ y }) => y)).size <= MAX_ROWS) return chips
  }
}

export function itemsBlock(key: string, items: readonly NodeItem[], room: number): Block {
  const chips = chipsOf(items, room)
  return {
    width: Math.max(...chips.map(({ x, width }) => x + width)),
    height: Math.max(...chips.map(({ y, height }) => y + height)) + GAP / 2,
    draw: (origin, palette) =>
      chips.flatMap(({ item, lines, x, y, width, height }, n) => {
        const { fill, ink, stroke } = colorsOf(item.tone, palette)
        const box = { x: origin.x + x, y: origin.y + y, width, height }
        const top = { x: centerOf(box).x, y: box.y + GAP / 2 }
        return [
          rect(`${key} ${n}`, box, { rx: 3, fill, stroke }),
          ...textLines(`${key} ${n} text`, lines, top, { ...FONT, color: ink, anchor: 'middle' }),
        ]
      }),
  }
}
