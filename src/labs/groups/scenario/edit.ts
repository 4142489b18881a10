// Reads and edits the group of a scenario. Like the shared edits, `setGroup` does not validate the result.

import { assert } from '../../../core/assert.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { withWorld } from '../../../scenario/scenario.ts'
import type { Group } from './types.ts'

/** Throws if the scenario belongs to another lab. */
export function groupOf({ world: { workload } }: Scenario): Group {
  assert(workload.kind === 'group', 'the scenario has no consumer group')
  return workload
}

export const setGroup = (scenario: Scenario, change: Partial<Group>): Scenario =>
  withWorld(scenario, { workload: { ...groupOf(scenario), ...change } })
