// The answer's table as text.

import { joinRichText, type RichText } from '../../../base/core/text/richText.ts'
import type { Run } from '../run.ts'
import { tableOf } from '../table.ts'

/** The header and the rows, for an output that has only text. Causes and notes need an analysis. */
export function tableTextOf(run: Run): RichText[][] {
  const { columns, rows } = tableOf(run)
  const notes = rows.map((row) => row.notes)
  const sentences = (texts: readonly RichText[]): RichText => (texts.length > 0 ? joinRichText(texts, ' ') : ['–'])
  const all = [
    ['Variant', ...columns.map(({ column }) => column), 'Decided by', 'Notes'].map((text) => [text]),
    ...rows.map(({ name, cells, causeSentences }, variant) => [
      [name],
      ...cells.map(({ value, range }) => [range ? `${value} (${range})` : value]),
      sentences(causeSentences),
      sentences(notes[variant]),
    ]),
  ]
  if (!run.analysis) return all.map((row) => row.slice(0, -2))
  return notes.flat().length > 0 ? all : all.map((row) => row.slice(0, -1))
}
