// Applies the edits of a fix to the text of a user's file, and reads the result again.
//
// A fix must be written in the file's own format, and there are too many formats to print each one. So the readers
// record how each setting was written, as a template such as `props.put(%k, %v);`, and only the text of that line is
// edited. For example, to set linger.ms to 5 in
//
//   props.put("acks", "all");
//   props.put("linger.ms", 0);
//
// the 0 after the key is replaced. The editor knows lines and commas, but no syntax, so that can go wrong in a format
// that nobody thought of. The caller therefore offers the diff only if the changed text has the intended settings.

import type { ReadOptions } from '../../../analysis/configFiles/context.ts'
import { readInput } from '../../../analysis/configFiles/read.ts'
import type { ConfigInput, Entry } from '../../../analysis/configFiles/types.ts'
import type { Edit } from './diff.ts'
import { LineEditor } from './lineEditor.ts'

export type Rewritten = {
  /** The hunks of a unified diff without context. Text other than the edited settings is `…`, because it may be secret. */
  readonly diff: string
  /** The changed file, read again. */
  readonly input: ConfigInput
}

/** Returns the diff of the edits, and the settings that the file has after them. */
export function rewrite(text: string, options: ReadOptions, edits: readonly Edit[]): Rewritten {
  const entries = readInput(text, options).sections.flatMap((section) => section.entries)
  const changed = applyEdits(text, edits, entries)
  return { diff: changed.diff, input: readInput(changed.text, options) }
}

/**
 * Returns the changed text, with `\n` at the end of its lines, and its diff. Equal edits count once. `entries` are the
 * settings of the text. With them, the diff can show a setting that only loses its comma.
 */
export function applyEdits(
  text: string,
  edits: readonly Edit[],
  entries: readonly Entry[] = [],
): { readonly text: string; readonly diff: string } {
  const editsByIdentity = new Map(edits.map((edit) => [identifyEdit(edit), edit]))
  const distinctEdits = [...editsByIdentity.values()]
  const additions = distinctEdits.filter((edit) => edit.kind === 'add')
  const otherEdits = distinctEdits.filter((edit) => edit.kind !== 'add')

  const editor = new LineEditor(text)
  // Additions come first, because a new setting is modeled on its neighbor as the file has it.
  for (const edit of [...additions, ...otherEdits]) editor.apply(edit)
  editor.dropSeparators(entries)
  editor.dropEmptyMaps()
  return { text: editor.text(), diff: editor.diff() }
}

/** Returns a text that is the same for edits that do the same in the same line. */
function identifyEdit(edit: Edit): string {
  const { kind, entry } = edit
  if (edit.kind === 'remove') return JSON.stringify([kind, entry.line, entry.written])
  return JSON.stringify([kind, entry.line, edit.written, edit.value])
}
