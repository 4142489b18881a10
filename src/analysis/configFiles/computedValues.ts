// The notes on values that are known only when the application runs.

import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import type { AddNote } from './pair.ts'
import { fallbackIn } from './syntax/code/values.ts'
import { canBeOverridden, type Entry, type Section } from './types.ts'

const MAX_NAMED = 5

/** The topic of the note on settings without a value. */
export const COMPUTED = 'computed value'

function noteValues(
  settings: readonly Pick<Entry, 'key' | 'line'>[],
  note: AddNote,
  rest: string,
  topic?: string,
): void {
  const keys = [...new Set(settings.map(({ key }) => key))]
  if (keys.length === 0) return
  const more = keys.length > MAX_NAMED ? [formatCount(keys.length - MAX_NAMED, 'more setting')] : []
  const names = formatList([...keys.slice(0, MAX_NAMED), ...more])
  const first = settings.reduce((least, { line }) => Math.min(least, line), settings[0].line)
  note(
    first,
    `${keys.length > 1 ? `The values of ${names} are` : `The value of ${names} is`} ${rest}`,
    undefined,
    topic,
  )
}

/** `open` are the settings without a value. */
export function noteComputed(
  open: readonly Pick<Entry, 'key' | 'line'>[],
  sections: readonly Section[],
  note: AddNote,
): void {
  noteValues(open, note, 'computed, or can be set elsewhere. We skip the checks that depend on such a value.', COMPUTED)
  const entries = sections.flatMap((section) => section.entries)
  const overridable = entries.filter((entry) => canBeOverridden(entry) && !entry.hidden)
  noteValues(overridable, note, 'checked as written, although later code can override such a value.')
  const fallbacks = entries.filter(({ writtenValue = '' }) => writtenValue.includes('${') || fallbackIn(writtenValue))
  noteValues(fallbacks, note, 'read from the environment. The check uses the default that the file gives.')
}
