// Reads a file with one setting in each line. It can mix Java properties (`linger.ms=5`) with environment variables
// (`export KAFKA_LINGER_MS=5`). The lines with variables are read first and then blanked, so that the rest can be read
// as Java reads it, with the same line numbers. Each setting becomes a pair: its key, its value and its place in the file.

import type { AddNote, Pair } from '../pair.ts'
import { isProfileKey } from '../spring.ts'
import { isContinued, type Property, readProperties } from './properties.ts'
import { readVariablesOfLine } from './variables.ts'

/** Matches the start of `export …`, `docker run …`, `--override …` or `KAFKA_NODE_ID=1`. */
const COMMAND_LINE = /^\s*((export|set|ENV|docker|podman|sudo)\s|--?[a-z]|(-\s+)?["']?[A-Z][A-Z\d]*_\w+=)/
/** In a properties file, a comment starts with `#` or `!`. */
const COMMENT_LINE = /^\s*[#!]/
/** Matches `#---`, with which Spring Boot starts a new document inside a file. */
const DOCUMENT_SEPARATOR = /^[#!]---$/
/** Matches a statement that prints nothing in Jinja (`{% endif %}`), ERB (`<% end %>`) or a Go template (`{{- end }}`). */
const TEMPLATE_STATEMENT = /^\s*(\{[%#].*[%#]\}|<%[^=].*%>|\{\{-? *(if|else|end|range|with)\b[^{}]*\}\})\s*$/
const MAX_STATEMENT_LENGTH = 500
/** Matches `  linger.ms = ` before a value, and captures the indentation, the key and the separator. Each can be empty. */
const PROPERTY_START = /^([ \t]*)((?:[^\s=:\\]|\\.){0,300})(\s*[=:] ?|[ \t]?)\s*/

/** A template is the form of a line, with `%k` for the key and `%v` for the value. A pair leaves this usual one out. */
const DEFAULT_TEMPLATE = '%k=%v'

type LineKind = 'command' | 'property'

type SeparatedLines = {
  readonly variables: Pair[]
  /** All lines of the text. Commands and the statements of a template are blank. */
  readonly propertyLines: string[]
  /** The numbers of the lines that match `DOCUMENT_SEPARATOR`. */
  readonly separatorLines: number[]
}

/** Returns the properties and variables of a text, in the order of their lines. Never throws. */
export function readLines(text: string, note: AddNote): Pair[] {
  const { variables, propertyLines, separatorLines } = extractVariables(text, note)
  const properties = readPropertyLines(propertyLines, separatorLines, note)
  return properties.concat(variables).sort((a, b) => a.line - b.line)
}

/** Reads a file that is inside another, below the line `lineBefore`. The line numbers are those of the outer file. */
export function readLinesAfter(lineBefore: number, text: string, note: AddNote): Pair[] {
  const noteInOuterFile: AddNote = (line, says, kind) => note(lineBefore + line, says, kind)
  return readLines(text, noteInOuterFile).map((pair) => ({ ...pair, line: lineBefore + pair.line }))
}

/** Takes the variables out of a text. A line that is neither a command nor a comment stays a property, as it is for Java. */
function extractVariables(text: string, note: AddNote): SeparatedLines {
  const variables: Pair[] = []
  const propertyLines = text.split('\n')
  const separatorLines: number[] = []
  /** If the previous line ends with a backslash, this line is of the same kind. */
  let continuedKind: LineKind | undefined

  for (let index = 0; index < propertyLines.length; index++) {
    const lineText = propertyLines[index]
    const isContinuation = continuedKind !== undefined
    if (!isContinuation && COMMENT_LINE.test(lineText)) {
      if (DOCUMENT_SEPARATOR.test(lineText)) separatorLines.push(index + 1)
      continue
    }
    if (!isContinuation && TEMPLATE_STATEMENT.test(lineText.slice(0, MAX_STATEMENT_LENGTH))) {
      propertyLines[index] = ''
      continue
    }

    const kind: LineKind = continuedKind ?? classifyLine(lineText)
    continuedKind = isContinued(lineText) ? kind : undefined
    if (kind === 'property') continue

    const variablesOfLine = readVariablesOfLine(lineText, index + 1, isContinuation, note)
    variables.push(...variablesOfLine)
    // A single line without variables only looks like a command, so it stays a property.
    const isMultilineCommand = isContinuation || isContinued(lineText)
    if (variablesOfLine.length > 0 || isMultilineCommand) propertyLines[index] = ''
  }
  return { variables, propertyLines, separatorLines }
}

function classifyLine(lineText: string): LineKind {
  return COMMAND_LINE.test(lineText) ? 'command' : 'property'
}

/**
 * Returns the properties. Pairs with the same `scope` are checked together. In a file with Spring profiles, each
 * document after a `#---` gets a scope of its own, which `inherits` the settings of the first document, whose scope is
 * ''.
 */
function readPropertyLines(lines: readonly string[], separatorLines: readonly number[], note: AddNote): Pair[] {
  const { entries, notes } = readProperties(lines.join('\n'))
  for (const { line, says } of notes) note(line, says)

  const pairs = entries.map((property) => toPair(property, lines[property.line - 1]))
  const hasProfiles = pairs.some(({ key }) => isProfileKey(key))
  if (!hasProfiles) return pairs

  let documentIndex = 0
  return pairs.map((pair) => {
    while (documentIndex < separatorLines.length && separatorLines[documentIndex] < pair.line) documentIndex++
    if (documentIndex === 0) return pair
    return { ...pair, scope: `profile ${documentIndex}`, inherits: '' }
  })
}

/** Returns a property together with how its first line spells it, so that a fix can be written in the same way. */
function toPair({ key, value, line }: Property, lineText: string): Pair {
  const [textBeforeValue, indent, writtenKey, writtenSeparator] = PROPERTY_START.exec(lineText) ?? ['']
  const separator = writtenSeparator.replace(/\s+/, ' ') || '='
  const template = `${indent}%k${separator}%v`
  // Java has removed the backslashes from the key and the value. A fix must find them in the line as they are written.
  const hasEscapes = lineText.includes('\\') && !isContinued(lineText)
  const written = hasEscapes && writtenKey.includes('\\') ? writtenKey : key

  let pair: Pair = { key, written, value, line, format: 'properties', scope: '' }
  if (template !== DEFAULT_TEMPLATE) pair = { ...pair, template }
  if (hasEscapes) pair = { ...pair, writtenValue: lineText.slice(textBeforeValue.length) }
  return pair
}
