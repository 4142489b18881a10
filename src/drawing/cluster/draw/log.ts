// Draws a log as a row of cells with a labeled line at its high watermark, or as a column of large cells.

import { arrayOf } from '../../../base/core/arrays.ts'
import { clamp, path, rect, text } from '../../svg/shapes.ts'
import type { CardLogRow } from '../card.ts'
import { LOG_CELL_HEIGHT, LOG_LINE_HEIGHT } from '../layout/cardPlan.ts'
import { bottomOf, type ClusterShape, centerOf, FONT, LINE_HEIGHT, rightOf, textLines } from '../shapes.ts'
import { fitted, widthOf } from '../words.ts'
import { chooseChipColors } from './chips.ts'
import type { RowFrame } from './row.ts'

const GAP = 4
const PADDING = 3
/** A shorter log has empty cells at its end. */
const LEAST_CELLS = 3

type Cell = CardLogRow['cells'][number]

/** Without a cell, the place is empty. */
function drawCell(cell: Cell | undefined, label: string, { key, box, palette }: RowFrame): ClusterShape[] {
  const { ink, look } = chooseChipColors(cell?.tone ?? 'plain', palette)
  return [
    rect(key, box, { rx: 3, ...look, 'stroke-dasharray': cell ? 'none' : '2 2' }),
    text(`${key} text`, label, centerOf(box), { ...FONT, color: ink, anchor: 'middle' }),
  ]
}

function drawColumn(cells: CardLogRow['cells'], lines: number, frame: RowFrame): ClusterShape[] {
  const skipped = Math.max(cells.length - lines, 0)
  return arrayOf(lines, (n) => {
    const cell = cells.at(skipped + n)
    const box = { ...frame.box, y: frame.box.y + n * LOG_LINE_HEIGHT + GAP / 2, height: LOG_LINE_HEIGHT - GAP }
    const forms = n === 0 && skipped > 0 ? `+${skipped + 1}` : cell && [cell.label, cell.shortLabel ?? cell.label]
    const [label = ''] = forms ? fitted(forms, FONT, [box.width - 2 * PADDING]) : []
    return drawCell(cell, label, { ...frame, key: `${frame.key} cell ${n}`, box })
  }).flat()
}

/** If there is no room for all cells, the latest stay. The first cell then has the number of the others. */
export const drawLog = (row: CardLogRow, frame: RowFrame): ClusterShape[] =>
  row.lines ? drawColumn(row.cells, row.lines, frame) : drawRow(row, frame)

function drawRow({ cells, highWatermark }: CardLogRow, frame: RowFrame): ClusterShape[] {
  const { key, box, palette } = frame
  const labels = ['+00', ...cells.map(({ label }) => label)]
  const width = Math.ceil(Math.max(...labels.map((label) => widthOf(label, FONT)))) + 2 * PADDING
  const most = Math.floor((box.width + GAP) / (width + GAP))
  const skipped = Math.max(cells.length - most, 0)
  const shapes = arrayOf(Math.min(Math.max(cells.length, LEAST_CELLS), most), (n) => {
    const cell = cells.at(skipped + n)
    const place = { x: box.x + n * (width + GAP), y: box.y + 1, width, height: LOG_CELL_HEIGHT }
    const label = n === 0 && skipped > 0 ? `+${skipped + 1}` : (cell?.label ?? '')
    return drawCell(cell, label, { ...frame, key: `${key} cell ${n}`, box: place })
  }).flat()
  if (highWatermark === undefined) return shapes
  const x = box.x + Math.max(Math.min(highWatermark, cells.length) - skipped, 0) * (width + GAP) - GAP / 2
  const y = bottomOf(box) - LINE_HEIGHT
  const lines = fitted([`high watermark ${highWatermark}`, `HW ${highWatermark}`], FONT, [box.width])
  const length = widthOf(lines[0], FONT)
  const start = { x: clamp(x - length / 2, box.x, rightOf(box) - length), y }
  return [
    ...shapes,
    path(`${key} mark`, `M${x} ${box.y - 1}V${y}`, { stroke: palette.ink, 'stroke-width': 2 }),
    ...textLines(`${key} mark text`, lines, start, { ...FONT, color: palette.ink2 }),
  ]
}
