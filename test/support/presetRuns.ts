// Each preset is run and analyzed once for all test files of a worker. Tests must not change what they get.

import { memoize } from '../../src/core/memoize.ts'
import type { Run } from '../../src/results/run.ts'
import { runScenario } from '../../src/results/runScenario.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { analyzed } from './results.ts'

/** The run of a preset's scenario as the command makes it, with its analysis. */
export const analyzedPreset = memoize((scenario: Scenario): Run => analyzed(runScenario(scenario)))
