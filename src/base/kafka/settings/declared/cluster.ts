// The settings of the offsets topic, the partitioner, a broker's timeouts and preferred leaders, which only a whole cluster simulates.

import { CLUSTER_MIN_ISR_KEY, OWN_SESSION_KEY } from '../consumerKeys.ts'
import { type DeclaredSettings, MINUTE } from './setting.ts'

export const clusterSettings: DeclaredSettings = {
  'offsets.topic.replication.factor': {
    weakens: (from, to) => Number(to) < Number(from),
    label: 'Offsets topic replicas',
    labs: { failover: 'advanced' },
    optionalIn: 'cluster',
    owners: ['broker'],
    unit: 'replicas',
    slider: [1, 5],
  },
  [CLUSTER_MIN_ISR_KEY]: {
    weakens: (from, to) => Number(to) < Math.min(Number(from), 2),
    label: 'Offsets topic min ISR',
    labs: { failover: 'advanced' },
    optionalIn: 'cluster',
    owners: ['broker', 'controller'],
    unit: 'replicas',
    slider: [1, 4],
  },
  'partitioner.availability.timeout.ms': {
    label: 'Partition availability timeout',
    labs: { failover: 'advanced' },
    optionalIn: 'cluster',
    unit: 'ms',
    slider: [0, MINUTE],
  },
  'initial.broker.registration.timeout.ms': {
    label: 'Registration timeout',
    labs: { failover: 'advanced' },
    optionalIn: 'cluster',
    owners: ['broker'],
    unit: 'ms',
    slider: [1000, 10 * MINUTE],
  },
  [OWN_SESSION_KEY]: {
    label: 'Session on the brokers',
    labs: { failover: 'advanced' },
    optionalIn: 'cluster',
    owners: ['broker'],
    unit: 'ms',
    slider: [1000, MINUTE],
  },
  'auto.leader.rebalance.enable': {
    label: 'Return to preferred leaders',
    labs: { failover: 'advanced' },
    optionalIn: 'any',
    owners: ['controller', 'broker'],
    unit: 'word',
  },
  'leader.imbalance.check.interval.seconds': {
    label: 'Preferred leader check',
    labs: { failover: 'advanced' },
    optionalIn: 'any',
    owners: ['controller', 'broker'],
    unit: 'seconds',
    slider: [1, 600],
  },
}
