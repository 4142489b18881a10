// Chooses the partitions that a reduced run simulates as one.
//
// Two partitions are alike if they have the same leader, and their followers have the same faults. For example, broker 2
// of 30 stalls, and follows 13 leaders. Each of those then has 2 simulated partitions: one for its partitions with a
// replica on broker 2, and one for the rest. So the run keeps which leaders wait, and for how many partitions.

import { arrayOf } from '../../../base/core/arrays.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { effectOnBroker, isClusterFault } from '../../../simulation/cluster/input/faultEffects.ts'
import type { Assignments } from './placement.ts'
import type { CompleteFailover } from './types.ts'

/** By simulated partition, the real ones that it stands for. There are about `wanted`, or more if the faults need that. */
export function foldPartitions(
  workload: CompleteFailover,
  assignments: Assignments,
  faults: readonly Fault[],
  wanted: number,
): number[][] {
  const all = [...assignments.keys()]
  if (workload.placement === 'in order' || wanted === all.length)
    return [...groupBy(all, (partition) => partition % wanted).values()]
  const kindOf = kindsOfPartitions(
    workload,
    faults.filter(({ on, kind }) => on && isClusterFault(kind)),
  )
  const groups = [...groupBy(all, (partition) => kindOf(assignments[partition])).values()].flatMap((alike) => {
    const parts = Math.max(1, Math.round((alike.length * wanted) / all.length))
    return arrayOf(parts, (part) => alike.filter((_, n) => n % parts === part))
  })
  return inEvenOrder(groups, all.length / groups.length)
}

/** Returns a function that gives the same text for the replicas of partitions that are alike. */
function kindsOfPartitions(
  { restartWaitsFor, catchUpTime, startupTime }: CompleteFailover,
  faults: readonly Fault[],
): (replicas: readonly number[]) => string {
  const byBroker = groupBy(
    faults.filter(({ kind }) => !effectOnBroker(kind).hitsAllBrokers),
    ({ node }) => node,
  )
  const faultsOf = (broker: number): string =>
    String(byBroker.get(broker)?.map(({ kind, at, until }) => [kind, at, until]))
  // A rolling restart stops this many further brokers while one still catches up.
  const isHasty = restartWaitsFor === 'port' && faults.some(({ kind }) => kind === 'rolling restart')
  const overlap = isHasty ? Math.ceil(catchUpTime / startupTime) : 0
  return (replicas) => {
    const gaps = replicas.flatMap((a) => replicas.flatMap((b) => (a < b && b - a <= overlap ? b - a : [])))
    return [replicas[0], gaps.length, gaps.includes(1), ...replicas.slice(1).map(faultsOf).sort()].join(';')
  }
}

/** A consumer gets neighboring partitions. So large and small groups alternate, which keeps the loads even. */
function inEvenOrder([first, ...rest]: readonly number[][], meanSize: number): number[][] {
  const ordered = [first]
  rest.sort((a, b) => a.length - b.length)
  for (let excess = first.length - meanSize; rest.length > 0; ) {
    const [next] = rest.splice(excess > 0 ? 0 : -1, 1)
    ordered.push(next)
    excess += next.length - meanSize
  }
  return ordered
}
