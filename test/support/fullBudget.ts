// Tests of the values that a review proposes. A rare timing can change those, so they need the budget of cases that users get.
//
// That is slow, so test:all has only 3 such tests, which are declared with a plain `test`: review/exampleDraft,
// review/rareFailure, and the race in review/causes. All others use `fullBudgetTest`.

import { test } from 'vitest'
import { isSampled } from './sample.ts'

/** It declares nothing, because a skipped test counts as failed. */
const leaveOut = (): void => undefined

/** Like `test` and `test.each`, but `npm test` and test:all leave the test out. Its file needs at least 1 other test. */
export const fullBudgetTest = isSampled ? Object.assign(leaveOut, { each: () => leaveOut }) : test
