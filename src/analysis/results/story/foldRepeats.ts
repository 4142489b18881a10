// Folds the milestones (important events) that repeat each other into one step of a story.
//
// For example, a request times out 4 times before a record fails. The story has one step for that, which says "4
// times". Milestones repeat each other if they have the same `key`.

import { groupBy } from '../../../base/core/groupBy.ts'
import { totalLengthOf } from '../../../base/core/range.ts'
import { inOrder, type Milestone, type Milestones } from './milestones.ts'
import type { ResultMilestones } from './resultMilestones.ts'
import { isBefore } from './storySubject.ts'

/** One step of a story, before it has its sentence. */
export type FoldedStep = {
  /** The milestone that is told, and then its repeats. */
  readonly alike: readonly Milestone[]
  /** The share of the measured wait that ends with them, from 0 to 1. */
  readonly share: number
}

/** Returns the steps for the milestones that were selected for a result. `milestones` has all those of the run. */
export function foldRepeats(milestones: Milestones, selected: ResultMilestones): FoldedStep[] {
  function canFold(milestone: Milestone): boolean {
    if (selected.needed.has(milestone)) return false
    // Only expiries, changes, faults and repairs are folded. Elections are not, because each has another leader. Nor are
    // the steps of a lab with a schedule, because each is an event of its own.
    return milestone.timed !== undefined || milestone.role === 'change' || milestones.faults.includes(milestone)
  }

  const expiriesByKey = groupBy(listExpiriesOnTheWay(milestones, selected), (expiry) => expiry.key)
  /** Returns the milestones that a step counts, given a group with the same key. */
  function listCountedRepeats(group: readonly Milestone[]): readonly Milestone[] {
    const [first] = group
    if (first.timed && canFold(first)) return withSkippedExpiries(group, expiriesByKey.get(first.key) ?? [])
    // Only timeouts say how often they occur.
    return first.timed ? group : [first]
  }

  const partsByEndEvent = groupBy(selected.parts, (part) => part.event)
  const waitMs = totalLengthOf(selected.parts)
  function measureShareOfWait(group: readonly Milestone[]): number {
    if (waitMs === 0) return 0
    const events = group.map((milestone) => milestone.event).filter((event) => event >= 0)
    const endedParts = events.flatMap((event) => partsByEndEvent.get(event) ?? [])
    return totalLengthOf(endedParts) / waitMs
  }

  // A milestone that cannot be folded is its own key, so it forms a group of one.
  const groups = groupBy(selected.all, (milestone) => (canFold(milestone) ? milestone.key : milestone))
  return [...groups.values()].map((group) => ({ alike: listCountedRepeats(group), share: measureShareOfWait(group) }))
}

/** Returns the run's expiries from the start of the wait to the end of the story, except those that need their own step. */
function listExpiriesOnTheWay(milestones: Milestones, { needed, explained, parts }: ResultMilestones): Milestone[] {
  const waitStartAt = parts.at(0)?.from ?? 0
  return milestones.expiries.filter(
    (expiry) => !needed.has(expiry) && expiry.at > waitStartAt && isBefore(expiry, explained),
  )
}

/**
 * Returns the selected expiries of a timer, together with its other ones, in order. A chain of causes can skip some, but "4
 * times" should count them all. Like the timer's lane, this leaves out a period that starts before the previous one has
 * ended, because the delivery timeout of another batch is no repeat.
 */
function withSkippedExpiries(selectedExpiries: readonly Milestone[], otherExpiries: readonly Milestone[]): Milestone[] {
  const selected = new Set(selectedExpiries)
  const kept: Milestone[] = []
  function overlapsLastKept(expiry: Milestone): boolean {
    const armedAt = expiry.timed?.period.armedAt ?? 0
    return kept.length > 0 && armedAt < kept[kept.length - 1].at
  }

  const candidates = [...new Set([...selectedExpiries, ...otherExpiries])].sort(inOrder)
  for (const expiry of candidates) {
    if (selected.has(expiry)) {
      // A selected expiry always stays, and displaces the others that it overlaps.
      while (overlapsLastKept(expiry) && !selected.has(kept[kept.length - 1])) kept.pop()
      kept.push(expiry)
    } else if (!overlapsLastKept(expiry)) {
      kept.push(expiry)
    }
  }
  return kept
}
