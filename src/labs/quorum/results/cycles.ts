// Chooses the part of a run that the picture shows if the quorum holds too many elections to follow.
//
// For example, the followers replace their leader every 400 ms, and it is killed at 9 s of 25 s. The picture then has the
// last Fetch before the crash and the first three elections after it. The overview below it has the rest.

import type { Range } from '../../../base/core/range.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { electionsOf } from './elections.ts'

/** Up to this many elections have room in one picture. */
const MAX_ELECTIONS = 6
/** Of more elections, the picture has this many after the fault. */
const ELECTIONS_AFTER_FAULT = 3

/** Returns the range of a few elections around the first fault, or of the first ones. Undefined if all have room. */
export function findCyclesToShow(trace: Trace, world: QuorumWorld): Range | undefined {
  const elections = electionsOf(trace, world)
  if (elections.length <= MAX_ELECTIONS) return undefined
  const faultStarts = world.faults.map(({ at }) => at).filter((at) => at < trace.until)
  const focusAt = faultStarts.length > 0 ? Math.min(...faultStarts) : elections[0].trigger.at
  const later = elections.filter(({ at }) => at >= focusAt)
  const last = later.slice(0, ELECTIONS_AFTER_FAULT).at(-1)
  // One fetch timeout on each side has the timer that leads to the first election, and the leader that the last one elects.
  const { fetchTimeout } = world.config
  const endAt = last?.won?.at ?? last?.at ?? focusAt
  return { from: Math.max(focusAt - fetchTimeout, 0), to: Math.min(endAt + fetchTimeout, trace.until) }
}
