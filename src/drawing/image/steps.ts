// A table of steps in an image. An image cannot scroll, so the steps that do not fit continue in another table below.

import type { EventRef } from '../../analysis/results/result.ts'
import type { StepRun } from '../../analysis/results/steps/stepRun.ts'
import { cellOfEvent, drawHeadings, drawLegend, drawRows, LEGEND_SIZE } from '../steps/draw.ts'
import {
  HEADINGS_NAME,
  isInRange,
  layOutSteps,
  type StepsChoice,
  type StepsLayout,
  type VariantRows,
  withColumns,
} from '../steps/layout.ts'
import { NAME_SIZE } from '../steps/sizes.ts'
import type { Palette } from '../svg/palette.ts'
import { rect, type Shape, shapesToXml, text } from '../svg/shapes.ts'
import { type ImageBlock, moved, stack } from './block.ts'

type Options = StepsChoice & {
  readonly palette: Palette
  /** The time of the playhead in ms. */
  readonly cursor?: number | undefined
  readonly selected?: EventRef | undefined
  /** The band above a variant's rows. They start `left` pixels from the edge. */
  readonly bandOf: (variant: number, left: number) => ImageBlock
}

export function stepsBlock(run: StepRun, options: Options): ImageBlock {
  const { palette, selected, bandOf } = options
  const layout = layOutSteps(run, options)
  const { namesWidth, headingsHeight, spacing } = layout
  const cursor = options.cursor === undefined ? undefined : Math.floor(options.cursor / run.model.steps.stepMs)
  const block = (names: readonly Shape[], shapes: readonly Shape[], height: number): ImageBlock => ({
    xml: [shapesToXml(names), moved(shapesToXml(shapes), namesWidth, 0)].join('\n'),
    height,
  })
  const selectionIn = (part: StepsLayout, rows: VariantRows): Shape[] => {
    const cell = selected?.variant === rows.variant ? cellOfEvent(part, rows, selected.event) : undefined
    if (!cell) return []
    const look = { class: 'selected', rx: 5, fill: 'none', stroke: palette.act, 'stroke-width': 2 }
    return [rect('selected', { x: cell.x, y: cell.y, width: cell.width, height: cell.height }, look)]
  }
  const title = text(
    'steps',
    HEADINGS_NAME,
    { x: spacing.margin, y: headingsHeight / 2 },
    { size: NAME_SIZE, color: palette.ink2 },
  )
  const tables = partsOf(layout, options).flatMap((part) => [
    block([title], drawHeadings(part, { palette, cursor }), headingsHeight),
    ...part.variants.flatMap((rows) => [
      bandOf(rows.variant, namesWidth),
      block(
        drawNames(rows, spacing.margin, palette),
        [...drawRows(part, rows, { palette, cursor }), ...selectionIn(part, rows)],
        rows.height,
      ),
    ]),
  ])
  return stack([...tables, block([], drawLegend(layout, palette), LEGEND_SIZE.height)])
}

/** The steps of the range, in parts that fit the width. */
function partsOf(layout: StepsLayout, { width, range }: StepsChoice): StepsLayout[] {
  const inRange = layout.columns.filter(({ step }) => isInRange(step, layout.run.model.steps.stepMs, range))
  const parts: StepsLayout[] = []
  for (let rest = inRange.length > 0 ? inRange : layout.columns; rest.length > 0; ) {
    const right = rest[0].x + width - layout.namesWidth
    const count = Math.max(rest.filter((column) => column.x + column.width <= right).length, 1)
    parts.push(withColumns(layout, rest[0].step, rest[count - 1].step))
    rest = rest.slice(count)
  }
  return parts
}

const drawNames = ({ rows }: VariantRows, x: number, palette: Palette): Shape[] =>
  rows.map((row) => {
    const isBold = 'kind' in row && row.kind === 'result'
    const style = { size: NAME_SIZE, isBold, color: isBold ? palette.ink : palette.ink2 }
    return text(row.name, row.name, { x, y: row.y + row.height / 2 }, style)
  })
