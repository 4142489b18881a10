// Compiles a scenario into run inputs.

import { labOf, type RunInput } from '../labs/lab.ts'
import type { Scenario } from './scenario.ts'

/** The run inputs of all variants. The scenario must have passed `parse`. */
export const runInputsOf = (scenario: Scenario, rowLimit?: number): RunInput[] =>
  scenario.variants.map((_, variant) => runInputOf(scenario, variant, rowLimit))

/** The run input of one variant. */
export const runInputOf = (scenario: Scenario, variant: number, rowLimit?: number): RunInput =>
  labOf(scenario).form.compile(scenario, variant, rowLimit)
