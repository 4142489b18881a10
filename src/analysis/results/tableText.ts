// The answer's table and its testing as text.

import type { RichText } from '../../base/core/text/richText.ts'
import { joinRichText, toPlainText } from '../../base/core/text/richText.ts'
import { lengthWarningOf } from './caveats.ts'
import { withProblem } from './decidedBy.ts'
import type { Compared } from './result.ts'
import type { Run } from './run.ts'
import { runLengthNote } from './runLengthNote.ts'
import { tableOf } from './table.ts'

/** The header and the rows, for an output that has only text. Causes and notes need an analysis. */
export function tableTextOf(run: Run): RichText[][] {
  const { columns, rows } = tableOf(run)
  const notes = rows.map((row, variant) => [...row.notes, ...(run.analysis?.answers[variant].chanceNotes ?? [])])
  const phrases = (texts: readonly RichText[]): RichText => (texts.length > 0 ? joinRichText(texts, '; ') : ['–'])
  const all = [
    ['Variant', ...columns.map(({ column }) => column), 'Decided by', 'Notes'].map((text) => [text]),
    ...rows.map(({ name, cells, decidedBy }, variant) => [
      [name],
      ...cells.map(({ value, range }) => [range ? `${value} (${range})` : value]),
      phrases(decidedBy.map(withProblem)),
      phrases(notes[variant]),
    ]),
  ]
  if (!run.analysis) return all.map((row) => row.slice(0, -2))
  return notes.flat().length > 0 ? all : all.map((row) => row.slice(0, -1))
}

/** Sentences about the other cases, the budget, the time for which an endless wait was followed, and the recordings. */
export const howTestedOf = (run: Run, compared: Compared): string[] =>
  [
    run.analysis?.tested?.chance,
    run.analysis?.difference,
    !lengthWarningOf(run, compared) && runLengthNote(run, compared),
    ...(run.model.coverage?.(run.scenario, [...run.traces.keys()]) ?? []).map(toPlainText),
  ].flatMap((text) => text || [])
