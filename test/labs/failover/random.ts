// Scenarios that are drawn from a seed.

import { uniform } from '../../../src/base/core/random.ts'
import { groupKinds } from '../../../src/labs/failover/consumerFaults.ts'
import { SEED } from '../../support/propertySeed.ts'
import { fault } from './run.ts'

export const seeds = (count) => Array.from({ length: count }, (_, n) => n + 1)

export function dice(seed) {
  let draws = 0
  const below = (bound) => Math.floor(uniform(SEED, 'failover', `case ${seed}`, draws++) * bound)
  return { below, pick: (values) => values[below(values.length)] }
}

const clusters = [
  { kafka: '2.5' },
  { kafka: '2.8' },
  { kafka: '3.5' },
  { kafka: '3.9', knobs: { mode: 'ZooKeeper' } },
  { kafka: '3.9' },
  { kafka: '4.4' },
]
const kinds = [
  'kill',
  'shut down',
  'pause',
  'black hole',
  'cut replication',
  'restart',
  'rolling restart',
  'cut link',
  'mute',
]

export function randomSetup(seed) {
  const { below, pick } = dice(seed)
  const nodes = 1 + below(5)
  const acks = pick(['all', 'all', '1', '0'])
  return {
    ...pick(clusters),
    seed,
    nodes,
    latency: pick([0, 1, 30]),
    workload: {
      partitions: 1 + below(3),
      replicas: 1 + below(nodes),
      recordEvery: pick([150, 700]),
      metadataDelay: pick([0, 100, 900]),
    },
    config: {
      acks,
      'enable.idempotence': acks === 'all' && pick([true, false]),
      'min.insync.replicas': 1 + below(3),
      'unclean.leader.election.enable': pick([true, false]),
      'request.timeout.ms': pick([2000, 10_000]),
      'delivery.timeout.ms': pick([12_000, 120_000]),
      'replica.lag.time.max.ms': pick([4000, 30_000]),
    },
    faults: seeds(below(5)).map(() => {
      const [kind, at] = [pick(kinds), below(30_000)]
      const hasEnd = !kind.includes('restart') && below(4) > 0
      return {
        ...fault(kind, below(nodes), at, hasEnd && at + 1 + below(25_000)),
        ...(kind === 'rolling restart' && { node: undefined }),
      }
    }),
  }
}

/** All faults end, and the cluster has enough replicas for min.insync.replicas. */
export function randomSetupWithConsumers(seed) {
  const setup = randomSetup(seed)
  const { below, pick } = dice(-seed)
  const consumers = 1 + below(4)
  const isClassic = setup.kafka !== '4.4' || below(3) === 0
  const faults = seeds(below(4)).map(() => ({
    kind: pick([...groupKinds.keys(), 'stop zone', 'cut zone']),
    at: below(30_000),
    node: below(consumers),
  }))
  return {
    ...setup,
    until: 260_000,
    workload: {
      ...setup.workload,
      recordEvery: 2000,
      consumers,
      zones: 1 + below(3),
      coordinator: 1 + below(setup.nodes),
      timePerRecord: pick([0, 20]),
      loadTime: pick([0, 100, 8000]),
    },
    config: {
      ...setup.config,
      'min.insync.replicas': Math.min(setup.config['min.insync.replicas'], setup.workload.replicas),
      consumer: {
        'enable.auto.commit': pick([true, false]),
        'request.timeout.ms': pick([4000, 30_000]),
        'metadata.max.age.ms': pick([4000, 300_000]),
        'default.api.timeout.ms': pick([4000, 60_000]),
        'max.poll.interval.ms': pick([15_000, 60_000]),
        'group.instance.id': pick(['none', 'none', 'per-consumer']),
        ...(isClassic
          ? {
              'session.timeout.ms': pick([6000, 45_000]),
              'partition.assignment.strategy': pick(['RangeAssignor', 'CooperativeStickyAssignor']),
            }
          : { 'group.protocol': 'consumer' }),
      },
      ...(!isClassic && { 'group.consumer.session.timeout.ms': pick([8000, 45_000]) }),
    },
    faults: [...setup.faults, ...faults].map((each) =>
      each.kind.includes('start') ? each : { until: each.at + 1 + below(30_000), ...each },
    ),
  }
}
