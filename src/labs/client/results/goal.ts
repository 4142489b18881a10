// What the result of a run with a leader measures, and the attempts that belong to it.

import type { EventIndex, Trace } from '../../../base/core/trace/trace.ts'
import {
  attemptsToLeader,
  type ConnectionAttempt,
  connectionAttemptsIn,
  firstEndedAttempt,
} from '../../shared/client/results/connectionAttempts.ts'

/** What the result measures. With a leader, that depends on what happens to the first connection. */
export type ConnectionGoal = 'metadata' | 'connect' | 'detect' | 'reconnect'

type Attempts = {
  readonly goal: ConnectionGoal
  readonly attempts: readonly ConnectionAttempt[]
  readonly lost?: ConnectionAttempt
}

/** If the first attempt to connect to the leader fails: that attempt, and the event at which a later one is ready, or -1. */
export function findLeaderRetry(
  trace: Trace,
  leader: string,
): { failed: ConnectionAttempt; event: EventIndex } | undefined {
  const attempts = attemptsToLeader(trace, connectionAttemptsIn(trace, trace.eventCount), leader)
  const failed = firstEndedAttempt(attempts)
  if (!failed || failed.readyAt !== undefined) return undefined
  const ready = attempts.find(({ at, readyAt }) => at >= failed.endAt && readyAt !== undefined)
  return { failed, event: ready?.readyEvent ?? -1 }
}

/** `leader` is the name of the broker that the caller needs. Without it, the caller waits for metadata. */
export function goalOf(trace: Trace, all: readonly ConnectionAttempt[], leader: string | undefined): Attempts {
  if (leader === undefined) return { goal: 'metadata', attempts: all }
  const attempts = attemptsToLeader(trace, all, leader)
  const ended = firstEndedAttempt(attempts)
  if (ended?.readyAt === undefined) return { goal: ended ? 'detect' : 'connect', attempts }
  return { goal: 'reconnect', attempts: attempts.filter(({ event }) => event > ended.endEvent), lost: ended }
}
