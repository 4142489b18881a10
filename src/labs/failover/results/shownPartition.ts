// Chooses the partition whose state the picture shows. It should be the same in all variants, so that they can be compared.
//
// For example, broker 1 leads the partitions 0 and 3, and goes offline. Today's longest outage is on partition 3, and that
// of the proposal is on partition 0. Both outages have the same cause, so both variants show partition 3.

import { lengthOf, type Range } from '../../../base/core/range.ts'
import type { FailoverRun } from './failoverRun.ts'

/** `gaps` are the times without reading, in a run with consumers. */
type AffectedRun = FailoverRun & { readonly gaps?: readonly PartitionWait[] }
type PartitionWait = Range & { readonly partition: number }

/** A wait with less than this fraction of the longest one usually has another cause, such as a failed follower. */
const TELLING_FRACTION = 0.5

/** Returns a partition that shows the result of each of the variants. If there is none, it returns that of the run itself. */
export function chooseShownPartition(run: AffectedRun, variants: readonly AffectedRun[]): number {
  const candidatesByVariant = variants.map(listTellingPartitions)
  const isInAll = (partition: number): boolean =>
    candidatesByVariant.every((candidates) => candidates.includes(partition))
  return candidatesByVariant.at(0)?.find(isInAll) ?? run.partition
}

/** Returns the partitions that lose records, or else those with a long wait, or else all. The run's own comes first. */
function listTellingPartitions(run: AffectedRun): number[] {
  const { partition: ownPartition, records, lost, outages, gaps = [], input } = run
  const lostAckEvents = new Set(lost)
  const lostRecords = records.filter(({ ended }) => lostAckEvents.has(ended))
  const waits: readonly PartitionWait[] = gaps.length > 0 ? gaps : outages
  const longestMs = waits.reduce((most, wait) => Math.max(most, lengthOf(wait)), 0)
  const longWaits = waits.filter((wait) => lengthOf(wait) >= TELLING_FRACTION * longestMs)
  const harms = lostRecords.length > 0 ? lostRecords : longWaits
  const partitions = harms.length > 0 ? harms.map(({ partition }) => partition) : input.assignments.keys()
  return [...new Set([ownPartition, ...partitions])]
}
