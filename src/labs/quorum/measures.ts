// What can be measured in a run of a quorum. results/readings.ts reads it.

import type { Measures } from '../../core/measure.ts'

export const quorumMeasures = {
  elections: { label: 'Elections', unit: 'count', better: 'less' },
  leaderless: { label: 'Time without a working leader', unit: 'ms', better: 'less' },
  timeouts: { label: 'Fetch timeouts', unit: 'count', better: 'less' },
  margin: { label: 'Smallest margin of a fetch timer', unit: 'ms', better: 'more' },
  busyLoop: { label: 'Time in a busy loop', unit: 'ms', better: 'less' },
  observer: { label: 'Time until an observer finds the new leader', unit: 'ms', better: 'less' },
} as const satisfies Measures
