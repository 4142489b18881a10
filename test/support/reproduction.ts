// Tells how to reproduce the failure of a law.

import { onTestFailed } from 'vitest'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { toLink } from '../../src/entry/library/index.ts'
import { SEED } from './propertySeed.ts'

export const reproductionOf = (scenario: Scenario): string => `LAWS_SEED=${SEED}, link: ${toLink(scenario)}`

/** Adds the seed and the scenario's link to each error of the running test. */
export function linkFailuresTo(scenario: Scenario): void {
  onTestFailed(({ task }) => {
    const line = `\n${reproductionOf(scenario)}`
    // Vitest prints only one of the errors that have the same stack.
    for (const error of task.result.errors)
      Object.assign(error, { message: error.message + line, stack: error.stack + line })
  })
}
