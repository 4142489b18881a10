// Orders confirmed changes by what they gain, and leaves out those that add nothing.
//
// For example, writes stop for 30 s and the log gets 1 duplicate. A request timeout of 10 s shortens the wait, so it is
// first. Idempotence only avoids the duplicate, so it is second. A request timeout of 90 s also avoids it, but doubles
// the wait. It is third, and without the other 2 it would not be offered. A change that avoids a removal, an election or a
// rebalance is offered even alone, and the longer wait is its cost.

import type { ValueChange } from '../../results/applied.ts'

/** What the order needs to know about a change. A gain is the fraction by which a measure improves, from -1 to 1. */
export type RatedChange = {
  readonly settings: readonly Pick<ValueChange, 'id' | 'to'>[]
  /** The gain in the headline's measure. */
  readonly gain: number
  /** That gain, and the one in the measure that it was tried for, by their ids. */
  readonly gains: { readonly [id: string]: number }
  /** How many of the failed or lost records it saves. */
  readonly saves: 'all' | 'some' | 'none'
  /** The headline's wait is longer with it. */
  readonly lengthens: boolean
  /** There are fewer removals, elections or rebalances with it. */
  readonly avoidsDisruption: boolean
  /** It changes the whole host, or gives up a guarantee. */
  readonly isDrastic: boolean
}

/** Gains that differ by no more than this count as the same. */
export const SIMILAR_GAIN = 0.05

/** Returns the changes that are worth offering, the best first. `changes` are in the lab's order, which decides between similar gains. */
export function orderByGain<Change extends RatedChange>(changes: readonly Change[]): Change[] {
  const savingAll: Change[] = []
  const preferred: Change[] = []
  const lengthening: Change[] = []
  const drastic: Change[] = []
  for (const change of changes) {
    if (changes.some((other) => isMadeRedundant(change, other))) continue
    if (change.isDrastic) drastic.push(change)
    else if (change.saves === 'all') savingAll.push(change)
    else if (onlyLengthensWait(change)) lengthening.push(change)
    else preferred.push(change)
  }
  const ordered = [...savingAll, ...sortByGain(preferred), ...sortByGain(lengthening), ...sortByGain(drastic)]

  // A change that only lengthens the wait may follow a better one, but must not lead the list. Leading ones are
  // dropped.
  const firstIndex = ordered.findIndex(canBeOfferedFirst)
  return firstIndex < 0 ? [] : ordered.slice(firstIndex)
}

/** Returns whether a change makes the headline's wait longer, and saves no record in return. */
function onlyLengthensWait({ lengthens, saves }: RatedChange): boolean {
  return lengthens && saves === 'none'
}

function canBeOfferedFirst(change: RatedChange): boolean {
  return change.avoidsDisruption || !onlyLengthensWait(change)
}

/** Returns whether `change` has all the settings of `smaller`, and still gains no more. */
function isMadeRedundant(change: RatedChange, smaller: RatedChange): boolean {
  if (change === smaller) return false
  const includesSmaller = smaller.settings.every(({ id, to }) =>
    change.settings.some((setting) => setting.id === id && setting.to === to),
  )
  return includesSmaller && !gainsMore(change, smaller)
}

function gainsMore(change: RatedChange, other: RatedChange): boolean {
  if (change.saves === 'all' && other.saves !== 'all') return true
  return Object.entries(change.gains).some(([id, gain]) => gain > (other.gains[id] ?? 0) + SIMILAR_GAIN)
}

/**
 * Returns the changes with the largest gain first. "Similar" is not transitive, so an ordinary sort would not work. Each
 * place goes to the first change that is close to the best one left.
 */
function sortByGain<Change extends RatedChange>(changes: readonly Change[]): Change[] {
  const bestGain = Math.max(...changes.map(({ gain }) => gain))
  const first = changes.find(({ gain }) => gain >= bestGain - SIMILAR_GAIN)
  if (!first) return []
  const remaining = changes.filter((change) => change !== first)
  return [first, ...sortByGain(remaining)]
}
