// Each feature has one test in test:all that runs its whole analysis, sweep or review with the budget of cases that users
// get. Further tests of that kind are slow, so only test:laws runs them. A regression test is never one of them.
// In the browser, such a test has the tag `@whole`. So has a long tour of a feature that also has a shorter test.

import { test } from 'vitest'
import { isSampled } from './sample.ts'

/** It declares nothing, because a skipped test counts as failed. */
const leaveOut = (): void => undefined

/** Like `test` and `test.each`, but `npm test` and test:all leave the test out. Its file needs at least 1 other test. */
export const wholeRunTest = isSampled ? Object.assign(leaveOut, { each: () => leaveOut }) : test
