// Turns the text of a file into plain data. The text is JSON5, alone or in a fenced block of Markdown.

import { parse, type ValueNode } from '@humanwhocodes/momoa'
import type { Problem } from '../../core/problem.ts'
import type { Parsed } from '../parse/bounds.ts'
import { excerpt, sanitizeText } from '../parse/reader.ts'

/** Far more than any scenario has. The parser is recursive. */
const MAX_DEPTH = 100

const STRING_OR_COMMENT = /"(?:[^"\\\n]|\\[\s\S])*"?|'(?:[^'\\\n]|\\[\s\S])*'?|(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|$)/
/** A field's value such as `3.9.1`, `30 s` or `30,000`. A key cannot start with a digit, so that comma is no separator. */
const BARE_VALUE = /(:\s*)(\d(?:[\w. ]|,(?=\d)){0,63})(?=[,}/#\t\n])/
const BARE_VERSION = /("(?:kafka|release)"\s*:\s*)(\d+\.\d+)/g
const TOKEN = new RegExp(`${STRING_OR_COMMENT.source}|${BARE_VALUE.source}|[[\\]{}]`, 'g')
const FENCED_BLOCK = /^([ \t]*(```|~~~)[^\n{]*(?=[\n{]))([\s\S]*?)(?:\2[ \t]*$|^[ \t]*\2|(?![\s\S]))/gm

const refuse = (what: string, hint: string): { readonly problem: Problem } => ({ problem: { path: '', what, hint } })

/** Keeps the lines and columns of what follows. */
const blank = (text: string): string => text.replace(/[^\n]/g, ' ')

/**
 * Returns the data, or a problem with line and column. A number with a fraction stays text, because `3.10` can be a
 * version and `30.000` can mean 30000. The earlier value of a repeated key is kept, with a space after the key.
 */
export function readJson(file: string): Parsed<unknown> {
  const text = file.replace(/^\ufeff+/, '').replace(/\r\n?/g, '\n')
  if (text.trim() === '') return refuse('This file is empty.', 'The shortest scenario is {"lab": "client"}.')
  if (text.includes('\0')) return refuse('This file is not text.', 'Use a scenario file in JSON format.')
  const whole = parseJson(text)
  if ('value' in whole) return whole
  const blocks = [...text.matchAll(FENCED_BLOCK)].filter(
    ([, , , body]) => /^\s*[{/]/.test(body) && /\b(lab|world|variants)\W? *:/i.test(body),
  )
  if (blocks.length === 0) return whole
  if (blocks.length > 1)
    return refuse(`This file has ${blocks.length} scenarios in code blocks.`, 'Keep only one of them.')
  const [{ index, 1: opening, 3: body }] = blocks
  return parseJson(blank(text.slice(0, index) + opening) + body)
}

/** The data as standard JSON defines it, where `30.000` is 30. Versions stay text. Undefined if it is not JSON. */
export function readStandardJson(file: string): unknown {
  try {
    return JSON.parse(file.replace(/^\ufeff/, '').replace(BARE_VERSION, '$1"$2"'))
  } catch (error) {
    if (error instanceof SyntaxError) return undefined
    throw error
  }
}

function parseJson(text: string): Parsed<unknown> {
  const { json5, bareValues, deepest } = toJson5(text)
  if (deepest > MAX_DEPTH)
    return refuse(`This file is nested more than ${MAX_DEPTH} levels deep.`, 'Check that it is a scenario file.')
  try {
    return { value: dataOf(parse(json5, { mode: 'json5' }).body, bareValues) }
  } catch (error) {
    if (!(error instanceof Error && 'offset' in error)) throw error
    return syntaxProblem(text, /EOF|end of input/.test(error.message) ? text.length : Number(error.offset))
  }
}

/** Replaces `#` comments and bare values with JSON5 of the same length. `bareValues` has their texts by offset. */
function toJson5(text: string): { json5: string; bareValues: ReadonlyMap<number, string>; deepest: number } {
  const bareValues = new Map<number, string>()
  let depth = 0
  let deepest = 0
  const json5 = text.replace(TOKEN, (token, colon: string, value: string | undefined, offset: number) => {
    if ('[{'.includes(token)) deepest = Math.max(deepest, ++depth)
    if (']}'.includes(token)) depth--
    if (token.startsWith('#')) return blank(token)
    if (value === undefined || /^(0|[1-9]\d*|[\d.]+e\d+|0x[\da-f]+) *$/i.test(value)) return token
    bareValues.set(offset + colon.length, value.trim())
    return colon + '0'.padEnd(value.length)
  })
  // The parser blames the last token for a missing bracket. An invalid character moves that error to the end.
  return { json5: depth > 0 ? `${json5}\n@` : json5, bareValues, deepest }
}

function dataOf(node: ValueNode, bareValues: ReadonlyMap<number, string>): unknown {
  if (node.type === 'Array') return node.elements.map(({ value }) => dataOf(value, bareValues))
  if (node.type === 'Null') return null
  if (node.type === 'NaN' || node.type === 'Infinity') return Number.NaN
  if (node.type !== 'Object') return bareValues.get(node.loc.start.offset) ?? node.value
  const entries = new Map<string, unknown>()
  for (const { name, value } of node.members) {
    const key = name.type === 'String' ? name.value : name.name
    const data = dataOf(value, bareValues)
    if (entries.has(key) && JSON.stringify(entries.get(key)) !== JSON.stringify(data))
      entries.set(`${key} `, entries.get(key))
    // The order of the entries decides which value is used.
    entries.delete(key)
    entries.set(key, data)
  }
  return Object.fromEntries(entries)
}

function syntaxProblem(text: string, offset: number): { readonly problem: Problem } {
  const rest = text.slice(offset).trim()
  const before = rest === '' ? text.trimEnd() : text.slice(0, offset)
  const lines = before.split('\n')
  const where = `This file is not valid JSON. Line ${lines.length}, column ${lines[lines.length - 1].length + 1}`
  if (rest === '') return refuse(`${where}: the text ends too early.`, 'Close every quote, comment, [ and {.')
  if (text[offset] === '\n') return refuse(`${where}: the line ends too early.`, 'Close the quote on the same line.')
  const [found] = /^("[^"\n]*"|[\w.-]+|.)/su.exec(rest) ?? ['']
  return refuse(`${where}: ${sanitizeText(excerpt(found)) || 'this character'} is not expected.`, fixFor(before, found))
}

function fixFor(before: string, found: string): string {
  if (!before.includes('{'))
    return 'A scenario starts with {. If the file has other text too, put the scenario between two lines of ```.'
  if (/^[“”„‘’]/.test(found)) return 'Use straight quotes (").'
  if (before.split('{').length === before.split('}').length)
    return 'The scenario has already ended before this place. Keep only one scenario in a file, and check the closing brackets.'
  if (/[a-z][.-]$/i.test(before)) return 'Put a key with dots or dashes in quotes.'
  if (/^\w/.test(found) && before.trimEnd().endsWith(':')) return 'Put text in quotes.'
  return 'Check the commas, colons, quotes and brackets before this place.'
}
