// What can be measured in a run of a partition. headline/readings.ts reads it.

import type { Measure, Measures } from '../../core/measure.ts'

const count = (label: string): Measure => ({ label, unit: 'count', better: 'less' })

export const partitionMeasures = {
  lost: count('Acknowledged records that are lost'),
  blocked: count('Writes are blocked at the end (1) or not (0)'),
  visible: count('Readable records that are lost'),
  rejected: count('Rejected writes'),
  failed: count('Writes that fail after the append'),
  paused: count('Writes are blocked for a while (1) or not (0)'),
  leaderless: count('Writes that find no leader'),
  acked: { label: 'Acknowledged records', unit: 'count', better: 'more' },
} as const satisfies Measures

export type PartitionMeasure = keyof typeof partitionMeasures
