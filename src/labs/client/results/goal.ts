// What the result of a run with a leader measures, and the attempts that belong to it.

import type { Trace } from '../../../base/core/trace/trace.ts'
import {
  attemptsToLeader,
  type ConnectionAttempt,
  firstEndedAttempt,
} from '../../../models/client/results/connectionAttempts.ts'

/** What the result measures. With a leader, that depends on what happens to the first connection. */
export type ConnectionGoal = 'metadata' | 'connect' | 'detect' | 'reconnect'

type Attempts = {
  readonly goal: ConnectionGoal
  readonly attempts: readonly ConnectionAttempt[]
  readonly lost?: ConnectionAttempt
}

/** `leader` is the name of the broker that the caller needs. Without it, the caller waits for metadata. */
export function goalOf(trace: Trace, all: readonly ConnectionAttempt[], leader: string | undefined): Attempts {
  if (leader === undefined) return { goal: 'metadata', attempts: all }
  const attempts = attemptsToLeader(trace, all, leader)
  const ended = firstEndedAttempt(attempts)
  if (ended?.readyAt === undefined) return { goal: ended ? 'detect' : 'connect', attempts }
  return { goal: 'reconnect', attempts: attempts.filter(({ row }) => row > ended.endRow), lost: ended }
}
