// The settings of a consumer group and its coordinator.

import { type DeclaredSettings, MINUTE } from './setting.ts'

export const groupSettings: DeclaredSettings = {
  'max.poll.interval.ms': {
    label: 'Max poll interval',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    unit: 'ms',
    slider: [100, 10 * MINUTE],
  },
  'max.poll.records': {
    label: 'Max poll records',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    unit: 'records',
    slider: [1, 1000],
  },
  'group.protocol': {
    label: 'Group protocol',
    labs: { groups: 'main', failover: 'main' },
    isOfGroup: true,
    unit: 'word',
  },
  'partition.assignment.strategy': {
    label: 'Assignor',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    unit: 'word',
  },
  'group.instance.id': {
    label: 'Instance ID',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    unit: 'word',
  },
  'enable.auto.commit': {
    weakens: (_, to) => to === 'true',
    label: 'Auto-commit',
    labs: { groups: 'main', failover: 'main' },
    isOfGroup: true,
    unit: 'word',
  },
  'auto.commit.interval.ms': {
    label: 'Auto-commit interval',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    unit: 'ms',
    slider: [100, MINUTE],
  },
  'group.initial.rebalance.delay.ms': {
    label: 'Initial rebalance delay',
    labs: { groups: 'advanced', failover: 'advanced' },
    isOfGroup: true,
    owners: ['broker'],
    unit: 'ms',
    slider: [0, MINUTE],
  },
  'group.min.session.timeout.ms': {
    label: 'Min session timeout',
    labs: { groups: 'advanced', failover: 'advanced' },
    isOfGroup: true,
    owners: ['broker'],
    unit: 'ms',
    slider: [100, MINUTE],
  },
  'group.max.session.timeout.ms': {
    label: 'Max session timeout',
    labs: { groups: 'advanced', failover: 'advanced' },
    isOfGroup: true,
    owners: ['broker'],
    unit: 'ms',
    slider: [1000, 60 * MINUTE],
  },
  'group.consumer.session.timeout.ms': {
    label: 'Session timeout (broker)',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    owners: ['broker'],
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  'group.consumer.heartbeat.interval.ms': {
    label: 'Heartbeat interval (broker)',
    labs: { groups: 'main', failover: 'advanced' },
    isOfGroup: true,
    owners: ['broker'],
    unit: 'ms',
    slider: [100, MINUTE],
  },
}
