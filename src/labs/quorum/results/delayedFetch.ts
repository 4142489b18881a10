// Finds the Fetch that UpdateRaftVoter delays.

import { type EventIndex, fieldOf, kindOf, restFieldsOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { isSent, nodeOf } from '../trace/queries.ts'

function firstEvent(trace: Trace, isSuch: (event: EventIndex) => boolean, from = 0): EventIndex {
  for (let event = from; event < trace.eventCount; event++) if (isSuch(event)) return event
  return -1
}

/** Events, or -1: the first UpdateRaftVoter, the Fetch that it delays, and the BeginQuorumEpoch that the delay causes. */
export function delayedFetchOf(
  trace: Trace,
  world: QuorumWorld,
): { readonly update: number; readonly next: number; readonly tick: number } {
  const update = firstEvent(trace, (event) => isSent(trace, event, 'UpdateRaftVoter'))
  if (update < 0) return { update, next: -1, tick: -1 }
  const node = nodeOf(trace, update)
  const next = firstEvent(trace, (event) => isSent(trace, event, 'Fetch') && nodeOf(trace, event) === node, update)
  if (next < 0 || world.behavior.beginQuorumEpoch !== 'stale voters') return { update, next, tick: -1 }
  const tick = firstEvent(
    trace,
    (event) => kindOf(trace, event) === kind.TICK && restFieldsOf(trace, event).includes(node),
    update,
  )
  return { update, next, tick: tick >= 0 && fieldOf(trace, next, 'arrivesAt') >= timeOf(trace, tick) ? tick : -1 }
}
