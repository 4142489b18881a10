// Names the few events of a failover that a dragged fault snaps to.

import { type EventIndex, hasKind, hasRule, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { SESSION, TRUNCATED } from '../../../simulation/cluster/trace/events.ts'
import { FOLLOWER_LAGS } from '../../../simulation/cluster/trace/rules.ts'
import { isElection } from '../trace/queries.ts'

/** Returns the label of an event that a fault snaps to, or undefined for any other event. */
export function nameSnapTarget(trace: Trace, event: EventIndex): string | undefined {
  const isFencing = hasKind(trace, event, SESSION) && wordAt(trace, event, 'state') === 'fenced'
  if (isFencing) return 'broker fenced'
  if (isElection(trace, event)) return 'election'
  if (hasRule(trace, event, FOLLOWER_LAGS)) return 'lagging follower removed'
  if (hasKind(trace, event, TRUNCATED)) return 'truncation'
  return undefined
}
