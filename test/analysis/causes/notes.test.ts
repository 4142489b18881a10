// A result has one list of notes. Each output has its warnings, and a note agrees with the figures next to it.

import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { findOccasionalProblem } from '../../../src/analysis/causes/sometimes.ts'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { distributionOf } from '../../../src/analysis/results/outcomes/distribution.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { runFormats } from '../../../src/entry/cli/output.ts'
import { fromLink, parse, run } from '../../../src/entry/library/index.ts'
import { otherResultsOf, withTable } from '../../support/results.ts'
import { latestScenario } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { review, verify } from '../../support/smallBudgetEntries.ts'
import { smallSystem } from '../../support/smallSystem.ts'

const read = (input) => parse(input, { onWarning() {} })
const file = (name) => read(readFileSync(new URL(`untested/${name}.json`, import.meta.url)))
const quick = (input) => runScenario(read(input))
const tested = (input) => withTable(quick(input))
const withWorld = (scenario, world) => ({ ...scenario, world: { ...scenario.world, ...world } })
const withFault = (lab, fault, more = {}) => ({ lab, world: { faults: [{ node: 0, ...fault }] }, ...more })
const write = async (result, format) =>
  [...(await runFormats.get(format).write(result, { theme: 'light', width: 1000 }, { columns: 100 }))].join('')
/** Formats differ in their markup, escapes and line breaks. */
const letters = (text) => text.replace(/<[^<>\n]*>|[&#]\w+;/g, '').replace(/[^a-z\d]/gi, '')

const oneDeadBroker = withFault('client', { kind: 'black hole' }, { variants: [{ kafka: '2.6' }] })
const formats = ['text', 'json', 'csv', 'svg', 'md']

test.each([
  ['status', () => quick(withFault('failover', { kind: 'kill', node: 3, at: 5000 }))],
  ['untested', () => quick(withFault('client', { kind: 'pause', until: 30 }))],
  ['lab', () => quick(withFault('quorum', { kind: 'stop', node: 1, at: 1000 }))],
  ['near miss', () => tested(latestScenario('minimum-fetch-timeout'))],
  ['length', () => quick(withFault('failover', { kind: 'kill', at: 5000 }, { until: 8000 }))],
])('each output has the warning "%s"', async (id, resultOf) => {
  const result = resultOf()
  const warnings = notesOf(result, comparedOf(result)).filter(({ level }) => level === 'warning')
  expect(warnings.map((each) => each.id)).toContain(id)
  for (const format of [...formats, 'mermaid']) {
    const output = letters(await write(result, format))
    for (const text of textsOf(warnings)) expect(output, format).toContain(letters(text))
  }
})

test('each output says that other runs have a problem', async () => {
  const result = tested(oneDeadBroker)
  const [odds] = otherResultsOf(result, comparedOf(result))
  expect(odds).toMatch(/^In \d+ of 100 runs, /)
  for (const format of ['text', 'json', 'svg', 'md'])
    expect(letters(await write(result, format)), format).toContain(letters(odds))
  // A table for a spreadsheet and a sequence diagram have no headline, but they have the range.
  expect(letters(await write(result, 'mermaid'))).toMatch(/Otherseeds6msto/)
  expect(await write(result, 'csv')).toMatch(/,100,6,6,\d{4,},/)
})

test('each output says what no recording covers', async () => {
  const variants = [{ kafka: '3.5' }]
  const scenario = withFault('failover', { kind: 'kill', at: 5000 }, { variants })
  const reports = [
    verify(scenario, { requirements: ['outage < 1 s'] }),
    review(smallSystem(['broker-crashes'], { variants }), { quick: true }),
  ]
  const outputs = await Promise.all(formats.map((format) => write(quick(scenario), format)))
  for (const output of [...outputs, ...reports.map((each) => JSON.stringify(each))])
    expect(letters(output)).toContain(
      letters('We checked the simulation against real failovers, but not with Kafka 3.5'),
    )
})

describe('a share', () => {
  test('counts the runs of which its words are true', () => {
    const faults = fc.record({ node: fc.nat(1), slower: fc.integer({ min: 700, max: 1000 }) })
    let checked = 0
    fc.assert(
      fc.property(faults, fc.nat(1000), (fault, first) => {
        const base = file('slow-quorum')
        const scenario = withWorld(base, { faults: base.world.faults.with(1, { ...base.world.faults[1], ...fault }) })
        const runs = [...Array(12).keys()].map((n) => runScenario({ ...scenario, seed: first + n }))
        const samples = runs.map(({ readings: [readings] }, index) => ({ index, readings }))
        const sometimes = findOccasionalProblem(runs[0], samples)
        const withSamples = { ...runs[0], analysis: { tableRuns: { variants: [samples] } } }
        const having = (id) => samples.map(({ readings }) => readings[id]).filter(({ value }) => value > 0)
        const occurring = distributionOf(withSamples, 'elections', 0).runs.filter(({ ending }) => ending !== 'none')
        expect(occurring).toHaveLength(having('elections').length)
        if (sometimes?.reading.noun && !sometimes.isShown)
          expect(sometimes.count).toBeGreaterThanOrEqual(
            having(sometimes.id).filter(({ noun }) => noun === sometimes.reading.noun).length,
          )
        checked += Number(new Set(samples.map(({ readings }) => readings.elections.severity)).size > 1)
      }),
      { numRuns: sampledRuns(15) },
    )
    expect(checked).toBeGreaterThan(0)
  })

  test('is not given for elections that each run has', async () =>
    expect(await write(tested(file('slow-quorum')), 'json')).not.toMatch(/elections in (\d+ of|some)/))

  test('is stated once', async () => {
    const result = tested(oneDeadBroker)
    expect((await write(result, 'md')).match(/of 100 runs, /g)).toHaveLength(1)
  })
})

test('a failure of a review that loses records has no note that it loses none', () => {
  let losses = 0
  fc.assert(
    fc.property(fc.nat(1000), fc.integer({ min: 105, max: 130 }), (seed, latency) => {
      const own = {
        seed,
        world: { faults: [{ kind: 'kill', node: 0, at: 5000 }], latency },
        variants: [{ kafka: '3.9', config: { acks: 1 } }],
        requirements: ['outage < 60 s'],
      }
      const { failures } = review(smallSystem([], own)).variants[0]
      const { measures, caveats } = failures.find((failure) => failure.measures.outage.value > 5000)
      expect(caveats.join().includes('own run loses nothing')).toBe(measures.lost.value === 0)
      losses += measures.lost.value
    }),
    { numRuns: sampledRuns(3), endOnFailure: true },
  )
  expect(losses).toBeGreaterThan(0)
})

test('a fault that hits only a metadata refresh is not said to have no effect', () => {
  const report = run(file('quiet-producer'))
  expect(report.headline).toBe('Not tested: the fault does not affect any call')
  expect(JSON.stringify(report)).not.toContain('has no effect')
})

test('faults that start too late leave the result in the headline, and share a warning', () => {
  const first = latestScenario('two-dead-of-three')
  const { headline, caveats } = run(
    withWorld(first, { faults: first.world.faults.map((each) => ({ ...each, at: 20_000 })) }),
  )
  expect([headline, ...caveats]).toMatchInlineSnapshot(`
    [
      "Not tested: the run ends before any fault starts",
      "This scenario forces the client to try broker 1 first. A real client picks at random.",
      "The fault “broker 1 is offline from 20 s” does not affect any call, because the client is already done. Start it earlier, or add a later call. The same goes for 1 more fault.",
    ]
  `)
})

test('a wait that never ends is a known outcome', () => {
  const frozen = fromLink('#c1.frozen.1')
  const { headline, note, variants } = run(
    withWorld(frozen, { faults: [...frozen.world.faults, { kind: 'kill', node: 1, at: 20_000 }] }),
  )
  expect([headline, note]).toMatchInlineSnapshot(`
    [
      "In both variants, writes never resume",
      "The picture ends at 38 s. A run of 180 s shows a further problem. The producer fails to send 651 records in “a crash”, and 605 in “a freeze”.",
    ]
  `)
  // Released reports have a lower bound here. The page's head names no count of 0.
  expect(variants.map(({ measures }) => measures.lost.atLeast)).toEqual([true, true])
})

test('a near miss has the margin of its run', () =>
  expect(reportOf(tested(latestScenario('minimum-fetch-timeout'))).caveats).toMatchInlineSnapshot(`
    [
      "249 ms latency: Near miss: controller.quorum.fetch.timeout.ms (1 s) is only just enough. If it is 2 ms lower, the quorum holds an election in the worst run.",
    ]
  `))

test('a record that is never acknowledged does not read as lost', () => {
  const example = latestScenario('follower-without-the-record')
  const { headline, headlineNotes } = run(withWorld(example, { workload: { ...example.world.workload, order: 'ACB' } }))
  expect([headline, headlineNotes]).toMatchInlineSnapshot(`
    [
      "The partition keeps 1 acknowledged record in “Kafka 0.8.1, acks=2”, and no write succeeds in “Kafka 0.8.1, acks=all”",
      undefined,
    ]
  `)
})
