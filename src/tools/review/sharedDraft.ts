// What a link keeps of a review, so that its recipient has the sender's picture at once. It has no verdict or figure.

import type { Case } from '../../analysis/trials/cases.ts'
import type { ReviewDraft } from '../../base/scenario/declared/view.ts'
import { setView } from '../../base/scenario/edit/edit.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { drawnCaseOf, drawnFailuresOf, isCompared } from './failurePicture.ts'
import { entriesOfProposal } from './proposal.ts'
import { listedFailuresOf, mainMeasureOf } from './shownFailures.ts'
import type { FailureResult, Review, VariantReview } from './types.ts'

/** Returns the case that a draft has for the failure with this id, if any. */
export function caseOfDraft(draft: ReviewDraft | undefined, failureId: string): Case | undefined {
  if (draft?.row !== failureId || draft.seed === undefined) return undefined
  const { target = 0, seed, delay = 0 } = draft
  return { arrangement: target, seed, delay }
}

/** Our changes, and the case that is drawn for `failure`. Until that failure has its worst cases, it keeps the case of the previous draft, `earlier`. */
export function draftOf(
  review: Review,
  variant: VariantReview,
  result: FailureResult,
  measure: string,
  earlier?: ReviewDraft,
): ReviewDraft {
  const { changes } = variant
  const row = result.failure.id
  // The user's own proposal is a part of the scenario already.
  const set = changes && !changes.isOwn ? entriesOfProposal(changes.proposal) : []
  const draft: ReviewDraft = set.length > 0 ? { set, row } : { row }

  const failures = drawnFailuresOf(variant, result)
  const where = isCompared(failures) ? drawnCaseOf(review, failures, measure).where : caseOfDraft(earlier, row)
  if (!where) return draft
  const { seed, delay, arrangement } = where
  return arrangement ? { ...draft, seed, delay, target: arrangement } : { ...draft, seed, delay }
}

/** The scenario for a link to a complete review. It opens on the first failure of the first variant. */
export function sharedSystemOf(review: Review): Scenario {
  const [variant] = review.variants
  const [failure] = listedFailuresOf(variant)
  return setView(review.system, {
    tab: 'review',
    draft: draftOf(review, variant, failure, mainMeasureOf(review, failure)),
  })
}
