// Edits of a replication scenario. Like those in src/scenario/edit/edit.ts, they never fail and do not validate the
// result.

import { type Change, setUntil, setWorld } from '../../../scenario/edit/edit.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { endOfSchedule } from './read.ts'
import type { Replication } from './types.ts'

/** The path of the schedule in a scenario, used for invalid input and error messages. */
export const SCHEDULE_PATH = 'world.workload.schedule'

/** The scenario's replication workload, or undefined if it has another kind. */
export const replicationOf = ({ world: { workload } }: Scenario): Replication | undefined =>
  workload.kind === 'replication' ? workload : undefined

/** Sets the schedule or the assignment order, and derives the end of the run from the number of steps. */
export function setReplication(scenario: Scenario, change: Change<Omit<Replication, 'kind'>>): Scenario {
  const asked = replicationOf(scenario)
  if (!asked) return scenario
  const { order = asked.order, schedule = asked.schedule } = change
  const workload: Replication = { kind: 'replication', order, schedule }
  return setUntil(setWorld(scenario, { workload }), endOfSchedule(workload))
}
