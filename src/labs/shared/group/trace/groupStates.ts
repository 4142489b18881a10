// The states of a group as Kafka names them (ClassicGroupState, ConsumerGroup.maybeUpdateGroupState).
//
// The trace records both Assigning and Reconciling as Reconciling. For example, a member is removed at 53 s, and the
// next heartbeat at 55 s gets a new target assignment computed. The group is Assigning until then, and Reconciling
// from then on.

import {
  type EventIndex,
  eventsOfKind,
  hasKind,
  hasRule,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { ADDED, type GroupState, REMOVED, STATE, TARGET } from '../../../../simulation/group/trace/events.ts'
import { NEW_MEMBER } from '../../../../simulation/group/trace/rules.ts'

export type ShownGroupState = GroupState | 'Assigning'

export type GroupStateChange = { readonly at: number; readonly event: EventIndex; readonly state: ShownGroupState }

/** In order of time. Each STATE event is listed, even if the state stays. Several can have the same instant. */
export function groupStatesOf(trace: Trace): GroupStateChange[] {
  const changes: GroupStateChange[] = []
  let recorded: GroupState = 'Empty'
  let isTargetOutdated = false
  const events = [...eventsOfKind(trace, STATE, TARGET), ...eventsOfKind(trace, ADDED, REMOVED)]
  for (const event of events.sort((a, b) => a - b)) {
    const isState = hasKind(trace, event, STATE)
    if (isState) recorded = wordAt(trace, event, 'state') as GroupState
    if (hasKind(trace, event, TARGET) || (isState && recorded === 'Stable')) isTargetOutdated = false
    else if (hasKind(trace, event, REMOVED) || (hasKind(trace, event, ADDED) && hasRule(trace, event, NEW_MEMBER)))
      isTargetOutdated = true
    const state = recorded === 'Reconciling' && isTargetOutdated ? 'Assigning' : recorded
    if (isState || state !== (changes.at(-1)?.state ?? 'Empty'))
      changes.push({ at: timeOf(trace, event), event, state })
  }
  return changes
}
