// What a lab's table says about a measure of one variant: its explanation, and then the other reasons.

import { listReasons } from '../../src/analysis/results/explanations/reasons.ts'
import { drawnRunOf } from '../../src/analysis/results/explanations/written.ts'
import type { Run } from '../../src/analysis/results/run.ts'
import { modelOf } from './run.ts'

export const reasonsIn = (run: Run, measure: string, variant = 0) =>
  listReasons(run.model, drawnRunOf(run, variant, measure))

/** The same for the trace and the readings of a scenario with one variant. */
export const reasonsOfTrace = ({ trace, scenario, readings }, measure: string) =>
  listReasons(modelOf(scenario), { trace, scenario, readings, measure })
