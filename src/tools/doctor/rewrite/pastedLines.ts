// Writes the new lines of a fix for the clipboard. In YAML, a line means nothing without the keys above it:
//
//   spring:
//     kafka:
//       producer:
//         acks: all

import type { Section } from '../../../analysis/configFiles/types.ts'
import type { SettingChange } from '../check.ts'
import { editsOf, formatSettingLine } from './diff.ts'

/** Matches a line of YAML that only opens a map, such as `  kafka:`. It has no value, and so no secret. */
const OPENS_MAP = /^\s*[\w.-]+:\s*$/

/** Returns the lines that a fix sets or adds in a section of this text. It is empty if the fix has none. */
export function writePastedLines(text: string, section: Section, changes: readonly SettingChange[]): string {
  const fileLines = text.split(/\r\n?|\n/)
  const edits = editsOf({ ...section, copies: [] }, changes).toSorted((a, b) => a.entry.line - b.entry.line)
  const lines: string[] = []
  let openMaps: number[] = []
  for (const edit of edits) {
    if (edit.kind === 'remove') continue
    const line = formatSettingLine(edit, edit.value)
    const maps = section.format.endsWith('yaml') ? listEnclosingMaps(fileLines, edit.entry.line - 1, line) : []
    for (const index of maps) if (!openMaps.includes(index)) lines.push(fileLines[index])
    openMaps = maps
    lines.push(line)
  }
  return lines.join('\n')
}

/** Returns the indexes of the lines that open the maps around a line, from the top. There are none within a list. */
function listEnclosingMaps(fileLines: readonly string[], index: number, line: string): number[] {
  const indexes: number[] = []
  let depth = line.search(/\S/)
  for (let above = index - 1; above >= 0 && depth > 0; above--) {
    const indent = fileLines[above].search(/\S/)
    const isSkipped = indent < 0 || indent >= depth || fileLines[above][indent] === '#'
    if (isSkipped) continue
    if (!OPENS_MAP.test(fileLines[above])) return []
    indexes.unshift(above)
    depth = indent
  }
  return indexes
}
