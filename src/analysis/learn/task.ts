// The runs of a task: the one that is drawn, and those that judge a learner's values over seeds and fault times.

import { assert } from '../../base/core/assert.ts'
import type { Problem } from '../../base/core/problem.ts'
import { lowerFirst } from '../../base/core/text/grammar.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import type { LabModel } from '../results/labModel.ts'
import { readQuestion, type SweepQuestion } from '../sweep/question.ts'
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

function questionOfTask(model: LabModel, scenario: Scenario, { checks }: Task): SweepQuestion {
  const question = readQuestion(model, { ...scenario, requirements: checks.map(([, requirement]) => requirement) })
  assert(!('problems' in question), 'a requirement of the task is not valid')
  return question
}

/** The scenario that shows a line of the checklist, by its index. It has that line's faults and measure. */
export function situationOf(model: LabModel, scenario: Scenario, task: Task, line: number): Scenario {
  const { id, faults: enabled } = questionOfTask(model, scenario, task).requirements[line]
  const [, , until = scenario.until] = task.checks[line]
  const faults = scenario.world.faults.map((fault, n) => (enabled ? { ...fault, on: enabled.includes(n) } : fault))
  return { ...withWorld(scenario, { faults }), measure: id, until }
}

/** A tested run with the values of a situation, so that edits go on in its seed and at its fault times. */
export function withTimingOf(tested: Scenario, situation: Scenario): Scenario {
  const lengths = [tested.until, situation.until].filter((until) => until !== 'auto')
  const variants = tested.variants.map((variant) => ({ ...variant, config: situation.variants[0].config }))
  return { ...tested, variants, until: lengths.length > 0 ? Math.max(...lengths) : 'auto' }
}

export function* judge(model: LabModel, scenario: Scenario, task: Task): Experiment<TaskJudgment> {
  const question = questionOfTask(model, scenario, task)
  const sweep = yield* sweepOf(question)
  const rejection = sweep.variants[0].own?.rejection
  if (rejection)
    return {
      runs: 0,
      checks: task.checks.map(() => ({
        holds: false,
        outcome: lowerFirst(rejection).slice(0, -1),
        worstRun: scenario,
      })),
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
