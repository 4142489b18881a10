// The main metric of a quorum run.

import { memoize } from '../../../base/core/memoize.ts'
import { type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { busyLoopOf } from '../events/busyLoop.ts'
import { electionsOf, fetchTimeouts } from './elections.ts'
import { type FetchTimerReset, quorumHistory, tightestReset } from './history.ts'
import { endsWithoutLeader, leaderlessTime } from './workingLeader.ts'

/** The smallest margin on any voter's fetch timer, or the time without a working leader, in ms. */
export type QuorumMetric =
  | { readonly of: 'margin'; readonly ms: number; readonly reset: FetchTimerReset }
  | { readonly of: 'without a working leader'; readonly ms: number }

/**
 * Uses the smallest margin, unless a voter's fetch timer expired, there was an election, or the run ends without a leader. Cached per trace, so `world`
 * must be the same in all calls for a trace.
 */
export const quorumMetric = memoize(readMetric)

function readMetric(trace: Trace, world: QuorumWorld): QuorumMetric {
  const tightest = tightestReset(quorumHistory(trace).resets.filter(({ node }) => world.voters.includes(node)))
  const isQuiet = fetchTimeouts(trace).length === 0 && electionsOf(trace, world).length === 0
  if (isQuiet && !endsWithoutLeader(trace, world) && tightest)
    return { of: 'margin', ms: tightest.left, reset: tightest }
  return { of: 'without a working leader', ms: leaderlessTime(trace, world) }
}

/** The duration of the first busy loop in ms, or 0. */
export function busyLoopDuration(trace: Trace): number {
  const start = quorumHistory(trace).busyLoopEvent
  return start < 0 ? 0 : (busyLoopOf(trace, start)?.until ?? trace.until) - timeOf(trace, start)
}
