// The marked lines of the pasted text, such as those of the open finding. Lines count from 1.
//
// A report is outdated from an edit until the next check has finished. Meanwhile, the marks follow their lines: if line 6
// is marked and the user adds a line at the top, line 7 is marked.

import { useDoctor, useMarkedLines } from './state.ts'

/** As a text area has them. */
export const linesOf = (text: string): string[] => text.split(/\r\n?|\n/)

/** Replaces the marks. With `reveal`, the text scrolls to the first of the lines. */
export function markLines(lines: readonly number[], { reveal = false }: { readonly reveal?: boolean } = {}): void {
  useMarkedLines.setState({ lines, revealed: reveal && lines.length > 0 ? { line: lines[0] } : undefined })
}

/** The new numbers of the lines. An edited line keeps its mark only if no other line has changed. */
function linesAfterEdit(lines: readonly number[], oldText: string, newText: string): readonly number[] {
  const [before, after] = [linesOf(oldText), linesOf(newText)]
  const common = Math.min(before.length, after.length)
  let head = 0
  while (head < common && before[head] === after[head]) head++
  let tail = 0
  while (head + tail < common && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  const added = after.length - before.length
  const isOneLine = added === 0 && head + tail === common - 1
  if (isOneLine) return [...lines]

  const newLines: number[] = []
  for (const line of lines) {
    const isAboveEdit = line <= head
    const isBelowEdit = line > before.length - tail
    if (isAboveEdit) newLines.push(line)
    else if (isBelowEdit) newLines.push(line + added)
  }
  return newLines
}

useDoctor.subscribe(({ text }, before) => {
  const { lines } = useMarkedLines.getState()
  if (text !== before.text && lines.length > 0) markLines(linesAfterEdit(lines, before.text, text))
})
