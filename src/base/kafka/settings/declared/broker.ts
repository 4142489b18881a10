// The settings that decide how a failed broker is detected.

import { type DeclaredSettings, MINUTE } from './setting.ts'

export const brokerSettings: DeclaredSettings = {
  'broker.session.timeout.ms': {
    label: 'Broker session',
    labs: { failover: 'main' },
    owners: ['controller'],
    unit: 'ms',
    slider: [1000, MINUTE],
  },
  'broker.heartbeat.interval.ms': {
    label: 'Broker heartbeat',
    labs: { failover: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [100, 10_000],
  },
  'zookeeper.session.timeout.ms': {
    label: 'ZooKeeper session',
    labs: { failover: 'main' },
    owners: ['broker'],
    unit: 'ms',
    slider: [4000, 40_000],
  },
  'replica.fetch.backoff.ms': {
    label: 'Replica fetch backoff',
    labs: { failover: 'advanced' },
    owners: ['broker'],
    unit: 'ms',
    slider: [0, 5000],
  },
}
