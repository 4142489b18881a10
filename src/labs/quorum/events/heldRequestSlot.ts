// A Raft node has at most one in-flight request per destination. While a Fetch holds that slot, no other Fetch is sent.

import { kindOf, subjectOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import type { QuorumConfig } from '../../../simulation/quorum/input/world.ts'
import { MISSED } from '../../../simulation/quorum/trace/events.ts'
import { isLostOnCutLink, isSent } from '../trace/rows.ts'

/** `row` is the SENT of the Fetch, or -1 if it was sent before the run. `until` is when the request times out. */
export type HeldSlot = { readonly row: number; readonly until: number }

/**
 * The slot that kept a follower from retrying after a single lost Fetch or response (RequestManager.isReady). Returns
 * undefined if the follower retried or the timeout had another cause. `fired` is the row at which the fetch timer
 * expired.
 */
export function findHeldRequestSlot(
  trace: Trace,
  { requestTimeout }: QuorumConfig,
  fired: number,
  lost: number,
): HeldSlot | undefined {
  if (lost < 0 || kindOf(trace, lost) !== MISSED || isLostOnCutLink(trace, lost)) return undefined
  for (let row = lost + 1; row < fired; row++) if (isFetchOf(trace, row, fired)) return undefined
  let row = lost
  while (row >= 0 && !isFetchOf(trace, row, fired)) row--
  return { row, until: (row < 0 ? timeOfRow(trace, lost) : timeOfRow(trace, row)) + requestTimeout }
}

const isFetchOf = (trace: Trace, row: number, fired: number): boolean =>
  isSent(trace, row, 'Fetch') && subjectOf(trace, row) === subjectOf(trace, fired)
