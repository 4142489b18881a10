// The measures of consumers in real runs, and the simulated ranges that they must be in.

import { describe, expect, test } from 'vitest'
import { testTable } from '../../../../src/analysis/causes/testTable.ts'
import { comparedOf } from '../../../../src/analysis/results/mainMeasure.ts'
import { perform, runScenario } from '../../../../src/analysis/results/runScenario.ts'
import { resultWithConsumers } from '../../../../src/entry/cli/confirm/consumers.ts'
import { processedTwice } from '../../../../src/entry/cli/confirm/groups.ts'
import { simulatedRange } from '../../../../src/entry/cli/confirm/judge.ts'
import { scenarioIn } from './scenarioIn.ts'

async function expectInRange(file, real) {
  const simulated = runScenario(await scenarioIn(file))
  const run = { ...simulated, analysis: perform(testTable(simulated, comparedOf(simulated))).table }
  for (const [id, values] of Object.entries(real)) {
    const { min, max } = simulatedRange(run, 0, id)
    const tolerance = id === 'readGap' || id === 'unread' ? 1000 : 0
    expect(Math.min(...values), id).toBeGreaterThanOrEqual(min - tolerance)
    expect(Math.max(...values), id).toBeLessThanOrEqual(max + tolerance)
  }
}

describe('the range over seeds has the real values', () => {
  test('of a paused coordinator that returns, on Kafka 3.9.1', () =>
    expectInRange(
      {
        lab: 'failover',
        until: '40 s',
        world: {
          workload: { partitions: 3, consumers: 3 },
          faults: [{ kind: 'pause', node: 0, at: '5 s', until: '19 s' }],
        },
        variants: [
          { kafka: '3.9', config: { consumer: { 'session.timeout.ms': 8000, 'heartbeat.interval.ms': 2000 } } },
        ],
      },
      { readGap: [14_678, 17_013], unread: [509, 1633], processedTwice: [104, 0, 16, 10, 113], rebalances: [0, 1] },
    ))

  test('of a backlog whose batches are too slow, on Kafka 4.4.0', () =>
    expectInRange(
      {
        lab: 'groups',
        until: '50 s',
        world: { nodes: 2, workload: { partitions: 4, backlog: 300, timePerRecord: 40, recordEvery: 1000 } },
        variants: [
          {
            kafka: '4.4',
            config: { 'max.poll.interval.ms': 8000, 'max.poll.records': 250, 'enable.auto.commit': false },
          },
        ],
      },
      { unread: [16_021, 16_087], removals: [6], duplicates: [500], rebalances: [6] },
    ))
})

const event = (at, process, kind, text = '') => ({ at, process, kind, text })
const plan = { until: 30_000, workload: { partitions: 2, backlog: 0, recordEvery: 200, timePerRecord: 10 } }

test('a rebalance of a replaced coordinator does not count', () => {
  const events = [
    event(-9000, 'broker-0', 'coordinator'),
    event(1000, 'broker-0', 'rebalance'),
    event(12_399, 'broker-1', 'coordinator'),
    event(19_021, 'broker-0', 'rebalance'),
    event(20_152, 'broker-1', 'rebalance'),
  ]
  expect(resultWithConsumers({ measures: {} }, events, plan).measures.rebalances).toBe(2)
})

test('the records that a crashed consumer has not reached are not processed twice', () => {
  const poll = (at, process) => [event(at, process, 'batch', '0 0 100'), event(at, process, 'batch', '1 0 100')]
  const events = [...poll(0, 'member-0'), event(1200, 'member-0', 'SIGKILL'), ...poll(9000, 'clients')]
  expect(processedTwice(events, plan)).toBe(120)
})
