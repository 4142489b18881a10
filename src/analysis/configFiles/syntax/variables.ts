// Reads the assignments in one line of an env file, a shell script or a Dockerfile.
//
// The hard part is where a value ends. In an env file, `KAFKA_OPTS=-Xmx1g -Xms1g` has the rest of the line as its value.
// In a command such as `docker run -e KAFKA_NODE_ID=1 -e "KAFKA_LOG_DIRS=/data" kafka`, each value is one word of the
// shell. Each assignment becomes a pair. Its `template` is the form of the assignment with `%k` for the key and `%v` for
// the value, such as `-e "%k=%v"`, so that a fix can be written in the same way.

import type { AddNote, Pair } from '../pair.ts'
import { isContinued } from './properties.ts'

// These four are parts of the patterns below.
/** Matches `KAFKA_NODE_ID`. */
const VARIABLE_NAME = /[A-Z][A-Z\d]*_\w+/.source
/** Matches one word of the shell. It has spaces only inside quotes, backticks, `$(…)` or `${…}`. */
const SHELL_WORD = /(?:"(?:[^"\\]|\\.)*"|'[^']*'|\$\([^()]*\)|\$\{[^{}]*\}|`[^`]*`|[^\s"';&|\\])*/.source
const VARIABLE_PREFIX = '(?<prefix>(?:export|set|ENV|-e|--env|-)[ =]|-e)?'
const OPTION_PREFIX = '(?<prefix>--(?:override|(?:producer|consumer)-property)[ =])'

/** Matches each `-e KAFKA_NODE_ID=1` or `export KAFKA_NODE_ID=1` of a command. */
const SHELL_VARIABLE = buildAssignmentPattern(VARIABLE_PREFIX, VARIABLE_NAME)
/** Matches each `--override node.id=1` or `--producer-property acks=all` of a command. */
const SHELL_OPTION = buildAssignmentPattern(OPTION_PREFIX, '[a-z][a-z\\d.]{1,99}')
/** Matches `KAFKA_OPTS=-Xmx1g -Xms1g` up to the end of the line. */
const ENV_FILE_LINE = new RegExp(`^\\s*(?<prefix>- +|set )?(?<key>${VARIABLE_NAME})=(?<writtenValue>.*)`)
/** Matches `ENV KAFKA_NODE_ID 1`, the older form of a Dockerfile, without `=`. */
const OLD_DOCKERFILE_LINE = new RegExp(
  `^\\s*(?<prefix>ENV )(?<key>${VARIABLE_NAME})(?<separator> ) *(?<writtenValue>.*)`,
)
/** Matches a value that is followed by another variable, a command or an operator, as in `1 ./start.sh` or `1 && …`. */
const VALUE_BEFORE_SHELL_SYNTAX = new RegExp(
  `^${SHELL_WORD}(\\s+([A-Z]\\w*=|\\.?/|\\S*\\.sh\\b|\\S*bin/|(docker|java|exec|kafka-\\S+) |&&|\\|)|; *\\S|\\s*\\\\$)`,
)
/** Matches `"all"` or `'all'`, and captures the quote and the text inside. */
const QUOTED_VALUE = /^(["'])((?:(?!\1)[^\\]|\\.)*)\1$/
/** Matches each string in quotes, and a comment such as ` # for tests` outside them. */
const STRING_OR_COMMENT = /"(?:[^"\\]|\\.)*"|'[^']*'|\s#.*/g
const INDENT = /^[ \t]{0,40}/

const MAX_LINE_LENGTH = 5000

/** The named groups of the patterns above. `-e "KAFKA_NODE_ID=1"` has the prefix `-e ` and the outer quote `"`. */
type AssignmentParts = { readonly [name in 'prefix' | 'outerQuote' | 'key' | 'separator' | 'writtenValue']?: string }

/** Returns the assignments of a line. `isShell` says that the line is known to be a part of a command. */
export function readVariablesOfLine(writtenLine: string, line: number, isShell: boolean, note: AddNote): Pair[] {
  const hasVariablesBeyondLimit = /\sKAFKA_/.test(writtenLine.slice(MAX_LINE_LENGTH))
  if (hasVariablesBeyondLimit) note(line, 'This line is too long to be read. Split it.', 'unread')

  const text = removeComment(writtenLine.slice(0, MAX_LINE_LENGTH))
  const indent = INDENT.exec(text)?.[0] ?? ''
  const wholeLine = matchWholeLine(text, isShell)
  if (wholeLine) return [toPair(wholeLine, line, indent, '')]
  return readCommand(text, line, indent)
}

/** Returns the parts of the line if it is one assignment whose value is the rest of the line. */
function matchWholeLine(text: string, isShell: boolean): AssignmentParts | undefined {
  let match = OLD_DOCKERFILE_LINE.exec(text)
  if (!match && !isShell) match = ENV_FILE_LINE.exec(text)
  const parts = match?.groups
  if (!parts || VALUE_BEFORE_SHELL_SYNTAX.test(parts.writtenValue)) return undefined
  return parts
}

/** Returns the variables in a line of a command, and then the settings that its options pass to Kafka. */
function readCommand(text: string, line: number, indent: string): Pair[] {
  const lineEnding = isContinued(text) ? ' \\' : ''
  const matches = [...text.matchAll(SHELL_VARIABLE), ...text.matchAll(SHELL_OPTION)]
  return matches.map(({ groups: parts = {}, index }): Pair => {
    const startsLine = index === indent.length
    const pair = toPair(parts, line, startsLine ? indent : '', lineEnding)
    const component = findComponentOfOption(parts.prefix ?? '')
    return component ? { ...pair, format: 'properties', component } : pair
  })
}

function findComponentOfOption(prefix: string): Pair['component'] {
  if (prefix.startsWith('--override')) return 'broker'
  if (prefix.startsWith('--producer')) return 'producer'
  if (prefix.startsWith('--consumer')) return 'consumer'
  return undefined
}

function toPair(parts: AssignmentParts, line: number, indent: string, lineEnding: string): Pair {
  const { prefix = '', outerQuote = '', key = '', separator = '=', writtenValue = '' } = parts
  const quotedValue = QUOTED_VALUE.exec(writtenValue)
  const quote = quotedValue?.[1] ?? ''
  const value = quotedValue?.[2] ?? writtenValue
  const template = `${indent}${prefix}${outerQuote}%k${separator}${quote}%v${quote}${outerQuote}${lineEnding}`
  const pair: Pair = { key, written: key, value, line, format: 'environment', template, scope: '' }
  // The shell runs what is in backticks, so such a value is unknown.
  if (value.includes('`')) return { ...pair, value: undefined, writtenValue: value }
  return pair
}

function removeComment(text: string): string {
  const keepIfString = (found: string): string => (/^["']/.test(found) ? found : '')
  return text.replace(STRING_OR_COMMENT, keepIfString).trimEnd()
}

/** Returns a pattern for `<prefix>KEY=value` and `<prefix>"KEY=a longer value"`, at the start of a word. */
function buildAssignmentPattern(prefix: string, key: string): RegExp {
  const valueUpToOuterQuote = `(?<=["']${key}=).*?(?=\\k<outerQuote>)`
  const value = `(?<writtenValue>${valueUpToOuterQuote}|${SHELL_WORD})`
  return new RegExp(`(?<!\\S)${prefix}(?<outerQuote>["']?)(?<key>${key})=${value}`, 'g')
}
