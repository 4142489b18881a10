// Builds the chain of causes of an event. It follows messages and timers back to an injected fault or the start of the
// run. The cause of an expired timer is whatever prevented its reset.

import type { CauseLink } from '../../../analysis/results/result.ts'
import { FAULT, LIMIT, RUN } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  firstEventFrom,
  hasKind,
  kindOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import { findExpiredStateTimer, findShorteningEndEpoch, isReceivedMessage, nodeOf } from '../trace/queries.ts'
import { explainCheckQuorumExpiry } from './checkQuorum.ts'
import { contributingReasons } from './circumstances.ts'
import { eventLink } from './eventLink.ts'
import { findFaultOfLoss } from './faultEffect.ts'
import { errorOf, sentEventOf } from './messageSentences.ts'
import { findLastLossOrOutage, findResetBlocker, stateEndedBy } from './missingReset.ts'

/** A longer chain is cut here and ends with its root cause. */
const MAX_CHAIN_LENGTH = 40

/** The chain of causes of an event, starting with the event itself. */
export function quorumCauses(trace: Trace, eventIndex: EventIndex, world: QuorumWorld): CauseLink[] {
  // Only the first reason for each event is kept, so the detailed reasons go before the generic ones.
  const chain = [eventLink(trace, eventIndex), ...contributingReasons(trace, eventIndex, world)]
  let bottom = eventIndex
  for (let at = nextCause(trace, eventIndex, world); at >= 0; at = nextCause(trace, at, world)) {
    if (isIntermediate(trace, at)) continue
    bottom = at
    if (chain.length < MAX_CHAIN_LENGTH) chain.push(eventLink(trace, at))
  }
  if (chain.length >= MAX_CHAIN_LENGTH) chain.push(eventLink(trace, bottom))
  const once = chain.filter((reason, i) => chain.findIndex((other) => other.event === reason.event) === i)
  // Sort by descending event, since a cause precedes its effect. Faults and the root cause go last, even if a fault began
  // after the timer was set.
  const place = ({ event }: CauseLink): number => {
    if (event === bottom) return -2
    return kindOf(trace, event) === FAULT ? -1 : event
  }
  const [first, ...rest] = once
  return [first, ...rest.sort((a, b) => place(b) - place(a))]
}

/** Whether an event only connects a cause to its effect and adds no explanation. */
function isIntermediate(trace: Trace, event: EventIndex): boolean {
  const cause = causeOf(trace, event)
  switch (kindOf(trace, event)) {
    case kind.WAIT:
      return cause >= 0
    case kind.ARRIVED:
      // The SENT event already describes the message.
      return sentEventOf(trace, event) >= 0
    case kind.HAPPENED:
      return hasKind(trace, cause, FAULT)
    default:
      return false
  }
}

/**
 * The next cause in the chain, or -1 at the root. An event without a direct cause is attributed to the state of its
 * node.
 */
export function nextCause(trace: Trace, event: EventIndex, world: QuorumWorld): number {
  const cause = directCause(trace, event, world)
  if (cause >= 0 || rootKinds.has(kindOf(trace, event))) return cause
  const state = stateBefore(quorumHistory(trace), nodeOf(trace, event), event)
  return kindOf(trace, event) === kind.ROLE || state === undefined ? startOf(trace) : state.event
}

/** Injected faults, the start of the run and run limits have no cause. */
const rootKinds = new Set([FAULT, RUN, LIMIT, kind.HAPPENED])

function directCause(trace: Trace, event: EventIndex, world: QuorumWorld): number {
  switch (kindOf(trace, event)) {
    case kind.ROLE:
      return causeOfTransition(trace, event, world)
    case kind.MISSED:
      return causeOfLoss(trace, event)
    case kind.SENT:
      return causeOfSend(trace, event)
    case FAULT:
      return -1
    case kind.REQUEST_TIMEOUT:
    case kind.DISCONNECTED:
      return (armedByOf(trace, event) < 0 ? undefined : lossBefore(trace, event)) ?? causeOf(trace, event)
    default:
      return causeOf(trace, event)
  }
}

/** If a timer triggered the transition, the cause is whatever prevented its reset. */
function causeOfTransition(trace: Trace, event: EventIndex, world: QuorumWorld): number {
  const armedBy = armedByOf(trace, event)
  if (armedBy < 0) return previousStateEvent(trace, event) ?? causeOf(trace, event)
  switch (kindOf(trace, armedBy)) {
    case kind.FETCH_TIMER: {
      const end = findShorteningEndEpoch(trace, event)
      return end >= 0 ? end : orStart(trace, findResetBlocker(trace, event))
    }
    case kind.QUORUM_TIMER:
      return orStart(trace, explainCheckQuorumExpiry(trace, event, world).lost)
    default: {
      // Prefer the loss that kept the node from reaching a leader or a majority. Otherwise, use the state that set the
      // timer.
      const lost = findLastLossOrOutage(trace, event, armedBy)
      if (lost >= 0) return lost
      return causeOf(trace, armedBy) >= 0 ? causeOf(trace, armedBy) : causeOf(trace, event)
    }
  }
}

/** The event of the previous state, for a timer that expired in the same step that set it. */
function previousStateEvent(trace: Trace, event: EventIndex): EventIndex | undefined {
  return findExpiredStateTimer(trace, event) === undefined ? undefined : stateEndedBy(trace, event)?.event
}

const startOf = (trace: Trace): number => (kindOf(trace, 0) === RUN ? 0 : -1)
const orStart = (trace: Trace, event: EventIndex): number => (event >= 0 ? event : startOf(trace))

/** Attributes a lost message to its fault, if there is one. */
function causeOfLoss(trace: Trace, event: EventIndex): number {
  const fault = findFaultOfLoss(trace, event)
  return fault >= 0 ? fault : causeOf(trace, event)
}

/**
 * Each successful response triggers the next Fetch. That sequence explains nothing, so skip to the start of the run.
 */
function causeOfSend(trace: Trace, event: EventIndex): number {
  const cause = causeOf(trace, event)
  const isNextFetch =
    wordAt(trace, event, 'message') === 'Fetch' &&
    isReceivedMessage(trace, cause) &&
    isSuccessfulFetchResponse(trace, cause)
  if (isNextFetch) return startOf(trace)
  const pause = cause < 0 ? -1 : pauseBefore(trace, event)
  return pause < 0 ? cause : pause
}

const isSuccessfulFetchResponse = (trace: Trace, event: EventIndex): boolean =>
  wordAt(trace, event, 'message') === 'Fetch answer' && errorOf(trace, sentEventOf(trace, event)) === undefined

/** The event of the pause that ended just as the message was sent, or -1. */
function pauseBefore(trace: Trace, sent: number): number {
  const at = timeOf(trace, sent)
  const outage = quorumHistory(trace).outages.find(
    ({ node, what, to }) => node === nodeOf(trace, sent) && what === 'paused' && to === at,
  )
  return outage === undefined ? -1 : happenedAt(trace, outage.at, nodeOf(trace, sent))
}

/** The node's HAPPENED event at an instant, or -1. */
function happenedAt(trace: Trace, at: number, node: number): number {
  for (let event = firstEventFrom(trace, at); event < trace.eventCount && timeOf(trace, event) === at; event++)
    if (kindOf(trace, event) === kind.HAPPENED && nodeOf(trace, event) === node) return event
  return -1
}

/**
 * The event at which a timed-out request or its response was lost, or undefined if neither was lost before the timeout.
 */
function lossBefore(trace: Trace, timeout: number): number | undefined {
  const [node, peer] = [nodeOf(trace, timeout), fieldOf(trace, timeout, 'to')]
  const request = wordAt(trace, timeout, 'message')
  for (let event = timeout - 1; event > armedByOf(trace, timeout); event--) {
    if (kindOf(trace, event) !== kind.MISSED) continue
    const [from, to, what] = [nodeOf(trace, event), fieldOf(trace, event, 'to'), wordAt(trace, event, 'message')]
    if (from === node && to === peer && what === request) return event
    if (from === peer && to === node && what === `${request} answer`) return event
  }
  return undefined
}
