// Makes a review, a sweep or `verify` cheap, for tests that are not about which cases those choose.
//
// The number of cases follows from a budget of events. So a large system gets about 30 for each row, and the small system
// of a test gets over 400. Here a small system also gets about 30, in the same stages. test:laws has the whole budget.

import { afterAll } from 'vitest'
import { CaseCheck } from '../../src/analysis/trials/check.ts'
import { isSampled } from './sample.ts'

const BUDGET_SHARE = 1 / 30

const { affordable } = CaseCheck.prototype

/** Call it at the top of a test file. It lasts until the end of that file. */
export function checkFewCases(): void {
  if (!isSampled) return
  CaseCheck.prototype.affordable = function (most, events, least) {
    return affordable.call(this, most, BUDGET_SHARE * events, least)
  }
  afterAll(() => {
    CaseCheck.prototype.affordable = affordable
  })
}
