// Whether a healthy partition accepts a write.

import { ackedRecords } from '../../../../labs/replication/results/recordOutcomes.ts'
import type { Configuration, SmokeTest } from '../../check.ts'
import { hasBrokersForRun, partitionSetup, storesPartitions } from './setup.ts'

const healthyWrite = (): SmokeTest => ({
  ...partitionSetup('A write with all replicas in sync', 'p; f B; f C; f B; f C'),
  measure(trace) {
    const works = ackedRecords(trace).length > 0
    return { works, statement: `With three replicas in sync, a write ${works ? 'is acknowledged' : 'fails'}.` }
  },
})

export const smokeTests = (config: Configuration): readonly SmokeTest[] =>
  storesPartitions(config) && hasBrokersForRun(config) ? [healthyWrite()] : []
