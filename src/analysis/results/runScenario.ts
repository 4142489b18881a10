// Runs a scenario or an experiment in this thread, for the command and the library.

import { asCaseOf } from '../../base/runs/caseLength.ts'
import { finish, type Steps } from '../../base/runs/outcome.ts'
import { compilePlan } from '../../base/runs/plan.ts'
import { runPlan } from '../../base/runs/runPlan.ts'
import type { Experiment, Trial, TrialResult } from '../../base/runs/trial.ts'
import { runTrials } from '../../base/runs/trials.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Run } from './run.ts'

/** The scenario must have passed `parse`. */
export function* stepsOf(scenario: Scenario, options?: Parameters<typeof compilePlan>[2]): Steps<Run> {
  const [model, engine] = [partOf(scenario.lab, 'model'), partOf(scenario.lab, 'engine')]
  return { model, scenario, ...(yield* runPlan(engine, compilePlan(model, scenario, options))) }
}

export const runScenario = (...request: Parameters<typeof stepsOf>): Run => finish(stepsOf(...request))

/** Runs another case of a run's table for as long as its trials. Its faults start `delay` ms later. */
export function runCase(ownRun: Run, scenario: Scenario, delay: number): Run {
  const { model } = ownRun
  const plan = asCaseOf(ownRun, compilePlan(model, scenario), delay)
  return { model, scenario, ...finish(runPlan(partOf(scenario.lab, 'engine'), plan)) }
}

export const runTrialsHere = (trials: readonly Trial[]): TrialResult[] =>
  trials.length > 0 ? finish(runTrials(partOf(trials[0].plan.lab, 'engine'), trials)) : []

export function perform<Result>(experiment: Experiment<Result>): Result {
  let step = experiment.next([])
  while (!step.done) step = experiment.next(runTrialsHere(step.value))
  return step.value
}
