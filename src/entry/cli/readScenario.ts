// Reads the SCENARIO argument of a command. The user does not say what kind of argument it is, so this file finds out:
//
//   two-dead               the name of a preset
//   outage.json            a file, which can also be an exported result, or contain a link
//   {"lab": "quorum"}      the text of such a file
//   c1.two-dead.1          a link, with or without the page's address before it
//   -                      standard input, with any of these texts

import { createReadStream, existsSync } from 'node:fs'
import type { CheckSource } from '../../analysis/export/compareCheck.ts'
import { findEncodingProblem, readExport, readFileText, withOpenLength } from '../../analysis/export/reopen.ts'
import { textOfFile } from '../../base/core/text/decode.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { similarWord } from '../../base/core/text/spelling.ts'
import { allPresets } from '../../base/scenario/findPreset.ts'
import { checkIn } from '../../base/scenario/link/check.ts'
import { asRefusal, decode, describeLinkWarnings } from '../../base/scenario/link/link.ts'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import { describeProblem } from '../../base/scenario/parse/reader.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { InputError, type Terminal, UsageError } from './command.ts'
import { readText, STDIN } from './readText.ts'

export const SCENARIO_HELP =
  "A SCENARIO is a preset's name, a link in quotes, a file (also exported CSV, JSON or HTML), or - for standard input."

/** For the message about an input that cannot be read as text. */
const EXPECTED_INPUT = "a scenario, a link or a preset's name"
/** An argument is cut to this many characters in a message. */
const MAX_QUOTED_LENGTH = 80

/** Matches what is probably a damaged link: it has # or ://, or starts like c1.two-dead. But c1.json is a file. */
const PROBABLE_LINK = /#|:\/\/|^c\d+\.(?!json)/
/** Matches an argument with a dot or a slash, such as outage.json. */
const PROBABLE_PATH = /[./\\]/
/** Matches a line that starts with "//" or "# ". A # without a space can start a link. */
const COMMENT_LINE = /^(?:\/\/|# )/
/** Matches each string in JSON, such as "a {b}". */
const JSON_STRINGS = /"(?:[^"\\]|\\.){0,1000}"/g

/** A scenario, and what came with it. */
export type Opened = {
  readonly scenario: Scenario
  /** A short code for the result that its author saw, with which a new run can be compared. */
  readonly check?: string | undefined
  /** Whether the scenario and its `check` came from a file or a link. A preset has no source. */
  readonly source?: CheckSource
  /** The text of a file that a person wrote. */
  readonly text?: string
}

/** Returns the scenario as the page opens it: a file without `until` runs until its outcome is known. */
export function runningToOutcome(opened: Opened): Opened {
  if (opened.text === undefined) return opened
  return { ...opened, scenario: withOpenLength(opened.text, opened.scenario) }
}

/** Reads the only argument. Throws a UsageError if there is not exactly one. */
export function readOnlyScenario(args: readonly string[], terminal: Terminal): Promise<Opened> {
  if (args.length === 1) return readScenario(args[0], terminal)
  const hint =
    args.length === 0
      ? "'timeout-lab presets' lists the presets."
      : `There are ${args.length}: ${formatList(args.map(quote))}. Put quotes around a value that has spaces.`
  throw new UsageError(`Specify one preset, link or file. ${hint}`)
}

/**
 * Returns the scenario that an argument names. A preset comes before a file of the same name. Throws an InputError if
 * there is no valid scenario, also for a link that is readable in part.
 */
export async function readScenario(argument: string, terminal: Terminal): Promise<Opened> {
  if (argument === '-') return parseText(await readStdin(terminal), STDIN, terminal)

  const preset = presetNamed(argument)
  if (preset) return { scenario: preset.scenario }

  if (existsSync(argument)) {
    const sourceName = `The file '${argument}'`
    const text = await readStream(createReadStream(argument), sourceName)
    return parseText(text, sourceName, terminal)
  }
  if (looksLikeFileText(argument)) return parseText(argument, 'The text', terminal)
  if (hasLink(argument) || PROBABLE_LINK.test(argument)) return parseLink(argument, terminal)

  if (PROBABLE_PATH.test(argument)) throw new InputError(`The file '${argument}' cannot be read. It does not exist.`)
  throw new InputError(describeUnknownPreset(argument))
}

/** Returns the scenario in the text of a file, of standard input or of an argument. `sourceName` starts an error message. */
function parseText(text: string, sourceName: string, terminal: Terminal): Opened {
  const preset = presetNamed(text)
  if (preset) return { scenario: preset.scenario }
  if (!looksLikeFileText(text) && hasLink(text)) return parseLink(text, terminal)

  const parsed = readFileText(text)
  for (const warning of parsed.warnings ?? []) terminal.warn(describeProblem(warning))
  if ('scenario' in parsed) return { scenario: parsed.scenario, check: parsed.check, source: 'file', text }
  const lines = [`${sourceName} is not a valid scenario.`, ...parsed.problems.map(describeProblem)]
  throw new InputError(lines.join('\n  '))
}

function parseLink(link: string, terminal: Terminal): Opened {
  const decoded = decode(link)
  if ('problem' in decoded) throw new InputError(asRefusal(decoded.problem))
  for (const sentence of describeLinkWarnings(decoded)) terminal.warn(sentence)
  return { scenario: decoded.scenario, check: checkIn(link), source: 'link' }
}

function describeUnknownPreset(name: string): string {
  const ids = allPresets().map(({ id }) => id)
  const similarId = similarWord(name, ids) ?? ids.find((id) => id.includes(name))
  const hint = similarId ? ` Did you mean ${similarId}?` : ''
  return `There is no preset ${quote(name)}.${hint} 'timeout-lab presets' lists the presets.`
}

function quote(text: string): string {
  if (text.length <= MAX_QUOTED_LENGTH) return `'${text}'`
  return `'${text.slice(0, MAX_QUOTED_LENGTH)}...'`
}

/** Returns the preset with this id, or else the one that has this name in links. */
export function presetNamed(text: string): Preset | undefined {
  const name = text.trim().toLowerCase()
  return allPresets().find(({ id }) => id === name) ?? allPresets().find(({ link }) => link === name)
}

/** Returns whether the text is a preset's name, a link or the path of a file. */
export function namesScenario(text: string): boolean {
  return presetNamed(text) !== undefined || hasLink(text) || existsSync(text)
}

const isExport = (text: string): boolean => readExport(text) !== undefined

const looksLikeFileText = (text: string): boolean => text.includes('{') || isExport(text)

/** Returns all of standard input. Throws an InputError if it is empty, too large or unreadable. */
export const readStdin = (terminal: Terminal): Promise<string> => readStream(terminal.stdin(), STDIN)

function readStream(stream: AsyncIterable<Uint8Array>, sourceName: string): Promise<string> {
  const decodeStrictly = (bytes: Uint8Array): string => {
    const problem = findEncodingProblem(bytes)
    if (problem) throw new InputError(`${sourceName} cannot be read. ${describeProblem(problem)}`)
    return textOfFile(bytes)
  }
  // `readText` rejects a text that is too long, unless `isEnough` accepts its start. An exported result can be long, but has
  // its scenario at the start.
  return readText(stream, sourceName, EXPECTED_INPUT, { decode: decodeStrictly, isEnough: isExport })
}

/**
 * Returns whether a text has a scenario on each line. Otherwise it is one scenario that spans several lines, such as
 * indented JSON, or a link that an email has wrapped.
 */
export function isList(text: string): boolean {
  const lines = text
    .trim()
    .split('\n')
    .map((line) => line.trim())
  if (lines.length === 1) return true
  if (isExport(text)) return false
  const hasOnlyNames = !text.includes('{') && !hasLink(text)
  if (hasOnlyNames) return true

  const scenarioLines = lines.filter(isScenarioLine)
  if (scenarioLines.length === 0) return false
  if (scenarioLines.length === 1) {
    // Only one line names a scenario. If that is a complete link and the others are single words, they are misspelled
    // names in a list. If it does not decode, they are the rest of a wrapped link. Prose or JSON around it is no list
    // either.
    const hasProseOrJson = lines.some((line) => /[\s{`,]/.test(line))
    return !hasProseOrJson && 'scenario' in decode(scenarioLines[0])
  }
  if (isWholeObject(lines[0])) return true
  // Indented JSON can have whole objects on single lines too, such as its faults. But it also has a line such as `}`, which
  // closes a brace of an earlier line. A list has no such line.
  const closesEarlierBrace = lines.some((line) => countOpenBraces(line) < 0)
  return !closesEarlierBrace
}

function isScenarioLine(line: string): boolean {
  if (COMMENT_LINE.test(line)) return false
  return isWholeObject(line) || namesScenario(line)
}

function isWholeObject(line: string): boolean {
  return line.startsWith('{') && line.endsWith('}') && countOpenBraces(line) === 0
}

/** Returns how many more braces a line opens than it closes. Those in strings do not count. */
function countOpenBraces(line: string): number {
  const outsideStrings = line.replace(JSON_STRINGS, '')
  return outsideStrings.split('{').length - outsideStrings.split('}').length
}
