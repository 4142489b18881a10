// Finds the Fetch for which a follower's network client has closed the connection, so that the follower can retry.

import {
  armedByOf,
  type EventIndex,
  firstEventFrom,
  hasRule,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { CONNECTION_TIMED_OUT } from '../../../simulation/quorum/trace/rules.ts'
import { nodeOf } from '../trace/queries.ts'

/**
 * Returns how many ms that Fetch was in flight, for the first one from the instant `from` up to `endEvent`. Returns
 * undefined if the node has not closed a connection in that time.
 */
export function measureTimedOutFetch(
  trace: Trace,
  node: number,
  from: number,
  endEvent: EventIndex,
): number | undefined {
  for (let event = firstEventFrom(trace, from); event < endEvent; event++) {
    if (!hasRule(trace, event, CONNECTION_TIMED_OUT) || nodeOf(trace, event) !== node) continue
    if (wordAt(trace, event, 'message') === 'Fetch')
      return timeOf(trace, event) - timeOf(trace, armedByOf(trace, event))
  }
  return undefined
}
