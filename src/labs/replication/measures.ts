// What can be measured in a run of a partition. headline/readings.ts reads it.

import type { Measure, Measures, OutcomeMeasures } from '../../base/core/measure.ts'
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

export const partitionOutcomeMeasures: OutcomeMeasures<typeof partitionMeasures> = [
  {
    id: 'lost',
    name: 'Records lost',
    absence: 'no acknowledged record is lost',
    settings: ['acks', 'min.insync.replicas', 'unclean.leader.election.enable'],
    isDefault: true,
  },
  {
    id: 'blocked',
    name: 'Writes stay blocked',
    absence: 'writes do not stay blocked',
    settings: ['unclean.leader.election.enable'],
  },
  { id: 'visible', name: 'Readable records lost', absence: 'no other readable record is lost' },
  {
    id: 'rejected',
    name: 'Writes rejected',
    absence: 'no write is rejected',
    settings: ['acks', 'min.insync.replicas'],
  },
  { id: 'failed', name: 'Writes fail after the append', absence: 'no appended write fails' },
  { id: 'leaderless', name: 'Writes find no leader', absence: 'every write finds a leader' },
  { id: 'paused', name: 'Writes blocked for a while', absence: 'writes do not pause' },
]
