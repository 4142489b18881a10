// The usual fix is offered first, with a before and an after, and with costs that the system can have.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { analyzedPreset } from '../../support/presetRuns.ts'
import { analyzed } from '../../support/results.ts'
import { presetScenario } from '../../support/run.ts'

const file = (name: string) => parse(readFileSync(new URL(`${name}.json`, import.meta.url), 'utf8'))
const changesFor = (scenario: Scenario) => reportOf(analyzed(runScenario(scenario))).variants[0].changes

const SETUP = 'socket.connection.setup.timeout.ms'

// biome-ignore format: a case is one line.
test.each([
  ['advice/brokers-replaced', { 'metadata.recovery.rebootstrap.trigger.ms': 30_000 }, /^Benefit: the client waits 30 s instead of 301 s for metadata/],
  ['advice/full-buffer', { 'buffer.memory': 134_217_728 }, /^Benefit: no records fail \(without the change, .*130 records/],
  ['advice/two-data-centers', { zones: 3 }, /^Benefit: no records fail \(.*246 records.*\), and writes stop for 33 s instead of 182 s$/],
  ['advice/frozen-broker-full-buffer', { 'request.timeout.ms': 10_000 }, /writes stop for 10 s instead of 40 s/],
  ['advice/killed-during-patching', { replicas: 4 }, /^Benefit: writes stop for 9.1 s instead of 71 s/],
  ['advice/no-broker-runs', { 'max.block.ms': 15_000 }, /(fails|failed future) after 15 s instead of 60 s$/],
  ['untested/typically-6-ms', { [SETUP]: 3000 }, / 3 s instead of 9.5 s/],
  ['untested/scale-out-in-backlog', { 'max.poll.records': 50 }, /^Benefit: in such a run, reading stops for (up to )?2 s instead of 20 s$/],
])('the first entry for %s is %j', (name, set, result) => {
  const [first] = changesFor(file(name))
  expect(first.set).toEqual(set)
  expect(first.result).toMatch(result)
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
  expect(changes.map(({ set }) => set)).toEqual([{ 'request.timeout.ms': 10_000 }, { [SETUP]: 3000 }])
  expect(changes[0].result).toMatch(/^Benefit: in such a run, .* 10 s instead of 30 s/)
})

test('a consumer has no cost of a producer', () =>
  expect(changesFor(file('advice/consumer-cost-of-producer'))[0]).toMatchObject({
    applied: [{ by: 'consumers', lines: ['request.timeout.ms=10000'] }],
    cost: 'If a request takes longer than the new timeout, the client sends it again.',
  }))

test('a wait below 1 s is no cost', () => {
  const costs = reportOf(analyzedPreset(presetScenario('zone-with-consumers'))).variants[0].changes.map(
    ({ cost }) => cost,
  )
  expect(costs.join(' ')).not.toMatch(/for \d{1,3} ms/)
})

test('acks=all in Kafka 0.8.1 says that records can still be lost', () =>
  expect(changesFor(withOnlyVariant(presetScenario('kafka-1555-case-1'), 0))[0]).toMatchObject({
    applied: [{ by: 'producer', lines: ['request.required.acks=-1'] }],
    note: expect.stringMatching(/can still be lost.*case 3\.2/),
  }))

test('a connection that cannot carry the load is a backlog with a cause, and no backoff', () => {
  const [variant] = reportOf(analyzed(runScenario(file('advice/saturated-link')))).variants
  expect(JSON.stringify(variant)).not.toMatch(/a backoff|The cause was not found/)
  expect(JSON.stringify(variant)).toContain('25 s behind earlier requests')
  expect(variant.cause).toEqual({ kind: 'setting', inputs: ['batch.size', 'delivery.timeout.ms'] })
})
