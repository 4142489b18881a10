// Generated scenarios in which real Kafka differs. Their results say so, and those of similar ones do not.

import { expect, test } from 'vitest'
import { run } from '../../../../src/entry/library/index.ts'

const cooperative = {
  lab: 'failover',
  world: {
    workload: { partitions: 3, consumers: 2, combinedNodes: false, startupTime: 6000 },
    faults: [
      { kind: 'pause', at: 3500, until: 14000, node: 1 },
      { kind: 'crash', at: 6500, until: 20500, consumer: 2 },
    ],
  },
  variants: [
    {
      kafka: '3.9',
      config: {
        acks: 1,
        'request.timeout.ms': 5500,
        'min.insync.replicas': 1,
        'broker.session.timeout.ms': 9000,
        consumer: {
          'session.timeout.ms': 9000,
          'heartbeat.interval.ms': 1000,
          'partition.assignment.strategy': 'CooperativeStickyAssignor',
          'enable.auto.commit': false,
        },
      },
    },
  ],
  until: 36500,
}
const twoControllers = {
  lab: 'failover',
  world: {
    workload: { partitions: 3, consumers: 3, combinedNodes: true, startupTime: 6000 },
    faults: [
      { kind: 'kill', at: 4500, until: 16500, node: 1 },
      { kind: 'pause', at: 8000, until: 20500, node: 2 },
    ],
  },
  variants: [
    {
      kafka: '4.4',
      config: {
        acks: 'all',
        'request.timeout.ms': 4000,
        'min.insync.replicas': 2,
        'broker.session.timeout.ms': 6000,
        consumer: {
          'session.timeout.ms': 9000,
          'heartbeat.interval.ms': 2000,
          'partition.assignment.strategy': 'CooperativeStickyAssignor',
          'enable.auto.commit': true,
        },
      },
    },
  ],
  until: 36500,
}

const caveatsOf = (file) => String(run(file).caveats)

test('the failed commits of a cooperative rebalance are a lower bound', () => {
  expect(caveatsOf(cooperative)).toContain('cooperative rebalance are counted as one')
  expect(caveatsOf({ ...cooperative, variants: [{ kafka: '3.9' }] })).not.toContain('count once')
})

test('a controller without a majority can still fence a broker', () => {
  const { world } = twoControllers
  expect(caveatsOf(twoControllers)).toContain('has lost its majority')
  expect(caveatsOf({ ...twoControllers, world: { ...world, faults: world.faults.slice(0, 1) } })).not.toContain(
    'majority',
  )
})
