// What can be measured in a failover. results/readings.ts reads it.

import type { Measures, OutcomeMeasures } from '../../base/core/measure.ts'
import { measureNames } from '../../base/kafka/measureNames.ts'
import { timeoutMeasures } from '../shared/client/timeoutMeasures.ts'

export const failoverMeasures = {
  lost: {
    ...measureNames.lost,
    harm: 'records are lost',
    harmOfOne: 'record is lost',
    absence: 'no records are lost',
    place: 3,
    unit: 'count',
    better: 'less',
  },
  readGap: {
    label: 'Longest time in which consumers get no new record of a partition',
    column: 'Reads stop',
    ending: { met: 'reads resume', missed: 'reads do not resume' },
    follows: 'outage',
    isClause: true,
    place: 1,
    unit: 'ms',
    better: 'less',
  },
  outage: {
    label: 'Longest time without an acknowledgment',
    column: 'Writes stop',
    ending: { met: 'writes resume', missed: 'writes do not resume' },
    isClause: true,
    place: 1,
    unit: 'ms',
    better: 'less',
  },
  failed: {
    ...measureNames.failed,
    harm: 'records fail',
    harmOfOne: 'record fails',
    absence: 'no records fail',
    place: 2,
    unit: 'count',
    better: 'less',
  },
  duplicates: {
    ...measureNames.duplicated,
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
  expired: {
    label: 'Broker sessions that expire',
    column: 'Expired sessions',
    isDisruption: true,
    unit: 'count',
    better: 'less',
  },
  unread: {
    ...measureNames.unread,
    partOf: 'readGap',
    unit: 'ms',
    better: 'less',
  },
  processedTwice: {
    ...measureNames.processedTwice,
    place: 5,
    unit: 'count',
    better: 'less',
  },
  rebalances: {
    ...measureNames.rebalances,
    harm: 'a consumer is removed from the group',
    absence: 'the group does not rebalance',
    isDisruption: true,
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
    label: 'Longest time that send() blocks, or that a single sending thread is behind',
    column: 'send() blocks',
    isClause: true,
    unit: 'ms',
    better: 'less',
  },
  fetchTimeouts: {
    label: 'Fetch requests that time out at a healthy broker',
    column: 'Fetch timeouts',
    unit: 'count',
    better: 'less',
  },
  age: {
    label: 'Longest time from the send() of a record until a consumer gets it',
    column: 'End-to-end latency',
    ending: { met: 'the consumers catch up', missed: 'the consumers never catch up' },
    follows: 'outage',
    unit: 'ms',
    better: 'less',
  },
  skipped: {
    ...measureNames.skipped,
    harm: 'records are skipped',
    absence: 'no records are skipped',
    place: 6,
    yieldsTo: 'processedTwice',
    unit: 'count',
    better: 'less',
  },
  reordered: {
    label: 'Records that are stored after one that was sent later',
    column: 'Out of order',
    harm: 'records are stored out of order',
    absence: 'no records are out of order',
    unit: 'count',
    better: 'less',
  },
  fenced: {
    label: 'Brokers that are fenced for a while, although their process keeps running',
    column: 'Running brokers fenced',
    isDisruption: true,
    unit: 'count',
    better: 'less',
  },
  firstError: {
    label: 'Time from the first fault until a record fails',
    column: 'Time until the error',
    unit: 'ms',
    better: 'less',
  },
} as const satisfies Measures

/** results/extraReadings.ts reads these. */
export const extraFailoverMeasures = {
  ...timeoutMeasures,
  isrShrinks: {
    label: 'Removals of a lagging follower from the in-sync replicas',
    column: 'ISR shrinks',
    unit: 'count',
    better: 'less',
  },
} as const satisfies Measures

export const failoverOutcomes: OutcomeMeasures<typeof failoverMeasures> = [
  {
    id: 'lost',
    name: 'Records lost',
    absence: 'no record is lost',
    settings: ['acks', 'min.insync.replicas', 'unclean.leader.election.enable'],
  },
  { id: 'skipped', name: 'Records skipped', absence: 'no record is skipped' },
  { id: 'failed', name: 'Failed sends', absence: 'no send fails', settings: ['delivery.timeout.ms', 'retries'] },
  { id: 'outage', name: 'Writes stop', absence: 'writes do not stop', settings: ['acks'], isDefault: true },
  { id: 'readGap', name: 'Reads stop', absence: 'reads do not stop' },
  { id: 'age', name: 'Consumers fall behind', absence: 'the consumers keep up', leastSeverity: 'failure' },
  { id: 'duplicates', name: 'Duplicates', absence: 'no record is duplicated', settings: ['enable.idempotence'] },
  {
    id: 'reordered',
    name: 'Out of order',
    absence: 'the records stay in order',
    settings: ['enable.idempotence'],
  },
  { id: 'processedTwice', name: 'Processed twice', absence: 'no record is processed twice' },
  {
    id: 'blocked',
    name: 'Sending blocks',
    absence: 'sending does not block',
    settings: ['max.block.ms', 'buffer.memory'],
  },
  {
    id: 'rebalances',
    name: 'Rebalances',
    absence: 'the group does not rebalance',
    settings: ['session.timeout.ms'],
    isMeans: true,
  },
  { id: 'fenced', name: 'Running brokers fenced', absence: '', isMeans: true },
]
