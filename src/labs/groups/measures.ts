// What can be measured in a run of a consumer group. results/readings.ts reads it.

import type { Measures } from '../../core/measure.ts'

export const groupMeasures = {
  lagGrowth: { label: 'Growth of the lag per minute', unit: 'count', better: 'less' },
  unread: { label: 'Longest time that a partition is not read', unit: 'ms', better: 'less' },
  removals: { label: 'Removals of a consumer by a timeout', unit: 'count', better: 'less' },
  duplicates: { label: 'Records processed twice', unit: 'count', better: 'less' },
  rebalances: { label: 'Rebalances', unit: 'count', better: 'less' },
  stopped: { label: 'Time that other consumers stop', unit: 'ms', better: 'less' },
  lag: { label: 'Lag at the end', unit: 'count', better: 'less' },
} as const satisfies Measures

export type GroupMeasure = keyof typeof groupMeasures
