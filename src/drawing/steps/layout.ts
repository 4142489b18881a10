// The columns and rows of a table of steps. Sizes are in pixels at the usual font size.
//
// Each column gets the width that its contents need in their shortest form, so no text is cut. The width that is left
// goes to the narrowest columns, until all are equal. 5 steps in 900 px have 180 px each, and a log's records stand
// beside its role. 30 steps have about 90 px each and scroll, and the records stand above the role.
// A narrow table has less space around its contents, and a heading can have more than two lines.
// A compact table has lower rows, and most of them have only one line (oneLineRows.ts).

import { shownUntilOf } from '../../analysis/results/picture/shownUntil.ts'
import { type StepRun, stepTableIn } from '../../analysis/results/steps/stepRun.ts'
import type { LogRow, SpanRow, StepHeading, StepSpan } from '../../analysis/results/steps/stepTable.ts'
import type { Range } from '../../base/core/range.ts'
import { sum } from '../../base/core/sum.ts'
import { textWidth } from '../svg/text.ts'
import { chipsOf, chipsWidth, labelsOf } from './logContents.ts'
import { type CellDemand, fitsOneLine, widenForOneLine } from './oneLineRows.ts'
import {
  ARROW_WIDTH,
  BOLD,
  GAP,
  HEIGHTS,
  headingLinesOf,
  LINE_HEIGHT,
  NAME_SIZE,
  ONE_LINE_ROW_HEIGHT,
  SMALL,
  SPACING,
  type StepHeights,
  type StepSpacing,
  twoLineWidth,
  widthOfLines,
} from './sizes.ts'

export type StepsChoice = {
  /** The indexes of the drawn variants. */
  readonly variants: readonly number[]
  /** The width for the names and the columns. The table is wider if it has many steps. */
  readonly width: number
  /** For each variant, the time in ms up to which its rows are filled: -1 for nothing, Infinity for all. */
  readonly shownUntil?: readonly number[] | undefined
  /** The headings are whole despite `shownUntil`, because a prediction starts from them. */
  readonly showsAllSteps?: boolean | undefined
  /** The rows of details are drawn too. */
  readonly hasDetails?: boolean | undefined
  /** The factor by which the rows are higher than they need to be. By default, 1. */
  readonly stretch?: number | undefined
  /** The table is as low as its texts allow. */
  readonly isCompact?: boolean | undefined
  /** The time in ms whose steps fill the width. */
  readonly range?: Range | undefined
}

/** `x` counts from the first column. */
export type Column = StepHeading & {
  readonly step: number
  readonly x: number
  readonly width: number
  /** The lines of the heading. */
  readonly lines: readonly string[]
}

/** `y` counts from the variant's first row. */
export type PlacedRow = (SpanRow | LogRow) & {
  readonly name: string
  readonly y: number
  readonly height: number
  /** Each text of the row has one line, and the records of a log are beside its role. */
  readonly hasOneLine: boolean
}

export type VariantRows = {
  readonly variant: number
  readonly rows: readonly PlacedRow[]
  readonly height: number
  /** The last step whose cells are filled. */
  readonly lastStep: number
}

export type StepsLayout = {
  readonly run: StepRun
  readonly spacing: StepSpacing
  readonly heights: StepHeights
  readonly namesWidth: number
  readonly headingsHeight: number
  readonly columns: readonly Column[]
  /** The last step whose heading is shown. */
  readonly lastHeading: number
  /** The width of all columns. */
  readonly width: number
  /** The records of a log are above its role, and not beside it, unless its row has one line. */
  readonly isStacked: boolean
  readonly variants: readonly VariantRows[]
}

/** In a wide table, a column holds the longest role in one line. In a narrow one, a finger must still hit its heading. */
const LEAST_COLUMN_WIDTH = { wide: 88, narrow: 42 }
const MOST_COLUMN_WIDTH = 240
const WIDE_NAMES_WIDTH = 144
const NARROW_BELOW = 640
const RIGHT_MARGIN = { wide: 12, narrow: 0 }
/** The space above and below the lines of a heading, inside its box. */
const HEADING_PADDING = 4

export const HEADINGS_NAME = 'Steps'

const START: StepHeading = { text: 'Start', description: 'The state before the first step', isFailure: false }

export function layOutSteps(run: StepRun, choice: StepsChoice): StepsLayout {
  const { steps } = run.model
  const isNarrow = choice.width < NARROW_BELOW
  const size = isNarrow ? 'narrow' : 'wide'
  const spacing = SPACING[size]
  const { padding, headingFont } = spacing
  const isCompact = choice.isCompact === true && !isNarrow
  const heights = isCompact ? HEIGHTS.compact : HEIGHTS.usual
  const numbered = steps.headingsOf(run).map((each, n) => ({ ...each, text: `${n + 1}. ${each.text}`, step: n + 1 }))
  const headings = numbered.length > 0 ? numbered : [{ ...START, step: 0 }]
  const tables = choice.variants.map((variant) => stepTableIn(run, variant))
  const isDrawn = ({ kind }: SpanRow): boolean => kind !== 'detail' || choice.hasDetails === true
  const drawnSpanRows = tables.flatMap(({ spanRows }) => spanRows.filter(isDrawn))
  const spans = drawnSpanRows.flatMap((row) => row.spans)
  const logs = tables.flatMap((table) => table.logs)
  const allRows = [...drawnSpanRows, ...logs]
  const nameOf = (row: SpanRow | LogRow): string => row.names.at(isNarrow ? -1 : 0) ?? ''
  const namesWidth = isNarrow || isCompact ? leastNamesWidthOf(allRows.map(nameOf), spacing) : WIDE_NAMES_WIDTH

  const contentsOf = ({ cells }: LogRow, step: number) => {
    const chips = chipsWidth(chipsOf(cells[step], steps.nameRecords, spacing), spacing)
    const label = labelsOf(cells, step, headings[0].step).at(-1) ?? ''
    const labelInOneLine = textWidth(label, SMALL)
    // The label of an empty log can take the line of the records too.
    return { chips, label: chips === 0 ? twoLineWidth(label, SMALL) : labelInOneLine, labelInOneLine }
  }
  const contentsAt = (step: number) => logs.map((log) => contentsOf(log, step))
  const demandsOf = (row: SpanRow | LogRow): CellDemand[] => {
    if (!('cells' in row)) return demandsOfSpans(row.spans, headings[0].step, spacing)
    return headings.map(({ step }, n) => {
      const { chips, labelInOneLine } = contentsOf(row, step)
      const between = chips > 0 && labelInOneLine > 0 ? padding : 0
      return { first: n, last: n, width: chips + between + labelInOneLine + 2 * padding + GAP }
    })
  }
  const leastWidths = headings.map(({ text, step }) => {
    const begun = spans.filter(({ first, last }) => step === Math.max(first, headings[0].step) && step <= last)
    const widths = [
      isNarrow ? widthOfLines(text.split(' '), headingFont) : twoLineWidth(text, headingFont) + ARROW_WIDTH,
      ...begun.map(leastWidthOf),
      ...contentsAt(step).flatMap(({ chips, label }) => [chips, label]),
    ]
    const leastColumnWidth = isCompact ? LEAST_COLUMN_WIDTH.narrow : LEAST_COLUMN_WIDTH[size]
    return Math.max(Math.ceil(Math.max(...widths)) + 2 * padding + GAP, leastColumnWidth)
  })
  const room = choice.width - namesWidth - RIGHT_MARGIN[size]
  const needed = isCompact ? widenForOneLine(leastWidths, allRows.map(demandsOf), room) : leastWidths
  const inRange = headings.flatMap(({ step }, n) => (isInRange(step, steps.stepMs, choice.range) ? needed[n] : []))
  const even = evenWidth(inRange.length > 0 ? inRange : needed, room)
  const widths = needed.map((width) => Math.max(width, even))
  const columns = headings.map((heading, n): Column => {
    const width = widths[n] - GAP
    return {
      ...heading,
      x: sum(widths.slice(0, n)),
      width,
      lines: headingLinesOf(heading.text, headingFont, width - 2 * padding),
    }
  })
  const headingLines = Math.max(2, ...columns.map(({ lines }) => lines.length))
  const headingsHeight = headingLines * LINE_HEIGHT + 2 * (HEADING_PADDING + heights.headingMargin)
  const isStacked = columns.some(({ step, width }) =>
    contentsAt(step).some(({ chips, label }) => chips + label + 3 * padding > width),
  )

  const variants = choice.variants.map((variant, n): VariantRows => {
    const until = shownUntilOf(run, choice.shownUntil, variant)
    const lastStep = Math.min(Math.floor(until / steps.stepMs), numbered.length)
    // The name of a row such as that of the blocked writes would tell what is still hidden.
    const spanRows = tables[n].spanRows.filter((row) => isDrawn(row) && row.spans[0].first <= lastStep)
    const rows = [...spanRows, ...tables[n].logs].map((row) => ({
      ...row,
      name: nameOf(row),
      hasOneLine: isCompact && fitsOneLine(demandsOf(row), widths),
    }))
    return { variant, lastStep, ...placeRows(rows, heights, { isStacked, stretch: choice.stretch ?? 1 }) }
  })
  const lastHeading = choice.showsAllSteps ? numbered.length : Math.max(...variants.map(({ lastStep }) => lastStep))
  return {
    run,
    spacing,
    heights,
    namesWidth,
    headingsHeight,
    columns,
    lastHeading,
    width: sum(widths),
    isStacked,
    variants,
  }
}

export const headedColumns = ({ columns, lastHeading }: StepsLayout): Column[] =>
  columns.filter(({ step }) => step <= lastHeading)

/** A step lasts until the next one. */
export const isInRange = (step: number, stepMs: number, range: Range | undefined): boolean =>
  !range || ((step + 1) * stepMs > range.from && step * stepMs < range.to)

/** Returns the width that the names of the rows need, and the title of the headings above them. */
function leastNamesWidthOf(names: readonly string[], { margin }: StepSpacing): number {
  return margin + Math.ceil(widthOfLines([HEADINGS_NAME, ...names], { size: NAME_SIZE, isBold: true }))
}

/** Returns what the shortest texts of the spans need for one line. `firstStep` is that of the first column. */
function demandsOfSpans(spans: readonly StepSpan[], firstStep: number, { padding }: StepSpacing): CellDemand[] {
  return spans
    .filter(({ last }) => last >= firstStep)
    .map(({ first, last, texts }) => ({
      first: Math.max(first - firstStep, 0),
      last: last - firstStep,
      width: textWidth(texts[texts.length - 1], BOLD) + 2 * padding + GAP,
    }))
}

const leastWidthOf = ({ texts }: StepSpan): number => twoLineWidth(texts[texts.length - 1], BOLD)

/** The width to which the narrower columns grow, so that all together fill `room`. */
function evenWidth(needed: readonly number[], room: number): number {
  const widest = needed.toSorted((a, b) => b - a)
  const shares = widest.map((_, n) => (room - sum(widest.slice(0, n))) / (widest.length - n))
  return Math.min(Math.floor(shares.find((share, n) => share >= widest[n]) ?? 0), MOST_COLUMN_WIDTH)
}

function placeRows(
  rows: readonly ((SpanRow | LogRow) & Pick<PlacedRow, 'name' | 'hasOneLine'>)[],
  { row: rowHeights, gap, margin }: StepHeights,
  { isStacked, stretch }: { readonly isStacked: boolean; readonly stretch: number },
): Pick<VariantRows, 'rows' | 'height'> {
  const firstLog = rows.findIndex((row) => 'cells' in row)
  const logHeight = isStacked ? rowHeights.stackedLog : rowHeights.log
  const placed: PlacedRow[] = []
  let y = margin
  for (const [n, row] of rows.entries()) {
    if (n === firstLog && n > 0) y += margin - gap
    const fullHeight = 'cells' in row ? logHeight : rowHeights[row.kind]
    const height = Math.floor(stretch * (row.hasOneLine ? ONE_LINE_ROW_HEIGHT : fullHeight))
    placed.push({ ...row, y, height })
    y += height + gap
  }
  return { rows: placed, height: y + margin }
}

/** The columns from step `first` to step `last`, moved to the left edge. */
export function withColumns(layout: StepsLayout, first: number, last: number): StepsLayout {
  const kept = layout.columns.filter(({ step }) => step >= first && step <= last)
  const columns = kept.map((column) => ({ ...column, x: column.x - kept[0].x }))
  return { ...layout, columns, width: sum(columns.map(({ width }) => width + GAP)) }
}
