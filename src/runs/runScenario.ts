// Runs a scenario in this thread, for the command and the library.

import { headlessLabs } from '../labs/headless.ts'
import type { Run } from '../results/run.ts'
import { planOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Steps } from './outcome.ts'
import { finish, runPlan } from './outcome.ts'

/** The scenario must have passed `parse`. */
export function* stepsOf(scenario: Scenario, options?: Parameters<typeof planOf>[2]): Steps<Run> {
  const { model, engine } = headlessLabs[scenario.lab]
  return { model, scenario, ...(yield* runPlan(engine, planOf(model, scenario, options))) }
}

export const runScenario = (...request: Parameters<typeof stepsOf>): Run => finish(stepsOf(...request))
