// Counts the partitions that a wait is about, as in "10 of 30 partitions affected".
//
// The waits of the records are only a sample. With 5 records per second, each of 30 partitions gets one every 6 s. If all
// of them are blocked for 9 s, their records wait between 3 s and 9 s. So the count of the partitions that cannot take a
// write comes from the state of the cluster, which does not depend on the record rate.
//
// That state does not show how long the producer keeps waiting for a failed leader. Only records show that. So the longest
// wait behind such a leader counts for all partitions that are alike, which means that their replicas have the same faults.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Scope } from '../../../base/core/measure.ts'
import { lengthOf, type Range, totalLengthOf } from '../../../base/core/range.ts'
import { sum } from '../../../base/core/sum.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import type { FailoverInput } from '../../../simulation/cluster/input/world.ts'
import type { FailoverRun } from './failoverRun.ts'
import type { Outage } from './outages.ts'
import { joinPeriods, longestOf } from './periods.ts'

/** A shorter wait is not a problem. A controlled shutdown stops writes for less than this. */
export const NOTABLE_MS = 1000

/** A partition waits about as long as the worst one if it waits at least this share of that time. */
const LONGEST_SHARE = 0.75

type PartitionWait = Range & { readonly partition: number }

/** Returns how many real partitions cannot take a write. `longest` is the longest outage of the run. */
export function countBlockedPartitions(run: FailoverRun, longest: Outage): Scope | undefined {
  const { input, outages, usualWait } = run
  if (sum(input.scale.partitions) === 1) return undefined
  const blockedTimes = listBlockedTimes(run, longest)
  // Without them, the outage is one of single partitions, which their records show.
  if (!blockedTimes) return countAffectedPartitions(input, outages, usualWait)

  const scope = countAffectedPartitions(input, blockedTimes, usualWait)
  // A full buffer or a full connection makes records for other partitions wait as long.
  const blockedLongest = findPartitionsWaiting(blockedTimes, findLongMs(blockedTimes))
  const waitingLongest = findPartitionsWaiting(outages, findLongMs(outages))
  const holdsUpOthers = [...waitingLongest].some((partition) => !blockedLongest.has(partition))
  return scope && holdsUpOthers ? { ...scope, holdsUpOthers } : scope
}

/** Returns how many real partitions have these waits. Undefined if none has, or if the topic has only one. */
export function countAffectedPartitions(
  { scale }: FailoverInput,
  waits: readonly PartitionWait[],
  usualMs: number,
): Scope | undefined {
  function countWaitingFor(leastMs: number): number {
    const partitions = findPartitionsWaiting(waits, leastMs)
    return sum(scale.partitions.filter((_, partition) => partitions.has(partition)))
  }
  const total = sum(scale.partitions)
  const longMs = findLongMs(waits)
  const longest = countWaitingFor(longMs)
  if (total === 1 || longest === 0) return undefined
  const affected = countWaitingFor(Math.min(longMs, usualMs + NOTABLE_MS))
  return { longest, shorter: affected - longest, total }
}

/** Returns the length from which a wait is about as long as the longest of these. */
const findLongMs = (waits: readonly Range[]): number =>
  LONGEST_SHARE * waits.reduce((most, wait) => Math.max(most, lengthOf(wait)), 0)

const findPartitionsWaiting = (waits: readonly PartitionWait[], leastMs: number): Set<number> =>
  new Set(waits.filter((wait) => lengthOf(wait) >= leastMs).map(({ partition }) => partition))

/** Returns the times in which each partition cannot take a write, or undefined if the longest outage has another reason. */
function listBlockedTimes(run: FailoverRun, longest: Outage): PartitionWait[] | undefined {
  const isLong = (wait: Range): boolean => lengthOf(wait) >= findLongMs([longest])
  const inCluster = listUnwritableTimes(run)
  const blockedTimes = [...inCluster, ...listWaitsForFailedLeaders(run)]
  if (inCluster.some(isLong)) return blockedTimes
  if (!blockedTimes.some(isLong)) return undefined

  // A gap in the sequence numbers is the bad luck of one partition, and says nothing about those that are alike.
  const gaps = run.partsOf(longest).filter(({ kind }) => kind === 'sequence gap')
  const isDueToGap = totalLengthOf(gaps) > (1 - LONGEST_SHARE) * lengthOf(longest)
  return isDueToGap ? undefined : blockedTimes
}

/** Returns the times in which the cluster could not acknowledge a record. */
function listUnwritableTimes({ periods }: FailoverRun): PartitionWait[] {
  return periods.flatMap((ofPartition, partition) =>
    joinPeriods(ofPartition, ({ state }) => state === 'writable')
      .filter(({ state }) => state !== 'writable')
      .map(({ from, to }) => ({ partition, from, to })),
  )
}

/** Returns a wait for each partition whose leader fails. It is the longest outage of the partitions that are alike. */
function listWaitsForFailedLeaders({ input, periods, outages }: FailoverRun): PartitionWait[] {
  const { assignments, world } = input
  const faultsByBroker = groupBy(world.faults, ({ host }) => host)
  const faultsOf = (broker: number) => faultsByBroker.get(broker) ?? []
  // A broker that only cannot fetch still serves the producer.
  const failsProducer = (broker: number): boolean =>
    faultsOf(broker).some(({ what }) => effectOnBroker(what).state !== 'cut')
  const hasFailedLeader = (partition: number): boolean =>
    failsProducer(assignments[partition][0]) || periods[partition].some(({ leader }) => failsProducer(leader))
  const describeFaults = (broker: number): string =>
    String(faultsOf(broker).map(({ what, at, until }) => [what, at, until]))

  const partitions = [...periods.keys()].filter(hasFailedLeader)
  const groups = groupBy(partitions, (partition) => assignments[partition].map(describeFaults).join(';'))
  const waits: PartitionWait[] = []
  for (const alike of groups.values()) {
    const outage = longestOf(outages.filter(({ partition }) => alike.includes(partition)))
    if (!outage) continue
    for (const partition of alike) waits.push({ partition, from: outage.from, to: outage.to })
  }
  return waits
}
