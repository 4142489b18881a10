// public/scenario.schema.json and docs/scenario.md agree with the parser. `vitest -u` rewrites the schema.

import { readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import { describe, expect, test } from 'vitest'
import { allSwitchTexts } from '../../../src/app/modeled/labTexts.ts'
import { components } from '../../../src/base/kafka/settings/types.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { loadAll } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { scenarioSchema } from '../../../src/base/scenario/schema/scenario.ts'
import { withSharedFields } from '../../../src/base/scenario/schema/sharedFields.ts'
import { corpus } from '../../support/corpus.ts'
import { labs } from '../../support/labs.ts'
import { headlineTextsOf } from '../../support/results.ts'

await loadAll('modeled')

const schema = scenarioSchema(labs, allSwitchTexts())
// Indentation would double the size of the file, which the package contains.
const schemaText = `${JSON.stringify(withSharedFields(schema)).replaceAll('},"', '},\n"')}\n`
const ajv = new Ajv({
  allErrors: true,
  strictTypes: true,
  allowUnionTypes: true,
  inlineRefs: false,
  code: { optimize: false },
})
const validate = ajv.compile(JSON.parse(schemaText))

const invalidPaths = (file: unknown): string[] =>
  validate(file) ? [] : validate.errors!.map(({ instancePath }) => instancePath)

/** Fails on problems and on warnings. */
function open(text: string): Scenario {
  const opened = fromFile(text)
  expect(opened).toEqual({ scenario: expect.anything() })
  return (opened as { scenario: Scenario }).scenario
}

const withFault = (fault: object, lab = 'client'): object => ({ lab, world: { faults: [{ node: 0, ...fault }] } })
const withVariant = (variant: object, lab = 'client'): object => ({ lab, variants: [variant] })
const withWorkload = (workload: object): object => ({ world: { workload } })

describe('the schema', () => {
  test('is current', () => expect(schemaText).toMatchFileSnapshot('../../../public/scenario.schema.json'))

  test.each(labs)('accepts the files that the $name lab saves', ({ blank, presets }) => {
    for (const scenario of [blank, ...presets.map((preset) => preset.scenario)])
      expect(invalidPaths(JSON.parse(toFile(scenario))), scenario.title).toEqual([])
  })

  test('accepts old files', () => {
    for (const { link, scenario } of corpus) expect(invalidPaths(scenario), link).toEqual([])
  })

  test.each<[string, object]>([
    ['only a lab', { $schema: './scenario.schema.json', lab: 'quorum' }],
    ['a workload without its lab', withWorkload({ kind: 'admin', timeout: '5 s' })],
    ['an observer', { lab: 'quorum', world: { nodes: [{}, {}, {}, { observer: true }] } }],
    ['a patch release', withVariant({ kafka: '3.9.1' })],
    ['words without quotes', withVariant({ config: { acks: 1, 'enable.idempotence': false } }, 'requests')],
    ['a kernel without a timeout', { world: { kernel: { giveUpAfter: null } } }],
    ['a sysctl without a release', { world: { kernel: { synRetries: 3 } } }],
  ])('accepts %s, as the parser does', (_, file) => {
    expect(invalidPaths(file)).toEqual([])
    open(JSON.stringify(file))
  })

  // biome-ignore format: one case per line.
  test.each<[string, object, string]>([
    ['an empty object', {}, ''],
    ['an unknown lab', { lab: 'streams' }, '/lab'],
    ['a misspelled field', { world: { latncy: 5 } }, '/world'],
    ['a negative time', { world: { latency: -1 } }, '/world/latency'],
    ['a word for a time', { lab: 'client', until: 'soon' }, '/until'],
    ['too many voters', { lab: 'quorum', world: { nodes: 10 } }, '/world/nodes'],
    ['too many variants', { variants: [{}, {}, {}, {}, {}] }, '/variants'],
    ['both forms of a kernel', { world: { kernel: { release: '6.5', giveUpAfter: 5 } } }, '/world/kernel'],
    ['a workload of another lab', { lab: 'quorum', ...withWorkload({ kind: 'send' }) }, '/world/workload/kind'],
    ['a leader without a node', withWorkload({ kind: 'leader' }), '/world/workload'],
    ['a field of another call', withWorkload({ kind: 'produce', calls: [{ what: 'flush', count: 2 }] }), '/world/workload/calls/0'],
    ['a fault without a kind', withFault({}), '/world/faults/0'],
    ['a fault of another lab', withFault({ kind: 'resign' }), '/world/faults/0/kind'],
    ['a field of another fault', withFault({ kind: 'stop', slower: 5 }), '/world/faults/0/slower'],
    ['an end of an instantaneous fault', withFault({ kind: 'resign', until: 5 }, 'quorum'), '/world/faults/0/until'],
    ['a fault in a lab without faults', withFault({ kind: 'stop' }, 'replication'), '/world/faults'],
    ['a release that is too old for the lab', withVariant({ kafka: '2.0' }, 'quorum'), '/variants/0/kafka'],
    ['a misspelled setting', withVariant({ config: { producer: { 'lingr.ms': 5 } } }), '/variants/0/config/producer'],
    ['a setting of another lab', withVariant({ config: { 'linger.ms': 5 } }, 'quorum'), '/variants/0/config'],
    ['an unknown value of a setting', withVariant({ config: { acks: 'most' } }), '/variants/0/config/acks'],
    ['an unknown switch', withVariant({ knobs: { fast: true } }), '/variants/0/knobs'],
  ])('reports %s, as the parser does', (_, file, path) => {
    expect(invalidPaths(file)).toContain(path)
    expect(Object.keys(fromFile(JSON.stringify(file)))).not.toEqual(['scenario'])
  })
})

/** The names of the fields in a schema, except those that the documentation leaves to the schema. */
function fieldsIn(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return []
  const skipped = ['view', 'knobs', 'config', ...components]
  return Object.entries(schema).flatMap(([key, value]) =>
    skipped.includes(key) ? [] : [...(key === 'properties' ? Object.keys(value) : []), ...fieldsIn(value)],
  )
}

describe('docs/scenario.md', () => {
  const page = readFileSync('docs/scenario.md', 'utf8')
  const examples = [...page.matchAll(/```json(.*?)```/gs)].map(([, text]) => text)

  test('has a valid first example, and one for each lab', () => {
    expect(examples.slice(1).map((text) => open(text).lab)).toEqual(labs.map(({ name }) => name))
    for (const text of examples) expect(invalidPaths(JSON.parse(text)), text).toEqual([])
  })

  test('has examples that give the results in its text', () => {
    const headlines = examples.map(open).map((scenario) => headlineTextsOf(scenario).sentence)
    expect(headlines).toMatchInlineSnapshot(`
      [
        "Writes stop for 10 s",
        "The client waits 20 s for metadata in “Defaults”, and 2.3 s in “Short timeout”",
        "The producer fails to send 4 records (TimeoutException) in “Fail fast”, but no records fail in “Defaults”",
        "Writes stop for 12 s in “Defaults”, and for 6.1 s in “Short timeouts”",
        "The quorum holds 2 elections in “Defaults”, but no elections in “Long timeout”",
        "The partition loses 1 acknowledged record in “acks=1”, and does not acknowledge any in “acks=all”",
        "Reading stops for 47 s in “Defaults”, and for 11 s in “Short session”",
      ]
    `)
  })
})

describe('docs/reference.md', () => {
  test('names every field, workload and fault', () => {
    const kinds = labs.flatMap(({ workloads, faults }) => Object.keys({ ...workloads, ...faults }))
    const names = [...fieldsIn(JSON.parse(JSON.stringify(schema))), ...kinds]
    const reference = readFileSync('docs/reference.md', 'utf8')
    expect(names.filter((name) => !reference.includes(`\`${name}\``))).toEqual([])
  })
})
