// Edits of a replication scenario. Like those in src/base/scenario/edit/edit.ts, they never fail and do not validate the
// result.

import { type Patch, type Scenario, withWorld } from '../../../base/scenario/scenario.ts'
import type { Step } from '../../../simulation/replication/input/schedule.ts'
import { endOfSchedule } from './scheduleField.ts'
import { stepsOf } from './scheduleText.ts'
import type { Replication } from './types.ts'

/** The path of the schedule in a scenario, used for invalid input and error messages. */
export const SCHEDULE_PATH = 'world.workload.schedule'

/** The scenario's replication workload, or undefined if it has another kind. */
export const replicationOf = ({ world: { workload } }: Scenario): Replication | undefined =>
  workload.kind === 'replication' ? workload : undefined

/** Empty if the scenario has another workload or an invalid schedule. */
export const scheduleOf = (scenario: Scenario): readonly Step[] => stepsOf(replicationOf(scenario)?.schedule ?? '')

/** Sets the schedule or the assignment order, and derives the end of the run from the number of steps. */
export function setReplication(scenario: Scenario, change: Patch<Omit<Replication, 'kind'>>): Scenario {
  const before = replicationOf(scenario)
  if (!before) return scenario
  const { order = before.order, schedule = before.schedule } = change
  const workload: Replication = { kind: 'replication', order, schedule }
  return { ...withWorld(scenario, { workload }), until: endOfSchedule(workload) }
}
