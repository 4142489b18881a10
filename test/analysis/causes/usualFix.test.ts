// The usual fix is offered first, with a before and an after, and with costs that the system can have.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { gainAndCostOf, ownCostOf, ownGainOf, tableOf, valuesOf } from '../../support/advice.ts'
import { analyzed, withTable } from '../../support/results.ts'
import { presetScenario } from '../../support/run.ts'
import { sampledSlowInputs } from '../../support/sample.ts'

const file = (name: string) => parse(readFileSync(new URL(`${name}.json`, import.meta.url), 'utf8'))
const changesFor = (scenario: Scenario) => reportOf(analyzed(runScenario(scenario))).variants[0].changes

const SETUP = 'socket.connection.setup.timeout.ms'

// biome-ignore format: a case is one line.
test.each([
  ['advice/brokers-replaced', { 'metadata.recovery.rebootstrap.trigger.ms': 30_000 }, /fails after 60 s → 30 s/],
  ['advice/full-buffer', { 'buffer.memory': 134_217_728 }, /^Failed sends: 1\d\d → 0/],
  ['advice/two-data-centers', { zones: 3 }, /^Failed sends: 2\d\d( in most runs)? → (0|\d+ in \d of \d\d runs)/],
  ['advice/frozen-broker-full-buffer', { 'request.timeout.ms': 10_000 }, /→/],
  ['advice/killed-during-patching', { replicas: 4 }, /^Writes stop for 7\d s → \d/],
  ['advice/no-broker-runs', { 'max.block.ms': 15_000 }, /fails after 60 s → fails after 15 s/],
  ['untested/typically-6-ms', { [SETUP]: 1000 }, /fails after 5 s.*→/],
])('the first entry for %s is %j', (name, set, gain) => {
  const [first] = analyzed(runScenario(file(name))).advice[0]
  expect(valuesOf(first)).toEqual(set)
  expect(ownGainOf(first)).toMatch(gain)
})

test('a group that cannot keep up gets more consumers, and the smallest number that is enough', () => {
  const scenario = file('advice/no-spare-consumer')
  const [first] = changesFor(scenario)
  expect(first).toMatchObject({ set: { nodes: 11 }, applied: [{ by: 'design', lines: [] }] })
  expect(first.note).toMatch(/^9 consumers would also keep up/)
  expect(runScenario(inputOf(scenario, 'nodes').set(scenario, [0], 9)).readings[0].lagGrowth.value).toBe(0)
})

test('the entries for a lucky run are about the other runs', () => {
  const changes = changesFor(file('untested/dead-bootstrap-server'))
  expect(changes.map(({ set }) => set)).toEqual([{ 'request.timeout.ms': 10_000 }])
})

test('a change that helps a few runs, but lengthens the usual wait, is not offered', () =>
  expect(changesFor(file('untested/scale-out-in-backlog'))).toEqual([]))

test('an idle connection of librdkafka is closed before the network drops it', () => {
  const [first] = changesFor(file('advice/idle-librdkafka'))
  expect(first.set).toEqual({ 'connections.max.idle.ms': 90_000 })
})

test('a consumer has no cost of a producer', () => {
  const [first] = analyzed(runScenario(file('advice/consumer-cost-of-producer'))).advice[0]
  expect(first.applied).toMatchObject([{ owner: 'consumers', lines: ['request.timeout.ms=10000'] }])
  expect(ownCostOf(first)).toMatch(/^If a request takes longer than the new timeout, the client sends it again/)
})

test.each(sampledSlowInputs([0, 2]))(
  'a longer delivery timeout costs a later error, with %i consumers',
  (consumers) => {
    const scenario = parse({
      lab: 'failover',
      until: 'auto',
      world: { faults: [{ kind: 'black hole', node: 0, at: 6000 }], workload: { consumers } },
      variants: [{ config: { producer: { 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 10_100 } } }],
    })
    const longer = analyzed(runScenario(scenario)).advice[0].find(
      ({ settings }) => settings[0].id === 'delivery.timeout.ms',
    )
    const laterError = expect.objectContaining({
      measure: 'firstError',
      cells: [expect.objectContaining({ text: '10 s' }), expect.objectContaining({ text: '15 s', mark: 'worse' })],
    })
    expect(tableOf(longer).flatMap(({ lines }) => lines)).toContainEqual(laterError)
  },
)

test('acks=all in Kafka 0.8.1 says that records can still be lost', () =>
  expect(changesFor(withOnlyVariant(presetScenario('kafka-1555-case-1'), 0))[0]).toMatchObject({
    applied: [{ by: 'producer', lines: ['request.required.acks=-1'] }],
    note: expect.stringMatching(/can still be lost.*case 3\.2/),
  }))

test('the table of acks=all in Kafka 0.8.1 knows the former name of that setting', () => {
  const [first] = analyzed(runScenario(withOnlyVariant(presetScenario('kafka-1555-case-1'), 0))).advice[0]
  expect(ownGainOf(first)).toMatch(/^Records lost: 1 → 0/)
})

test('a measured cost does not hide that a partition can stay offline', () => {
  const [first] = analyzed(runScenario(presetScenario('unclean-election')))
    .advice.flat()
    .slice(-1)
  expect(gainAndCostOf(first).at(-1)).toContain('the partition stays offline')
})

test('a change that saves the records of a rare run, but lengthens each wait, is not the first', () => {
  const [first] = changesFor(withOnlyVariant(presetScenario('zone-killed-or-cut'), 1))
  expect(first.set).toMatchObject({ 'request.timeout.ms': 10_000 })
})

test('a connection that cannot carry the load is a backlog with a cause, and no backoff', () => {
  const [variant] = reportOf(withTable(runScenario(file('advice/saturated-link')))).variants
  expect(JSON.stringify(variant)).not.toMatch(/a backoff|The cause was not found/)
  expect(JSON.stringify(variant)).toContain('25 s behind earlier requests')
  expect(variant.cause).toEqual({ kind: 'setting', inputs: ['batch.size', 'delivery.timeout.ms'] })
})
