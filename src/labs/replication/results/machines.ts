// The role of each replica as a state machine. A step of the schedule changes it at most once.

import { addStep, type Diagram, type Machine, type MachineStep } from '../../../analysis/results/machine.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import {
  type EventIndex,
  eventsOfKind,
  hasKind,
  kindOf,
  restFieldsOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'

type Facts = { isUp: boolean; leads: boolean; isInIsr: boolean; isInElr: boolean }

/** The role of a replica, and its tone. */
export function roleOf({ isUp, leads, isInIsr, isInElr }: Facts): readonly [state: string, tone: Tone] {
  if (!isUp) return ['down', 'failed']
  if (leads) return ['leader', 'leads']
  if (isInIsr) return ['in sync', 'healthy']
  return isInElr ? ['eligible', 'changing'] : ['out of sync', 'backoff']
}

/** A replica that restarts before the controller detects its crash can still be in the ISR, or be the leader. */
const diagramOf = (hasElr: boolean): Diagram => ({
  down: { 'out of sync': 'restart', 'in sync': 'restart', leader: 'restart', ...(hasElr && { eligible: 'restart' }) },
  'out of sync': { 'in sync': 'Fetch', down: 'crash', leader: 'unclean election' },
  'in sync': {
    leader: 'election',
    'out of sync': 'ISR shrinks',
    down: 'crash',
    ...(hasElr && { eligible: 'ISR shrinks' }),
  },
  leader: { down: 'crash', 'in sync': 'new leader', 'out of sync': 'new leader' },
  ...(hasElr && { eligible: { leader: 'election', 'in sync': 'Fetch', 'out of sync': 'ELR cleared', down: 'crash' } }),
})

const lagLabels = new Map([
  [kind.TOO_SLOW, 'lag timeout'],
  [kind.TOO_FAR_BEHIND, 'too far behind'],
])

function apply(trace: Trace, event: EventIndex, host: number, facts: Facts): void {
  const what = kindOf(trace, event)
  const isOwn = subjectAt(trace, event).host === host
  if (what === kind.ELECTED || what === kind.OFFLINE) facts.leads = isOwn
  else if (what === kind.IN_SYNC) facts.isInIsr = restFieldsOf(trace, event).includes(host)
  else if (what === kind.ELIGIBLE) facts.isInElr = restFieldsOf(trace, event).includes(host)
  else if (isOwn && (what === kind.CRASHED || what === kind.RESTARTED)) facts.isUp = what === kind.RESTARTED
}

/** `byStep` has the events of each step of the schedule. */
function stepsOf(trace: Trace, byStep: readonly (readonly number[])[], host: number, diagram: Diagram): MachineStep[] {
  const facts = { isUp: true, leads: host === 0, isInIsr: true, isInElr: false }
  const steps: MachineStep[] = [{ at: 0, event: -1, state: roleOf(facts)[0], tone: roleOf(facts)[1] }]
  for (const events of byStep) {
    const from = steps[steps.length - 1].state
    let event = -1
    for (const each of events) {
      const [before] = roleOf(facts)
      apply(trace, each, host, facts)
      if (roleOf(facts)[0] !== before) event = each
    }
    const [state, tone] = roleOf(facts)
    if (state === from) continue
    const own = events.filter((each) => subjectAt(trace, each).host === host)
    const lag = own.map((each) => lagLabels.get(kindOf(trace, each))).find(Boolean)
    const isFailure = lag !== undefined || hasKind(trace, event, kind.CRASHED)
    addStep(steps, diagram, {
      at: timeOf(trace, event),
      event,
      state,
      tone,
      label: lag ?? diagram[from][state],
      isFailure,
    })
  }
  return steps
}

export function replicaMachines(trace: Trace): Machine[] {
  const diagram = diagramOf(eventsOfKind(trace, kind.ELIGIBLE).length > 0)
  const byStep = [...groupBy([...Array(trace.eventCount).keys()], (event) => timeOf(trace, event)).values()]
  return trace.subjects.flatMap(({ name, host }, subject) =>
    host === undefined
      ? []
      : {
          title: `replica ${name}`,
          names: [name, `broker ${name}`],
          subjects: [subject],
          diagram,
          steps: stepsOf(trace, byStep, host, diagram),
        },
  )
}
