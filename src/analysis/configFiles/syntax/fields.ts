// Flattens nested blocks of `name = value`, which HOCON and Terraform have in common.

import type { AddNote } from '../pair.ts'

export type SourceField = {
  /** The names of the enclosing blocks and its own, cut at each period. An item of a list has its index. */
  readonly path: readonly string[]
  readonly written: string
  /** Undefined unless it is a literal. A list of literals is joined with commas. */
  readonly value: string | undefined
  readonly writtenValue: string
  readonly line: number
  readonly template: string
  /** The value is a heredoc. Its text starts in the next line. */
  readonly isHeredoc: boolean
}

type Dialect = 'hocon' | 'terraform'
type Token = { readonly text: string; readonly at: number; readonly line: number }

const MAX_DEPTH = 40
const STRING = /"""[\s\S]*?"""|(?<!\\)"(?:\$\{[^{}\n]{0,500}\}|[^"\\\n]|\\.){0,5000}"/
const TOKENS: { readonly [dialect in Dialect]: readonly RegExp[] } = {
  hocon: [/(?:#|\/\/).*/, STRING, /\$\{[^{}\n]{0,500}\}|\+=|(?:[^\s"${}[\]:=,#/]|\/(?!\/)){1,5000}|[^ \t]/],
  terraform: [
    /(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)/,
    /<<-?(?<tag>\w{1,60}) *\n[\s\S]*?(?:(?<=\n)[ \t]*\k<tag>[ \t]*(?=\n|$)|$)/,
    STRING,
    /[=!<>]=|=>|[\w.-]+|[^ \t]/,
  ],
}
const CLOSING = new Map([
  ['{', '}'],
  ['[', ']'],
  ['(', ')'],
])

function tokensOf(text: string, dialect: Dialect): Token[] {
  const tokens: Token[] = []
  let line = 1
  for (const { 0: found, index } of text.matchAll(
    new RegExp(TOKENS[dialect].map(({ source }) => source).join('|'), 'g'),
  )) {
    if (!/^(#|\/[/*])/.test(found)) tokens.push({ text: found, at: index, line })
    if (found.includes('\n')) line += found.split('\n').length - 1
  }
  return tokens
}

/** In HOCON, text without quotes is a string, and nothing is substituted inside quotes. */
function literalOf(written: string, dialect: Dialect): string | undefined {
  const content = /^"((?:[^"\\]|\\.)*)"$/.exec(written.slice(0, 5002))?.[1]
  if (content !== undefined) return /[$%]\{/.test(content) ? undefined : content.replace(/\\(["\\])/g, '$1')
  const isLiteral = dialect === 'hocon' ? !/["${]|^null$/.test(written) : /^(-?\d+(\.\d+)?|true|false)$/.test(written)
  return isLiteral ? written : undefined
}

function valueIn(expression: string, dialect: Dialect): string | undefined {
  if (expression.startsWith('<<')) return expression.split('\n').slice(1, -1).join('\n')
  const items = /^\[(.*)\]$/s.exec(expression)?.[1].split(',') ?? [expression]
  const literals = items.filter((item) => item.trim()).map((item) => literalOf(item.trim(), dialect))
  return literals.includes(undefined) ? undefined : literals.join()
}

/** Never throws. Brackets or quotes that do not match give a note of the kind `unread`. */
export function parseSourceFields(text: string, dialect: Dialect, note: AddNote): SourceField[] {
  const tokens = tokensOf(text, dialect)
  const fields: SourceField[] = []
  let next = 0
  let failure: number | undefined
  // In HOCON, a parenthesis is ordinary text.
  const peek = (): string =>
    dialect === 'hocon' && /^[()]$/.test(tokens[next]?.text) ? '_' : (tokens[next]?.text ?? '')
  const span = (from: number, to: number): string =>
    from < to ? text.slice(tokens[from].at, tokens[to - 1].at + tokens[to - 1].text.length) : ''

  /** Reads up to the end of a value, and the blocks inside it. True if it has one. */
  function readValue(path: readonly string[], depth: number): boolean {
    let hasBlock = false
    while (!/^[\n,}\])]?$/.test(peek())) {
      const token = peek()
      const { line } = tokens[next++]
      const closing = CLOSING.get(token)
      if (token === '"') failure ??= line
      if (!closing) continue
      if (depth > MAX_DEPTH) next = tokens.length
      const count = fields.length
      for (let index = 0; !/^[}\])]?$/.test(peek()); index++) {
        while (/^[\n,]$/.test(peek())) next++
        if (token === '{') readField(path, depth + 1)
        else readValue(token === '[' ? [...path, String(index)] : path, depth + 1)
      }
      if (peek() !== closing) failure ??= line
      if (next < tokens.length) next++
      hasBlock ||= token === '{' || fields.length > count
    }
    return hasBlock
  }

  function readField(outer: readonly string[], depth: number): void {
    const start = next
    while (/^("[^\n]|[\w-])/.test(peek())) next++
    const names = tokens.slice(start, Math.min(next, start + MAX_DEPTH)).map((token) => token.text.replaceAll('"', ''))
    const path = [...outer, ...names.flatMap((name) => name.split('.', MAX_DEPTH)).filter(Boolean)]
    const keyEnd = next
    const hasSeparator = /^[=:]$/.test(peek()) && next > start
    if (hasSeparator) next++
    while (hasSeparator && dialect === 'hocon' && peek() === '\n') next++
    const valueStart = next
    const add = (to: number) => {
      const { at, line } = tokens[start]
      const expression = span(valueStart, to)
      const quote = /^"[^"]*"$/.test(expression) ? '"' : ''
      const indent = /(?:^|\n)([ \t]*)$/.exec(text.slice(Math.max(0, at - 100), at))?.[1] ?? ''
      const gap = text.slice(at + span(start, keyEnd).length, tokens[valueStart].at)
      const separator = `${/^\s/.test(gap) ? ' ' : ''}${tokens[keyEnd].text}${/\s$/.test(gap) ? ' ' : ''}`
      const isInline = indent === '' && tokens[start - 1]?.line === line
      fields.push({
        path,
        written: span(start, keyEnd),
        value: valueIn(expression, dialect),
        writtenValue: quote ? expression.slice(1, -1) : expression,
        line,
        template: `${indent}%k${separator}${quote}%v${quote}${peek() === ',' || isInline ? ',' : ''}`,
        isHeredoc: expression.startsWith('<<'),
      })
    }
    // What a block extends comes before its own fields: `a = ${b} { … }`.
    if (hasSeparator && peek().startsWith('${') && tokens[next + 1]?.text === '{') add(next + 1)
    if (!readValue(path, depth) && hasSeparator && next > valueStart) add(next)
  }

  while (next < tokens.length) {
    readField([], 0)
    if (/^[}\])]$/.test(peek())) failure ??= tokens[next].line
    next++
  }
  if (failure) note(failure, 'A quote or a bracket is not matched, so settings may be missing.', 'unread')
  return fields
}
