// How old the records are when a consumer gets them, and whether the consumers catch up.

import type { Reading } from '../../../../base/core/measure.ts'
import { lengthOf } from '../../../../base/core/range.ts'
import { timeOf } from '../../../../base/core/trace/trace.ts'
import { effectOnBroker } from '../../../../simulation/cluster/input/faultEffects.ts'
import type { GroupedInput } from '../../../../simulation/cluster/input/world.ts'
import { latencyToFarthest } from '../../../../simulation/network/zones.ts'
import { NOTABLE_MS } from '../../results/affectedPartitions.ts'
import type { FailoverWordingId } from '../../wordings.ts'
import type { ReadGap, ReadRun } from './readRun.ts'

/** The longest time from a send() to the delivery of its record. Undefined if no record is acknowledged. */
export function oldestRecordOf({ trace, stored }: ReadRun): ReadGap | undefined {
  let oldest: ReadGap | undefined
  stored.forEach((records, partition) => {
    // An earlier record without a delivery was skipped after a truncation, and no longer waits.
    const lastRead = records.findLastIndex(({ event }) => event >= 0)
    records.forEach(({ record, event }, n) => {
      const [from, to] = [timeOf(trace, record.sent), event < 0 ? trace.until : timeOf(trace, event)]
      if ((event >= 0 || n > lastRead) && (!oldest || to - from > lengthOf(oldest)))
        oldest = { partition, from, to, event }
    })
  })
  return oldest
}

/**
 * The consumers that remain after all faults, and the share of its time that the busiest one needs for new records,
 * with full batches. From 1 on, its lag never shrinks. Both are of the real group, also in a reduced run.
 */
export function finalLoadOf(input: GroupedInput): { readonly consumers: number; readonly load: number } {
  const { scale, workload, group } = input
  const {
    config,
    consumers: [{ commitsSync }],
  } = group.world
  const consumers = scale.realConsumers - group.goneConsumers
  const partitions = Math.ceil(scale.partitions.reduce((sum, each) => sum + each) / consumers)
  const commitMs = blocksInEachCommit(input) ? config.commitTimeout : 2 * findCommitLatency(input)
  const commitTime = commitsSync ? (commitMs * scale.consumerSpeed) / config.maxPollRecords : 0
  return {
    consumers,
    load: consumers > 0 ? (partitions * (workload.timePerRecord + commitTime)) / scale.recordInterval : 0,
  }
}

/** Returns whether each commitSync() ends in its timeout, because all brokers that could be the coordinator are gone for good. */
export function blocksInEachCommit({ faults, group }: GroupedInput): boolean {
  const isGone = (broker: number): boolean =>
    faults.some((fault) => {
      const { state } = effectOnBroker(fault.kind)
      return fault.broker === broker && fault.until === Infinity && (state === 'down' || state === 'silent')
    })
  return group.world.consumers[0].commitsSync && group.offsetsReplicas.every(isGone)
}

/** Returns the longest one-way latency that a commit meets: to the first coordinator, or from there to its followers. */
function findCommitLatency({ network, scale, group }: GroupedInput): number {
  const [coordinator, ...followers] = group.offsetsReplicas
  return latencyToFarthest(network, coordinator, [...scale.consumers, ...followers])
}

export function ageReading(run: ReadRun): Reading<FailoverWordingId> {
  const oldest = oldestRecordOf(run)
  const [value, event] = oldest ? [lengthOf(oldest), oldest.event] : [0, -1]
  const isLate = value > run.usualDelay + NOTABLE_MS
  const wording = 'consumers fall behind'
  const { consumers, load } = finalLoadOf(run.input)
  if (load > 1)
    return {
      value,
      event,
      atLeast: true,
      isEndless: true,
      severity: 'failure',
      wording,
      endlessWording: 'consumers never catch up',
    }
  const stillWaits = isLate && event < 0
  if (stillWaits && consumers === 0)
    return { value, event, atLeast: true, severity: 'failure', wording, endlessWording: 'consumers never catch up' }
  // The time in which reads stop already says what is wrong.
  return { value, event, atLeast: stillWaits, severity: isLate ? 'ordinary' : 'none', wording }
}
