// Reads what a SCENARIO argument names: a preset, a link, a file or stdin.

import { createReadStream, existsSync } from 'node:fs'
import type { CheckSource } from '../../analysis/export/compareCheck.ts'
import { readExport, readFileText } from '../../analysis/export/reopen.ts'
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

const EXPECTED = "a scenario, a link or a preset's name"

/** A scenario, and the result check that came with it. */
export type Opened = {
  readonly scenario: Scenario
  readonly check?: string | undefined
  readonly source?: CheckSource
  /** The text of a file that a person wrote. */
  readonly text?: string
}

const isExport = (text: string): boolean => readExport(text) !== undefined

const readInput = (stream: AsyncIterable<Uint8Array>, source: string): Promise<string> =>
  readText(stream, source, EXPECTED, { isEnough: isExport })

export function presetNamed(text: string): Preset | undefined {
  const name = text.trim().toLowerCase()
  return allPresets().find(({ id }) => id === name) ?? allPresets().find(({ link }) => link === name)
}

/** Whether the text is a preset's name, a link or the path of a file. */
export const namesScenario = (text: string): boolean =>
  presetNamed(text) !== undefined || hasLink(text) || existsSync(text)

/** Reads the only argument. Throws a UsageError if there is not exactly one. */
export function readOnlyScenario(args: readonly string[], terminal: Terminal): Promise<Opened> {
  if (args.length === 1) return readScenario(args[0], terminal)
  const hint =
    args.length === 0
      ? "'timeout-lab presets' lists the presets."
      : `There are ${args.length}: ${formatList(args.map(quote))}. Put quotes around a value that has spaces.`
  throw new UsageError(`Specify 1 preset, link or file. ${hint}`)
}

/** A preset comes before a file of the same name. Throws an InputError, also for a link that is readable in part. */
export async function readScenario(argument: string, terminal: Terminal): Promise<Opened> {
  if (argument === '-') return parseText(await readStdin(terminal), STDIN, terminal)
  const preset = presetNamed(argument)
  if (preset) return { scenario: preset.scenario }
  if (existsSync(argument)) {
    const source = `The file '${argument}'`
    return parseText(await readInput(createReadStream(argument), source), source, terminal)
  }
  if (argument.includes('{') || isExport(argument)) return parseText(argument, 'The text', terminal)
  if (hasLink(argument) || /#|:\/\/|^c\d+\.(?!json)/.test(argument)) return parseLink(argument, terminal)
  if (/[./\\]/.test(argument)) throw new InputError(`The file '${argument}' cannot be read. It does not exist.`)
  throw unknownPreset(argument)
}

/** All of stdin. Throws an InputError if it is empty, too large or unreadable. */
export const readStdin = (terminal: Terminal): Promise<string> => readInput(terminal.stdin(), STDIN)

/** Whether a text has a scenario on each line, as opposed to one file or one link that spans several lines. */
export function isList(text: string): boolean {
  const lines = text
    .trim()
    .split('\n')
    .map((line) => line.trim())
  if (lines.length > 1 && isExport(text)) return false
  if (lines.length === 1 || !(text.includes('{') || hasLink(text))) return true
  const entries = lines.filter((line) => isObject(line) || (!/^(?:\/\/|# )/.test(line) && namesScenario(line)))
  // Next to a complete link, a single word is a misspelled name and not the rest of the link.
  if (entries.length === 1) return !lines.some((line) => /[\s{`,]/.test(line)) && 'scenario' in decode(entries[0])
  // The lines of one file can be objects too, but a later line closes the brace before them.
  return entries.length > 1 && (isObject(lines[0]) || lines.every((line) => openBraces(line) >= 0))
}

const isObject = (line: string): boolean => line.startsWith('{') && line.endsWith('}') && openBraces(line) === 0

function openBraces(line: string): number {
  const outsideStrings = line.replace(/"(?:[^"\\]|\\.){0,1000}"/g, '')
  return outsideStrings.split('{').length - outsideStrings.split('}').length
}

function parseText(text: string, source: string, terminal: Terminal): Opened {
  const preset = presetNamed(text)
  if (preset) return { scenario: preset.scenario }
  if (!text.includes('{') && !isExport(text) && hasLink(text)) return parseLink(text, terminal)
  const read = readFileText(text)
  for (const warning of read.warnings ?? []) terminal.warn(describeProblem(warning))
  if ('scenario' in read) return { scenario: read.scenario, check: read.check, source: 'file', text }
  throw new InputError([`${source} is not a valid scenario.`, ...read.problems.map(describeProblem)].join('\n  '))
}

function parseLink(link: string, terminal: Terminal): Opened {
  const decoded = decode(link)
  if ('problem' in decoded) throw new InputError(asRefusal(decoded.problem))
  for (const sentence of describeLinkWarnings(decoded)) terminal.warn(sentence)
  return { scenario: decoded.scenario, check: checkIn(link), source: 'link' }
}

const quote = (text: string): string => `'${text.length > 80 ? `${text.slice(0, 80)}...` : text}'`

function unknownPreset(name: string): InputError {
  const ids = allPresets().map(({ id }) => id)
  const similar = similarWord(name, ids) ?? ids.find((id) => id.includes(name))
  const hint = similar ? ` Did you mean ${similar}?` : ''
  return new InputError(`There is no preset ${quote(name)}.${hint} 'timeout-lab presets' lists the presets.`)
}
