// Adds the gain and the cost of the changes to a finished review, for the command and the library.

import { withVerdict } from '../../analysis/advice/tables.ts'
import type { CaseBudget } from '../../analysis/trials/budget.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { Review, VariantReview } from './types.ts'

export function* withTables(review: Review, budget?: CaseBudget): Experiment<Review> {
  const variants: VariantReview[] = []
  for (const variant of review.variants)
    variants.push({ ...variant, changes: variant.changes && (yield* withVerdict(variant.changes, budget)) })
  return { ...review, variants }
}
