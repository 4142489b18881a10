// Runs the variants of a scenario sequentially.

import { runToEnd } from '../core/engine/simulation.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { LabEngine } from '../labs/lab.ts'
import { runInputsOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'

/**
 * Returns a trace per variant. The scenario must have passed `parse`. `rowLimit` is the maximum number of events per
 * run.
 */
export const runScenario = (scenario: Scenario, engine: LabEngine, rowLimit?: number): Trace[] =>
  runInputsOf(scenario, rowLimit).map((input) => runToEnd(engine.begin(input)).trace)
