// npm run --silent transcript -- PRESET | LINK | FILE.json: prints a run as text. The result goes to stdout and errors
// to stderr. Exits with 2 on unreadable input.

import { readFileSync } from 'node:fs'
import type { Problem } from '../src/core/problem.ts'
import { loadEngine } from '../src/labs/loadEngine.ts'
import { loadAllLabs } from '../src/labs/loadLabs.ts'
import { transcript } from '../src/results/transcript.ts'
import { runScenario } from '../src/runs/runScenario.ts'
import { fromFile } from '../src/scenario/file.ts'
import { allPresets, presetOf } from '../src/scenario/findPreset.ts'
import { decode } from '../src/scenario/link/link.ts'
import { limits, type Scenario } from '../src/scenario/scenario.ts'

const EXIT_UNREADABLE = 2

/** The scenario that an argument refers to, or an error message. */
type ScenarioLookup = { readonly scenario: Scenario } | { readonly complaint: string }

async function main(args: readonly string[]): Promise<number> {
  await loadAllLabs()
  const [asked, ...more] = args
  if (asked === undefined || more.length > 0) return printError(`Name one preset, link or file.\n${presetList()}`)
  const found = findScenario(asked)
  if ('complaint' in found) return printError(found.complaint)
  const engine = await loadEngine(found.scenario.lab)
  process.stdout.write(transcript(found.scenario, runScenario(found.scenario, engine, limits.rowsHeadless)))
  return 0
}

function findScenario(asked: string): ScenarioLookup {
  const preset = presetOf(asked) ?? allPresets().find(({ link }) => link === asked)
  if (preset) return { scenario: preset.scenario }
  if (/#|^c\d+\./.test(asked)) return fromLink(asked)
  if (asked.endsWith('.json')) return fromDisk(asked)
  return { complaint: `There is no preset '${asked}'.\n${presetList()}` }
}

function fromLink(link: string): ScenarioLookup {
  const decoded = decode(link)
  return 'scenario' in decoded ? decoded : { complaint: decoded.problem }
}

function fromDisk(file: string): ScenarioLookup {
  const text = textOf(file)
  if (text === undefined) return { complaint: `The file '${file}' cannot be read.` }
  const read = fromFile(text)
  return 'scenario' in read ? read : { complaint: summarizeProblems(file, read.problems) }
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

/** Reports a file's first problem and the number of other problems. */
function summarizeProblems(file: string, problems: readonly Problem[]): string {
  const [first] = problems
  const where = first?.path ? ` at ${first.path}` : ''
  const more = problems.length > 1 ? ` (and ${problems.length - 1} more)` : ''
  return `${file}${where}: ${first?.what ?? 'it is no scenario.'}${more}`
}

const presetList = (): string =>
  `Presets:\n${allPresets()
    .map(({ id, title }) => `  ${id.padEnd(20)} ${title}`)
    .join('\n')}`

function printError(what: string): number {
  process.stderr.write(`${what}\n`)
  return EXIT_UNREADABLE
}

process.exitCode = await main(process.argv.slice(2))
