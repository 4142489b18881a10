// The answer's table and its testing as text.

import type { RichText } from '../../base/core/text/richText.ts'
import { joinRichText, toPlainText } from '../../base/core/text/richText.ts'
import { lengthWarningOf } from './caveats.ts'
import type { Compared } from './result.ts'
import type { Run } from './run.ts'
import { runLengthNote } from './runLengthNote.ts'
import { tableOf } from './table.ts'

/** The header and the rows, for an output that has only text. The last column needs an analysis. */
export function tableTextOf(run: Run): RichText[][] {
  const { columns, rows } = tableOf(run)
  const all = [
    ['Variant', ...columns.map(({ column }) => column), 'Decided by'].map((text) => [text]),
    ...rows.map(({ name, cells, decidedBy }) => [
      [name],
      ...cells.map(({ value, range }) => [range ? `${value} (${range})` : value]),
      decidedBy.length > 0 ? joinRichText(decidedBy, '; ') : ['–'],
    ]),
  ]
  return run.analysis ? all : all.map((row) => row.slice(0, -1))
}

/** Sentences about the other cases, the budget, the time for which an endless wait was followed, and the recordings. */
export const howTestedOf = (run: Run, compared: Compared): string[] =>
  [
    run.analysis?.tested?.chance,
    run.analysis?.difference,
    !lengthWarningOf(run, compared) && runLengthNote(run, compared),
    ...(run.model.coverage?.(run.scenario, [...run.traces.keys()]) ?? []).map(toPlainText),
  ].flatMap((text) => text || [])
