// Finds a schedule that ends before it can show what happens to a record.

import { letterOf } from '../../../base/core/text/letter.ts'
import { eventsOfKind, fieldOf, subjectAt, type Trace } from '../../../base/core/trace/trace.ts'
import { type FaultRemark, noEffect, SCHEDULE } from '../../../base/scenario/faultRemarks.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { PRODUCE } from '../../../simulation/replication/input/schedule.ts'
import { CRASHED, DETECTED, ELECTED, RESTARTED, SKIPPED, STEP } from '../../../simulation/replication/trace/events.ts'
import { replicationOf } from '../scenario/edit.ts'
import { lastEventOfKind } from './history.ts'

export function unmetFaults(trace: Trace, scenario: Scenario): FaultRemark[] {
  const steps = eventsOfKind(trace, STEP).concat(eventsOfKind(trace, SKIPPED))
  if (steps.length > 0 && steps.every((event) => fieldOf(trace, event, 'step') !== PRODUCE))
    return [
      {
        fault: SCHEDULE,
        ...noEffect('it does not send a record', 'Add the step "produce a record".', 'cannot lose anything'),
      },
    ]
  const elected = lastEventOfKind(trace, ELECTED)
  const leader = elected < 0 ? replicationOf(scenario)?.order[0] : subjectAt(trace, elected).name
  const lastOf = (kind: number): number =>
    eventsOfKind(trace, kind).findLast((event) => subjectAt(trace, event).name === leader) ?? -1
  const crashed = lastOf(CRASHED)
  const isDetected = eventsOfKind(trace, DETECTED).some(
    (event) => event > crashed && letterOf(fieldOf(trace, event, 'broker')) === leader,
  )
  if (crashed < 0 || isDetected || lastOf(RESTARTED) > crashed) return []
  const change = `Add the step "mark ${leader} as failed".`
  return [{ fault: SCHEDULE, ...noEffect(`no step replaces the crashed leader ${leader}`, change, 'is incomplete') }]
}
