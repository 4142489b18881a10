// Parses a pasted text whose parts come from different files, and so can have different syntaxes. This one is neither
// valid as properties nor as JSON, so it is cut at its headings, and each part is parsed alone:
//
//   # producer
//   linger.ms=5
//   # consumer
//   { "session.timeout.ms": 10000 }
//
// Parsing gives pairs, each a key with its value and line. Pairs with the same `scope` are checked together.

import { noNote, type Pair, type Source } from '../pair.ts'
import { readPairs } from '../syntax/detect.ts'
import { type ComponentHeading, findHeadings, shareAnyKey } from './headings.ts'

type ParsedText = ReturnType<typeof readPairs>

/** Captures the indentation of the first line that is neither empty nor a comment. */
const FIRST_CONTENT_LINE = /^([ \t]*)[^#\s]/m

/** Returns the pairs of a text. It is parsed as a whole, unless its parts cannot be one file. */
export function parseText(source: Source): ParsedText {
  // If the user has chosen a syntax, it holds for the whole text.
  const headings = source.options.syntax ? [] : findHeadings(source)
  if (headings.length === 0) return readPairs(source)
  const partTexts = cutAtHeadings(source.text, headings)
  // This first attempt only finds out the syntaxes, so it adds no notes. A syntax with the basis `default` was only
  // assumed, and shows nothing.
  const recognizedParts = partTexts
    .map((text) => readPairs({ ...source, text, note: noNote }))
    .filter(({ pairs, syntax }) => pairs.length > 0 && syntax.basis !== 'default')
  if (!areSeparateFiles(recognizedParts, partTexts, source.text)) return readPairs(source)

  const parts = partTexts.map((text) => (FIRST_CONTENT_LINE.test(text) ? readPairs({ ...source, text }) : undefined))
  return {
    pairs: parts.flatMap((part, partIndex) => part?.pairs.map((pair) => withScopeOfPart(pair, partIndex)) ?? []),
    keys: parts.flatMap((part) => part?.keys ?? []),
    syntax: recognizedParts[0].syntax,
  }
}

/** Returns the text above the first heading, and that below each heading. Empty lines in front keep the line numbers. */
function cutAtHeadings(text: string, headings: readonly ComponentHeading[]): string[] {
  const lines = text.split('\n')
  const top = { line: 0, nextHeadingLine: headings[0].line }
  return [top, ...headings].map(
    ({ line, nextHeadingLine }) => '\n'.repeat(line) + lines.slice(line, nextHeadingLine - 1).join('\n'),
  )
}

/**
 * Returns whether the parts cannot be one file: their syntaxes differ, they are JSON, or they repeat a key of flat
 * YAML.
 */
function areSeparateFiles(parts: readonly ParsedText[], partTexts: readonly string[], wholeText: string): boolean {
  const syntaxes = new Set(parts.map(({ syntax }) => syntax.value))
  // A heading above an indented line is a comment inside a document. But a log has indented lines too.
  const hasHeadingInsideDocument = partTexts.slice(1).some(startsIndented)
  if (hasHeadingInsideDocument && !syntaxes.has('log')) return false
  if (syntaxes.size > 1 || syntaxes.has('json')) return true
  // A key cannot occur twice at the top level of one document of YAML.
  const isFlatYaml = syntaxes.has('yaml') && !/^[ \t]+\S/m.test(wholeText)
  return isFlatYaml && shareAnyKey(parts.map(({ pairs }) => pairs))
}

function startsIndented(text: string): boolean {
  const indentation = FIRST_CONTENT_LINE.exec(text)?.[1] ?? ''
  return indentation !== ''
}

/**
 * Keeps the maps of different parts apart, by putting the part's number before the pair's scope, and before the scope
 * that it `inherits`. Properties and variables stay in the scope that the whole text shares.
 */
function withScopeOfPart(pair: Pair, partIndex: number): Pair {
  if (pair.format === 'properties' || pair.format === 'environment') return pair
  const inherits = pair.inherits ? `${partIndex} ${pair.inherits}` : pair.inherits
  return { ...pair, scope: `${partIndex} ${pair.scope}`, inherits }
}
