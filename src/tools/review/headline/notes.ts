// Writes the sentences that must stand next to a review's headline, in the page and in its documents.
//
// A failure can have the verdict "holds" although its runs do harm. "Two brokers fail in turn" only tests that no records
// are lost. If records fail there, it holds "only in part", and a note says so.

import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize, formatList } from '../../../base/core/text/grammar.ts'
import { labReviewOf } from '../failures.ts'
import { changedResultsOf } from '../shownFailures.ts'
import type { FailureResult, Review, Uncounted, VariantReview } from '../types.ts'
import { describeAsCondition, holdsInPart, shownVerdictOf, statusOfFailures } from '../words.ts'
import { unmetPremiseOf } from './headline.ts'

/** Returns the sentences below the headline. */
export function headlineNotesOf(review: Review): string[] {
  const requiredIds = review.requirements.map(({ id }) => id)
  return [
    ...mergeNotesOfVariants(review, explainOpenVerdict),
    ...mergeNotesOfVariants(review, describeFailuresInPart),
    ...mergeNotesOfVariants(review, ({ system }) => labReviewOf(system).unrequiredRisksOf(system, requiredIds)),
  ]
}

/** Returns each sentence once. A sentence that only some variants have starts with their names. */
function mergeNotesOfVariants({ variants }: Review, writeNotes: (variant: VariantReview) => string[]): string[] {
  const notes: { text: string; variantName: string }[] = []
  for (const variant of variants) {
    for (const text of new Set(writeNotes(variant))) notes.push({ text, variantName: variant.name })
  }
  return [...groupBy(notes, ({ text }) => text)].map(([text, equalNotes]) => {
    if (equalNotes.length === variants.length) return text
    return `${formatList(equalNotes.map(({ variantName }) => variantName))}: ${text}`
  })
}

/** If the review can neither confirm nor refute the requirements, returns the reason that the headline has no room for. */
function explainOpenVerdict({ system, failures, isTesting, changes }: VariantReview): string[] {
  // The headline itself names a premise of the simulation that the system does not meet.
  if (isTesting.today || statusOfFailures(failures) !== 'not tested' || unmetPremiseOf(system)) return []
  const withVerdict = (verdict: string): FailureResult | undefined =>
    failures.find((result) => shownVerdictOf(result) === verdict)
  const open = withVerdict('depends') ?? withVerdict('not tested') ?? withVerdict('no problem')
  const isInHeadline = open?.dependence?.condition !== undefined && changes !== undefined && changes.advice.length > 0
  return open && !isInHeadline ? open.problems.slice(0, 1) : []
}

/** For each failure that holds only in part, says what it misses today or with the changes, and why that does not count. */
function describeFailuresInPart(variant: VariantReview): string[] {
  const notes: string[] = []
  for (const [index, todayResult] of variant.failures.entries()) {
    const changedResult = changedResultsOf(variant)?.[index]
    const reason = (findUncounted(todayResult) ?? findUncounted(changedResult))?.reason
    if (!reason) continue
    notes.push(
      `${capitalize(describeAsCondition(todayResult.failure))}, ${describeHarm(todayResult, changedResult)}. ${reason}`,
    )
  }
  return notes
}

/** Returns a clause such as `records fail, also with the changes` or `records fail today`. */
function describeHarm(todayResult: FailureResult, changedResult: FailureResult | undefined): string {
  const today = findUncounted(todayResult)
  const changed = findUncounted(changedResult)
  // Until the failure with the changes is final, its harm can still appear, so the clause does not say "today" yet.
  const isKnownToDiffer = changedResult?.isFinal && today?.harm !== changed?.harm
  if (today && !isKnownToDiffer) return changed ? `${today.harm}, also with the changes` : today.harm

  const clauses: string[] = []
  if (today) clauses.push(`${today.harm} today`)
  if (changed) clauses.push(`${changed.harm} with the changes`)
  return clauses.join(', and ')
}

/** Returns the harm that a failure does not count, if the failure otherwise holds. */
function findUncounted(failure: FailureResult | undefined): Uncounted | undefined {
  return failure && holdsInPart(failure) ? failure.uncounted : undefined
}
