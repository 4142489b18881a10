// Joins the notes of several runs, such as the variants of a scenario or the failures of a review.

import { groupBy } from '../../../base/core/groupBy.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import type { LabNote } from './note.ts'

/** `runs` are the indexes of the lists that have the note. */
type JoinedNote = Omit<LabNote, 'items'> & { readonly runs: readonly number[] }

/** Each note once, with its whole text. `lists` has the notes of each run. */
export function joinNotes(lists: readonly (readonly LabNote[])[]): JoinedNote[] {
  const all = lists.flatMap((notes, run) => notes.map((note) => ({ ...note, run })))
  const joined = [...groupBy(all, ({ id, text }) => id ?? toPlainText(text)).values()].flatMap((same) => {
    const [largest] = same.toSorted((a, b) => (b.amount ?? 0) - (a.amount ?? 0))
    const runs = [...new Set(same.map(({ run }) => run))]
    const items = [...new Set(same.flatMap((each) => each.items ?? []))]
    const text = items.length > 0 ? [...largest.text, ` ${formatList(items, 'or')}.`] : largest.text
    return largest.needsAll && runs.length < lists.length ? [] : { ...largest, text, runs }
  })
  return [...groupBy(joined, (note) => note.more ?? note).values()].map(([first, ...others]) =>
    first.more && others.length > 0 ? { ...first, text: [...first.text, ` ${first.more(others.length)}`] } : first,
  )
}
