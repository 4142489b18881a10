// What can be measured in a run of a partition. headline/readings.ts reads it.

import type { LineRules, Measure, Measures, OutcomeMeasures } from '../../base/core/measure.ts'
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
  },
  visible: count('Lost records that consumers could read, but that were not acknowledged', 'Unacknowledged, lost'),
  rejected: count('Rejected writes', 'Rejected', 3),
  failed: count('Writes that fail after the append', 'Failed'),
  paused: {
    ...count('Writes are blocked until a broker is back (1) or not (0)', 'Blocked for a while'),
    isFlag: true,
  },
  leaderless: count('Writes that find no leader', 'Sent to no leader'),
  acked: { label: 'Acknowledged records', column: 'Succeeded', place: 1, unit: 'count', better: 'more' },
} as const satisfies Measures

export type PartitionMeasure = keyof typeof partitionMeasures

export const partitionOutcomeMeasures: OutcomeMeasures<typeof partitionMeasures> = [
  {
    id: 'lost',
    name: 'Records lost',
    settings: ['acks', 'min.insync.replicas', 'unclean.leader.election.enable'],
    isDefault: true,
  },
  { id: 'blocked', name: 'Writes stay blocked', settings: ['unclean.leader.election.enable'] },
  { id: 'visible', name: 'Readable records lost' },
  { id: 'rejected', name: 'Writes rejected', settings: ['acks', 'min.insync.replicas'] },
  { id: 'failed', name: 'Writes fail after the append' },
  { id: 'leaderless', name: 'Writes find no leader' },
  { id: 'paused', name: 'Writes blocked for a while' },
]

export const partitionLines: LineRules<keyof typeof partitionMeasures> = {
  leastWaitMs: 0,
  measures: [
    { id: 'lost', class: 'lost' },
    { id: 'visible', class: 'lost' },
    { id: 'blocked', class: 'failed' },
    { id: 'rejected', class: 'failed' },
    { id: 'failed', class: 'failed' },
    { id: 'leaderless', class: 'failed' },
    { id: 'paused', class: 'failed' },
  ],
}
