// Each preset is run and analyzed once for all test files of a worker. Tests must not change what they get.

import type { Run } from '../../src/analysis/results/run.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { analyzed } from './results.ts'

/** The run of a preset's scenario as the command makes it, with its analysis. */
export const analyzedPreset = memoize((scenario: Scenario): Run => analyzed(runScenario(scenario)))
