// npm run --silent transcript -- PRESET | LINK | FILE.json [--kafka VERSION]... [--kernel VERSION]: prints a run as
// text. The result goes to stdout and errors to stderr. Exits with 2 on unreadable input.

import { readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import type { Problem } from '../src/core/problem.ts'
import { loadEngine } from '../src/labs/loadEngine.ts'
import { loadAllLabs } from '../src/labs/loadLabs.ts'
import { transcript } from '../src/results/transcript.ts'
import { runScenario } from '../src/runs/runScenario.ts'
import { fromFile } from '../src/scenario/file.ts'
import { allPresets, presetOf } from '../src/scenario/findPreset.ts'
import { decode } from '../src/scenario/link/link.ts'
import { describeProblem } from '../src/scenario/parse/reader.ts'
import { limits, type Scenario } from '../src/scenario/scenario.ts'
import { withVersions } from './versionOptions.ts'

const EXIT_UNREADABLE = 2
const USAGE = 'Usage: transcript PRESET | LINK | FILE.json [--kafka VERSION]... [--kernel VERSION]'
const options = { kafka: { type: 'string', multiple: true }, kernel: { type: 'string' } } as const

/** The scenario that an argument refers to, or an error message. */
type ScenarioLookup = { readonly scenario: Scenario } | { readonly error: string }

async function main(args: readonly string[]): Promise<number> {
  await loadAllLabs()
  const { values, positionals } = parseArgs({ args: [...args], options, strict: false })
  const unknown = Object.keys(values).find((name) => !Object.hasOwn(options, name))
  if (unknown !== undefined) return printError(`The option '${unknown}' is not known.\n${USAGE}`)
  const { kafka = [], kernel } = values
  if ([kafka, kernel].flat().includes(true)) return printError(`--kafka and --kernel need a version.\n${USAGE}`)
  if (positionals.length !== 1) return printError(`Specify 1 preset, link or file.\n${USAGE}\n${presetList()}`)
  const found = findScenario(positionals[0])
  if ('error' in found) return printError(found.error)
  const changed = withVersions(found.scenario, [kafka].flat().map(String), kernel?.toString())
  if ('problems' in changed) return printError(changed.problems.map(describeProblem).join('\n'))
  const { scenario } = changed
  const engine = await loadEngine(scenario.lab)
  process.stdout.write(transcript(scenario, runScenario(scenario, engine, limits.rowsHeadless)))
  return 0
}

function findScenario(asked: string): ScenarioLookup {
  const preset = presetOf(asked) ?? allPresets().find(({ link }) => link === asked)
  if (preset) return { scenario: preset.scenario }
  if (/#|^c\d+\./.test(asked)) return fromLink(asked)
  if (asked.endsWith('.json')) return fromDisk(asked)
  return { error: `There is no preset '${asked}'.\n${presetList()}` }
}

function fromLink(link: string): ScenarioLookup {
  const decoded = decode(link)
  return 'scenario' in decoded ? decoded : { error: decoded.problem }
}

function fromDisk(file: string): ScenarioLookup {
  const text = textOf(file)
  if (text === undefined) return { error: `The file '${file}' cannot be read.` }
  const read = fromFile(text)
  return 'scenario' in read ? read : { error: listProblems(file, read.problems) }
}

/** The contents of a file, or undefined if it cannot be read. */
function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined
    throw error
  }
}

const listProblems = (file: string, problems: readonly Problem[]): string =>
  [`The file '${file}' is not a valid scenario.`, ...problems.map(describeProblem)].join('\n  ')

const presetList = (): string =>
  `Presets:\n${allPresets()
    .map(({ id, title }) => `  ${id.padEnd(20)} ${title}`)
    .join('\n')}`

function printError(what: string): number {
  process.stderr.write(`${what}\n`)
  return EXIT_UNREADABLE
}

process.exitCode = await main(process.argv.slice(2))
