// The settings of a consumer’s or an admin client’s calls, and of a producer’s memory.

import { type DeclaredSettings, MINUTE } from './setting.ts'

export const callSettings: DeclaredSettings = {
  'default.api.timeout.ms': {
    label: 'API timeout',
    labs: { requests: 'main', groups: 'advanced', failover: 'advanced' },
    isOfGroup: true,
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'session.timeout.ms': {
    label: 'Session timeout',
    labs: { requests: 'advanced', groups: 'main', failover: 'main' },
    isOfGroup: true,
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'heartbeat.interval.ms': {
    label: 'Heartbeat interval',
    labs: { requests: 'advanced', groups: 'main', failover: 'main' },
    isOfGroup: true,
    unit: 'ms',
    slider: [100, MINUTE],
  },
  'fetch.max.wait.ms': {
    label: 'Max fetch wait',
    labs: { requests: 'advanced', failover: 'advanced' },
    isOfGroup: true,
    unit: 'ms',
    slider: [0, MINUTE],
  },
  'buffer.memory': {
    label: 'Buffer memory',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'bytes',
    slider: [0, 67_108_864],
  },
  'batch.size': {
    label: 'Batch size',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'bytes',
    slider: [0, 1_048_576],
  },
  'block.on.buffer.full': {
    label: 'Block on full buffer',
    labs: { requests: 'advanced' },
    unit: 'word',
  },
}
