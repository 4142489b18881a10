// Breaks the lines of a help text, so that they fit the terminal.

import { columnsOf } from '../../base/core/text/columns.ts'
import { wrapIndented, wrapLines } from '../../base/core/text/terminal.ts'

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
  return [fitExample(line, columns, indent)]
}

/** A backslash at the end of each line lets the reader paste the example into a shell. */
function fitExample(example: string, columns: number, indent: string): string {
  const laterIndent = `${indent}  `
  const [first, ...pieces] = wrapLines(example, columns - CONTINUATION.length - laterIndent.length)
  let text = indent + first
  let rest = example.slice(text.length)
  for (const piece of pieces) {
    // Within a long argument, a space or an indent would make two arguments of it.
    const isWithinArgument = !rest.startsWith(' ')
    text += isWithinArgument ? `\\\n${piece}` : `${CONTINUATION}\n${laterIndent}${piece}`
    rest = rest.trimStart().slice(piece.length)
  }
  return text
}

function fitRow(name: string, description: string, columns: number): string[] {
  if (name.length <= columns / 2) return wrapIndented(description, columns, name)
  return [...wrapIndented(name, columns, '  '), ...wrapIndented(description, columns, BELOW_NAME)]
}
