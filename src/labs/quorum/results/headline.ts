// The number that a quorum's run is known by.

import type { Trace } from '../../../core/trace/trace.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { type FetchTimerReset, quorumHistory, tightestReset } from './history.ts'
import { leaderlessTime } from './workingLeader.ts'

/** What the number is: what was left on a voter's fetch timer at the tightest moment, or how long no leader worked. In ms. */
export type QuorumHeadline =
  | { readonly of: 'margin'; readonly ms: number; readonly reset: FetchTimerReset }
  | { readonly of: 'without a working leader'; readonly ms: number }

const headlineCache = new WeakMap<Trace, QuorumHeadline>()

/** The tightest margin; where a voter's fetch timer ran out or there was an election, the time without a working leader. `world`: always the same for one run. */
export function quorumHeadline(trace: Trace, world: QuorumWorld): QuorumHeadline {
  const found = headlineCache.get(trace) ?? readHeadline(trace, world)
  headlineCache.set(trace, found)
  return found
}

function readHeadline(trace: Trace, world: QuorumWorld): QuorumHeadline {
  const tightest = tightestReset(quorumHistory(trace).resets.filter(({ node }) => world.voters.includes(node)))
  const isQuiet = fetchTimeouts(trace).length === 0 && electionsOf(trace, world).length === 0
  if (isQuiet && tightest) return { of: 'margin', ms: tightest.left, reset: tightest }
  return { of: 'without a working leader', ms: leaderlessTime(trace, world) }
}
