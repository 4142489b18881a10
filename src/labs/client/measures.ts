// What can be measured in the runs of a client. results/readings.ts and requests/headline/readings.ts read it.

import type { Measure, Measures } from '../../core/measure.ts'

const time = (label: string): Measure => ({ label, unit: 'ms', better: 'less' })
const count = (label: string): Measure => ({ label, unit: 'count', better: 'less' })

export const connectionMeasures = {
  metadata: time('Time until metadata arrives'),
  leader: time('Time until the connection to the leader opens or fails'),
  blocked: time('Time that send() blocks'),
  producerId: time('Time until the producer has its ID'),
  attempts: count('Failed connection attempts'),
} as const satisfies Measures

export const requestMeasures = {
  failed: count('Failed records'),
  unwritten: count('Records that succeed but are not in the log'),
  pending: count('Records that are pending at the end'),
  duplicated: count('Duplicated records'),
  slowest: time('Time of the slowest record'),
  blocked: time('Longest time that the caller is blocked'),
  attempts: count('Attempts of the call'),
} as const satisfies Measures
