import { perform } from '../../../src/analysis/results/runScenario.ts'
import { readQuestion, readSweepQuestion } from '../../../src/analysis/sweep/question.ts'
import { withBothSides } from '../../../src/analysis/sweep/sides/sides.ts'
import { sweepOf } from '../../../src/analysis/sweep/sweep.ts'
import type { CaseBudget } from '../../../src/analysis/trials/budget.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { modelOf } from '../../support/run.ts'

export const FETCH = 'controller.quorum.fetch.timeout.ms'

export const pause = (length = 800, at = 2000) => ({ kind: 'pause', node: 0, at, until: at + length })
export const crash = { kind: 'stop', node: 0, at: 2000, on: false }

/** 3 voters that are 40 ms apart, whose leader pauses for 800 ms. The log is idle, so each Fetch takes 580 ms. */
export const quorum = (world = {}, rest = {}) =>
  withIdleLog(
    parse({
      lab: 'quorum',
      world: { latency: 40, faults: [pause()], ...world },
      variants: [{ kafka: '3.9.1' }],
      ...rest,
    }),
  ) as Scenario

export function swept(scenario: Scenario, vary: string[], requirements: string[], budget?: CaseBudget) {
  const question = readQuestion(modelOf(scenario), { ...scenario, vary, requirements })
  if ('problems' in question) throw new Error(JSON.stringify(question.problems))
  return perform(sweepOf({ ...question, budget }))
}

/** The sweep of both sides of a timeout. By default, it has the full budget of cases. */
export function sweptSides(scenario: Scenario, key, budget?: CaseBudget) {
  const question = readSweepQuestion(modelOf(scenario), withBothSides(scenario, key))
  return perform(sweepOf({ ...question, budget }))
}
