// Draws a table of steps as shapes. The results are strong and the logs are pale, as in the timeline of a timed lab.

import type { LogCell, LogRow, SpanRow, StepSpan } from '../../analysis/results/steps/stepTable.ts'
import type { Tone } from '../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Palette } from '../svg/palette.ts'
import { type Point, path, type Rect, rect, type Shape, type Size, text } from '../svg/shapes.ts'
import { type Font, type TextStyle, textWidth } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import { type Column, headedColumns, type PlacedRow, type StepsLayout, type VariantRows } from './layout.ts'
import { chipsOf, chipsWidth, labelsOf, type RecordChip } from './logContents.ts'
import { BOLD, LINE_HEIGHT, SMALL, SPACING, twoLines, widthOfLines } from './sizes.ts'

export type StepsLook = {
  readonly palette: Palette
  /** The step of the playhead. */
  readonly cursor?: number | undefined
  /** The first step in view. It repeats the labels that have scrolled away. */
  readonly firstStep?: number | undefined
  /** The headings open menus. */
  readonly isEditable?: boolean | undefined
}

/** A log's cell or a span, with its place in the rows of its variant. */
export type PlacedCell = Rect & {
  readonly first: number
  readonly last: number
  readonly content: LogCell | StepSpan
}

const RADIUS = 5
const LARGE: Font = { size: 14, isBold: true }
/** A lower cell has no room for the large font. */
const MIN_ROOMY_HEIGHT = 24
/** How much of its color a pale cell has. */
const PALE: { readonly [tone in Tone]?: number } = { backoff: 0.4, changing: 0.3, failed: 0.13 }
const USUAL_PALE = 0.2

export const headingBoxOf = ({ headingsHeight, heights }: StepsLayout, { x, width }: Column): Rect => ({
  x,
  y: heights.headingMargin,
  width,
  height: headingsHeight - 2 * heights.headingMargin,
})

export function drawHeadings(layout: StepsLayout, { palette, cursor, isEditable }: StepsLook): Shape[] {
  const { padding, headingFont } = layout.spacing
  return headedColumns(layout).flatMap((column) => {
    const { step, isFailure, lines } = column
    const box = headingBoxOf(layout, column)
    const color = isFailure ? palette.fail : palette.ink
    const unselectedStroke = isFailure ? palette.fail : palette.backoff
    const stroke = step === cursor ? palette.act : unselectedStroke
    const fill = isFailure ? palette['fail-soft'] : palette.card
    const arrowY = box.y + (box.height - (lines.length - 1) * LINE_HEIGHT) / 2
    const arrow = `M${box.x + box.width - padding - 7} ${arrowY - 2}h7l-3.5 4.5z`
    return [
      rect(`${step}`, inset(box, 0.5), { rx: RADIUS, fill, stroke, 'stroke-width': step === cursor ? 2 : 1 }),
      ...drawLines(`${step}`, lines, inset(box, padding), { ...headingFont, color }),
      ...(isEditable && step > 0 ? [path(`${step} arrow`, arrow, { fill: color })] : []),
    ]
  })
}

/** The cells of a row that are in the layout's columns, up to `lastStep`. */
export function cellsOf({ columns }: StepsLayout, row: PlacedRow, lastStep: number): PlacedCell[] {
  const filled = columns.filter(({ step }) => step <= lastStep)
  const place = (content: LogCell | StepSpan, covered: readonly Column[]): PlacedCell[] => {
    if (covered.length === 0) return []
    const [left, right] = [covered[0], covered[covered.length - 1]]
    const box = { x: left.x, y: row.y, width: right.x + right.width - left.x, height: row.height }
    return [{ ...box, first: left.step, last: right.step, content }]
  }
  if ('cells' in row) return filled.flatMap((column) => place(row.cells[column.step], [column]))
  return row.spans.flatMap((span) =>
    place(
      span,
      filled.filter(({ step }) => step >= span.first && step <= span.last),
    ),
  )
}

/** The cells of a variant, without the names of its rows. */
export function drawRows(layout: StepsLayout, { rows, height, lastStep }: VariantRows, look: StepsLook): Shape[] {
  const column = layout.columns.find(({ step }) => step === look.cursor && step <= lastStep)
  const cells = rows.flatMap((row) =>
    cellsOf(layout, row, lastStep).flatMap((cell) => {
      const key = `${row.name} ${cell.first}`
      if ('cells' in row) return drawLog(key, row, cell, layout, look)
      return 'texts' in cell.content ? drawSpan(key, cell.content, row, cell, layout, look) : []
    }),
  )
  // The playhead is there in each frame, so that the shapes keep their order.
  const y = Math.floor(0.4 * layout.heights.margin)
  const box = { x: (column?.x ?? 0) - 1.5, y, width: column ? column.width + 3 : 0, height: height - 3 * y }
  return [
    rect('playhead', box, { class: 'playhead', rx: RADIUS + 1, fill: 'none', stroke: look.palette.act }),
    ...cells,
  ]
}

function drawSpan(
  key: string,
  { tone, texts }: StepSpan,
  { kind, hasOneLine }: SpanRow & PlacedRow,
  cell: PlacedCell,
  { columns, spacing: { padding } }: StepsLayout,
  { palette, firstStep }: StepsLook,
): Shape[] {
  const { fill, ink } = tone === 'plain' ? { fill: palette.line2, ink: palette.ink } : colorsOf(tone, palette)
  const inView = columns.find(({ step }) => step === firstStep && step > cell.first && step <= cell.last)
  const x = inView?.x ?? cell.x
  const box = { ...cell, x, width: cell.x + cell.width - x }
  const room = box.width - 2 * padding
  const isRoomy = textWidth(texts[0], LARGE) <= room - padding && cell.height >= MIN_ROOMY_HEIGHT
  const resultFont = isRoomy ? LARGE : BOLD
  const font = kind === 'result' ? resultFont : SMALL
  const style = { ...font, color: kind !== 'result' && tone === 'plain' ? palette.ink2 : ink }
  return [
    rect(key, boxOf(cell), { rx: RADIUS, fill }),
    ...drawLines(
      key,
      linesIn(texts, font, room, hasOneLine),
      inset(box, font === LARGE ? 2 * padding : padding),
      style,
    ),
  ]
}

function drawLog(
  key: string,
  { cells, hasOneLine }: LogRow & PlacedRow,
  box: PlacedCell,
  layout: StepsLayout,
  { palette, firstStep = 0 }: StepsLook,
): Shape[] {
  const { run, columns, spacing, heights } = layout
  const isStacked = layout.isStacked && !hasOneLine
  const { padding } = spacing
  const cell = cells[box.first]
  const chips = chipsOf(cell, run.model.steps.nameRecords, spacing)
  const room = box.width - 2 * padding - (isStacked || chips.length === 0 ? 0 : chipsWidth(chips, spacing) + padding)
  const repeatsAt = box.first === firstStep ? firstStep : columns[0].step
  const forms = labelsOf(cells, box.first, repeatsAt)
  const lines = linesIn(forms, SMALL, room, hasOneLine || chips.length > 0)
  const color = cell.removed || cell.tone === 'failed' ? palette.fail : palette.ink2
  const middle = box.y + box.height / 2
  const start = { x: box.x + padding, y: isStacked ? box.y + heights.chipTop + heights.chip / 2 : middle }
  const labelX = isStacked ? start.x : box.x + box.width - padding
  const extraHeight = (lines.length - 1) * LINE_HEIGHT
  const firstLineY = isStacked ? box.y + box.height - heights.labelBottom - extraHeight : middle - extraHeight / 2
  const style: TextStyle = { ...SMALL, color, ...(!isStacked && { anchor: 'end' }) }
  const fill = { fill: colorsOf(cell.tone, palette).fill, 'fill-opacity': PALE[cell.tone] ?? USUAL_PALE }
  return [
    rect(key, boxOf(box), { rx: RADIUS, ...fill }),
    ...drawChips(key, chips, start, layout, palette),
    ...lines.map((line, n) => text(`${key} label ${n}`, line, { x: labelX, y: firstLineY + n * LINE_HEIGHT }, style)),
  ]
}

/** `start` is the middle of the first chip's left edge. */
function drawChips(
  key: string,
  chips: readonly RecordChip[],
  start: Point,
  { spacing, heights }: Pick<StepsLayout, 'spacing' | 'heights'>,
  palette: Palette,
): Shape[] {
  return chips.flatMap(({ text: name, width, isRemoved, endsCommitted }, n) => {
    const x = start.x + (n === 0 ? 0 : chipsWidth(chips.slice(0, n), spacing) + spacing.chipGap)
    const box = { x, y: start.y - heights.chip / 2, width, height: heights.chip }
    const look = isRemoved
      ? { fill: palette.card, stroke: palette.fail, 'stroke-dasharray': '3 2' }
      : { fill: palette.ink2, stroke: 'none', 'stroke-dasharray': 'none' }
    const style = { ...BOLD, color: isRemoved ? palette.fail : palette.card, anchor: 'middle' } as const
    return [
      rect(`${key} chip ${n}`, box, { rx: 4, ...look }),
      text(`${key} record ${n}`, name, { x: x + width / 2, y: start.y }, style),
      ...(endsCommitted
        ? [drawWatermark(`${key} watermark`, { x: x + width + spacing.chipGap / 2, y: start.y }, heights.chip, palette)]
        : []),
    ]
  })
}

const drawWatermark = (key: string, { x, y }: Point, chipHeight: number, palette: Palette): Shape =>
  path(key, `M${x} ${y - chipHeight / 2 - 1}v${chipHeight + 2}`, { stroke: palette.ink, 'stroke-width': 2 })

export const LEGEND_SIZE: Size = { width: 350, height: 28 }

/** What the marks in a log mean. The colors have their words in the cells. */
export function drawLegend({ run, heights }: StepsLayout, palette: Palette): Shape[] {
  const y = LEGEND_SIZE.height / 2
  const style = { ...SMALL, color: palette.ink2 }
  const sizes = { spacing: SPACING.wide, heights }
  const chip = { text: run.model.steps.nameRecords([0]), width: 28, endsCommitted: false }
  return [
    ...drawChips('held', [{ ...chip, isRemoved: false }], { x: 1, y }, sizes, palette),
    text('held', 'in the log', { x: 35, y }, style),
    ...drawChips('removed', [{ ...chip, isRemoved: true }], { x: 112, y }, sizes, palette),
    text('removed', 'removed', { x: 146, y }, style),
    drawWatermark('mark', { x: 220, y }, heights.chip, palette),
    text('watermark', 'high watermark', { x: 228, y }, style),
  ]
}

/** The first form that fits in 1 line, or in 2 if the cell has them. Empty if none does. */
function linesIn(forms: readonly string[], font: Font, room: number, hasOneLine: boolean): string[] {
  const layouts = forms.flatMap((form) => (hasOneLine ? [[form]] : [[form], twoLines(form, font)]))
  return layouts.find((lines) => widthOfLines(lines, font) <= room) ?? []
}

const drawLines = (key: string, lines: readonly string[], box: Rect, style: TextStyle): Shape[] =>
  lines.map((line, n) => {
    const y = box.y + box.height / 2 + (n - (lines.length - 1) / 2) * LINE_HEIGHT
    return text(`${key} line ${n}`, line, { x: box.x, y }, style)
  })

const boxOf = ({ x, y, width, height }: Rect): Rect => ({ x, y, width, height })

const inset = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x: x + by,
  y: y + by,
  width: width - 2 * by,
  height: height - 2 * by,
})

/** The first cell of a variant that stands for an event. */
export const cellOfEvent = (
  layout: StepsLayout,
  { rows, lastStep }: VariantRows,
  event: EventIndex,
): PlacedCell | undefined =>
  rows.flatMap((each) => cellsOf(layout, each, lastStep)).find(({ content }) => content.event === event)
