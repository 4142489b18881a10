// The command, and the library's `review`, `sweep` and `verify`, with the small budget of cases.
// The analysis of `run` and the checks of `doctor` always have the full budget.

import '../../src/entry/library/index.ts'
import { reviewWithin, sweepWithin, verifyWithin } from '../../src/entry/library/withinBudget.ts'
import { command as commandWithBudget } from './command.ts'
import { SMALL_BUDGET } from './smallBudget.ts'

export const command = (line: string | string[], input = '') => commandWithBudget(line, input, SMALL_BUDGET)

export const review = (input, options?) => reviewWithin(SMALL_BUDGET, input, options)

export const sweep = (input, question?) => sweepWithin(SMALL_BUDGET, input, question)

export const verify = (input, question?) => verifyWithin(SMALL_BUDGET, input, question)
