// What a failover says about the reads of librdkafka's consumers, in exact and in reduced runs.

import { expect, test } from 'vitest'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { listConditionsOf, statedMoveOf } from '../../../src/analysis/results/stated/move.ts'
import { eventsOfKind, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { STATE } from '../../../src/simulation/group/trace/events.ts'
import { sampled } from '../../support/sample.ts'
import { compareWithExact } from './referee.ts'
import { refereeCases } from './refereeCases.ts'

const statedCostsOf = (changed, [step]) => [statedMoveOf(changed, step).cost.text]

const clients = { consumers: 'librdkafka' }

function scenarioOf(faults, consumer = {}, workload = {}) {
  return parse({
    lab: 'failover',
    until: 170_000,
    world: { faults, workload: { partitions: 1, recordEvery: 500, consumers: 1, coordinator: 1, ...workload } },
    variants: [{ kafka: '3.9', clients, config: { consumer } }],
  })
}

/** The parts of the longest time without reads that take at least 2 s: label, setting and seconds. */
function partsOf(scenario) {
  const { parts } = waitsIn(runScenario(scenario, { extend: false }), 0).find(({ measure }) => measure === 'readGap')
  return parts
    .filter(({ from, to }) => to - from >= 2000)
    .map(({ label, rule, from, to }) => [label, rule.setting, (to - from) / 1000])
}

const about = (seconds) => expect.toSatisfy((value) => Math.abs(value - seconds) <= 2)
const allDown = [0, 1, 2].map((node) => ({ kind: 'kill', node, at: 10_000, until: 92_000 }))

test.each([45, 10])('after a full outage, reads wait for the old session of %d s', (session) =>
  expect(partsOf(scenarioOf(allDown, { 'session.timeout.ms': 1000 * session })).at(-1)).toEqual([
    'the old session of consumer 1',
    'session.timeout.ms',
    about(session),
  ]),
)

test('a static member does not wait for its old session', () => {
  const labels = partsOf(scenarioOf(allDown, { 'group.instance.id': 'per-consumer' })).map(([label]) => label)
  expect(labels).not.toContain('the old session of consumer 1')
})

test('a lookup behind the fetch at a frozen coordinator waits for the socket timeout, not for the session', () => {
  const parts = partsOf(scenarioOf([{ kind: 'pause', node: 0, at: 10_000 }], { 'session.timeout.ms': 10_000 }))
  // The heartbeat has timed out after 10 s, and the fetch does so after 60.5 s.
  expect(parts).toContainEqual(['a coordinator', 'consumer.request.timeout.ms', about(50)])
})

test.each([1, 2, 3, 4])('before 4.0, a commit that waits for a frozen follower costs no session: seed %d', (seed) => {
  const scenario = { ...scenarioOf([{ kind: 'pause', node: 0, at: 10_000 }], {}, { coordinator: 2 }), seed }
  expect(runScenario(scenario, { extend: false }).readings[0].rebalances.value).toBe(0)
})

test('a cooperative member joins during a long batch, so the others take over a partition without waiting for it', () => {
  const faults = [
    { kind: 'slow batch', consumer: 1, at: 5000, until: 100_000 },
    { kind: 'close', consumer: 3, at: 10_000 },
  ]
  const workload = { partitions: 3, consumers: 3 }
  const { traces, readings } = runScenario(
    scenarioOf(faults, { 'partition.assignment.strategy': 'cooperative-sticky' }, workload),
    { extend: false },
  )
  const [rebalance] = eventsOfKind(traces[0], STATE).filter(
    (event) => wordAt(traces[0], event, 'state') === 'CompletingRebalance',
  )
  expect(timeOf(traces[0], rebalance)).toBeLessThan(14_000)
  expect(readings[0].rebalances.value).toBe(1)
})

test.each([
  ['librdkafka', 'range,roundrobin', 'cooperative-sticky', /Stop all consumers/],
  ['java', 'RangeAssignor', 'CooperativeStickyAssignor', /two rolling restarts/],
])('the cost of another assignor in %s', (consumers, from, to, cost) => {
  const id = 'partition.assignment.strategy'
  const changed = parse({
    lab: 'failover',
    world: { workload: { consumers: 2 } },
    variants: [{ kafka: '4.4', clients: { consumers }, config: { consumer: { [id]: to } } }],
  })
  expect(listConditionsOf(changed, [{ input: inputOf(changed, id), id, from, to }])).toEqual([
    expect.stringMatching(cost),
  ])
})

test.each([
  ['session.timeout.ms', 45_000, 120_000],
  ['group.instance.id', 'none', 'per-consumer'],
])('a change of %s that keeps a member longer says that partitions stay unread', (id, from, to) => {
  const changed = parse({
    lab: 'failover',
    world: { workload: { consumers: 2 } },
    variants: [{ kafka: '4.4', clients: { consumers: 'librdkafka' }, config: { consumer: { [id]: to } } }],
  })
  const steps = [{ input: inputOf(changed, id), id, from, to }]
  expect(statedCostsOf(changed, steps)).toEqual([expect.stringContaining('stay unread')])
})

const withConsumers = Object.entries(refereeCases).filter(([, { world }]) => world.workload.consumers)

test.each(sampled(withConsumers))('a reduced run agrees with the exact one: %s', (_, file) => {
  const [{ kafka, config }] = file.variants
  // librdkafka does not start with a session that is longer than its poll interval.
  const limit = config['max.poll.interval.ms']
  const variants = [{ kafka, clients, config: { ...config, ...(limit && { 'session.timeout.ms': limit }) } }]
  expect(compareWithExact({ ...file, variants }, 3).differences).toEqual([])
})
