// A scenario as what its runs take.

import { labOf, type RunInput } from '../labs/lab.ts'
import type { Scenario } from './scenario.ts'

/** What the runs of all variants take. The scenario has passed `parse`. */
export const runInputsOf = (scenario: Scenario, rowLimit?: number): RunInput[] =>
  scenario.variants.map((_, variant) => runInputOf(scenario, variant, rowLimit))

/** What a run of a variant takes. */
export const runInputOf = (scenario: Scenario, variant: number, rowLimit?: number): RunInput =>
  labOf(scenario).form.compile(scenario, variant, rowLimit)
