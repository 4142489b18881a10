// Reads properties and environment variables, which may be mixed.

import type { AddNote, Pair } from '../pair.ts'
import { isProfileKey } from '../spring.ts'
import { isContinued, type Property, readProperties } from './properties.ts'
import { variablesIn } from './variables.ts'

const VARIABLE_LINE = /^\s*((export|set|ENV|docker|podman|sudo)\s|--?[a-z]|(-\s+)?["']?[A-Z][A-Z\d]*_\w+=)/
/** A statement of Jinja, ERB or a Go template that prints nothing. */
const TEMPLATE_STATEMENT = /^\s*(\{[%#].*[%#]\}|<%[^=].*%>|\{\{-? *(if|else|end|range|with)\b[^{}]*\}\})\s*$/

/** Adds how `text`, the first line of the property, spells it. */
function pairOf({ key, value, line }: Property, text: string): Pair {
  const [all, indent, name, separator] = /^([ \t]*)((?:[^\s=:\\]|\\.){0,300})(\s*[=:] ?|[ \t]?)\s*/.exec(text) ?? ['']
  const template = `${indent}%k${separator.replace(/\s+/, ' ') || '='}%v`
  const isEscaped = text.includes('\\') && !isContinued(text)
  return {
    key,
    written: isEscaped && name.includes('\\') ? name : key,
    value,
    line,
    format: 'properties',
    scope: '',
    ...(template !== '%k=%v' && { template }),
    ...(isEscaped && { writtenValue: text.slice(all.length) }),
  }
}

/** Never throws. A line that is neither a variable nor a comment is a property, as it is for Java. */
export function readLines(text: string, note: AddNote): Pair[] {
  const variables: Pair[] = []
  /** The lines at which Spring Boot starts a new document. */
  const separators: number[] = []
  let continued: 'command' | 'property' | undefined
  const rest = text.split('\n').map((line, index) => {
    if (!continued && /^\s*[#!]/.test(line)) {
      if (/^[#!]---$/.test(line)) separators.push(index + 1)
      return line
    }
    if (!continued && TEMPLATE_STATEMENT.test(line.slice(0, 500))) return ''
    const kind = continued ?? (VARIABLE_LINE.test(line) ? 'command' : 'property')
    const found = kind === 'command' ? variablesIn(line, index + 1, continued !== undefined, note) : []
    const isCommand = kind === 'command' && (found.length > 0 || continued || isContinued(line))
    variables.push(...found)
    continued = isContinued(line) ? kind : undefined
    return isCommand ? '' : line
  })
  const { entries, notes } = readProperties(rest.join('\n'))
  for (const { line, says } of notes) note(line, says)
  const hasProfiles = entries.some(({ key }) => isProfileKey(key))
  let document = 0
  const properties = entries.map((entry): Pair => {
    while (hasProfiles && separators[document] < entry.line) document++
    const pair = pairOf(entry, rest[entry.line - 1])
    return document === 0 ? pair : { ...pair, scope: `profile ${document}`, inherits: '' }
  })
  return properties.concat(variables).sort((a, b) => a.line - b.line)
}

/** Reads a file that is inside another, below the line `after`. */
export const readLinesAfter = (after: number, text: string, note: AddNote): Pair[] =>
  readLines(text, (line, says, kind) => note(after + line, says, kind)).map((pair) => ({
    ...pair,
    line: after + pair.line,
  }))
