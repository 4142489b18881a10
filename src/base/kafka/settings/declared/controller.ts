// The settings of a KRaft controller.

import type { DeclaredSettings } from './setting.ts'

export const controllerSettings: DeclaredSettings = {
  'controller.quorum.fetch.timeout.ms': {
    label: 'Fetch timeout',
    labs: { quorum: 'main', failover: 'advanced' },
    optionalIn: 'cluster',
    owners: ['controller'],
    unit: 'ms',
    slider: [0, 10_000],
  },
  'controller.quorum.election.timeout.ms': {
    label: 'Election timeout',
    labs: { quorum: 'main', failover: 'advanced' },
    optionalIn: 'cluster',
    owners: ['controller'],
    unit: 'ms',
    slider: [0, 10_000],
  },
  'controller.quorum.election.backoff.max.ms': {
    label: 'Max election backoff',
    labs: { quorum: 'main' },
    unit: 'ms',
    slider: [0, 10_000],
  },
  'controller.quorum.request.timeout.ms': {
    label: 'Request timeout',
    labs: { quorum: 'main' },
    unit: 'ms',
    slider: [0, 10_000],
  },
  'controller.quorum.retry.backoff.ms': {
    label: 'Retry backoff',
    labs: { quorum: 'advanced' },
    unit: 'ms',
    slider: [0, 1000],
  },
  'controller.quorum.append.linger.ms': {
    label: 'Append linger time',
    labs: { quorum: 'advanced' },
    unit: 'ms',
    slider: [0, 1000],
  },
  'metadata.max.idle.interval.ms': {
    label: 'Periodic record interval',
    labs: { quorum: 'advanced', failover: 'advanced' },
    optionalIn: 'any',
    owners: ['controller'],
    unit: 'ms',
    slider: [0, 2000],
  },
}
