// The settings of a replicated partition.

import { type DeclaredSettings, MINUTE } from './setting.ts'

export const topicSettings: DeclaredSettings = {
  'request.required.acks': {
    weakens: (_, to) => to !== 'all',
    label: 'acks',
    labs: { replication: 'main' },
    unit: 'replicas',
    slider: [-1, 3],
  },
  'min.insync.replicas': {
    weakens: (from, to) => Number(to) < Math.min(Number(from), 2),
    label: 'min.insync.replicas',
    labs: { replication: 'main', failover: 'main' },
    owners: ['topic', 'broker', 'controller'],
    unit: 'replicas',
    slider: [1, 4],
  },
  'unclean.leader.election.enable': {
    weakens: (_, to) => to === 'true',
    label: 'Unclean election',
    labs: { replication: 'main', failover: 'main' },
    owners: ['topic', 'broker', 'controller'],
    unit: 'word',
  },
  'eligible.leader.replicas.version': {
    label: 'ELR version',
    labs: { replication: 'main', failover: 'advanced' },
    owners: ['controller'],
    unit: 'word',
  },
  'replica.lag.max.messages': {
    label: 'Max lag in records',
    labs: { replication: 'main' },
    owners: ['broker'],
    unit: 'messages',
    slider: [0, 6],
  },
  'replica.lag.time.max.ms': {
    label: 'Replica lag time',
    labs: { replication: 'advanced', failover: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [500, 2 * MINUTE],
  },
}
