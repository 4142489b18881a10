// The order of the failures in the list.
//
// The review sorts its failures again with each result. The list follows that order only while nobody can be surprised by
// it: it waits while the pointer or the keyboard focus is in the list, and until each failure has a value. After an edit of
// the proposal, it keeps its order until today's system changes. Failures that are added or removed come and go at once.

import { encode } from '../../../../base/scenario/link/link.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { withProposal } from '../../proposal.ts'
import { listedFailuresOf } from '../../shownFailures.ts'
import type { Review } from '../../types.ts'
import { verdictOf } from '../../words.ts'

export type ListOrder = {
  /** The ids of the failures, from the top. */
  readonly ids: readonly string[]
  readonly system: Scenario
  /** Whether the last edit changed only the proposal. */
  readonly isFixed: boolean
}

/** Returns the link of a system without its proposals. */
function encodeToday(system: Scenario): string {
  let today = system
  for (const variant of system.variants.keys()) today = withProposal(today, variant, undefined)
  return encode(today)
}

/** Returns whether the last edit changed only the proposal. */
function isOrderFixed(before: ListOrder, system: Scenario): boolean {
  const isUnedited = system === before.system || encode(system) === encode(before.system)
  if (isUnedited) return before.isFixed
  return encodeToday(system) === encodeToday(before.system)
}

/** The failures of all variants. Those that fail in any variant are first. */
function sortedIdsOf({ variants }: Review): string[] {
  const failures = variants.flatMap(listedFailuresOf)
  const failing = failures.filter((result) => verdictOf(result) === 'fails')
  const ids = [...failing, ...failures].map(({ failure }) => failure.id)
  return [...new Set(ids)]
}

/** `before` is the order on screen, and `isInUse` says that the pointer or the keyboard focus is in the list. */
export function nextOrder(before: ListOrder | undefined, review: Review, isInUse: boolean): ListOrder {
  const { system, variants } = review
  const ids = sortedIdsOf(review)
  if (!before) return { ids, system, isFixed: false }
  const isFixed = isOrderFixed(before, system)
  const hasValues = variants.every(({ failures }) => failures.every(({ status }) => status !== undefined))
  if (hasValues && !isFixed && !isInUse) return { ids, system, isFixed }
  const kept = before.ids.filter((id) => ids.includes(id))
  return { ids: [...new Set([...kept, ...ids])], system, isFixed }
}
