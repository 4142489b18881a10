// Finds each place where a text seems to give a Kafka setting a value. Such a place is called a mention.
//
// This search works for any format, because it knows no syntax except comments and indentation. For example, in
//
//   kafka:
//     consumer:
//       sessionTimeoutMs: 9000
//
// line 3 mentions session.timeout.ms, with the value 9000, for a consumer. The lines above it that are indented less are
// its headers. They tell whose setting it is.

import type { Syntax } from './context.ts'
import { hasKey } from './keys.ts'
import { wordsOf } from './products.ts'
import { type RecognizedName, recognizeSettingName } from './settingNames.ts'

const CLIENTS = ['producer', 'consumer', 'admin'] as const
type Client = (typeof CLIENTS)[number]

/**
 * Besides these fields, a mention has Kafka's `key`, the words before it (`prefix`), and whether it `isCertain` to be
 * Kafka's.
 */
export type SettingMention = RecognizedName & {
  readonly line: number
  /** Undefined unless it is a number, a duration, `true`, `false` or `all`, and so no secret. */
  readonly value: string | undefined
  readonly isEmpty: boolean
  /** The last client that the names around it mention. */
  readonly client: Client | undefined
  /**
   * Mentions in one map with the same prefix, such as SINK_ACKS and SINK_RETRIES, have the same family. If one of them
   * is Kafka's, the others count too. It is empty without a prefix, and in code.
   */
  readonly family: string
}

/** A line that can have more deeply indented lines below it. */
type Header = { readonly text: string; readonly indent: number; readonly line: number }

const MAX_LINE_LENGTH = 1000
const MAX_HEADER_LENGTH = 100
const MAX_HEADERS = 20
/** The value of a variable of Kubernetes must come within this many lines of its name. */
const MAX_LINES_TO_VALUE = 19

/** Matches a line that starts with `#`, `!`, `;` or `//`, or the rest of a line after ` #` or ` //`. */
const LINE_COMMENT = /^[ \t]*(?:[#!;]|\/\/).*|[ \t](?:#|\/\/)(?!\{).*/gm
/** Matches a block comment as in C, or a docstring as in Python. */
const LONG_COMMENT = /(?<!\S)\/\*[\s\S]*?(?:\*\/|$)|(?<=\n[ \t]{0,40})("""|''')[\s\S]*?(?:\1|$)/g
/**
 * Matches a name and what separates it from a value: `acks=`, `acks: `, `acks(`, `"acks" => ` or `"acks", `. A comma
 * counts only after a string or a constant.
 */
const NAME_AND_SEPARATOR =
  /(?<![\w.-])([\w.-]+)(?:["']?\]? *(?::?=(?![=>])|[=-]>|:(?!:)|\()|(?:["']|(?<=[A-Z]{2}))(?: *,| to )) *(?=[^\s{)]|\{\{)/g
/** Matches `9000`, `"30 s"`, `true` or `all` at the start of a text, and captures it without quotes. */
const PLAIN_VALUE = /^["']?(-?\d[\d_]{0,24}(?: ?(?:ms|[smhd]))?|true|false|all)L?["']?\s*(?:$|[,;)}\]\\]|-[-A-Z])/i
const EMPTY_VALUE = /^(""|''|null|~),?$/
/** Matches `linger.ms"`, the end of a dotted name in quotes. */
const QUOTED_DOTTED_NAME = /^[^"']+\.[^"']+["']/
/** Matches a line that opens a map, such as `kafka:` or `kafka {`, and captures its name. */
const MAP_START = /^["']?([\w.-]+)["']? *(?::|[:=]? *\{)$/
/** Matches `ENV KAFKA_ACKS `, after which a Dockerfile has the value. */
const DOCKER_VARIABLE = /^ENV +(\w+) +/
/** These match the two lines of a variable of Kubernetes: `- name: KAFKA_ACKS` and `value: all`. */
const VARIABLE_NAME_LINE = /"?\bname"?: *["']?(\w+)["']?,?\s*$/
const VARIABLE_VALUE_LINE = /^\s*"?value"?: *(.{0,100})/
/** Matches the start of an option of the JVM, as in `-Dlinger.ms=5`. */
const SYSTEM_PROPERTY = /(?<![\w-])-D(?=[a-z])/g
/** Matches the option in `--request-required-acks 1`, which the console producer takes with a space before its value. */
const ACKS_OPTION = /(?<!\S)(--[\w-]*acks) (?=\d)/g
/** Matches `acks=all` or `  acks: all`. In a log, such a line was pasted along. Kafka indents its own `acks = all`. */
const PASTED_LINE = /^([\w.-]+[ \t]*=|\s*"?[\w.-]+("?:( +\S+)?$|=|\())/

/** Returns the mentions in the order of the text, including those that may be meant for other software. */
export function findAllMentions(text: string, syntax: Syntax): SettingMention[] {
  const lines = blankComments(text, syntax).split('\n')
  const mentions: SettingMention[] = []
  let headers: Header[] = []
  for (const [index, lineText] of lines.entries()) {
    const indent = lineText.search(/\S/)
    if (indent < 0) continue
    // What Kafka has printed itself is no mention. Only a line that the user has pasted next to the log is one.
    if (syntax === 'log' && !PASTED_LINE.test(lineText)) continue

    // Only the lines that are indented less still enclose this one.
    headers = headers.filter((header) => header.indent < indent).slice(-MAX_HEADERS)
    const line = index + 1
    const content = normalizeLine(lineText.slice(indent, indent + MAX_LINE_LENGTH))
    const variableValue = findVariableValue(lines, index)
    const assignments = variableValue ? joinVariable(content, variableValue) : content
    addMentionsOfLine(mentions, assignments, line, headers, syntax)
    headers.push({ text: content.slice(0, MAX_HEADER_LENGTH), indent, line })
  }
  return mentions
}

/** Removes the comments of a text, and keeps its line breaks. */
function blankComments(text: string, syntax: Syntax): string {
  const hasLongComments = syntax === 'code' || syntax === 'hocon' || syntax === 'terraform'
  const rest = hasLongComments ? text.replace(LONG_COMMENT, (comment) => comment.replace(/.+/g, '')) : text
  return rest.replace(LINE_COMMENT, '')
}

/** Returns a line with single spaces, in which options and Docker's variables have the form `name=value`. */
function normalizeLine(text: string): string {
  return text
    .trimEnd()
    .replace(/\s+/g, ' ')
    .replace(SYSTEM_PROPERTY, '')
    .replace(ACKS_OPTION, '$1=')
    .replace(DOCKER_VARIABLE, '$1=')
}

/** Returns the value from the next line that is not empty, if the line at `index` names a variable of Kubernetes. */
function findVariableValue(lines: readonly string[], index: number): string | undefined {
  if (!VARIABLE_NAME_LINE.test(lines[index])) return undefined
  const nextLine = lines.slice(index + 1, index + 1 + MAX_LINES_TO_VALUE).find((line) => line !== '')
  return VARIABLE_VALUE_LINE.exec(nextLine ?? '')?.[1]
}

/** Turns `- name: KAFKA_ACKS` and the value `all` into `- KAFKA_ACKS=all`. */
function joinVariable(nameLine: string, value: string): string {
  return nameLine.replace(VARIABLE_NAME_LINE, (_, name) => `${name}=${value}`)
}

/** Adds a mention to `mentions` for each `name=value` in a line whose name is a setting in any spelling. */
function addMentionsOfLine(
  mentions: SettingMention[],
  content: string,
  line: number,
  headers: readonly Header[],
  syntax: Syntax,
): void {
  const headerTexts = headers.map((header) => header.text)
  const mapNames = headerTexts.map((text) => MAP_START.exec(text)?.[1]).filter((name) => name !== undefined)
  for (const match of content.matchAll(NAME_AND_SEPARATOR)) {
    const [nameAndSeparator, written] = match
    const setting = recognizeSettingName(written, mapNames, [...headerTexts, content.slice(0, match.index)])
    if (!setting) continue

    const restOfLine = content.slice(match.index + nameAndSeparator.length)
    const value = PLAIN_VALUE.exec(restOfLine)?.[1]
    // In code, another name without a plain value is mostly a parameter, a field or a part of a message.
    const isSpelledAsKey = written.endsWith('_CONFIG') || QUOTED_DOTTED_NAME.test(nameAndSeparator)
    if (syntax === 'code' && !value && !isSpelledAsKey) continue

    const client = findLastClient([...headerTexts, written].join(' '), setting.key)
    const hasFamily = setting.prefix !== '' && syntax !== 'code'
    const family = hasFamily ? `${headers.at(-1)?.line} ${setting.prefix}` : ''
    mentions.push({ ...setting, family, line, value, client, isEmpty: EMPTY_VALUE.test(restOfLine) })
  }
}

/** Returns the last client that a text names, of those that have the setting `key`. */
function findLastClient(text: string, key: string): Client | undefined {
  for (const word of wordsOf(text).toReversed()) {
    const client = CLIENTS.find((name) => word.startsWith(name))
    if (client && hasKey(client, key)) return client
  }
  return undefined
}
