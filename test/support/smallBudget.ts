// The budget of cases for tests of formats, screens and verdicts that do not depend on a rare timing.
// It is the same in test:all and test:laws. A test of the proposed values needs the full one (wholeRuns.ts).

import type { CaseBudget } from '../../src/analysis/trials/budget.ts'
import { readReview } from '../../src/tools/review/question.ts'

/**
 * With this, the small system of a test gets about 30 cases for each failure, as a large system does with the full
 * budget.
 */
export const SMALL_BUDGET: CaseBudget = { shareOfEvents: 1 / 30, skipsTables: true }

/** Returns the question of a system's review, with the small budget. */
export const readSmallReview = (system) => ({ ...readReview(system), budget: SMALL_BUDGET })
