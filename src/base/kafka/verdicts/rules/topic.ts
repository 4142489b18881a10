// The checks of LogConfig.validate.

import { spreadHash } from '../../../core/javaHashMap.ts'
import {
  ILLEGAL_ARGUMENT,
  INVALID_CONFIGURATION,
  isSince,
  type Judgment,
  numberOf,
  reject,
  requireOrder,
} from '../judgment.ts'

/** The bucket of a key in java.util.Properties with this many keys (a ConcurrentHashMap since Java 9). */
function bucketOf(key: string, count: number): number {
  let buckets = 16
  while (count >= buckets * 0.75) buckets *= 2
  return spreadHash(key) & (buckets - 1)
}

/** LogConfig.validateNames walks the hash table, before any value is parsed. */
export function rejectUnknownNames(judgment: Judgment, unknown: readonly string[]): void {
  const count = Object.keys(judgment.given).length
  const throws = isSince(judgment, '0.10.1') ? INVALID_CONFIGURATION : ILLEGAL_ARGUMENT
  for (const key of [...unknown].sort((a, b) => bucketOf(a, count) - bucketOf(b, count)))
    reject(judgment, {
      shape: 'name-unknown',
      throws,
      involved: [key],
      says: `${key} is not a topic setting in this release.`,
    })
}

export function checkTopic(judgment: Judgment): void {
  const thrown = { throws: INVALID_CONFIGURATION }
  requireOrder(judgment, ['min.compaction.lag.ms', 'at most', 'max.compaction.lag.ms'], thrown)
  if (judgment.kafka === '0.10.2.0' && numberOf(judgment, 'retention.bytes') !== -1)
    requireOrder(judgment, ['segment.bytes', 'at most', 'retention.bytes'], thrown)
}
