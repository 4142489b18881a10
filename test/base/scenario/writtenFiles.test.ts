import fc from 'fast-check'
import { expect, test } from 'vitest'
import { textOfFile } from '../../../src/base/core/text/decode.ts'
import { fromFile, fromValue, toFile } from '../../../src/base/scenario/file.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { parse } from '../../../src/base/scenario/parse/parse.ts'
import { describeProblem, isObject } from '../../../src/base/scenario/parse/reader.ts'
import { anyClientScenario } from '../../support/client/anyScenario.ts'
import { labs } from '../../support/labs.ts'
import { anyQuorumScenario } from '../../support/quorum/anyScenario.ts'
import { sampledRuns } from '../../support/sample.ts'

const presets = labs.flatMap((lab) => lab.presets.map(({ scenario }) => scenario))

function problemsOf(text: string): string[] {
  const read = fromFile(text)
  return 'problems' in read ? read.problems.map(describeProblem) : []
}

/** Writes data with a random spelling of each key, value and separator. */
function rewrite(data: unknown, choices: Iterator<number>, key = ''): string {
  const pick = (...texts: string[]): string => texts[choices.next().value % texts.length]
  const spell = (word: string) => pick(word, word.toUpperCase(), word.replace(/([a-z])(?:[ .]|(?=[A-Z]))/g, '$1_'))
  const join = (items: string[]) =>
    items.join(pick(',', ' ,\r\n\t', ", // it's: 5 {\n", ' /* " */,', ', # a\r')) +
    (items.length > 0 ? pick('', ',') : '')
  if (Array.isArray(data)) return `[${join(data.map((item) => rewrite(item, choices)))}]`
  if (isObject(data))
    return `{${join(Object.entries(data).map(([name, value]) => `"${spell(name)}": ${rewrite(value, choices, name)}`))}}`
  if (typeof data === 'boolean') return pick(`${data}`, `"${spell(`${data}`)}"`, data ? "'yes'" : '"Off"')
  if (typeof data === 'string') {
    if (['name', 'title', ''].includes(key)) return JSON.stringify(data)
    if (key === 'schedule') return JSON.stringify(pick(data, data.toUpperCase(), data.toLowerCase()))
    return JSON.stringify(spell(data))
  }
  if (typeof data !== 'number') return 'null'
  const isTime = /^(at|until|latency|.*\.ms)$/.test(key) && data >= 0 && data < 1e9
  const times = isTime ? [data.toLocaleString('en-US'), `"${data / 1000} s"`, `${data}ms`] : []
  return pick(`${data}`, `"${data}"`, ...times)
}

test.each([
  ['presets', fc.constantFrom(...presets)],
  ['client scenarios', anyClientScenario],
  ['quorum scenarios', anyQuorumScenario],
])('the spelling of a file does not change %s', (_, scenarios) => {
  fc.assert(
    fc.property(scenarios, fc.infiniteStream(fc.nat()), fc.boolean(), (scenario, choices, isFenced) => {
      const text = rewrite(JSON.parse(toFile(scenario)), choices)
      expect(fromFile(isFenced ? `It's {here}:\n\`\`\`json\n${text}\n\`\`\`\nThanks` : text)).toEqual({ scenario })
    }),
    { numRuns: sampledRuns(60) },
  )
})

test('a damaged file gives problems or a valid scenario', () => {
  const insertion = fc.string({ unit: fc.constantFrom(...'{}[]",:\'\\/*#\n.-09eux`'), maxLength: 3 })
  fc.assert(
    fc.property(fc.constantFrom(...presets), fc.nat(), fc.nat(9), insertion, (scenario, place, cut, inserted) => {
      const text = JSON.stringify(scenario)
      const at = place % text.length
      const read = fromFile(text.slice(0, at) + inserted + (cut === 9 ? '' : text.slice(at + cut)))
      if ('scenario' in read) expect(parse(read.scenario)).toEqual({ scenario: read.scenario })
      else expect(read.problems).not.toEqual([])
    }),
    { numRuns: sampledRuns(400) },
  )
})

test.each(labs)('the name or the workload of $name is enough', ({ name, title }) => {
  const scenario = { ...labOf({ lab: name }).blank, title: '' }
  expect(fromValue({ $schema: 'scenario.schema.json', lab: name, seed: null })).toEqual({ scenario })
  expect(fromValue({ lab: title })).toEqual({ scenario })
  expect(fromValue({ world: { workload: { kind: scenario.world.workload.kind } } })).toEqual({ scenario })
})

test.each([
  ['requests', 'pause', ['freezes', 'pauses']],
  ['quorum', 'pause', ['freezes', 'pauses']],
  ['groups', 'pause', ['freezes', 'pauses']],
  ['failover', 'black hole', ['is offline', 'drops all packets']],
  ['failover', 'pause consumer', ['consumer freezes', 'consumer pauses']],
  ['failover', 'stop zone', ['zone is killed', 'cluster loses a zone']],
  ['failover', 'cut zone', ['zone is offline', 'cluster cannot reach a zone']],
  ['failover', 'cut controller', ['controller is offline', 'controller drops all packets']],
])('a file of %s can name the fault %s by its label in any release', (lab, kind, labels) => {
  const workload = lab === 'failover' ? { consumers: 1 } : {}
  for (const label of labels)
    expect(fromValue({ lab, world: { workload, faults: [{ kind: label, node: 0 }] } })).toMatchObject({
      scenario: { world: { faults: [{ kind }] } },
    })
})

test('a file has short forms, which the strict parser refuses', () => {
  const data = {
    world: { nodes: 2, faults: [{ kind: 'drops all packets', node: 1 }] },
    variants: [{ config: { 'max.block.ms': '2 min', acks: '-1' } }],
  }
  expect(fromValue(data)).toMatchObject({
    scenario: {
      world: {
        nodes: [{ name: 'broker 1' }, { name: 'broker 2' }],
        faults: [{ kind: 'black hole', at: 0, node: 1, on: true }],
      },
      variants: [{ config: { producer: { 'max.block.ms': 120_000, acks: '-1' } } }],
    },
  })
  expect(parse({ ...presets[0], ...data })).toHaveProperty('problems')
})

test.each(['30000', '30000.0', '3e4', '30,000', '"30 000"', '30s', '"0.5 min"'])('%s is 30000 ms', (value) => {
  expect(fromFile(`{until: ${value}, seed: 2}`)).toMatchObject({ scenario: { until: 30_000, seed: 2 } })
})

test.each([
  ['{until: 30.000}', /^until: .*ambiguous/],
  ['{seed: "2s"}', /^seed: .*must be a number/],
  ['{v: 2}', /newer version/],
  ['{lab: "qourum"}', /^lab: .*"quorum"/],
  ['{world: {kernel: 5}}', /^world.kernel: .*"release"/],
  ['{world: {faults: [{kind: "black hole"}]}}', /^world.faults.0.node: .*missing/],
  ['{variants: [{kafka: 2.0, config: {"delivery.timeout.ms": "1h"}}]}', /is not in Kafka 2.0/],
  ['{\r\n  "seed": 1\r\n  "until": 5\r\n}', /Line 3, column 3: "until" is not expected/],
  ['Hi\n```\n{until: 30 s, lab: quorum}\n```', /Line 3, column 20: .*in quotes/],
  ['{seed: 1 until: 5, lab: "client"', /Line 1, column 10/],
  ['{world: {faults: [{kind: "stop", node: "broker 1"}]}}', /Use 0 for the first/],
  ['{lab: "replication", world: {workload: {schedule: ["p"]}}}', /semicolons/],
  ['{variants: [{config: {linger.ms: 5}}]}', /key with dots/],
  ['{title: "a,\nseed: 1}', /Line 1, column 12: .*Close the quote/],
  ['{“seed”: 1}', /Line 1, column 2: .*straight quotes/],
  ['{"seed": 1,\n', /Line 1, column 12: the text ends/],
  ['{seed: 1}\n{seed: 2}', /Line 2, column 1: .*only one scenario/],
  ['```\n{lab: "client"}\n```\n```\n{lab: "quorum"}\n```', /2 scenarios in code blocks/],
])('%j is refused with the cause', (text, cause) => {
  expect(problemsOf(text)).toEqual([expect.stringMatching(cause)])
})

test.each([
  ['seed: 1, seed: 2, seed: 3', 'seed: 3'],
  ['seed: 1, Seed: 2, seed: 3', 'seed: 3'],
  ['lab: "client", Lab: "quorum"', 'lab: "quorum"'],
  ['world: {nodes: 2}, world: {latency: 5}', 'world: {latency: 5}'],
  ['variants: [{config: {retries: 1, producer: {retries: 2}}}]', 'variants: [{config: {retries: 2}}]'],
  ['variants: [{config: {producer: {retries: 1}, retries: 2}}]', 'variants: [{config: {retries: 2}}]'],
])('in %s the last value is used, with a warning', (repeated, last) => {
  const { warnings, ...read } = fromFile(`{${repeated}}`)
  expect(read).toEqual(fromFile(`{${last}}`))
  expect(warnings?.map(describeProblem)).toEqual([expect.stringContaining('The last value is used.')])
})

test('a complete file in standard JSON opens with a warning about an ambiguous number', () => {
  const text = toFile(presets[0])
    .replace('"v": 1', '"v": 1.00')
    .replace(/"seed": \d+/, '$&.000')
  expect(fromFile(text)).toMatchObject({ scenario: presets[0], warnings: [{ path: 'seed' }] })
})

test('a complete file without a schedule has no steps', () => {
  const saved = toFile(labOf({ lab: 'replication' }).presets[0].scenario)
  expect(fromFile(saved.replace(/,\s*"schedule": ".*"/, ''))).toMatchObject({ scenario: { until: 1000 } })
})

test('saved results open as their scenario', () => {
  expect(fromValue({ lab: 'client', variants: [], scenario: presets[0] })).toEqual({ scenario: presets[0] })
})

test('all problems are listed', () => {
  const problems = problemsOf(
    '{seed: -1, world: {jitter: "maybe"}, variants: [{kafka: 2.9, config: {"linger.ms": "5m", acks: "most"}}]}',
  )
  expect(problems.map((text) => text.split(':')[0])).toEqual([
    'seed',
    'world.jitter',
    'variants.0.kafka',
    'variants.0.config.linger.ms',
    'variants.0.config.acks',
  ])
})

test.each([
  ['untli: 5', /^untli: .*Did you mean "until"\?/],
  ['latency: 5', /Did you mean "latency" in world\?/],
  ['world: {seed: 5}', /Did you mean "seed" at the top level\?/],
  ['"//": "a", "//": "b"', /is ignored/],
  ['__proto__: {seed: 5}', /is ignored/],
  ['variants: [{"linger.ms": 5}]', /Move it into the "config"/],
  ['variants: [{config: {"request.timeout": 5}}]', /Did you mean "request.timeout.ms"\?/],
  ['variants: [{config: {consumer: {"request.timeout.ms": 5}}}]', /Use "producer"/],
])('%s is ignored with a warning', (field, warning) => {
  const { warnings, ...read } = fromFile(`{lab: "client", ${field}}`)
  // The name of an ignored setting is kept for the result.
  const { unsimulated: _, ...scenario } = read.scenario
  expect({ scenario }).toEqual(fromValue({ lab: 'client' }))
  expect(warnings?.map(describeProblem)).toEqual([expect.stringMatching(warning)])
})

test.each([
  ['UTF-8', Buffer.from('\ufeff{é}')],
  ['UTF-16LE', Buffer.from('\ufeff{é}', 'utf16le')],
  ['UTF-8 without a byte order mark', Buffer.from('{é}')],
  ['UTF-16BE', Buffer.from('\ufeff{é}', 'utf16le').swap16()],
])('%s is decoded', (_, bytes) => {
  expect(textOfFile(bytes)).toBe('{é}')
})
