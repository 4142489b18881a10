// Finds out why a Raft thread is in a busy loop, and for how long. The thread normally waits for a message until its
// next deadline. If an action is due that it cannot perform yet, it polls with a timeout of 0, again and again. For
// example, an observer's fetch timer has expired, but its last Fetch is still in flight. The trace has only one SPIN
// event, at the start of the loop.

import { NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  NO_EVENT,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { isResponse } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, type StateInterval, stateBefore } from '../results/history.ts'
import { isFirstSend, nodeOf, startsOutage } from '../trace/queries.ts'

export type BusyLoop = {
  /**
   * `update voter`: UpdateRaftVoter is due. `fetch timer`: an observer's fetch timer has expired. `election timer`: an
   * observer's initial election timer has expired.
   */
  readonly why: 'update voter' | 'fetch timer' | 'election timer'
  /** The node's role, epoch and leader during the loop. The node entered that state at its `event`. */
  readonly interval: StateInterval
  /** The event that sends the request in flight, or `NO_EVENT` if that was before the run. */
  readonly inFlight: EventIndex
  /**
   * When the loop ends, or undefined if it lasts to the end of the run. The thread still handles messages until then.
   */
  readonly until: number | undefined
}

/** Returns the busy loop that starts at a SPIN event, or undefined if the node has no state. */
export function busyLoopOf(trace: Trace, spinEvent: EventIndex): BusyLoop | undefined {
  const state = stateBefore(quorumHistory(trace), nodeOf(trace, spinEvent), spinEvent)
  if (!state) return undefined
  return {
    why: findReason(trace, spinEvent, state),
    interval: state,
    inFlight: findLastRequest(trace, spinEvent),
    until: findEndOfLoop(trace, spinEvent),
  }
}

/**
 * Returns the action that is due. A node without a leader can only be waiting for its election timer. A follower has
 * two timers, so if its fetch timer has not expired, the cause is the timer for UpdateRaftVoter.
 */
function findReason(trace: Trace, spinEvent: EventIndex, state: StateInterval): BusyLoop['why'] {
  const followsLeader = state.role === 'Follower' && state.leader !== NONE
  if (!followsLeader) return 'election timer'

  const timerEvent = findLastFetchTimer(trace, spinEvent, state)
  if (timerEvent === NO_EVENT) return 'update voter'
  const hasExpired = fieldOf(trace, timerEvent, 'deadline') <= timeOf(trace, spinEvent)
  return hasExpired ? 'fetch timer' : 'update voter'
}

/**
 * Returns the last event before the loop at which the node sets its fetch timer in its present state, or `NO_EVENT`.
 */
function findLastFetchTimer(trace: Trace, spinEvent: EventIndex, state: StateInterval): EventIndex {
  const spinningNode = subjectOf(trace, spinEvent)
  for (let event = spinEvent - 1; event >= state.event; event--) {
    if (kindOf(trace, event) === kind.FETCH_TIMER && subjectOf(trace, event) === spinningNode) return event
  }
  return NO_EVENT
}

/** Returns the last event before the loop at which the node sends a request, or `NO_EVENT`. */
function findLastRequest(trace: Trace, spinEvent: EventIndex): EventIndex {
  const spinningNode = subjectOf(trace, spinEvent)
  for (let event = spinEvent - 1; event >= 0; event--) {
    const isSentByNode = isFirstSend(trace, event) && subjectOf(trace, event) === spinningNode
    if (isSentByNode && !isResponse(wordAt(trace, event, 'message'))) return event
  }
  return NO_EVENT
}

/** Returns the time at which the thread waits again, or its node stops or pauses. */
function findEndOfLoop(trace: Trace, spinEvent: EventIndex): number | undefined {
  const spinningNode = subjectOf(trace, spinEvent)
  for (let event = spinEvent + 1; event < trace.eventCount; event++) {
    if (subjectOf(trace, event) !== spinningNode) continue
    if (kindOf(trace, event) === kind.WAIT || startsOutage(trace, event)) return timeOf(trace, event)
  }
  return undefined
}
