import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { clientLanes } from '../../../src/labs/client/lanes/client.ts'
import { runInputOf, traceOf } from '../run.ts'

/** Runs a client's variant, and builds its lanes in one step. */
export const lanesOf = (scenario: Scenario, variant = 0) =>
  buildLanes(clientLanes(traceOf(scenario, variant), runInputOf(scenario, variant).world))
