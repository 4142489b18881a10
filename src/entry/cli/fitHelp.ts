// Breaks the lines of a help text, so that they fit the terminal.

import { columnsOf } from '../../base/core/text/columns.ts'
import { wrapIndented } from '../../base/core/text/terminal.ts'

/** Matches a row of a table, such as `  --seed N    the random seed`, and captures the name with its padding, and the rest. */
const ROW = /^( +\S.*? {2,})(\S.*)$/
const EXAMPLE = /^ +timeout-lab /
const CONTINUATION = ' \\'
/** The indent of a description that stands below its name. */
const BELOW_NAME = '      '

/** Each line of `text` is a paragraph, a row of a table, or an example. */
export function fitHelp(text: string, columns: number): string {
  return text
    .split('\n')
    .flatMap((line) => fitLine(line, columns))
    .join('\n')
}

function fitLine(line: string, columns: number): string[] {
  const [, name, description] = ROW.exec(line) ?? []
  if (name !== undefined) return fitRow(name, description, columns)
  if (columnsOf(line) <= columns) return [line]
  const indent = line.slice(0, line.search(/\S/))
  if (!EXAMPLE.test(line)) return wrapIndented(line, columns, indent)
  // A backslash lets the reader paste the example into a shell.
  const lines = wrapIndented(line, columns - CONTINUATION.length, indent, indent.length + 2)
  return [lines.join(`${CONTINUATION}\n`)]
}

function fitRow(name: string, description: string, columns: number): string[] {
  if (name.length <= columns / 2) return wrapIndented(description, columns, name)
  return [...wrapIndented(name, columns, '  '), ...wrapIndented(description, columns, BELOW_NAME)]
}
