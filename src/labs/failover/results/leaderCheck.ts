// The controller gives partitions back to their preferred leaders, by default every 5 min. That interrupts a cluster which
// has recovered, and with acks=1 it can lose records.
//
// Waiting for it would stretch a restart of 20 s to a run of 5 min. So a run waits only for a return that is due soon, and
// otherwise ends before it. The cases of a test vary the moment of the check (verification.ts), so a fifth of them have it.

import type { Progress } from '../../../base/core/measure.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { TAIL_MS } from './readings.ts'

/** The eight seeds that a pass needs at least have their checks less than this far apart, so one of them has the return. */
const SOON_MS = 60_000

/** Returns the progress of a run with the time of its next check. A run has not settled if a return is due soon. */
export function withLeaderCheck(progress: Progress, { totals }: Trace): Progress {
  const { leaderCheckAt = Infinity, movesLeader } = totals ?? {}
  const isReturnSoon = 'settledAt' in progress && movesLeader === 1 && leaderCheckAt < progress.settledAt + SOON_MS
  if (isReturnSoon) return { ongoing: undefined, tryUntil: leaderCheckAt + 5 * TAIL_MS }
  return { routineAt: leaderCheckAt, ...progress }
}
