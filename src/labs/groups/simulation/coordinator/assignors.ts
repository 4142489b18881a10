// Models      how the partitions of one topic are divided. Each function returns the partitions of each member in
//             ascending order. Members that come first win ties.
// Kafka       RangeAssignor, CooperativeStickyAssignor, and the broker's UniformAssignor.
// Leaves out  racks, and which particular partitions a sticky assignor moves.

import { union } from '../partitions.ts'

type Assignment = readonly (readonly number[])[]

/** Gives each member consecutive partitions, whatever it had before. */
export function assignRanges(partitions: number, members: number): Assignment {
  return assignSticky(
    partitions,
    Array.from({ length: members }, () => []),
  )
}

/** Balances the partitions and moves as few as possible. */
export function assignSticky(partitions: number, previous: Assignment): Assignment {
  const quota = Math.floor(partitions / previous.length)
  let extra = partitions % previous.length
  const free = new Set(Array(partitions).keys())
  const kept = previous.map((owned) => {
    const own = owned.filter((partition) => free.has(partition)).slice(0, extra > 0 ? quota + 1 : quota)
    if (own.length > quota) extra--
    for (const partition of own) free.delete(partition)
    return own
  })
  const unassigned = [...free]
  return kept.map((own) => {
    if (own.length > quota) return own
    const size = extra-- > 0 ? quota + 1 : quota
    return union(own, unassigned.splice(0, size - own.length))
  })
}

/** Like `assignSticky`, but nobody gets a partition that another member must revoke first (KIP-429). */
export function assignCooperatively(partitions: number, owned: Assignment): Assignment {
  const held = new Set(owned.flat())
  return assignSticky(partitions, owned).map((target, member) =>
    target.filter((partition) => !held.has(partition) || owned[member]?.includes(partition)),
  )
}
