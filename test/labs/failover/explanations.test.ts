// The entries of the table of written explanations that the first edits of the gallery's examples do not reach.

import { expect, test } from 'vitest'
import { writtenExplanationOf } from '../../../src/analysis/results/explanations/written.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { editedPreset, runOf, withLanes } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { randomSetup, randomSetupWithConsumers, seeds } from './random.ts'
import { fault, read } from './run.ts'

// biome-ignore format: a case is one line.
test.each([
  ['quick-restart', {}, 1, 'outage', 'it cannot register while the session of its old process lasts'],
  ['zookeeper-or-kraft', {}, 0, 'outage', 'ZooKeeper gives up on the killed broker 1'],
  ['java-or-librdkafka', {}, 1, 'outage', 'only when socket.timeout.ms=60000 expires'],
  ['broker-gc-pause', {}, 0, 'outage', 'is back before its session expires'],
  ['broker-gc-pause', {}, 1, 'outage', 'The leader has moved, but the producer waits until broker 1 responds again.'],
  ['broker-gc-pause', { 'request.timeout.ms': 1000 }, 1, 'outage', 'broker.session.timeout.ms=4000'],
  ['broker-gc-pause', { 'fault.1.length': 1500 }, 1, 'outage', 'is back before its session expires'],
  ['killed-or-frozen', { 'request.timeout.ms': 7000 }, 1, 'outage', 'By then, the producer is waiting for the frozen broker 1 again'],
  ['killed-or-frozen', {}, 1, 'leaderless', 'The controller gives up on the frozen broker 1'],
  ['killed-or-frozen', {}, 0, 'expired', 'none of its heartbeats arrives'],
  ['combined-node-killed', {}, 0, 'outage', 'A newly elected controller starts the session of every broker again.'],
  ['paused-leader-truncates', {}, 0, 'lost', 'deletes them when it follows the new leader'],
  ['paused-leader-truncates', {}, 1, 'lost', 'the old leader cannot acknowledge records'],
  ['isolated-leader', {}, 0, 'lost', 'keeps accepting records that no follower gets'],
  ['failover-duplicates', {}, 0, 'duplicates', 'each retry adds a copy'],
  ['failover-duplicates', {}, 1, 'duplicates', 'the leader recognizes their sequence numbers'],
  ['broker-dies', {}, 1, 'readGap', 'there is nothing new to read'],
  ['broker-dies', { 'request.timeout.ms': 10_000 }, 1, 'readGap', 'its own request.timeout.ms=30000 expires'],
  ['broker-dies', { 'consumer.request.timeout.ms': 10_000 }, 1, 'readGap', 'until the producer’s request.timeout.ms=30000 expires'],
  ['coordinator-freezes', {}, 0, 'readGap', 'cannot poll while it waits in commitSync()'],
  ['coordinator-freezes', {}, 1, 'readGap', 'The consumers keep reading while their coordinator is replaced.'],
  ['healthy-consumer-removed', {}, 0, 'processedTwice', 'its heartbeats do not reach the current coordinator'],
  ['healthy-consumer-removed', {}, 1, 'processedTwice', 'so they stay in the group'],
  ['zone-fails', {}, 0, 'readGap', 'the group cannot reassign its partitions'],
  ['zone-fails', {}, 1, 'readGap', 'The next owner of the partition then loses more time'],
])('%s with %o, variant %i, about %s: %s', (id, values, variant, measure, words) =>
  expect(writtenExplanationOf(runScenario(editedPreset(id, values)), variant, measure)?.text).toContain(words),
)

test.each([
  ['2.8', {}, true],
  ['3.8', { acks: '1', 'enable.idempotence': 'false' }, false],
])('a loss with Kafka %s and %o is blamed on the default of acks: %s', (kafka, cluster, isByDefault) => {
  const scenario = { ...editedPreset('isolated-leader', {}), variants: [{ name: 'Today', kafka, config: { cluster } }] }
  const { text } = writtenExplanationOf(runScenario(scenario), 0, 'lost')
  expect(text).toContain('acks=1')
  expect(text.includes('the default of this release')).toBe(isByDefault)
})

const [kill, freeze, offline] = ['kill', 'pause', 'black hole'].map((kind) => fault(kind, 0, 5000))
const controllerDies = (controller: number) => ({ kind: 'kill controller', controller, at: 2000 })
const consumerFault = (kind: string, until?: number) => ({ kind, consumer: 1, at: 5000, ...(until && { until }) })
const rollingRestart = { kind: 'rolling restart', at: 5000 }
const shortDelivery = { 'request.timeout.ms': 2000, 'delivery.timeout.ms': 4000 }
const minIsr = (value: number) => ({ 'min.insync.replicas': value })
const probesPort = {
  faults: [rollingRestart],
  workload: { restartWaitsFor: 'port', catchUpTime: 60_000 },
  config: minIsr(2),
}
const saturated = {
  latency: 100,
  until: 15_000,
  workload: { rate: '100/s', recordSize: 9000, detail: 'exact' },
  config: { acks: '1', ...shortDelivery },
}
const oldIsolation = { kafka: '2.6', until: 100_000, faults: [fault('isolate', 0, 5000)] }

// biome-ignore format: a case is one line.
test.each([
  ['It stops only when it tries to shrink the ISR after replica.lag.time.max.ms=30000', 'lost', oldIsolation],
  ['Broker 1 blocks all writes while it waits for ZooKeeper', 'outage', oldIsolation],
  ['which blocks all reads while it waits for ZooKeeper', 'readGap', { ...oldIsolation, workload: { consumers: 1, coordinator: 2 } }],
  ['answers each fetch without records', 'readGap', { ...oldIsolation, until: 200_000, workload: { partitions: 4, consumers: 2, coordinator: 2 }, config: { 'consumer.metadata.max.age.ms': 86_400_000 } }],
  ['Broker 1 blocks writes and reads while it waits for ZooKeeper', 'outage', { ...oldIsolation, faults: [fault('isolate', 0, 5000, 18_000)], config: { 'replica.lag.time.max.ms': 5000, 'zookeeper.session.timeout.ms': 40_000 } }],
  ['the isolated broker 1 accepts records', 'lost', { ...oldIsolation, workload: { rate: '5000/s' } }],
  ['Without broker 2 and broker 3, too few replicas are in sync for min.insync.replicas=2.', 'outage', { faults: [fault('kill', 1, 5000), fault('kill', 2, 5000)], config: minIsr(2) }],
  ['The topic has only 3 replicas', 'outage', { kafka: '3.5', config: minIsr(4) }],
  ['The rolling restart waits only for an open port', 'outage', probesPort],
  ['The rolling restart waits only for an open port', 'failed', { ...probesPort, config: { ...minIsr(2), ...shortDelivery } }],
  ['so they have no majority', 'outage', { faults: [controllerDies(1), controllerDies(2), kill] }],
  ['The controllers have no majority', 'failed', { faults: [controllerDies(1), controllerDies(2), kill], config: shortDelivery }],
  ['The only controller is down', 'outage', { faults: [controllerDies(1), kill], workload: { controllers: 1 } }],
  ['The active controller has failed too.', 'outage', { faults: [kill], workload: { combinedNodes: true, electionTime: 20_000 } }],
  ['more than the connection can carry', 'outage', saturated],
  ['more than the connection can carry', 'failed', saturated],
  ['is already reconnecting to the old leader', 'outage', { until: 200_000, faults: [fault('shut down', 0, 5000), fault('pause', 1, 5000)] }],
  ['has the only replica', 'outage', { faults: [kill], workload: { replicas: 1 } }],
  ['a replica that may lack records cannot take over', 'outage', { faults: [fault('kill', 1, 1000, 25_000), fault('kill', 0, 15_000)], workload: { replicas: 2 } }],
  ['although it lacks the newest records', 'lost', { faults: [fault('kill', 1, 1000, 25_000), fault('kill', 0, 15_000)], workload: { replicas: 2 }, config: { 'unclean.leader.election.enable': true } }],
  ['Only the producer has trouble reaching broker 1', 'outage', { faults: [fault('mute', 0, 5000, 20_000)] }],
  ['no timeout of its own for a connection attempt', 'outage', { kafka: '2.5', faults: [fault('cut link', 0, 5000)], config: { 'request.timeout.ms': 2000 } }],
  ['With retries=0, the producer has no further attempt', 'failed', { faults: [freeze], config: { retries: 0, 'enable.idempotence': false } }],
  ['fill buffer.memory=100000', 'blocked', { faults: [freeze], workload: { recordSize: 10_000 }, config: { 'buffer.memory': 100_000 } }],
  ['does not notice that its records never reach a leader', 'lost', { faults: [offline], config: { acks: '0' } }],
  ['With acks=0, a record counts as sent', 'outage', { faults: [fault('pause', 0, 5000, 7000)], config: { acks: '0' } }],
  ['the leader does not wait for its followers', 'outage', { faults: [fault('kill', 1, 5000)], config: { acks: '1' } }],
  ['does not need its connection to a follower', 'outage', { faults: [fault('cut link', 1, 5000)] }],
  ['does not affect any replica of the topic', 'outage', { faults: [fault('kill', 2, 5000)], workload: { replicas: 2 } }],
  ['The controllers have lost their majority', 'outage', { faults: [controllerDies(1), controllerDies(2)] }],
  ['Clients talk only to brokers', 'outage', { faults: [controllerDies(1)] }],
  ['None of the consumers is working', 'readGap', { faults: [consumerFault('close')], workload: { consumers: 1 } }],
  ['processes a batch for', 'readGap', { faults: [consumerFault('slow batch', 25_000)], workload: { consumers: 1 } }],
  ['only one broker can be the coordinator', 'readGap', { faults: [fault('kill', 2, 5000)], workload: { consumers: 1, coordinator: 3, replicas: 2 }, config: { 'offsets.topic.replication.factor': 1, 'enable.auto.commit': false } }],
  ['Records arrive faster than 1 working consumer can process them.', 'age', { workload: { consumers: 1, timePerRecord: 400 } }],
])('%s (%s)', (words, measure, setup) => {
  const { scenario, problems } = read(setup)
  expect(problems ?? []).toEqual([])
  expect(writtenExplanationOf(runOf(scenario), 0, measure)?.text).toContain(words)
})

test('a partition with several failed replicas has a row for its ISR', () => {
  const world = { faults: [fault('kill', 1, 5000), fault('kill', 2, 5000)] }
  const run = runOf(
    parse({ lab: 'failover', until: 30_000, world, variants: [{ config: minIsr(2) }] }, { onWarning() {} }),
  )
  const { state } = withLanes(run).variants[0].group
  expect(state.tracks.map(({ name }) => name)).toEqual(['leader', 'ISR'])
  expect(state.labels).toContainEqual({ name: '1 in sync', details: ['min.insync.replicas=2'] })
})

test.each(seeds(sampledRuns(40)))('each measure of random scenario %i has whole sentences, or none', (seed) => {
  const setup = seed % 4 === 0 ? { ...randomSetupWithConsumers(seed), until: 90_000 } : randomSetup(seed)
  const run = runOf(read(setup).scenario)
  for (const measure of Object.keys(run.readings[0])) {
    const { text = 'None.', timers = [] } = writtenExplanationOf(run, 0, measure) ?? {}
    expect(text).toMatch(/^[A-Z].*\.$/)
    expect(text).not.toMatch(/undefined|NaN|Infinity|[ ,]{2}\./)
    expect(run.model.timers(run.scenario, 0).map(({ id }) => id)).toEqual(expect.arrayContaining(timers))
  }
})

const distantZones = { until: 150_000, workload: { partitions: 1, zones: 3, zoneLatency: 30 } }

test.each([
  ['outage', 10_000],
  ['outage', 0],
  ['failed', 10_000],
])('a request timeout below the round trip explains %s, and not a fault at %i ms', (measure, at) => {
  const setup = { ...distantZones, faults: [fault('black hole', at === 0 ? 2 : 0, at)] }
  const { scenario } = read({ ...setup, config: { 'request.timeout.ms': 50 } })
  const { text } = writtenExplanationOf(runOf(scenario), 0, measure)
  expect(text).toContain('takes 60 ms, which is longer than request.timeout.ms=50')
  expect(text).not.toContain('offline')
})

test('a request timeout above the round trip leaves the blame with the fault', () => {
  const { scenario } = read({ ...distantZones, faults: [offline], config: { 'request.timeout.ms': 500 } })
  expect(writtenExplanationOf(runOf(scenario), 0, 'outage').text).toContain('offline')
})

test('a loss at a controlled shutdown is explained by acks=1', () => {
  const workload = { partitions: 2, replicas: 2, recordEvery: 50 }
  const run = runOf(read({ nodes: 2, workload, faults: [fault('shut down', 0, 8000)], config: { acks: 1 } }).scenario)
  expect(run.readings[0].lost.value).toBe(1)
  expect(writtenExplanationOf(run, 0, 'lost').text).toContain('With acks=1, it still accepts records')
})
