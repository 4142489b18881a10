import { expect, test } from 'vitest'
import { joinNotes } from '../../../src/analysis/results/notes/joinNotes.ts'
import { textsOf } from '../../../src/analysis/results/notes/note.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { fault, read } from './run.ts'

test.each([
  [{ nodes: 2, workload: { replicas: 3 } }, 'world.workload.replicas', 'A topic cannot have 3 replicas on 2 brokers.'],
  [{ knobs: { mode: 'ZooKeeper' } }, 'variants.0.knobs.mode', 'Kafka 4.4 cannot run with ZooKeeper.'],
  [{ kafka: '3.2', knobs: { mode: 'KRaft' } }, 'variants.0.knobs.mode', 'Kafka 3.2 has no KRaft mode for production.'],
  [{ kafka: '2.4' }, 'variants.0.kafka', 'Kafka 2.4 is too old for this lab.'],
  [{ nodes: 61 }, 'world.nodes', '60'],
  [{ workload: { partitions: 1001 } }, 'world.workload.partitions', '1000'],
  [{ workload: { consumers: 201 } }, 'world.workload.consumers', '200'],
  [{ workload: { rate: 1_000_001 } }, 'world.workload.rate', '1000000/s'],
  [{ workload: { rate: 20_000, detail: 'exact' } }, 'world.workload.detail', 'reduced'],
  [{ config: { 'broker.heartbeat.interval.ms': 0 } }, 'variants.0.config.broker.heartbeat.interval.ms', 'at least 1'],
  [{ config: { 'replica.lag.time.max.ms': 100 } }, 'variants.0.config.replica.lag.time.max.ms', '500'],
])('%j gets a sentence', (setup, path, text) => {
  const [problem, ...others] = read(setup).problems
  expect([problem.path, others]).toEqual([path, []])
  expect(`${problem.what} ${problem.hint}`).toContain(text)
})

test('a file with fewer than 3 brokers has as many replicas', () =>
  expect(read({ nodes: 2 }).scenario.world.workload.replicas).toBe(2))

test('an edit that leaves too few brokers is reported', () =>
  expect(configRejectionsOf(setNodeCount(read({}).scenario, 2))).toMatchObject([{ path: 'world.workload.replicas' }]))

test('a setting in the wrong configuration has no effect, and gets a warning', () => {
  const { scenario, warnings } = read({ config: { producer: { 'min.insync.replicas': 2 }, topic: { acks: 1 } } })
  expect(scenario.variants[0].config).toEqual({})
  expect(warnings.map(({ hint }) => hint)).toEqual(['Move it to "topic".', 'Move it to "producer".'])
})

test('only the session of the cluster’s mode is an input', () => {
  const { scenario } = read({ kafka: '3.9' })
  const zookeeper = inputOf(scenario, 'mode').set(scenario, [0], 'ZooKeeper')
  const sessionsOf = (of) => ['broker', 'zookeeper'].filter((name) => inputOf(of, `${name}.session.timeout.ms`))
  expect([scenario, zookeeper].map(sessionsOf)).toEqual([['broker'], ['zookeeper']])
  expect(inputOf(zookeeper, 'mode').set(zookeeper, [0], 'KRaft')).toEqual(scenario)
})

test('a link keeps the workload, the mode and the settings', () => {
  const { scenario } = read({
    kafka: '3.6.1',
    knobs: { mode: 'ZooKeeper' },
    nodes: 5,
    workload: { partitions: 4, replicas: 5, recordSize: 100, tickTime: 500, startupTime: '2 min' },
    config: { acks: 1, 'zookeeper.session.timeout.ms': '6 s' },
    faults: [{ kind: 'rolling restart', at: 1000 }, fault('cut replication', 3, 5, 9)],
  })
  expect(decode(encode(scenario)).scenario).toEqual(scenario)
})

test.each([
  [{ faults: [fault('pause', 0, 5000)] }, ''],
  [
    { kafka: '3.5', workload: { partitions: 2 } },
    'We checked the simulation against real failovers, but not with Kafka 3.5 or several partitions.',
  ],
  [{ faults: [fault('black hole', 0, 5000)] }, ''],
  [
    { kafka: '2.8', config: { 'zookeeper.session.timeout.ms': 60_000 } },
    'ZooKeeper limits the session timeout to between 2 and 20 ticks, so it is 40 s.',
  ],
])('the remarks on %j', (setup, text) => {
  const { traces, scenario } = runScenario(read(setup).scenario)
  expect(textsOf(joinNotes([model.notes(traces[0], scenario, 0)])).join(' ')).toBe(text)
})
