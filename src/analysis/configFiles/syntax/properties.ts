// Reads a text as java.util.Properties.load does, and keeps the line numbers.

import type { InputNote } from '../types.ts'

export type Property = { readonly key: string; readonly value: string; readonly line: number }

const ESCAPES: { readonly [letter: string]: string } = { t: '\t', n: '\n', r: '\r', f: '\f' }
export const MALFORMED = 'Java refuses the whole file: \\u needs 4 hexadecimal digits. Write a backslash as \\\\.'

/** Whether a line ends with an odd number of backslashes. */
export function isContinued(line: string): boolean {
  let count = 0
  while (line[line.length - 1 - count] === '\\') count++
  return count % 2 === 1
}

/** Undefined if a Unicode escape is malformed. */
function unescaped(text: string): string | undefined {
  if (!text.includes('\\')) return text
  let isValid = true
  const result = text.replace(/\\(u[\da-fA-F]{4}|.)/gs, (_, code: string) => {
    if (code === 'u') isValid = false
    return code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code)
  })
  return isValid ? result : undefined
}

function propertyOf(text: string, line: number): Property | undefined {
  let end = 0
  while (end < text.length && !'=: \t\f'.includes(text[end])) end += text[end] === '\\' ? 2 : 1
  const key = unescaped(text.slice(0, end))
  const value = unescaped(text.slice(end).replace(/^[ \t\f]*[=:]?[ \t\f]*/, ''))
  return key === undefined || value === undefined ? undefined : { key, value, line }
}

/** All entries in order, including duplicates and secrets. There is a note for each line at which Java would throw. */
export function readProperties(text: string): { entries: readonly Property[]; notes: readonly InputNote[] } {
  const entries: Property[] = []
  const notes: InputNote[] = []
  let joined = ''
  let line = 1
  // The added empty line ends a continuation at the end of the text.
  for (const [index, written] of text
    .split(/\r\n?|\n/)
    .concat('')
    .entries()) {
    const part = written.replace(/^[ \t\f]+/, '')
    if (joined === '') {
      if (part === '' || part[0] === '#' || part[0] === '!') continue
      line = index + 1
    }
    if (isContinued(part)) {
      joined += part.slice(0, -1)
      continue
    }
    const entry = propertyOf(joined + part, line)
    if (entry) entries.push(entry)
    else notes.push({ line, says: MALFORMED })
    joined = ''
  }
  return { entries, notes }
}
