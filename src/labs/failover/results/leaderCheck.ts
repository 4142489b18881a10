// The controller gives partitions back to their preferred leaders, by default every 5 min. That interrupts a cluster which
// has recovered, and with acks=1 it can lose records.
//
// Waiting for it would stretch a restart of 20 s to a run of 5 min. So a run waits only for a return that is due soon, and
// otherwise ends before it. The cases of a test vary the moment of the check (verification.ts), so a fifth of them have it.
//
// If the producer has a lasting problem with some broker, such as a slow link, the return can change everything. A run then
// waits for it in any case.

import type { Progress } from '../../../base/core/measure.ts'
import { NEVER } from '../../../base/core/time.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { isClusterFault } from '../../../simulation/cluster/input/faultEffects.ts'
import type { FailoverInput } from '../../../simulation/cluster/input/world.ts'
import { TAIL_MS } from './readings.ts'

/** The eight seeds that a pass needs at least have their checks less than this far apart, so one of them has the return. */
const SOON_MS = 60_000

/** Returns the progress of a run with the time of its next check. A run has not settled if a return is due soon. */
export function withLeaderCheck(progress: Progress, { totals }: Trace, input: FailoverInput): Progress {
  const { leaderCheckAt = Infinity, movesLeader } = totals ?? {}
  const longestWaitMs = hasLastingLinkFault(input) ? Infinity : SOON_MS
  const awaitsReturn =
    'settledAt' in progress && movesLeader === 1 && leaderCheckAt < progress.settledAt + longestWaitMs
  if (awaitsReturn) return { ongoing: undefined, tryUntil: leaderCheckAt + 5 * TAIL_MS }
  return { routineAt: leaderCheckAt, ...progress }
}

/** The controller does not see a fault between the producer and a broker, so it gives partitions back to that broker too. */
function hasLastingLinkFault({ world }: FailoverInput): boolean {
  return world.faults.some(({ host, until, what }) => host !== undefined && until === NEVER && !isClusterFault(what))
}
