// The runs of a scenario's variants, one after the other.

import { runToEnd } from '../core/engine/simulation.ts'
import type { Trace } from '../core/trace/trace.ts'
import type { LabEngine } from '../labs/lab.ts'
import { runInputsOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'

/** A trace for each variant. The scenario has passed `parse`. `rowLimit`: events a run. */
export const runScenario = (scenario: Scenario, engine: LabEngine, rowLimit?: number): Trace[] =>
  runInputsOf(scenario, rowLimit).map((order) => runToEnd(engine.begin(order)).trace)
