// Advice is run before it is offered.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { keepsHealthy } from '../../../src/analysis/advice/findValue.ts'
import { addsNoFailure, runToday } from '../../../src/analysis/advice/problems/today.ts'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { timeoutAdviceFor } from '../../../src/labs/quorum/scenario/advice.ts'
import { gainAndCostOf, valuesOf } from '../../support/advice.ts'
import { IDLE_LOG } from '../../support/quorum/idleLog.ts'
import { analyzed } from '../../support/results.ts'
import { modelOf, presetScenario, runOf } from '../../support/run.ts'
import { transcript } from '../../support/transcript.ts'

const links = [
  [0, 1, 40],
  [0, 2, 80],
  [1, 2, 120],
].flatMap(([a, b, latency]) => [
  { from: a, to: b, latency },
  { from: b, to: a, latency },
])

/** 3 controllers that are 40, 80 and 120 ms apart. */
const controllers = (faults: object[], config = {}) =>
  parse({
    lab: 'quorum',
    until: 'auto',
    world: { workload: { links }, faults },
    variants: [{ kafka: '4.4', config: { ...config, ...IDLE_LOG } }],
  })

const pause = { kind: 'pause', node: 0, at: 2000, until: 2800 }

const optionOf = (scenario: Scenario, values: object) => ({
  scenario: Object.entries(values).reduce((before, [key, value]) => setSetting(before, 0, key, value), scenario),
})

const FETCH = 'controller.quorum.fetch.timeout.ms'

test('timeouts that fail without a fault, but only with another leader, are rejected', () => {
  const scenario = controllers([pause])
  const passes = (values) => perform(keepsHealthy(modelOf(scenario), scenario)(optionOf(scenario, values)))
  expect([{ [FETCH]: 1700, 'controller.quorum.request.timeout.ms': 700 }, { [FETCH]: 4000 }].map(passes)).toEqual([
    false,
    true,
  ])
})

test('a change that ends a wait by failing the record is rejected', () => {
  const scenario = parse({
    lab: 'requests',
    world: { faults: [{ kind: 'pause', node: 0, until: 50_000 }] },
    variants: [{ kafka: '4.4' }],
  })
  const passes = addsNoFailure(perform(runToday(modelOf(scenario), scenario)))
  const results = [100_000, 35_000].map((ms) => perform(passes(optionOf(scenario, { 'delivery.timeout.ms': ms }))))
  expect(results).toEqual([true, false])
})

test('an upgrade that avoids the elections is offered, although a harmless timeout then keeps expiring', () =>
  expect(analyzed(runScenario(presetScenario('one-way-cuts'))).advice[0].map(valuesOf)).toEqual([{ kafka: '4.0' }]))

// biome-ignore format: a case is one line.
test.each([
  ['duplicates-after-pause', { 'enable.idempotence': 'true' }, true, undefined],
  ['slow-records', { 'max.poll.records': 150 }, true, undefined],
  ['consumer-pause', { 'session.timeout.ms': 10_000 }, false, /, if a consumer freezes for/],
  ['killed-leader', { 'broker.session.timeout.ms': 6000 }, false, undefined],
  ['controller-crash', { [FETCH]: 1500 }, false, /→.*, if /],
  ['short-delivery-timeout', { 'delivery.timeout.ms': 15_000 }, true, undefined],
])('the first entry for %s is %j', (name, set, avoids, cost) => {
  const scenario = parse(readFileSync(new URL(`answers/${name}.json`, import.meta.url), 'utf8'))
  const [first] = analyzed(runScenario(scenario)).advice[0]
  expect([valuesOf(first), first.verified !== undefined]).toEqual([set, avoids])
  if (cost) expect(gainAndCostOf(first)[1]).toMatch(cost)
})

test('a problem that only a later fault causes is stated, and the runs are not said to agree', () => {
  const scenario = parse({
    lab: 'quorum',
    world: { latency: 15, faults: [{ kind: 'pause', node: 0, at: 100, until: 1800 }] },
  })
  const { chance, caveats, variants } = reportOf(analyzed(runScenario(scenario)))
  expect(variants[0].measures.elections.value).toBe(0)
  expect(chance).toMatch(/in 100 runs with different random seeds and fault times: /)
  expect(caveats[0]).toMatch(/^In \d+ of 100 runs, the quorum holds \d elections?/)
})

test('the checks cover every leader, and their margin accounts for the request timeout', () => {
  const config = { 'controller.quorum.fetch.timeout.ms': 1700, 'controller.quorum.request.timeout.ms': 700 }
  const checks = timeoutAdviceFor(controllers([pause], config), 0)
  expect(checks.find(({ rule }) => rule === 'request')).toMatchObject({
    holds: false,
    description: expect.stringMatching(/^With controller 2 as the leader: Without new records, a Fetch takes 740 ms/),
  })
  expect(
    checks
      .filter(({ rule }) => rule === 'idleFetch')
      .map(({ description }) => /margin of (\d+) ms/.exec(description)[1]),
  ).toEqual(['120', '40'])
})

test('a request timeout that is too short for a Fetch returns to its default', () => {
  const scenario = parse({
    lab: 'quorum',
    until: 10_000,
    world: { latency: 10 },
    variants: [{ kafka: '3.9.1', config: { 'controller.quorum.request.timeout.ms': 400, ...IDLE_LOG } }],
  })
  const [remedy] = reportOf(analyzed(runScenario(scenario))).variants[0].changes
  expect(remedy).toMatchObject({
    change: 'Request timeout 2 s',
    advice: expect.stringMatching(/^Verified(?!.*batches)/),
  })
})

test('no change that gives up a guarantee is listed', () => {
  const { variants } = reportOf(analyzed(runScenario(presetScenario('min-isr-is-not-enough'))))
  expect(JSON.stringify(variants.flatMap(({ changes }) => changes.map(({ applied }) => applied)))).not.toMatch(
    /unclean.leader.election.enable=true|acks=[01]/,
  )
})

test('a shorter time that only sends the record before the fault starts is neither the cause nor advice', () => {
  const scenario = parse({
    lab: 'requests',
    until: '25 s',
    world: {
      service: 10,
      faults: [{ kind: 'black hole', node: 0, at: 5025 }],
      jitter: true,
      nodes: 1,
      workload: { topicKnown: false, calls: [0, 5000].map((at) => ({ what: 'send', at })) },
    },
    variants: [
      { kafka: '3.7.1', config: { 'linger.ms': 20, 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 15_000 } },
    ],
  })
  const text = transcript(analyzed(runScenario(scenario)))
  expect(text).toContain('delivery.timeout.ms=15000 expires')
  expect(text).not.toMatch(/linger.ms .*→/)
})

test('with jitter, a halved setting is confirmed although larger changes of others gain more', () => {
  const faults = [0, 1, 2].map((node) => ({ kind: 'refuse', node, until: '40 s' }))
  const config = { 'reconnect.backoff.ms': '1 s', 'reconnect.backoff.max.ms': '30 s' }
  const scenario = parse({
    lab: 'client',
    until: 'auto',
    world: { jitter: true, faults },
    variants: [{ kafka: '3.9', config }],
  })
  expect(transcript(analyzed(runScenario(scenario)))).toContain('Cause (setting): reconnect.backoff.max.ms')
})

test('a producer that cannot keep up gets more throughput, not more time', () => {
  const [changes] = analyzed(runOf(presetScenario('fast-producer'))).advice
  expect(changes.map(({ settings }) => settings[0].id)).toEqual(['batch.size'])
})
