// A Raft node has at most one in-flight request per destination. While a Fetch holds that slot, no other Fetch is sent.

import { type EventIndex, kindOf, subjectOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { QuorumConfig } from '../../../simulation/quorum/input/world.ts'
import { MISSED } from '../../../simulation/quorum/trace/events.ts'
import { isLostOnCutLink, isSent } from '../trace/queries.ts'

/** `event` is the SENT of the Fetch, or -1 if it was sent before the run. `until` is when the request times out. */
export type HeldSlot = { readonly event: EventIndex; readonly until: number }

/**
 * The slot that kept a follower from retrying after a single lost Fetch or response (RequestManager.isReady). Returns
 * undefined if the follower retried or the timeout had another cause. `fired` is the event at which the fetch timer
 * expired.
 */
export function findHeldRequestSlot(
  trace: Trace,
  { requestTimeout }: QuorumConfig,
  fired: number,
  lost: number,
): HeldSlot | undefined {
  if (lost < 0 || kindOf(trace, lost) !== MISSED || isLostOnCutLink(trace, lost)) return undefined
  for (let event = lost + 1; event < fired; event++) if (isFetchOf(trace, event, fired)) return undefined
  let event = lost
  while (event >= 0 && !isFetchOf(trace, event, fired)) event--
  return { event, until: (event < 0 ? timeOf(trace, lost) : timeOf(trace, event)) + requestTimeout }
}

const isFetchOf = (trace: Trace, event: EventIndex, fired: number): boolean =>
  isSent(trace, event, 'Fetch') && subjectOf(trace, event) === subjectOf(trace, fired)
