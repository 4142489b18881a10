// The variant, the failure and the measure whose picture a review shows.
//
// The view has only what the user chose. Until then, the selection is the first failure that has missed a requirement, so it can change while
// results arrive. `keepSelection` ends that as soon as the user works with the failure or shares it.

import { useLayoutEffect } from 'react'
import { appState, useAppState } from '../../../../app/state/state.ts'
import { changeView } from '../../../../app/state/view/changeView.ts'
import type { ChosenView } from '../../../../app/state/view/viewState.ts'
import { isEqual } from '../../../../base/core/isEqual.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { draftOf } from '../../sharedDraft.ts'
import { listedFailuresOf, mainMeasureOf } from '../../shownFailures.ts'
import type { FailureResult, Review, VariantReview } from '../../types.ts'
import { verdictOf } from '../../words.ts'
import { useReview } from '../state/review.ts'

/** `failure` is today's, and `measure` is an id. */
export type Selection = { readonly variant: VariantReview; readonly failure: FailureResult; readonly measure: string }

/** The failure that was drawn last, before an edit or by the sender of a link, stays until another one fails or all have their verdicts. */
function defaultFailureOf(variant: VariantReview, drawn: string | undefined): FailureResult {
  const failures = listedFailuresOf(variant)
  const kept = failures.find(({ failure }) => failure.id === drawn)
  const stays = verdictOf(failures[0]) === 'fails' ? kept && verdictOf(kept) === 'fails' : variant.isTesting.today
  return (stays && kept) || failures[0]
}

/** A failure or a measure that the review lacks is replaced by the default. */
export function selectionIn(
  review: Review,
  view: Pick<ChosenView, 'reviewed' | 'row' | 'rowMeasure' | 'draft'>,
): Selection {
  const variant = review.variants[view.reviewed] ?? review.variants[0]
  const chosen = variant.failures.find(({ failure }) => failure.id === view.row)
  const result = chosen ?? defaultFailureOf(variant, view.draft?.row)
  const measure = chosen && Object.keys(labOf(review.system).measures).find((id) => id === view.rowMeasure)
  return { variant, failure: result, measure: measure ?? mainMeasureOf(review, result) }
}

/** Undefined while there is no review. */
export function useSelection(): Selection | undefined {
  const { review } = useReview()
  const chosen = useAppState((state) => state.view.chosen)
  return review && selectionIn(review, chosen)
}

/** Without a measure, the failure is shown with its main one. */
export const selectFailure = (failureId: string, rowMeasure?: string): void =>
  changeView({ row: failureId, rowMeasure })

/** Puts the selection on screen into the view, so that later results do not change it. A failure without a run has no measure yet. */
export function keepSelection(): void {
  const { review } = useReview.getState()
  if (!review) return
  const { chosen } = appState().view
  const { failure: result, measure } = selectionIn(review, chosen)
  if (result.runs > 0) selectFailure(result.failure.id, measure)
  else if (result.failure.id !== chosen.row) selectFailure(result.failure.id)
}

/** Keeps our proposal and the drawn case in the view, and so in each link. */
export function useDraftInView(review: Review | undefined, selection: Selection | undefined): void {
  useLayoutEffect(() => {
    const {
      view,
      draft: { scenario },
    } = appState()
    if (!selection || review?.system !== scenario) return
    const draft = draftOf(review, selection.variant, selection.failure, selection.measure, view.chosen.draft)
    if (!isEqual(draft, view.chosen.draft)) changeView({ draft })
  })
}
