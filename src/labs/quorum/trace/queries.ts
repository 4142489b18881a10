// Answers the basic questions about one event in a quorum's trace: which node it belongs to, which message it is about,
// and which timer has caused it. For example, when n2 goes from Follower to Prospective, `findExpiredStateTimer` finds that its
// fetch timer has expired.
//
// An event points to two earlier ones. Its `cause` has led to it, and its `armedBy` has set the timer that triggered it.
// `kind` says what happened, such as ROLE for a change of state, and `rule` says why, such as FETCH_TIMED_OUT.

import type { Range } from '../../../base/core/range.ts'
import { LIMIT } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  firstEventFrom,
  hasKind,
  hasRule,
  kindOf,
  NO_EVENT,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import { listQuorumNodes } from '../../../base/kafka/quorumNames.ts'
import { messageLabel } from '../../../base/scenario/faults.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import * as rule from '../../../simulation/quorum/trace/rules.ts'

/** Returns the id of the node that an event belongs to. */
export const nodeOf = (trace: Trace, event: EventIndex): number => subjectAt(trace, event).node as number

/** Returns whether a message arrives at this event, or is handled after it has waited for the end of a pause. */
export const isReceivedMessage = (trace: Trace, event: EventIndex): boolean =>
  hasKind(trace, event, kind.ARRIVED) || hasKind(trace, event, kind.HANDLED)

/** Returns whether the kernel sends a message again that a cut has dropped. */
export const isRetransmission = (trace: Trace, event: EventIndex): boolean => hasRule(trace, event, rule.RETRANSMITTED)

/** Returns the events in a range at which a request has to wait for a connection whose SYN a cut has dropped. */
export function listSynWaits(trace: Trace, { from, to }: Range): EventIndex[] {
  const events: EventIndex[] = []
  for (let event = firstEventFrom(trace, from); event < trace.eventCount && timeOf(trace, event) <= to; event++) {
    if (hasRule(trace, event, rule.QUEUED_FOR_SYN)) events.push(event)
  }
  return events
}

/** Returns the nodes whose Fetch to a leader has to wait for such a connection in a range. */
export const listFetchersAwaitingSyn = (trace: Trace, leader: number, range: Range): number[] =>
  listSynWaits(trace, range)
    .filter((event) => wordAt(trace, event, 'message') === 'Fetch' && fieldOf(trace, event, 'to') === leader)
    .map((event) => nodeOf(trace, event))

/** Returns whether a node sends a message for the first time. */
export const isFirstSend = (trace: Trace, event: EventIndex): boolean =>
  hasKind(trace, event, kind.SENT) && !isRetransmission(trace, event)

export const isSent = (trace: Trace, event: EventIndex, message: Word): boolean =>
  isFirstSend(trace, event) && wordAt(trace, event, 'message') === message

/** Returns the first SENT event of the message that a SENT event sends. A retransmission has the loss as its cause. */
export const firstSendOf = (trace: Trace, sent: EventIndex): EventIndex =>
  isRetransmission(trace, sent) ? causeOf(trace, causeOf(trace, sent)) : sent

export const isLostOnCutLink = (trace: Trace, event: EventIndex): boolean => hasRule(trace, event, rule.LOST_BY_CUT)

/** Returns whether a node is paused, stops or has shut down (`left`) at this event. */
export const startsOutage = (trace: Trace, event: EventIndex): boolean =>
  hasKind(trace, event, kind.HAPPENED) && ['pause', 'stop', 'left'].includes(wordAt(trace, event, 'what'))

/** Returns the event at which a limit of the simulation stopped the run, or `NO_EVENT` if the run completed. */
export function findLimitEvent(trace: Trace): EventIndex {
  if (trace.ended === 'until') return NO_EVENT
  const lastEvent = trace.eventCount - 1
  return kindOf(trace, lastEvent) === LIMIT ? lastEvent : NO_EVENT
}

/** A timer whose expiry causes a state transition. */
export type StateTimer = 'fetch timer' | 'election timer' | 'backoff' | 'check-quorum'

/** The kinds of events that set a timer. */
const timerByKind = new Map<number, StateTimer>([
  [kind.FETCH_TIMER, 'fetch timer'],
  [kind.ELECTION_TIMER, 'election timer'],
  [kind.BACKOFF, 'backoff'],
  [kind.QUORUM_TIMER, 'check-quorum'],
])

/** The rules by which a timer expires. */
const expiryRules: readonly { readonly rule: number; readonly timer: StateTimer }[] = [
  { rule: rule.FETCH_TIMED_OUT, timer: 'fetch timer' },
  { rule: rule.ELECTION_TIMED_OUT, timer: 'election timer' },
  { rule: rule.RESIGNED_TIMED_OUT, timer: 'election timer' },
  { rule: rule.BACKED_OFF, timer: 'backoff' },
  { rule: rule.CHECK_QUORUM_EXPIRED, timer: 'check-quorum' },
]

/** Returns the timer that caused a state transition, if any. */
export function findExpiredStateTimer(trace: Trace, roleEvent: EventIndex): StateTimer | undefined {
  const timerEvent = armedByOf(trace, roleEvent)
  const timer = timerEvent === NO_EVENT ? undefined : timerByKind.get(kindOf(trace, timerEvent))
  if (timer) return timer
  // A timer that expires in the step that sets it has no event of its own, so only the rule identifies it.
  return expiryRules.find((expiry) => hasRule(trace, roleEvent, expiry.rule))?.timer
}

/** Returns whether a fetch timer expired that EndQuorumEpoch had not shortened. */
export const isFetchTimeout = (trace: Trace, event: EventIndex): boolean =>
  findExpiredStateTimer(trace, event) === 'fetch timer' && findShorteningEndEpoch(trace, event) === NO_EVENT

/**
 * Returns whether EndQuorumEpoch has set this fetch timer. A leader sends that request when it resigns, so that its
 * followers start an election without waiting for their whole fetch timeout.
 */
export const isShortened = (trace: Trace, timerEvent: EventIndex): boolean =>
  hasRule(trace, timerEvent, rule.FETCH_TIMER_SHORTENED)

/**
 * If a fetch timer has expired early because the leader resigned, returns the event at which the follower received that
 * EndQuorumEpoch. Otherwise returns `NO_EVENT`. The search follows the chain of events backward from the expiry. At its
 * longest, that chain is: the request is received, the node becomes a follower, the timer is shortened, it expires.
 */
export function findShorteningEndEpoch(trace: Trace, expiryEvent: EventIndex): EventIndex {
  const armedBy = armedByOf(trace, expiryEvent)
  const isArmedByFetchTimer = hasKind(trace, armedBy, kind.FETCH_TIMER)

  // A timer that is shortened to 0 ms expires at once and has no event of its own. Then `armedBy` is already its cause.
  let cause = armedBy
  if (isArmedByFetchTimer && isShortened(trace, armedBy)) cause = causeOf(trace, armedBy)
  // If the request has a higher epoch, it first makes the node a follower, so it lies one step further back.
  if (hasKind(trace, cause, kind.ROLE)) cause = causeOf(trace, cause)
  if (receivesEndQuorumEpoch(trace, cause)) return cause

  // The chain has not led to the request. But if the timer has expired before its recorded deadline, something has
  // shortened it. So look for an EndQuorumEpoch that the node has received while the timer ran.
  if (!isArmedByFetchTimer) return NO_EVENT
  const hasReachedDeadline = fieldOf(trace, armedBy, 'deadline') <= timeOf(trace, expiryEvent)
  if (hasReachedDeadline) return NO_EVENT
  for (let event = expiryEvent - 1; event > armedBy; event--) {
    if (receivesEndQuorumEpoch(trace, event) && subjectOf(trace, event) === subjectOf(trace, expiryEvent)) return event
  }
  return NO_EVENT
}

const receivesEndQuorumEpoch = (trace: Trace, event: EventIndex): boolean =>
  isReceivedMessage(trace, event) && wordAt(trace, event, 'message') === 'EndQuorumEpoch'

/** Returns the name of the node with this id, such as `controller 2`. It never changes, so no events need to be read. */
export const raftNodeName = ({ subjects }: Trace, node: number): string =>
  subjects.find((subject) => subject.node === node)?.name ?? `node ${node}`

/** Returns the names of nodes as a list, such as `controllers 2 and 3`. */
export const nodeNames = (trace: Trace, nodes: readonly number[]): string =>
  listQuorumNodes(nodes.map((node) => raftNodeName(trace, node)))

/** Returns the type of an event's message, such as `Fetch` or `Vote response`. */
export const messageName = (trace: Trace, event: EventIndex): string => messageLabel(wordAt(trace, event, 'message'))

/** Returns the type of an event's message and its sequence number on its link, such as `Fetch response 3`. */
export const numberedMessage = (trace: Trace, event: EventIndex): string =>
  `${messageName(trace, event)} ${fieldOf(trace, event, 'nth')}`

/** The text of an event. A chain of causes shows `brief`. The event list adds `more`. `details` is shown on demand. */
export type QuorumEventText = readonly [brief: string, more?: string, details?: string]
