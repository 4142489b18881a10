// The settings of a client’s connections and of a producer’s records.

import { type DeclaredSettings, MINUTE } from './setting.ts'

export const clientSettings: DeclaredSettings = {
  'socket.connection.setup.timeout.ms': {
    label: 'Setup timeout',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 2 * MINUTE],
  },
  'socket.connection.setup.timeout.max.ms': {
    label: 'Max setup timeout',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'connections.setup.timeout.ms': {
    label: 'Draft setup timeout',
    labs: { client: 'main', requests: 'advanced' },
    unit: 'ms',
    slider: [100, 2 * MINUTE],
  },
  'reconnect.backoff.ms': {
    label: 'Reconnect backoff',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, 10_000],
  },
  'reconnect.backoff.max.ms': {
    label: 'Max reconnect backoff',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, MINUTE],
  },
  'request.timeout.ms': {
    label: 'Request timeout',
    labs: { client: 'main', requests: 'main', failover: 'main' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'max.in.flight.requests.per.connection': {
    // More than 5 disables idempotence.
    weakens: (_, to) => Number(to) > 5,
    label: 'Max in-flight requests',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'requests',
    slider: [1, 20],
  },
  'max.block.ms': {
    label: 'Max block time',
    labs: { client: 'main', requests: 'main', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'metadata.fetch.timeout.ms': {
    label: 'Metadata timeout',
    labs: { client: 'main', requests: 'main' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'timeout.ms': {
    label: 'Replication timeout',
    labs: { client: 'advanced', requests: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'retry.backoff.ms': {
    label: 'Retry backoff',
    labs: { client: 'main', requests: 'main', failover: 'main', groups: 'advanced' },
    unit: 'ms',
    slider: [0, 10_000],
  },
  'retry.backoff.max.ms': {
    label: 'Max retry backoff',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, MINUTE],
  },
  'metadata.max.age.ms': {
    label: 'Max metadata age',
    labs: { client: 'main', requests: 'advanced', failover: 'main' },
    unit: 'ms',
    slider: [1000, 10 * MINUTE],
  },
  'connections.max.idle.ms': {
    label: 'Idle timeout',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [1000, 10 * MINUTE],
  },
  'metadata.recovery.strategy': {
    label: 'Recovery strategy',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'word',
  },
  'metadata.recovery.rebootstrap.trigger.ms': {
    label: 'Rebootstrap after',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [0, 10 * MINUTE],
  },
  'client.dns.lookup': {
    label: 'DNS lookup',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    unit: 'word',
  },
  'delivery.timeout.ms': {
    label: 'Delivery timeout',
    labs: { requests: 'main', failover: 'main' },
    // It also ends the wait for metadata there.
    librdkafkaLabs: ['client'],
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  retries: {
    weakens: (from, to) => Number(to) < Number(from),
    label: 'Retries',
    labs: { requests: 'main', failover: 'main' },
    unit: 'retries',
    slider: [0, 20],
  },
  'linger.ms': {
    label: 'Linger time',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'ms',
    slider: [0, 10_000],
  },
  acks: {
    weakens: (_, to) => to !== 'all',
    label: 'acks',
    labs: { requests: 'main', failover: 'main', replication: 'main' },
    unit: 'word',
  },
  'enable.idempotence': {
    weakens: (_, to) => to === 'false',
    label: 'Idempotence',
    labs: { client: 'main', requests: 'main', failover: 'main' },
    unit: 'word',
  },
}
