// The table of results as text, with all variants, for a terminal and for Markdown.

import { alignLeft, columnsOf } from '../../../base/core/text/columns.ts'
import { withoutControls, wrapIndented } from '../../../base/core/text/terminal.ts'
import { describeDecidingDefaults } from '../comparison/proposal.ts'
import { asHeading, variantName } from '../headline/variantNames.ts'
import type { Compared } from '../result.ts'
import type { Run } from '../run.ts'
import type { OutcomeCell } from './outcomeTable.ts'
import { orderForTable, outcomeTableOf } from './outcomeTable.ts'
import { ownRunOf } from './tableRuns.ts'

export type TableText = {
  readonly caption: string
  /** The header with the names of the variants, and then a row for each outcome. */
  readonly rows: readonly (readonly string[])[]
  /** What follows the table: the outcomes that never occur, what the marks compare with, and the defaults that differ. */
  readonly sentences: readonly string[]
}

export function outcomeTextOf(run: Run, compared: Compared): TableText {
  const variants = listTableVariants(run, compared)
  const names = variants.map((variant) => asHeading(variantName(run.scenario, variant)))
  const { caption, rows, absence } = outcomeTableOf(run, variants)
  const hasMarks = rows.some(({ cells }) => cells.some(({ mark }) => mark))
  const reference = variants.length > 2 && hasMarks ? `“Better” and “worse” compare with “${names[0]}”.` : ''
  return {
    caption,
    rows: [['Outcome', ...names], ...rows.map(({ name, cells }) => [name, ...cells.map(formatOutcomeCell)])],
    sentences: [absence, reference, describeDecidingDefaults(ownRunOf(run), compared) ?? ''].filter(Boolean),
  }
}

/** Returns all variants. The one that the page compares with comes first, so that the marks are the same as there. */
export function listTableVariants(run: Run, compared: Compared): number[] {
  const [reference] = orderForTable(run, compared)
  return [reference, ...[...run.traces.keys()].filter((variant) => variant !== reference)]
}

/** Returns `100, worse (56 to 101)`. The mark of a rare harm follows that: `none (but 606 in 1 of 50 runs, worse)`. */
export function formatOutcomeCell({ figure, detail, mark }: OutcomeCell): string {
  if (mark?.isOfSomeRuns && detail) return `${figure} (${detail}, ${mark.direction})`
  const marked = mark ? `${figure}, ${mark.direction}` : figure
  return detail ? `${marked} (${detail})` : marked
}

const COLUMN_GAP = '   '

/** Returns the lines for a terminal with this many columns. If the table is wider, each outcome becomes a list. */
export function outcomeLines({ caption, rows, sentences }: TableText, columns: number): string[] {
  const [header, ...body] = rows.map((row) => row.map(withoutControls))
  const widths = header.map((_, column) => Math.max(...[header, ...body].map((row) => columnsOf(row[column]))))
  const aligned = [header, ...body].map((row) =>
    row
      .map((text, column) => alignLeft(text, widths[column]))
      .join(COLUMN_GAP)
      .trimEnd(),
  )
  const fits = aligned.every((line) => columnsOf(line) <= columns)

  const listed = body.flatMap(([name, ...cells]) => [
    name,
    ...cells.flatMap((text, column) => wrapIndented(`${header[column + 1]}: ${text}`, columns, '  ', 2)),
  ])
  const wrap = (text: string): string[] => wrapIndented(text, columns)
  return [...wrap(`${caption}:`), ...(fits ? aligned : listed), ...sentences.flatMap(wrap)]
}
