// Each preset is run and analyzed once for all test files of a worker. Tests must not change what they get.

import { comparedOf } from '../../src/analysis/results/mainMeasure.ts'
import type { Run } from '../../src/analysis/results/run.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { analyzed, withTable } from './results.ts'

/** The run of a preset's scenario with its table and its causes. */
export const testedPreset = memoize((scenario: Scenario): Run => {
  const run = runScenario(scenario)
  return withTable(run, comparedOf(run))
})

/** The same with its advice, which takes most of the time. */
export const analyzedPreset = memoize((scenario: Scenario): Run => analyzed(runScenario(scenario)))
