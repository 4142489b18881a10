// Makes the runs of a check or a diagnosis in this thread, for the command and the library.

import type { Run } from '../analysis/results/run.ts'
import { runScenario, runTrialsHere } from '../analysis/results/runScenario.ts'
import type { Trial, TrialResult } from '../base/runs/trial.ts'
import type { Scenario } from '../base/scenario/scenario.ts'
import type { CheckRunner } from '../tools/doctor/check.ts'

export function checkRunner(onRun?: (scenario: Scenario) => void): CheckRunner {
  const run = async (scenario: Scenario): Promise<Run> => {
    onRun?.(scenario)
    return runScenario(scenario, { extend: false })
  }
  return Object.assign(run, { trials: async (batch: readonly Trial[]): Promise<TrialResult[]> => runTrialsHere(batch) })
}
