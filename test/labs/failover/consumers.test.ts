import { describe, expect, test } from 'vitest'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { convert } from '../../../src/labs/failover/convert.ts'
import { fault, read, run } from './run.ts'

const SYNC = { 'enable.auto.commit': false }
const ofZone = { kind: 'stop zone', at: 5000 }

// biome-ignore format: a case is one line.
test.each([
  ['without a fault, each record is read at once', {}, {}, [], { readGap: [200, 220], unread: [0, 10], rebalances: [0, 0] }],
  ['a killed leader causes no rebalance', {}, {}, [fault('kill', 0, 5000)], { readGap: [7000, 12_000], rebalances: [0, 0] }],
  ['with acks=1, a killed follower stops only the reads', {}, { acks: 1 }, [fault('kill', 1, 5000)], { outage: [0, 20], unread: [7000, 11_000] }],
  ['the timeout of the producer does not help the consumer', {}, { 'request.timeout.ms': 12_000 }, [fault('pause', 0, 5000)], { readGap: [30_000, 31_000] }],
  ['a fault that only the producer sees leaves no record unread', {}, {}, [fault('cut link', 0, 5000, 9000)], { unread: [0, 10] }],
  ['commitSync() waits while the group is loaded', { loadTime: 20_000 }, SYNC, [fault('shut down', 0, 5000)], { readGap: [19_000, 22_000], rebalances: [0, 0] }],
  ['auto-commit does not', { loadTime: 20_000 }, {}, [fault('shut down', 0, 5000)], { readGap: [200, 1500] }],
  ['a zone takes its consumer with it', { zones: 3, coordinator: 2 }, {}, [ofZone], { readGap: [42_000, 49_000], rebalances: [1, 1] }],
  ['a new coordinator starts its session again', { zones: 3 }, {}, [ofZone], { readGap: [55_000, 62_000] }],
  ['a consumer that closes hands over at its commit', {}, {}, [fault('close', 0, 5000)], { readGap: [200, 3500], processedTwice: [0, 0] }],
  ['the commit of close() finds a coordinator that has moved', {}, {}, [fault('shut down', 0, 5000), fault('close', 0, 5600)], { readGap: [200, 5000], processedTwice: [0, 0] }],
  ['also with the consumer protocol', {}, { 'group.protocol': 'consumer' }, [fault('shut down', 0, 5000), fault('close', 0, 5600)], { readGap: [200, 7000], processedTwice: [0, 0] }],
  ['close() gives up its commit after the request timeout, and does not leave', { loadTime: 20_000 }, { consumer: { 'request.timeout.ms': 5000 } }, [fault('shut down', 0, 5000), fault('close', 0, 5600)], { readGap: [60_000, 75_000] }],
  ['`node` is the index of a consumer', {}, {}, [fault('crash', 1, 5000)], { readGap: [200, 700], rebalances: [1, 1] }],
])('%s', (_, workload, config, faults, expected) => {
  const { values } = run({ until: 80_000, workload: { consumers: 2, ...workload }, config, faults })
  for (const [id, [least, most]] of Object.entries(expected)) expect(values[id], id).toSatisfy((value) => least <= value && value <= most)
})

test.each([
  ['replaced', 19_000, { 'session.timeout.ms': 8000, 'heartbeat.interval.ms': 2000 }],
  ['not replaced', 11_500, { 'session.timeout.ms': 6000, 'heartbeat.interval.ms': 2000 }],
])('a coordinator that resumes and is %s removes members with some seeds', (_, until, config) => {
  const setup = {
    until: 30_000,
    workload: { partitions: 3, consumers: 3 },
    config,
    faults: [fault('pause', 0, 5000, until)],
  }
  const repeats = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => run({ ...setup, seed }).values.processedTwice > 0)
  expect(new Set(repeats).size).toBe(2)
})

describe('a file', () => {
  test('keeps the settings of the producer and the consumers apart', () => {
    const config = {
      producer: { 'request.timeout.ms': '5 s' },
      consumer: { 'request.timeout.ms': '8 s', 'session.timeout.ms': '20 s' },
    }
    const { scenario, warnings } = read({ workload: { consumers: 1 }, config })
    expect(warnings).toBeUndefined()
    expect(scenario.variants[0].config.cluster).toEqual({
      'request.timeout.ms': 5000,
      'consumer.request.timeout.ms': 8000,
      'session.timeout.ms': 20_000,
    })
  })

  test.each([
    [{ faults: [fault('crash', 0, 5000)] }, 'world.faults.0.kind'],
    [{ workload: { consumers: 1, coordinator: 4 } }, 'world.workload.coordinator'],
    [
      { workload: { consumers: 1 }, config: { consumer: { 'session.timeout.ms': 2000 } } },
      'variants.0.config.consumer.session.timeout.ms',
    ],
  ])('is refused with %j', (setup, path) => {
    expect(read(setup).problems.map((problem) => problem.path)).toEqual([path])
  })

  test('of a group opens here if a broker fails in it', () => {
    const { scenario, warnings } = fromValue({
      lab: 'groups',
      world: { nodes: 4, faults: [fault('kill', 1, '20 s'), fault('pause', 3, '5 s')] },
      variants: [{ config: { 'retry.backoff.ms': 50 } }],
    })
    expect(scenario).toMatchObject({
      lab: 'failover',
      world: {
        workload: { consumers: 4 },
        faults: [
          { kind: 'kill', node: 1 },
          { kind: 'pause consumer', consumer: 4 },
        ],
      },
      variants: [{ config: { cluster: { 'consumer.retry.backoff.ms': 50 } } }],
    })
    expect(warnings.map(({ path }) => path)).toEqual(['world.faults.0.kind'])
  })
})

test('a coordinator that moves becomes a killed broker', () => {
  const { scenario } = fromValue({ lab: 'groups', world: { faults: [{ kind: 'move coordinator', at: 5000 }] } })
  expect(convert(scenario).world.faults).toEqual([{ kind: 'kill', node: 0, at: 5000, on: true }])
})
