// What commit 971d93af released: 353 links with their scenarios and results, 7 exported files, the library's exports,
// and the commands with their flags, exit codes and output formats. Later releases may only add to it.

import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { compareCheck } from '../../src/export/compareCheck.ts'
import { correctionsSince } from '../../src/export/corrections.ts'
import * as library from '../../src/library/index.ts'
import { shortHash } from '../../src/scenario/link/check.ts'
import { encode } from '../../src/scenario/link/link.ts'
import { command } from '../support/command.ts'
import { corpus, readCorpus } from '../support/corpus.ts'
import { runOf } from '../support/run.ts'

const folder = fileURLToPath(new URL('0.1.0-971d93af/', import.meta.url))
const surface = JSON.parse(readFileSync(`${folder}surface.json`, 'utf8'))
const entries = readCorpus('0.1.0-971d93af/links.jsonl.gz')
const onWarning = ({ path, what }) => expect.fail(`warning at ${path}: ${what}`)

const presetWording = new Set(
  entries
    .filter(({ kind }) => kind === 'preset')
    .flatMap(({ scenario }) => [scenario.title, ...scenario.variants.map(({ name }) => name)]),
)

/** Only a preset's own title and variant names may be reworded. */
function expectSameScenario(opened, { kind, scenario, link }) {
  const kept = (text) => (kind !== 'own' && presetWording.has(text) ? expect.any(String) : text)
  const variants = scenario.variants.map((variant) => ({ ...variant, name: kept(variant.name) }))
  expect(opened, link).toEqual({ ...scenario, title: kept(scenario.title), variants })
}

/** Each path of a JSON value with its type, such as `.variants[].digest:number`. */
function pathsOf(value, path = '') {
  const isList = Array.isArray(value)
  const children = typeof value === 'object' && value ? Object.entries(value) : []
  const type = isList ? 'array' : value === null ? 'null' : typeof value
  return [
    `${path}:${type}`,
    ...children.flatMap(([key, child]) => pathsOf(child, isList ? `${path}[]` : `${path}.${key}`)),
  ]
}

const expectAll = (found, wanted) => expect(wanted.filter((each) => !found.includes(each))).toEqual([])

describe('links and files', () => {
  test('the corpus is complete', () => expect(entries).toHaveLength(353))

  test('each link, file and short file opens to its scenario', () => {
    for (const entry of entries) {
      expectSameScenario(library.fromLink(entry.link), entry)
      expectSameScenario(library.parse(JSON.stringify(entry.scenario), { onWarning }), entry)
      if (entry.file) expectSameScenario(library.parse(entry.file, { onWarning }), entry)
    }
  })

  test.each(['client', 'requests', 'quorum', 'replication', 'groups'])(
    'a result of the %s lab changes only with a corrected rule',
    async (lab) => {
      const changed = []
      for (const { link, scenario, digests, results } of entries.filter((entry) => entry.scenario.lab === lab)) {
        const report = library.run(scenario)
        const now = {
          digests: report.variants.map(({ digest }) => digest),
          results: report.variants.map(({ result, ended }) => ({
            value: result.value ?? null,
            unit: result.unit,
            ended,
          })),
        }
        if (JSON.stringify(now) !== JSON.stringify({ digests, results })) {
          expect(correctionsSince(surface.corrections, scenario), link).not.toEqual([])
          changed.push(`${link.slice(0, 80)}\n  ${JSON.stringify(now)}\n`)
          continue
        }
        const [, check] = /\.(r\d+-[0-9a-z]+)$/.exec(link) ?? []
        if (check) expect(compareCheck(check, runOf(scenario)).kind, link).toBe('same')
      }
      await expect(changed.join('')).toMatchFileSnapshot(`corrected/${lab}.txt`)
    },
    120_000,
  )

  // A scenario may get a shorter link when a preset is added, and a compressed link follows the order in which
  // the settings are declared. Any other change is a change of the codec.
  test('each scenario of both corpora is written as before', async () => {
    const hashes = [...corpus, ...entries].map(({ scenario }) => shortHash(encode(scenario), 6))
    await expect(`${hashes.join('\n')}\n`).toMatchFileSnapshot('writtenLinks.txt')
  })

  test.each(Object.entries(surface.exportedFiles))('the export %s opens to its scenario', (file, scenario) => {
    expect(library.parse(readFileSync(folder + file))).toEqual(scenario)
    expect(library.fromLink(library.toLink(scenario))).toEqual(scenario)
  })
})

describe('the library', () => {
  test('has all exports', () => {
    const types = Object.entries(library).map(([name, value]) => [name, Array.isArray(value) ? 'array' : typeof value])
    expect(Object.fromEntries(types)).toMatchObject(surface.exports)
  })

  test('has all presets, with their fields', () => {
    expectAll(
      library.presets.map(({ id }) => id),
      surface.presetIds,
    )
    for (const preset of library.presets) expectAll(Object.keys(preset), surface.presetFields)
  })

  test('a result has all its keys', () =>
    expectAll(pathsOf(library.run('clean-resign', { events: true })), surface.runKeys))

  test('an error lists its problems', () => {
    const problem = Object.fromEntries(surface.problemFields.map((field) => [field, expect.any(String)]))
    expect(() => library.parse({ lab: 'client', until: -1 })).toThrow(
      expect.objectContaining({ name: 'ScenarioError', problems: [expect.objectContaining(problem)] }),
    )
  })
})

describe('the commands', () => {
  const inFolder = (argument) => (/^[\w-]+\.(jsonl?|csv|properties)$/.test(argument) ? folder + argument : argument)

  // test/browser/install.spec.ts runs `open`, which needs the built page.
  test.each(surface.calls.filter(({ serves }) => !serves))(
    '%#: $args.0 keeps its exit code and output',
    async (call) => {
      const { code, stdout, stderr } = await command(call.args.map(inFolder), call.stdin)
      expect(code, stderr).toBe(call.exit)
      if (call.matches) expect(stdout).toMatch(new RegExp(call.matches))
      if (call.keys) expectAll(pathsOf(JSON.parse(stdout)), call.keys)
      if (call.json) expect(JSON.parse(stdout)).toMatchObject(call.json)
      if (call.header) {
        const wanted = call.header.split(',')
        const columns = stdout.trimStart().split(/\r?\n/)[0].split(',')
        expect(columns.filter((column) => wanted.includes(column))).toEqual(wanted)
      }
    },
  )

  test.each(Object.entries(surface.flags))('%s keeps its flags', async (name, flags) =>
    expectAll((await command([name, '--help'])).stdout.match(/--[a-z-]+/g), flags),
  )
})
