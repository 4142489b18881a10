// Finds the one event of a client's trace that a result is about. For example, "metadata after 127 s" is about the
// first successful metadata update. Other results are about the connection to the leader, or about a blocking call of
// a consumer or an admin client. Each function returns `NO_EVENT` if the run has no such event.

import { memoize } from '../../../../base/core/memoize.ts'
import { type EventIndex, fieldOf, kindOf, NO_EVENT, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { attemptsToLeader, connectionAttemptsIn, firstEndedAttempt } from './connectionAttempts.ts'

/** Returns the first event of a kind, at or after the event `from`. */
export function firstEventOfKind(trace: Trace, eventKind: number, from: EventIndex = 0): EventIndex {
  for (let event = from; event < trace.eventCount; event++) {
    if (kindOf(trace, event) === eventKind) return event
  }
  return NO_EVENT
}

/** Returns the first successful metadata update. */
export function firstMetadataEvent(trace: Trace): EventIndex {
  for (let event = 0; event < trace.eventCount; event++) {
    if (kindOf(trace, event) === kind.METADATA && wordAt(trace, event, 'what') === 'updated') return event
  }
  return NO_EVENT
}

/**
 * Returns the event that ends the client's wait for a connection to the leader, whose name is `leader`. Attempts that
 * are refused, or whose host is unreachable, are skipped.
 */
export function findLeaderWaitEnd(trace: Trace, leader: string): EventIndex {
  const attempts = attemptsToLeader(trace, connectionAttemptsIn(trace, trace.eventCount), leader)
  const readyAttempts = attempts.filter(({ readyAt }) => readyAt !== undefined)
  // The lost attempt is the first that has ended.
  const lostAttempt = firstEndedAttempt(attempts)

  // If nothing was lost, the wait ends when a connection is ready.
  if (!lostAttempt) return readyAttempts[0]?.readyEvent ?? NO_EVENT
  // If the attempt never became ready, the wait ends when it is abandoned.
  if (lostAttempt.readyAt === undefined) return lostAttempt.endEvent
  // If a working connection was lost, the wait ends when another one is ready.
  const replacement = readyAttempts.find(({ at }) => at >= lostAttempt.endAt)
  return replacement?.readyEvent ?? NO_EVENT
}

/** A blocking call starts with `event`, and returns or throws with `end`. That is `NO_EVENT` if it still blocks. */
type ApiCallEvents = { readonly event: EventIndex; end: EventIndex }

/** Returns the blocking calls of a consumer or an admin client, in order. A producer's send() does not count. */
export function apiCallsIn(trace: Trace): ApiCallEvents[] {
  const calls: ApiCallEvents[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    const eventKind = kindOf(trace, event)
    if (eventKind !== kind.BLOCKED && eventKind !== kind.UNBLOCKED) continue
    if (wordAt(trace, event, 'what') === 'send()') continue
    // One thread makes the calls, so an UNBLOCKED event always ends the latest one.
    if (eventKind === kind.BLOCKED) calls.push({ event, end: NO_EVENT })
    else calls[calls.length - 1].end = event
  }
  return calls
}

/** Returns the event with which the main call starts. That is the call with the worst outcome, and the longest of those. */
export const findMainCallStart = (trace: Trace): EventIndex => findMainCall(trace).event

/** Returns the event with which the main call returns or throws. */
export const findMainCallEnd = (trace: Trace): EventIndex => findMainCall(trace).end

const findMainCall = memoize((trace: Trace): ApiCallEvents => {
  const worstFirst = apiCallsIn(trace).sort(
    (a, b) => rankOutcome(trace, a) - rankOutcome(trace, b) || measureWaitMs(trace, b) - measureWaitMs(trace, a),
  )
  return worstFirst[0] ?? { event: NO_EVENT, end: NO_EVENT }
})

/** The outcomes of a call, the worst first. */
const THROWS = 0
const STILL_BLOCKS = 1
const RETURNS_NOTHING = 2
const RETURNS_RESPONSE = 3

function rankOutcome(trace: Trace, { end }: ApiCallEvents): number {
  if (end === NO_EVENT) return STILL_BLOCKS
  const outcome = wordAt(trace, end, 'outcome')
  if (outcome === 'response') return RETURNS_RESPONSE
  if (outcome === 'empty result') return RETURNS_NOTHING
  return THROWS
}

function measureWaitMs(trace: Trace, { end }: ApiCallEvents): number {
  return end === NO_EVENT ? 0 : fieldOf(trace, end, 'waited')
}
