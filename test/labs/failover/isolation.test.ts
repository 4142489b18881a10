// A broker that only the clients still reach.

import '../../support/smallReview.ts'
import { expect, test } from 'vitest'
import { eventsOfKind, hasRule, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { engine } from '../../../src/labs/failover/engine.ts'
import { APPENDED } from '../../../src/simulation/client/trace/producerEvents.ts'
import { COPIED, HEARTBEAT, PARTITION, ROLE } from '../../../src/simulation/cluster/trace/events.ts'
import { SHRINK_RESUMES } from '../../../src/simulation/cluster/trace/rules.ts'
import { exampleOf } from '../../../src/tools/review/example.ts'
import { absentFailuresOf, failuresIn, withFailure } from '../../../src/tools/review/failures.ts'
import { sampledRuns } from '../../support/sample.ts'
import { dice, randomSetup, randomSetupWithConsumers, seeds } from './random.ts'
import { fault, run, runFile } from './run.ts'

function isolationOf(seed) {
  const { below } = dice(seed + 1e6)
  const at = below(20_000)
  return fault('isolate', 0, at, at + 1 + below(60_000))
}

test.each(seeds(sampledRuns(150)))('case %i: with acks=all and a minimum ISR of 2, nothing is lost', (seed) => {
  const { nodes, workload, config, faults, ...setup } = randomSetup(seed)
  const isolation = isolationOf(seed)
  const { values, trace } = run({
    ...setup,
    until: 100_000,
    nodes: Math.max(3, nodes),
    workload: { ...workload, replicas: Math.max(2, workload.replicas), combinedNodes: seed % 3 === 0 },
    config: { ...config, acks: 'all', 'min.insync.replicas': 2, 'unclean.leader.election.enable': false },
    faults: [isolation, ...faults],
  })
  expect(values.lost).toBe(0)
  const contacts = eventsOfKind(trace, HEARTBEAT, ROLE, COPIED)
    .filter((event) => subjectAt(trace, event).host === 0)
    .map((event) => timeOf(trace, event))
  expect(contacts.filter((at) => isolation.at < at && at < isolation.until)).toEqual([])
})

test.each(seeds(sampledRuns(40)))('case %i: the producer and the consumers recover after an isolation', (seed) => {
  const setup = randomSetupWithConsumers(seed)
  const isolation = { ...isolationOf(seed), node: seed % 2 ? 0 : setup.workload.coordinator - 1 }
  const { trace, input } = run({ ...setup, faults: [isolation, ...setup.faults.slice(2)] })
  expect(engine.progress(trace, input, isolation.until)).toHaveProperty('settledAt')
})

const withAcks1 = (kafka, until) => run({ kafka, config: { acks: 1 }, faults: [fault('isolate', 0, 10_000, until)] })

test.each(['2.8', '4.4'])('with acks=1, Kafka %s loses all that it acknowledges in 30 s', (kafka) => {
  const { values } = withAcks1(kafka, 40_000)
  expect(values.lost).toBeGreaterThanOrEqual(150)
  expect(values.lost).toBeLessThanOrEqual(180)
  expect(withAcks1(kafka, 15_000).values.lost).toBe(0)
})

test('a run does not settle while the isolated leader acknowledges', () => {
  const { trace, input } = withAcks1('4.4')
  expect(engine.progress(trace, input, 10_000).ongoing).toBe('records are still being lost')
})

test('a review has the failure only if it is asked for', () => {
  const system = exampleOf(partOf('failover', 'review'))
  const idsOf = (failures) => failures.map(({ id }) => id)
  expect(idsOf(absentFailuresOf(system))).toEqual(['two-brokers-fail', 'leader-isolated'])
  const asked = failuresIn(withFailure(system, 'leader-isolated'), 0)
  expect(idsOf(asked)).toEqual([...idsOf(failuresIn(system, 0)), 'leader-isolated'])
})

const LAG_MS = 10_000
const withShortLag = (kafka, config = {}, world = {}) =>
  run({
    kafka,
    until: 100_000,
    config: { acks: 1, 'replica.lag.time.max.ms': LAG_MS, ...config },
    faults: [fault('isolate', 0, 10_000)],
    ...world,
  })

const appendTimesOf = (trace, broker) =>
  eventsOfKind(trace, APPENDED)
    .filter((event) => subjectAt(trace, event).host === broker)
    .map((event) => timeOf(trace, event))

test.each(seeds(sampledRuns(60)))('case %i: up to Kafka 2.6, the appends end with the check of the ISR', (seed) => {
  const { below, pick } = dice(seed)
  const [at, lagMs] = [1000 + below(10_000), 3000 + below(20_000)]
  const until = at + 2 * lagMs + below(40_000)
  const config = { acks: pick([0, 1]), 'replica.lag.time.max.ms': lagMs }
  const world = { seed, until: until + 60_000, faults: [fault('isolate', 0, at, until)] }
  const { trace, input } = withShortLag(pick(['2.5', '2.6']), config, world)
  const lastAppendAt = appendTimesOf(trace, 0).findLast((time) => time < until)
  // The followers have last caught up at most a fetch before the fault, and the records are 200 ms apart.
  expect(lastAppendAt - at).toBeGreaterThan(lagMs - 500 - 200)
  expect(lastAppendAt - at).toBeLessThanOrEqual(1.5 * lagMs)
  expect(engine.progress(trace, input, until)).toHaveProperty('settledAt')
})

test('like real brokers of 2.6.3, an isolated leader loses 30 s to 45 s of records, and then blocks for a request timeout', () => {
  const faults = [fault('isolate', 0, 10_000, 120_000)]
  // The real producer was new, so no periodic metadata update showed it the new leader.
  const config = { acks: 1, 'metadata.max.age.ms': 86_400_000 }
  const { values } = run({ kafka: '2.6', until: 140_000, workload: { rate: '10/s' }, config, faults })
  expect(values.lost).toBeGreaterThanOrEqual(300)
  expect(values.lost).toBeLessThanOrEqual(450)
  expect(values.outage).toBeGreaterThanOrEqual(30_000)
  expect(values.outage).toBeLessThan(32_000)
})

test('from Kafka 2.7, an isolated leader appends without end', () =>
  expect(appendTimesOf(withShortLag('2.7').trace, 0).at(-1)).toBeGreaterThan(99_000))

test('a leader that still has its session shrinks the ISR when it reaches ZooKeeper again, and loses nothing', () => {
  const faults = [fault('isolate', 0, 10_000, 28_000)]
  const { values, trace } = withShortLag('2.6', { 'zookeeper.session.timeout.ms': 40_000 }, { faults })
  expect(values).toMatchObject({ lost: 0, failed: 0 })
  expect(values.outage).toBeGreaterThan(3000)
  const shrinks = eventsOfKind(trace, PARTITION).filter((event) => hasRule(trace, event, SHRINK_RESUMES))
  expect(shrinks.map((event) => timeOf(trace, event) >= 28_000)).toEqual([true])
})

test('a leader that waits for ZooKeeper blocks fetches too, so a consumer finds the new leader after its request timeout', () => {
  const world = { workload: { consumers: 1, coordinator: 2 } }
  expect(withShortLag('2.6', {}, world).values.readGap).toBeLessThan(1.5 * LAG_MS + 35_000)
})

test.each(seeds(sampledRuns(60)))(
  'case %i: with acks=0, the loss ends when the former leader rejects a record',
  (seed) => {
    const { below, pick } = dice(seed)
    const at = 1000 + below(10_000)
    const until = at + 25_000 + below(20_000)
    const variant = {
      kafka: pick(['2.8', '3.5', '4.4']),
      clients: { producer: seed % 2 ? 'librdkafka' : 'java' },
      config: { producer: { acks: 0 } },
    }
    const world = { faults: [fault('isolate', 0, at, until)] }
    const { trace, lost } = runFile({ lab: 'failover', seed, until: until + 20_000, world, variants: [variant] })
    // The broker needs up to 2.4 s to learn of its successor, and the producer then asks for metadata.
    expect(timeOf(trace, lost.at(-1))).toBeLessThan(until + 4000)
  },
)
