// Orders and groups the notes on a file for a reader.

import { groupBy } from '../../base/core/groupBy.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import type { InputNote } from './types.ts'

/** The others are shown on request. */
export const MAX_FIRST_NOTES = 5
const MAX_LINES = 6

/** `line 3`, or `lines 3, 4 and 9`. */
export function formatLines(lines: readonly number[]): string {
  const all = [...new Set(lines)].map(String)
  const named = all.length > MAX_LINES + 1 ? [...all.slice(0, MAX_LINES), `${all.length - MAX_LINES} more`] : all
  return `${all.length > 1 ? 'lines' : 'line'} ${formatList(named)}`
}

export const hasSkipped = ({ notes }: { readonly notes: readonly InputNote[] }): boolean =>
  notes.some(({ skipped }) => skipped)

/** Returns the position of a note's kind in the list. The most important kind is 0. */
function rankOf({ unread, skipped, elsewhere }: InputNote): number {
  if (unread) return 0
  if (skipped) return 1
  if (elsewhere) return 2
  return 3
}

/** One note for each kind, those about unread parts first. With `isVerbose`, only equal notes are joined. */
export function groupNotes(notes: readonly InputNote[], isVerbose = false): InputNote[] {
  const ranked = notes.toSorted((a, b) => rankOf(a) - rankOf(b))
  const kinds = groupBy(ranked, ({ says, topic = says }) => (isVerbose ? says : topic))
  return [...kinds.values()].map(([first, ...others]) => {
    if (others.length === 0) return first
    const also = others.every(({ says }) => says === first.says) ? 'The same applies to' : 'There is a similar note for'
    return { ...first, says: `${first.says} ${also} ${formatLines(others.map(({ line }) => line))}.` }
  })
}
