// The controller gives a partition back to its preferred leader.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { eventsOfKind, fieldOf, hasRule, timeOf } from '../../../src/base/core/trace/trace.ts'
import { parse, run } from '../../../src/entry/library/index.ts'
import { PARTITION } from '../../../src/simulation/cluster/trace/events.ts'
import { PREFERRED_ELECTION } from '../../../src/simulation/cluster/trace/rules.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const RESTART = { kind: 'shut down', node: 0, at: 5000, until: 15_000 }

const fileOf = (variant, faults = [RESTART], until = 450_000, workload = {}) => ({
  lab: 'failover',
  until,
  world: { faults, workload: { partitions: 1, rate: 1, ...workload } },
  variants: [variant],
})

function listReturns(file) {
  const [trace] = runOf(parse(file)).traces
  return eventsOfKind(trace, PARTITION)
    .filter((event) => hasRule(trace, event, PREFERRED_ELECTION))
    .map((event) => ({ second: Math.floor(timeOf(trace, event) / 1000), leader: fieldOf(trace, event, 'leader') }))
}

test.each([
  ['4.4', 300],
  ['3.9', 305],
  ['2.8', 300],
])('in Kafka %s, a restarted broker leads again at %d s', (kafka, second) =>
  expect(listReturns(fileOf({ kafka }))).toEqual([{ second, leader: 0 }]),
)

test('a later freeze of that broker is the freeze of a leader, unless the check is off', () => {
  const faults = [RESTART, { kind: 'pause', node: 0, at: 400_000 }]
  const outageWith = (config) => run(fileOf({ config }, faults)).variants[0].measures.outage.value
  expect(outageWith({})).toBeGreaterThan(30_000)
  expect(outageWith({ 'auto.leader.rebalance.enable': false })).toBeLessThan(12_000)
})

test('a broker that stays down does not lead again', () =>
  expect(listReturns(fileOf({}, [{ kind: 'kill', node: 0, at: 5000 }]))).toEqual([]))

test('after any fault that ends, the preferred leader returns, and acks=all loses no record', () => {
  const cases = fc.record({
    kafka: fc.constantFrom('2.8', '3.6', '3.9', '4.4'),
    client: fc.constantFrom('java', 'librdkafka'),
    kind: fc.constantFrom('kill', 'shut down', 'pause', 'black hole'),
    seconds: fc.integer({ min: 1, max: 30 }),
    consumers: fc.nat({ max: 2 }),
  })
  const law = fc.property(cases, ({ kafka, client, kind, seconds, consumers }) => {
    const config = { acks: 'all', 'min.insync.replicas': 2, 'leader.imbalance.check.interval.seconds': seconds }
    const faults = [{ kind, node: 0, at: 5000, until: 35_000 }]
    const file = fileOf({ kafka, client, config }, faults, 200_000, { consumers })
    expect(listReturns(file).at(-1)?.leader).toBe(0)
    const { lost, outage } = run(file).variants[0].measures
    expect([lost.value, Boolean(outage.atLeast)]).toEqual([0, false])
  })
  fc.assert(law, { numRuns: sampledRuns(100) })
})

test('an automatic run that recovers long before the check has the same result as without the check', () => {
  const cases = fc.record({
    kafka: fc.constantFrom('2.8', '3.9', '4.4'),
    fault: fc.constantFrom({ kind: 'restart', node: 0 }, { kind: 'rolling restart' }),
    at: fc.integer({ min: 1000, max: 120_000 }),
    consumers: fc.nat({ max: 3 }),
    deliveryMs: fc.constantFrom(120_000, 300_000),
  })
  const law = fc.property(cases, ({ kafka, fault, at, consumers, deliveryMs }) => {
    const [withCheck, withoutCheck] = [true, false].map((isEnabled) => {
      const config = { 'delivery.timeout.ms': deliveryMs, 'auto.leader.rebalance.enable': isEnabled }
      const { traces, readings } = runOf(parse(fileOf({ kafka, config }, [{ ...fault, at }], 'auto', { consumers })))
      return [traces[0].until, readings]
    })
    expect(withCheck).toEqual(withoutCheck)
  })
  const restartWithConsumers = { kafka: '4.4', fault: { kind: 'restart', node: 0 }, at: 50_000, consumers: 3 }
  fc.assert(law, { numRuns: sampledRuns(100), examples: [[{ ...restartWithConsumers, deliveryMs: 120_000 }]] })
})

test.each([150_000, 160_000, 170_000, 180_000])(
  'a run that never recovers does not end during the return of a leader, with a delivery timeout of %d ms',
  (deliveryMs) => {
    const faults = [RESTART, { kind: 'kill', node: 2, at: 110_000 }]
    const config = { 'min.insync.replicas': 3, 'delivery.timeout.ms': deliveryMs }
    const { outage, leaderless } = run(fileOf({ config }, faults, 'auto')).variants[0].measures
    expect([Boolean(outage.atLeast), Boolean(leaderless.atLeast)]).toEqual([true, false])
  },
)
