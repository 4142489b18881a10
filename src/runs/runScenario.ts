// Runs a scenario or an experiment in this thread, for the command and the library.

import { headlessLabs } from '../labs/headless.ts'
import type { Run } from '../results/run.ts'
import type { Experiment, Trial, TrialResult } from '../results/trial.ts'
import { planOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Steps } from './outcome.ts'
import { finish, runPlan } from './outcome.ts'
import { runTrials } from './trials.ts'

/** The scenario must have passed `parse`. */
export function* stepsOf(scenario: Scenario, options?: Parameters<typeof planOf>[2]): Steps<Run> {
  const { model, engine } = headlessLabs[scenario.lab]
  return { model, scenario, ...(yield* runPlan(engine, planOf(model, scenario, options))) }
}

export const runScenario = (...request: Parameters<typeof stepsOf>): Run => finish(stepsOf(...request))

export const runTrialsHere = (trials: readonly Trial[]): TrialResult[] =>
  finish(runTrials(headlessLabs[trials[0].plan.lab].engine, trials))

export function perform<Result>(experiment: Experiment<Result>): Result {
  let step = experiment.next([])
  while (!step.done) step = experiment.next(runTrialsHere(step.value))
  return step.value
}
