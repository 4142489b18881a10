// What can be measured in a failover. results/readings.ts reads it.

import type { Measures } from '../../base/core/measure.ts'

export const failoverMeasures = {
  lost: {
    label: 'Acknowledged records that are lost',
    column: 'Lost',
    harm: 'records are lost',
    place: 3,
    unit: 'count',
    better: 'less',
  },
  readGap: {
    label: 'Longest time between 2 records of a partition at the consumers',
    column: 'Read gap',
    place: 1,
    unit: 'ms',
    better: 'less',
  },
  outage: {
    label: 'Longest time without an acknowledgment',
    column: 'Writes stop',
    place: 1,
    unit: 'ms',
    better: 'less',
  },
  failed: {
    label: 'Records that fail',
    column: 'Failed',
    harm: 'records fail',
    place: 2,
    unit: 'count',
    better: 'less',
  },
  duplicates: {
    label: 'Extra copies of records in the log',
    column: 'Duplicated',
    place: 4,
    yieldsTo: 'processedTwice',
    unit: 'count',
    better: 'less',
  },
  failedButWritten: {
    label: 'Records that fail but are in the log',
    column: 'Failed but written',
    unit: 'count',
    better: 'less',
  },
  leaderless: { label: 'Longest time without a working leader', column: 'No leader', unit: 'ms', better: 'less' },
  expired: { label: 'Broker sessions that expire', column: 'Expired sessions', unit: 'count', better: 'less' },
  unread: {
    label: 'Longest time that no consumer gets the acknowledged records of a partition',
    column: 'Unread',
    unit: 'ms',
    better: 'less',
  },
  processedTwice: {
    label: 'Records processed twice',
    column: 'Processed twice',
    place: 5,
    unit: 'count',
    better: 'less',
  },
  rebalances: {
    label: 'Rebalances',
    column: 'Rebalances',
    harm: 'a consumer is removed from the group',
    unit: 'count',
    better: 'less',
  },
  failedCommits: {
    label: 'Commits that fail and are not retried',
    column: 'Failed commits',
    unit: 'count',
    better: 'less',
  },
  blocked: {
    label: 'Longest time that send() blocks, or by which one thread falls behind',
    column: 'send() blocks',
    unit: 'ms',
    better: 'less',
  },
} as const satisfies Measures
