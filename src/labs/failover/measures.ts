// What can be measured in a failover. results/readings.ts reads it.

import type { Measures } from '../../core/measure.ts'

export const failoverMeasures = {
  lost: { label: 'Acknowledged records that are lost', unit: 'count', better: 'less' },
  outage: { label: 'Longest time without an acknowledgment', unit: 'ms', better: 'less' },
  failed: { label: 'Records that fail', unit: 'count', better: 'less' },
  duplicates: { label: 'Extra copies of records in the log', unit: 'count', better: 'less' },
  failedButWritten: { label: 'Records that fail but are in the log', unit: 'count', better: 'less' },
  leaderless: { label: 'Longest time without a working leader', unit: 'ms', better: 'less' },
  expired: { label: 'Broker sessions that expire', unit: 'count', better: 'less' },
} as const satisfies Measures
