// Draws a log as a row of cells, with a labeled line at its high watermark.

import type { Palette } from '../svg/palette.ts'
import { path, rect, text } from '../svg/shapes.ts'
import { textWidth } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import type { NodeLog } from './cluster.ts'
import { type Block, centerOf, FONT, LINE_HEIGHT } from './shapes.ts'

const CELL_HEIGHT = 18
/** A cell without a label. */
const BLANK_WIDTH = 12
const PADDING = 3
/** A shorter log has empty cells at its end. */
const LEAST_CELLS = 3
const MOST_CELLS = 8

/** If there is no room for all cells, the latest stay. The first cell then has the number of the others. */
export function logBlock(key: string, { cells, highWatermark, isExcerpt }: NodeLog, room: number): Block {
  const labels = isExcerpt ? [] : ['m0', ...cells.map(({ label }) => label)]
  const cellWidth = Math.max(BLANK_WIDTH, ...labels.map((label) => Math.ceil(textWidth(label, FONT)) + 2 * PADDING))
  const most = Math.min(Math.floor(room / cellWidth), MOST_CELLS)
  const skipped = Math.max(cells.length - most, 0)
  const count = isExcerpt ? most : Math.min(Math.max(cells.length, LEAST_CELLS), most)
  const shown = cells
    .slice(skipped)
    .map((cell, n) => (n === 0 && skipped > 0 && !isExcerpt ? { ...cell, label: `+${skipped + 1}` } : cell))
  const offset = isExcerpt ? '' : ` ${highWatermark}`
  const words =
    [`high watermark${offset}`, 'high watermark', `HW${offset}`].find((each) => textWidth(each, FONT) <= room) ?? 'HW'
  const wordsWidth = highWatermark === undefined ? 0 : textWidth(words, FONT)
  const width = Math.max(count * cellWidth, wordsWidth)

  const draw: Block['draw'] = ({ x, y }, palette: Palette) => {
    const shapes = Array.from({ length: count }, (_, n) => {
      const box = { x: x + n * cellWidth, y: y + 3, width: cellWidth, height: CELL_HEIGHT }
      const { fill, ink } = colorsOf(shown[n]?.tone ?? 'plain', palette)
      const look = { fill, stroke: palette.edge, 'stroke-dasharray': n < shown.length ? 'none' : '2 2' }
      const label = text(`${key} ${n} text`, shown[n]?.label ?? '', centerOf(box), {
        ...FONT,
        color: ink,
        anchor: 'middle',
      })
      return [rect(`${key} ${n}`, box, look), label]
    }).flat()
    if (highWatermark === undefined) return shapes
    const mark = Math.max(Math.min(highWatermark, cells.length) - skipped, 0) * cellWidth
    const below = y + CELL_HEIGHT + 7
    const left = Math.max(Math.min(mark - wordsWidth / 2, width - wordsWidth), 0)
    return [
      ...shapes,
      path(`${key} mark`, `M${x + mark} ${y + 1}V${below + 1}`, { stroke: palette.ink, 'stroke-width': 2 }),
      text(`${key} mark text`, words, { x: x + left, y: below + LINE_HEIGHT / 2 }, { ...FONT, color: palette.ink2 }),
    ]
  }
  return { width, height: CELL_HEIGHT + 6 + (highWatermark === undefined ? 0 : LINE_HEIGHT), draw }
}
