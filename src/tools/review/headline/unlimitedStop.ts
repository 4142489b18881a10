// Names the longest stop that no requirement limits, because a review's verdict says nothing about it:
//
//   Reads stop for up to 48 s if a consumer crashes.

import { NOTICED_MS } from '../../../analysis/results/compare.ts'
import type { Reading } from '../../../base/core/measure.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { labReviewOf } from '../failures.ts'
import { changedResultsOf, hasArrow } from '../shownFailures.ts'
import type { Failure, FailureResult, Review, VariantReview } from '../types.ts'
import { describeAsCondition, findSmallestLimit, requiredIn } from '../words.ts'

/** `id` is that of the measure, and `subject` is `reads` or `writes`. */
export type UnlimitedStop = { readonly id: string; readonly subject: string; readonly text: string }

/** The worst wait of a failure. `when` says whether it is today's or that with the changes, and is empty if it is both. */
type Stop = {
  readonly id: string
  readonly failure: Failure
  readonly when: string
  readonly reading: Reading
  /** False while its test goes on, so that another run can be worse. */
  readonly isWorst: boolean
}

/**
 * Returns the longest stop that no requirement limits, today or with the changes, unless nobody would notice it. `ids` are
 * those of the waits to consider.
 */
export function unlimitedStopOf(
  review: Review,
  variant: VariantReview,
  ids = labReviewOf(review.system).waits,
): UnlimitedStop | undefined {
  const stops = collectUnlimitedStops(review, variant).filter(
    ({ id, reading }) => ids.includes(id) && reading.value >= NOTICED_MS,
  )
  // A stop that outlasts its run (`atLeast`) counts as longer than any that ends.
  const openStops = stops.filter(({ reading }) => reading.atLeast)
  const candidates = openStops.length > 0 ? openStops : stops
  const [longest] = candidates.sort((a, b) => b.reading.value - a.reading.value)
  if (!longest) return undefined

  const { id, failure, when, reading, isWorst } = longest
  const { column } = labOf(review.system).measures[id]
  const [subject] = lowerFirst(column).split(' ')
  return { id, subject, text: `${column} ${describeLength(reading, isWorst)}${when} ${describeAsCondition(failure)}.` }
}

/**
 * Returns the worst waits that no requirement limits. A wait that the changes alter has two entries: today's and the new
 * one.
 */
function collectUnlimitedStops(review: Review, variant: VariantReview): Stop[] {
  const stops: Stop[] = []
  function add(id: string, failure: Failure, when: string, result: FailureResult | undefined): void {
    const reading = result?.outcomes[id]?.reading
    if (reading) stops.push({ id, failure, when, reading, isWorst: result.isFinal })
  }
  for (const [index, today] of variant.failures.entries()) {
    const { failure } = today
    // `measures` limits a failure to a few measures, such as lost records. Writes are expected to stop in such a failure.
    if (failure.measures) continue
    const proposed = changedResultsOf(variant)?.[index]
    for (const id of labReviewOf(review.system).waits) {
      if (findSmallestLimit(requiredIn(review, failure), id) !== Infinity) continue
      // `hasArrow` is true if the changes clearly alter the value. If Kafka rejects today's settings, only the changes have
      // one.
      const differsWithChanges = variant.rejection !== undefined || hasArrow(review, id, today, proposed)
      add(id, failure, differsWithChanges ? ' today' : '', today)
      if (differsWithChanges) add(id, failure, ' with the changes', proposed)
    }
  }
  return stops
}

function describeLength({ isEndless, atLeast, value }: Reading, isWorst: boolean): string {
  if (isEndless) return 'forever'
  if (atLeast) return `for over ${formatResultDuration(value)}`
  return `for ${isWorst ? 'up to' : 'at least'} ${formatResultDuration(value)}`
}
