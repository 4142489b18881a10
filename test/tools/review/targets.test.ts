// A review for librdkafka, Strimzi and Amazon MSK. What the tests expect is model-labelled.

import { expect, test } from 'vitest'
import { candidatesIn } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { appliedOf, applyValueChanges } from '../../../src/analysis/results/applied.ts'
import { statedMoveOf } from '../../../src/analysis/results/stated/move.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { fromLink, parse, review, toLink } from '../../../src/entry/library/index.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { modelOf } from '../../support/run.ts'
import { command } from '../../support/smallBudgetEntries.ts'
import { smallSystem } from '../../support/smallSystem.ts'
import { java, msk, python, strimzi, textOf } from '../../support/targetFiles.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'

const statedCostsOf = (changed, [step]) => [statedMoveOf(changed, step).cost.text]

const small = (failures, { latency = 1, ...workload } = {}) =>
  smallSystem(failures, { world: { latency, workload: { zones: 3, partitions: 3, rate: 3, ...workload } } })
const read = (file) => withConfigurations(parse(small([], { consumers: 3, recordSize: 1000 })), [textOf(file)])

function changesFor(file) {
  const { system } = read(file)
  return candidatesIn(modelOf(system), system).flatMap(({ changes }) => changes)
}

// biome-ignore format: a case is one line.
test.each([
  ['a producer of librdkafka', python('Producer', { 'queue.buffering.max.kbytes': 2048 }), 'producer', 'queue.buffering.max.kbytes=32768', /buffer\.memory|max\.block|(?<!version\.)request\.timeout|batch\.size/],
  ['a consumer of librdkafka', python('Consumer', { 'group.id': 'g' }), 'consumers', 'max.poll.interval.ms=30000 session.timeout.ms=30000', /max\.poll\.records|Assignor|api\.timeout/],
  ['MSK', msk('3.9.x.kraft'), 'brokers controllers', 'replica.lag.time.max.ms=10000', /broker\.(session|heartbeat)|max\.ms=\d{4}\b/],
  ['MSK with ZooKeeper', msk('3.6.0'), 'brokers', 'zookeeper.session.timeout.ms=10000', /session\.timeout\.ms=20000/],
  ['a new Strimzi', strimzi('4.2.0'), 'controllers', 'broker.session.timeout.ms: 6000', /=/],
  ['an old Strimzi', strimzi('4.0.0'), 'brokers controllers', 'replica.lag.time.max.ms: 6000', /broker\.(session|heartbeat)/],
  ['the consumer protocol', java('consumer', { 'group.protocol': 'consumer' }), 'brokers', 'group.consumer.session.timeout.ms=20000 group.consumer.min.session.timeout.ms=20000', /consumer\.heartbeat/],
])('%s gets its own keys and ranges', (_, file, owners, offered, never) => {
  const all = changesFor(file)
    .flatMap(({ scenario, settings }) => appliedOf(scenario, settings))
    .flatMap(({ owner, lines }) => (owners.includes(owner) ? lines.filter((line) => line[0] !== '#').join(' ') : []))
  expect(all).toContain(offered)
  expect(all.join('\n')).not.toMatch(never)
})

// biome-ignore format: a case is one line.
test.each([
  ['the leader gives up after 30 s, and a retry is a duplicate', {}, 'follower-stalls', {}, 'duplicates = 0', true],
  ['without a retry, that record fails', { 'message.send.max.retries': 0 }, 'follower-stalls', {}, 'failed = 0', true],
  ['a longer request.timeout.ms outlasts the stall', { 'request.timeout.ms': 55_000 }, 'follower-stalls', {}, 'duplicates = 0', false],
  ['a full queue rejects at once', { 'queue.buffering.max.kbytes': 4096 }, 'follower-stalls', { rate: 200, recordSize: 1000 }, 'failed = 0', true],
  ['a queue counts records, and no unused room of batches', { 'queue.buffering.max.kbytes': 512 }, 'follower-stalls', { recordSize: 1000 }, 'failed = 0', false],
  ['batches are large', { 'message.timeout.ms': 120_000 }, 'broker-crashes', { rate: 5000, recordSize: 1000, latency: 20 }, 'failed = 0', false],
])('with librdkafka, %s', async (_, settings, failureId, workload, required, fails) => {
  const configs = [textOf(python('Producer', { acks: 'all', ...settings }))]
  const { system } = withConfigurations(parse({ ...small([failureId], workload), requirements: [required] }), configs)
  const { failures } = JSON.parse((await command('review - --quick --format json', JSON.stringify(system))).stdout)
  expect(failures.map(({ status }) => status === 'fails')).toEqual([false, fails])
})

test('the ranges of librdkafka apply to its files, and a link keeps the client', () => {
  const settings = { 'topic.metadata.refresh.interval.ms': -1, 'linger.ms': 0.5, 'request.timeout.ms': 5000 }
  const { system, problems, notes } = read(python('Producer', settings))
  const { targets, variants } = fromLink(toLink(system))
  expect([problems, targets]).toMatchObject([[], { producer: 'librdkafka' }])
  expect(variants[0].config.cluster['topic.request.timeout.ms']).toBe(5000)
  expect(variants[0]).toMatchObject({
    clients: { producer: 'librdkafka' },
    config: { cluster: { 'topic.metadata.refresh.interval.ms': -1, 'linger.ms': 0.5 } },
  })
  expect(notes.join('\n')).not.toMatch(/do not affect the results.*request\.timeout/)
})

test('a broker is fenced after its session less a heartbeat', () => {
  const { scenario, settings } = changesFor(java('producer', { acks: 'all' })).find(
    ({ settings: [{ id, to }] }) => id === 'broker.session.timeout.ms' && to === 6000,
  )
  expect(statedCostsOf(scenario, settings)).toEqual([expect.stringMatching(/pauses for more than 4\ss can be fenced/)])
})

// A session of 20 s gives about 23 s, and the shortest one of 10 s about 11 s.
wholeRunTest.each([
  ['keeps a tenth of the limit', 25.3, 15_000],
  ['only meets a limit that leaves no room', 12, 10_000],
])('a change %s', (_, limit, session) => {
  const report = review(small(['consumer-crashes'], { consumers: 3 }), { requirements: [`readGap <= ${limit} s`] })
  expect(report.holdsWithChanges).toBe(true)
  expect(Object.assign({}, ...report.changes.map(({ set }) => set))).toMatchObject({ 'session.timeout.ms': session })
})

wholeRunTest('a crashed consumer of librdkafka needs a shorter session, and no shorter poll interval', () => {
  const system = { ...small(['consumer-crashes'], { consumers: 3 }), targets: { consumers: 'librdkafka' } }
  const { changes } = review(system, { requirements: ['readGap <= 30 s'] })
  expect(changes.flatMap(({ set }) => Object.keys(set))).toEqual(['session.timeout.ms'])
})

// biome-ignore format: a case is one line.
test.each([
  [java('producer', { retries: 0 }), 'request.timeout.ms', 'If a request takes longer than the new timeout, its records fail.'],
  [python('Producer', { retries: 0 }), 'request.timeout.ms', 'If a request takes longer than the new timeout, its records fail.'],
  [python('Producer', { retries: 0 }), 'topic.request.timeout.ms', 'If a request takes longer than the new timeout, its records fail.'],
  [java('producer', { retries: 0 }), 'consumer.request.timeout.ms', 'If a request takes longer than the new timeout, the client sends it again.'],
  [java('producer', { 'enable.idempotence': 'true' }), 'request.timeout.ms', 'If a request takes longer than the new timeout, the client sends it again.'],
  [python('Producer', { retries: 3 }), 'request.timeout.ms', 'Without idempotence, retries can duplicate records.'],
])('the cost of a shorter request timeout depends on the retries (%#)', (file, id, cost) => {
  const { system } = read(file)
  const steps = [{ input: inputOf(system, id), id, from: 30_000, to: 15_000 }]
  expect(statedCostsOf(applyValueChanges(system, 0, steps), steps)).toEqual([cost])
})

test('without retries, a shorter request timeout fails the call of an admin client', () => {
  const id = 'request.timeout.ms'
  const scenario = parse({
    lab: 'requests',
    world: { workload: { kind: 'admin' } },
    variants: [{ kafka: '3.9', config: { admin: { retries: 0 } } }],
  })
  const steps = [{ input: inputOf(scenario, id), id, from: 30_000, to: 15_000 }]
  expect(statedCostsOf(applyValueChanges(scenario, 0, steps), steps)).toEqual([
    'If a request takes longer than the new timeout, the call fails.',
  ])
})
