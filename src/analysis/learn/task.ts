// Judges the values that a learner has typed for a task, over seeds and fault times.

import { assert } from '../../base/core/assert.ts'
import type { Problem } from '../../base/core/problem.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { LabModel } from '../results/labModel.ts'
import { readQuestion } from '../sweep/question.ts'
import { describeReading, scenarioOfRun } from '../sweep/runs.ts'
import { runsOf } from '../sweep/scope.ts'
import { sweepOf } from '../sweep/sweep.ts'
import type { Task } from './lesson.ts'

/** By the id of the input. */
export type Typed = Task['solution']

/** The scenario with the typed values, or why they are not allowed. */
export function withTyped(
  scenario: Scenario,
  typed: Typed,
): { readonly scenario: Scenario } | { readonly problem: Problem } {
  let changed = scenario
  for (const input of variableInputsOf(scenario).filter(({ id }) => id in typed)) {
    const parsed = parseInput(input, changed, 0, typed[input.id], input.id)
    if ('problem' in parsed) return parsed
    changed = input.set(changed, [0], parsed.value)
  }
  const [problem] = configRejectionsOf(changed)
  return problem ? { problem: { ...problem, hint: '' } } : { scenario: changed }
}

export type TaskJudgment = {
  readonly runs: number
  /** One per line of the checklist. `outcome` is a clause about its worst run. */
  readonly checks: readonly {
    readonly holds: boolean
    readonly outcome: string
    readonly worstRun: Scenario
  }[]
}

export function* judge(model: LabModel, scenario: Scenario, { checks }: Task): Experiment<TaskJudgment> {
  const question = readQuestion(model, { ...scenario, requirements: checks.map(([, requirement]) => requirement) })
  assert(!('problems' in question), 'a requirement of the task is not valid')
  const sweep = yield* sweepOf(question)
  const rejection = sweep.variants[0].own?.rejection
  if (rejection)
    return {
      runs: 0,
      checks: checks.map(() => ({ holds: false, outcome: lowerFirst(rejection).slice(0, -1), worstRun: scenario })),
    }
  return {
    runs: runsOf(sweep),
    checks: (sweep.variants[0].own?.tallies ?? []).map(({ failed, worst }, n) => ({
      holds: failed === 0,
      outcome: worst.reading
        ? describeReading(question, question.requirements[n].id, worst.reading)
        : 'the run is too large',
      worstRun: scenarioOfRun(question, n, worst, []),
    })),
  }
}
