// What can be measured in a run of a partition. headline/readings.ts reads it.

import type { Measure, Measures } from '../../base/core/measure.ts'
import { measureNames } from '../../base/kafka/measureNames.ts'

const count = (label: string, column: string, place?: number): Measure => ({
  label,
  column,
  place,
  unit: 'count',
  better: 'less',
})

export const partitionMeasures = {
  lost: { ...measureNames.lost, place: 2, unit: 'count', better: 'less' },
  blocked: {
    ...count('Writes stay blocked even if the running replicas catch up (1) or not (0)', 'Stays blocked', 4),
    isFlag: true,
    drawback: 'The partition does not accept writes until a failed broker is back',
  },
  visible: count('Lost records that consumers could read, but that were not acknowledged', 'Unacknowledged, lost'),
  rejected: count('Rejected writes', 'Rejected', 3),
  failed: count('Writes that fail after the append', 'Failed'),
  paused: {
    ...count('Writes are blocked until a broker is back (1) or not (0)', 'Blocked for a while'),
    isFlag: true,
    drawback: 'The partition does not accept writes while a broker is down',
  },
  leaderless: count('Writes that find no leader', 'Sent to no leader'),
  acked: { label: 'Acknowledged records', column: 'Succeeded', place: 1, unit: 'count', better: 'more' },
} as const satisfies Measures

export type PartitionMeasure = keyof typeof partitionMeasures
