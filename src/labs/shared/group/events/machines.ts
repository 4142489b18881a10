// The state machines of a consumer group and of each of its members.

import { addStep, type Diagram, type Machine, type MachineStep } from '../../../../analysis/results/machine.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import type { Tone } from '../../../../base/core/lanes/lane.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  hasKind,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { ACTIVITY, ADDED, REMOVED } from '../../../../simulation/group/trace/events.ts'
import { groupStatesOf } from '../trace/groupStates.ts'
import { removesOldMember } from '../trace/oldMembers.ts'

const OUT = 'not in the group'

/** The coordinator decides whether a consumer is a member. The other states are what the consumer does. */
const memberDiagram = (join: string, assignment: string): Diagram => ({
  [OUT]: { joining: join, polling: join, 'not polling': join },
  joining: { polling: assignment, [OUT]: 'timeout', 'not polling': 'crash' },
  polling: { 'not polling': 'crash or long batch', joining: 'rebalance', [OUT]: 'session timeout' },
  'not polling': { [OUT]: 'session timeout', polling: 'poll()', joining: join },
})

/** Kafka: ClassicGroupState, and ConsumerGroup.maybeUpdateGroupState. */
const classicDiagram: Diagram = {
  Empty: { PreparingRebalance: 'JoinGroup' },
  PreparingRebalance: { CompletingRebalance: 'all have joined', Empty: 'no members' },
  CompletingRebalance: { Stable: 'SyncGroup', PreparingRebalance: 'members change' },
  Stable: { PreparingRebalance: 'members change' },
}
const consumerDiagram: Diagram = {
  Empty: { Assigning: 'Heartbeat' },
  Assigning: { Reconciling: 'new target', Empty: 'no members' },
  Reconciling: { Stable: 'all acknowledge', Assigning: 'members change' },
  Stable: { Assigning: 'members change', Empty: 'no members' },
}

/** By the rule of a REMOVED or STATE event, or of its cause. */
const timeouts: { readonly [rule: string]: string | undefined } = {
  'session-timeout': 'session timeout',
  'rebalance-timeout': 'rebalance timeout',
  'new-member-timeout': 'join timeout',
  'max-poll-interval': 'poll timeout',
  'skipped-poll-event': 'poll timeout',
}

const timeoutBehind = (trace: Trace, event: EventIndex): string | undefined =>
  timeouts[ruleOf(trace, event).id] ?? timeouts[ruleOf(trace, Math.max(causeOf(trace, event), 0)).id]

/** By activity: its state, its tone, and what starts it if the diagram does not say that. */
const activities: { readonly [activity: string]: readonly [state: string, tone: Tone, label?: string] } = {
  polling: ['polling', 'healthy'],
  joining: ['joining', 'changing'],
  waiting: ['joining', 'changing'],
  processing: ['not polling', 'setting', 'long batch'],
  committing: ['not polling', 'setting', 'commit'],
  paused: ['not polling', 'failed', 'pause'],
  down: ['not polling', 'failed', 'crash'],
}

function memberSteps(trace: Trace, events: readonly EventIndex[], diagram: Diagram, leave: string): MachineStep[] {
  const steps: MachineStep[] = [{ at: 0, event: -1, state: OUT, tone: 'backoff' }]
  let [isMember, activity] = [false, 'down']
  for (const event of events) {
    const [at, why, last] = [timeOf(trace, event), ruleOf(trace, event).id, steps[steps.length - 1]]
    if (hasKind(trace, event, ACTIVITY)) activity = wordAt(trace, event, 'activity')
    else isMember = hasKind(trace, event, ADDED) || removesOldMember(trace, event)
    const [state, tone, own] = activities[activity]
    if (why === 'group-at-start') {
      isMember = true
      steps[0] = { at, event: -1, state, tone }
    } else if (!isMember && last.state !== OUT) {
      const timeout = timeoutBehind(trace, event)
      const step = { at, event, state: OUT, label: timeout ?? leave, isFailure: !!timeout }
      addStep(steps, diagram, { ...step, tone: timeout ? 'failed' : 'backoff' })
    } else if (isMember && state !== last.state) {
      const isClose = activity === 'down' && why !== 'fault'
      const label = isClose ? 'close()' : (last.state !== OUT && own) || diagram[last.state][state]
      const isFailure = tone === 'failed' && !isClose
      addStep(steps, diagram, { at, event, state, tone: isClose ? 'backoff' : tone, label, isFailure })
    }
  }
  return steps
}

function groupSteps(trace: Trace, diagram: Diagram): MachineStep[] {
  const steps: MachineStep[] = [{ at: 0, event: -1, state: 'Empty', tone: 'backoff' }]
  for (const { at, event, state } of groupStatesOf(trace)) {
    const why = ruleOf(trace, event).id
    const tone = state === 'Stable' ? 'healthy' : 'changing'
    const from = steps[steps.length - 1].state
    if (why === 'group-at-start') steps[0] = { at, event: -1, state, tone }
    else if (state !== from) {
      const timeout = from === 'Assigning' && state === 'Reconciling' ? undefined : timeoutBehind(trace, event)
      const label = timeout ?? (why === 'initial-rebalance-delay' ? 'initial delay' : diagram[from]?.[state])
      addStep(steps, diagram, { at, event, state, tone, label, isFailure: !!timeout })
    }
  }
  return steps
}

/** The machines of the members, and then that of the group. `coordinator` is a subject, which those of the consumers follow. */
export function groupMachines(trace: Trace, protocol: string, coordinator: number): Machine[] {
  const isClassic = protocol !== 'consumer'
  const ofMember = isClassic ? memberDiagram('JoinGroup', 'SyncGroup') : memberDiagram('Heartbeat', 'assignment')
  const ofGroup = isClassic ? classicDiagram : consumerDiagram
  const events = groupBy(eventsOfKind(trace, ACTIVITY, ADDED, REMOVED), (event) => subjectOf(trace, event))
  const members = trace.subjects.flatMap(({ name, kind, host }, subject) =>
    subject > coordinator && kind !== 'controller'
      ? {
          title: name,
          names: host === undefined ? [name] : [name, `consumer ${host + 1}`],
          subjects: [subject],
          watchedBy: ['session', 'rebalance'],
          diagram: ofMember,
          steps: memberSteps(trace, events.get(subject) ?? [], ofMember, isClassic ? 'LeaveGroup' : 'leaves'),
        }
      : [],
  )
  const steps = groupSteps(trace, ofGroup)
  return [
    ...members,
    { title: 'the group', names: ['coordinator', 'group'], subjects: [coordinator], diagram: ofGroup, steps },
  ]
}
