// A reduced run agrees with the exact one, and large systems get complete answers.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { fromLink, parse, run, toLink, verify } from '../../../src/entry/library/index.ts'
import { failoverFaults } from '../../../src/labs/failover/faults.ts'
import { fromBits, toBits } from '../../../src/simulation/cluster/trace/events.ts'
import { command } from '../../support/command.ts'
import { testedReportOf } from '../../support/results.ts'
import { sampledInputs } from '../../support/sample.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import { compareWithExact } from './referee.ts'
import { refereeCases } from './refereeCases.ts'

const textOf = (name) => readFileSync(new URL(`sizes/${name}.json`, import.meta.url), 'utf8')
const sized = (name) => JSON.parse(textOf(name))
const failover = (until, world, config = {}) => ({
  lab: 'failover',
  until,
  world,
  variants: [{ kafka: '4.4', config }],
})
const valuesOf = ({ variants: [{ measures }] }) =>
  Object.fromEntries(Object.entries(measures).map(([id, { value }]) => [id, value]))

/** In these, the seed changes the result a lot, so a median needs more runs. */
const MORE_CASES = { 'silent zone': 5, 'black hole': 12 }

describe('the exact run as the referee', () => {
  test('has a case for each kind of fault', () => {
    const kinds = Object.values(refereeCases).map(({ world }) => world.faults[0].kind)
    expect(Object.keys(failoverFaults).filter((kind) => !kinds.includes(kind))).toEqual([])
  })

  test.each(sampledInputs(Object.entries(refereeCases)))('%s', (name, file) => {
    const { differences, weight } = compareWithExact(file, MORE_CASES[name] ?? 3)
    expect(differences).toEqual([])
    expect(weight).toBeGreaterThan(10)
  })

  test('folded partitions and consumers', () => {
    const workload = { partitions: 96, rate: 960, zones: 3, consumers: 24, timePerRecord: 2, recordSize: 1000 }
    const config = { 'request.timeout.ms': 3000, 'delivery.timeout.ms': 6000, 'session.timeout.ms': 6000 }
    const world = { nodes: 6, workload, faults: [{ kind: 'stop zone', zone: 'B', at: 4000 }] }
    expect(compareWithExact(failover(24_000, world, config), 3).differences).toEqual([])
  })
})

test('100 times the rate takes less than twice the events', () => {
  const orders = sized('orders')
  const [slow, fast] = [2000, 200_000].map((rate) => {
    const world = { ...orders.world, workload: { ...orders.world.workload, rate } }
    return runScenario(parse({ ...orders, until: 80_000, world }), { extend: false }).events[0]
  })
  expect(fast).toBeLessThan(2 * slow)
})

test('the largest system runs until its outcome is known', () => {
  const workload = { partitions: 1000, consumers: 200, rate: '1000000/s', producers: 50, timePerRecord: 0.05 }
  const report = run(failover('auto', { nodes: 60, workload, faults: [{ kind: 'kill', node: 39, at: 5000 }] }))
  expect(report.variants[0].settled).toBe(true)
  expect(valuesOf(report)).toMatchObject({ lost: 0, failed: 0, expired: 1 })
  expect(valuesOf(report).outage).toBeGreaterThan(7000)
})

test('the events name broker 40 in the ISR', async () => {
  const file = failover(20_000, {
    nodes: 41,
    workload: { partitions: 41, rate: 41 },
    faults: [{ kind: 'kill', node: 39, at: 1000 }],
  })
  const { stdout } = await command('run - --quick --events', JSON.stringify(file))
  expect(stdout).toContain('removes broker 40 from the ISR of partition 38. The ISR is broker 39 and broker 41.')
  expect(stdout).toContain('makes broker 41 the leader of partition 39. The ISR is broker 1 and broker 41.')
})

test.each([[[]], [[0, 2]], [[30]], [[31]], [[0, 39, 40]], [[55, 56, 57, 58, 59]]])('the set %j reads back', (set) =>
  expect(fromBits(toBits(set))).toEqual(set),
)

test('equal producers multiply the counts, and each has its own buffer', () => {
  const config = { 'buffer.memory': 1_048_576, 'max.block.ms': 500 }
  const failedWith = (rate, producers) => {
    const workload = { partitions: 3, rate, producers, recordSize: 4000, detail: 'exact' }
    return valuesOf(run(failover(15_000, { workload, faults: [{ kind: 'kill', node: 0, at: 1000 }] }, config))).failed
  }
  expect(failedWith(600, 4)).toBe(4 * failedWith(150, 1))
  expect(failedWith(600, 4)).toBeLessThan(failedWith(600, 1))
  expect(failedWith(600, 40)).toBe(0)
})

test('one thread blocks in send(), and fails as few records as on real Kafka', () => {
  const file = sized('full-buffer')
  expect(valuesOf(run(file)).failed).toBeGreaterThan(2000)
  file.world.workload.oneThread = true
  const { failed, blocked } = valuesOf(run(file))
  // Kafka 4.4.0 failed 17.
  expect(Math.abs(failed - 17)).toBeLessThanOrEqual(3)
  expect(blocked).toBeGreaterThan(7000)
})

test('a reduced result says so in each format, and its counts are rounded', async () => {
  for (const format of ['text', 'md', 'json'])
    expect((await command(`run - --quick --reduced --format ${format}`, textOf('silent-zone'))).stdout).toContain(
      'Reduced run',
    )
  expect((await command('run - --quick', textOf('silent-zone'))).stdout).not.toContain('Reduced run')
  const { failed } = valuesOf(run(sized('verify-passes-failing-records')))
  expect(failed).toBe(Number(failed.toPrecision(2)))
})

test('a rate and a fraction of a ms survive a link', () => {
  const scenario = parse(sized('orders'))
  expect(scenario.world.workload).toMatchObject({ rate: 50_000, timePerRecord: 0.2 })
  expect(fromLink(toLink(scenario)).world).toEqual(scenario.world)
})

describe('an automatic run at 300 records per second', () => {
  test('fails a requirement that only its end shows', () => {
    expect(valuesOf(run(sized('verify-passes-failing-records'))).failed).toBeCloseTo(4058, -3)
    expect(verify(sized('verify-passes-failing-records')).holds).toBe(false)
  })

  test('meets a requirement that an unfinished wait would fail', () =>
    expect(verify(sized('leader-vanishes')).holds).toBe(true))
})

function expectValueAndCause(name, id, value, cause): void {
  const { measures, cause: main } = testedReportOf(parse(sized(name))).variants[0]
  expect(Math.abs(measures[id].value - value)).toBeLessThan(0.1 * value)
  expect((measures[id].cause ?? main).inputs[0]).toBe(cause)
}

test('leader-vanishes gets a value and a cause', () =>
  expectValueAndCause('leader-vanishes', 'outage', 30_000, 'request.timeout.ms'))

wholeRunTest.each([
  ['frozen-broker-full-buffer', 'blocked', 25_000, 'buffer.memory'],
  ['killed-during-patching', 'outage', 71_000, 'min.insync.replicas'],
  ['thirty-brokers', 'outage', 9000, 'broker.session.timeout.ms'],
  ['5000-records-per-second', 'slowest', 33, 'linger.ms'],
  ['fast-consumers', 'unread', 45_000, 'session.timeout.ms'],
])('%s gets a value and a cause', expectValueAndCause)

test('a zone with consumers at 200 records per second runs to its end', () => {
  const link =
    'c1.e.zone-fails.1&partitions=8&recordEvery=40&consumers=8&v1.kafka=3.9&v1.request.timeout.ms=10000&v1.delivery.timeout.ms=15000&preset=zone-fails.0d509cd8'
  const { readGap, processedTwice } = valuesOf(run(fromLink(link)))
  expect(readGap).toBeCloseTo(45_000, -4)
  expect(processedTwice).toBeGreaterThan(100)
})
