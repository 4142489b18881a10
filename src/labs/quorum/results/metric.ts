// The main metric of a quorum run.

import type { Trace } from '../../../core/trace/trace.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { type FetchTimerReset, quorumHistory, tightestReset } from './history.ts'
import { leaderlessTime } from './workingLeader.ts'

/** The smallest margin on any voter's fetch timer, or the time without a working leader, in ms. */
export type QuorumMetric =
  | { readonly of: 'margin'; readonly ms: number; readonly reset: FetchTimerReset }
  | { readonly of: 'without a working leader'; readonly ms: number }

const metricCache = new WeakMap<Trace, QuorumMetric>()

/**
 * Uses the smallest margin, unless a voter's fetch timer expired or there was an election. Cached per trace, so `world`
 * must be the same in all calls for a trace.
 */
export function quorumMetric(trace: Trace, world: QuorumWorld): QuorumMetric {
  const found = metricCache.get(trace) ?? readMetric(trace, world)
  metricCache.set(trace, found)
  return found
}

function readMetric(trace: Trace, world: QuorumWorld): QuorumMetric {
  const tightest = tightestReset(quorumHistory(trace).resets.filter(({ node }) => world.voters.includes(node)))
  const isQuiet = fetchTimeouts(trace).length === 0 && electionsOf(trace, world).length === 0
  if (isQuiet && tightest) return { of: 'margin', ms: tightest.left, reset: tightest }
  return { of: 'without a working leader', ms: leaderlessTime(trace, world) }
}
