// Names the few events of a failover that stand out. The summary of a selected time range counts them, as in
// "1 broker fenced, 2 elections", and a fault that the user drags snaps to them.

import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, hasKind, hasRule, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { SESSION, TRUNCATED } from '../../../simulation/cluster/trace/events.ts'
import { FOLLOWER_LAGS } from '../../../simulation/cluster/trace/rules.ts'
import { isElection } from '../trace/queries.ts'

/** Each name in the singular and in the plural. */
export const NOTABLE_NAMES = [
  ['fault starts', 'faults start'],
  ['broker fenced', 'brokers fenced'],
  ['election', 'elections'],
  ['lagging follower removed', 'lagging followers removed'],
  ['truncation', 'truncations'],
] as const

type SingularName = (typeof NOTABLE_NAMES)[number][0]

/** Returns the name of a notable event, or undefined for any other event. */
export function nameNotableEvent(trace: Trace, event: EventIndex): SingularName | undefined {
  if (hasKind(trace, event, FAULT)) return 'fault starts'
  const isFencing = hasKind(trace, event, SESSION) && wordAt(trace, event, 'state') === 'fenced'
  if (isFencing) return 'broker fenced'
  if (isElection(trace, event)) return 'election'
  if (hasRule(trace, event, FOLLOWER_LAGS)) return 'lagging follower removed'
  if (hasKind(trace, event, TRUNCATED)) return 'truncation'
  return undefined
}

/** Returns the label of an event that a dragged fault can snap to. Any notable event has one, except a fault. */
export function nameSnapTarget(trace: Trace, event: EventIndex): string | undefined {
  if (hasKind(trace, event, FAULT)) return undefined
  return nameNotableEvent(trace, event)
}
