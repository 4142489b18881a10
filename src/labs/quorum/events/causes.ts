// Builds the chain of causes of an event. It follows messages and timers back to an injected fault or the start of the
// run. The cause of an expired timer is whatever prevented its reset.

import type { CauseLink } from '../../../analysis/results/result.ts'
import { FAULT, LIMIT, RUN } from '../../../base/core/trace/eventKinds.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  firstRowFrom,
  hasKind,
  kindOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import * as kind from '../../../simulation/quorum/trace/events.ts'
import { quorumHistory, stateBefore } from '../results/history.ts'
import { findExpiredStateTimer, findShorteningEndEpoch, isReceivedMessage, nodeOf } from '../trace/rows.ts'
import { explainCheckQuorumExpiry } from './checkQuorum.ts'
import { contributingReasons } from './circumstances.ts'
import { eventLink } from './eventLink.ts'
import { findFaultOfLoss } from './faultEffect.ts'
import { errorOf, sentRowOf } from './messageSentences.ts'
import { findLastLossOrOutage, findResetBlocker, stateEndedBy } from './missingReset.ts'

/** A longer chain is cut here and ends with its root cause. */
const MAX_CHAIN_LENGTH = 40

/** The chain of causes of an event, starting with the event itself. */
export function quorumCauses(trace: Trace, row: number, world: QuorumWorld): CauseLink[] {
  // Only the first reason for each row is kept, so the detailed reasons go before the generic ones.
  const chain = [eventLink(trace, row), ...contributingReasons(trace, row, world)]
  let bottom = row
  for (let at = nextCause(trace, row, world); at >= 0; at = nextCause(trace, at, world)) {
    if (isIntermediate(trace, at)) continue
    bottom = at
    if (chain.length < MAX_CHAIN_LENGTH) chain.push(eventLink(trace, at))
  }
  if (chain.length >= MAX_CHAIN_LENGTH) chain.push(eventLink(trace, bottom))
  const once = chain.filter((reason, i) => chain.findIndex((other) => other.row === reason.row) === i)
  // Sort by descending row, since a cause precedes its effect. Faults and the root cause go last, even if a fault began
  // after the timer was set.
  const place = ({ row: event }: CauseLink): number => {
    if (event === bottom) return -2
    return kindOf(trace, event) === FAULT ? -1 : event
  }
  const [first, ...rest] = once
  return [first, ...rest.sort((a, b) => place(b) - place(a))]
}

/** Whether an event only connects a cause to its effect and adds no explanation. */
function isIntermediate(trace: Trace, row: number): boolean {
  const cause = causeOf(trace, row)
  switch (kindOf(trace, row)) {
    case kind.WAIT:
      return cause >= 0
    case kind.ARRIVED:
      // The SENT event already describes the message.
      return sentRowOf(trace, row) >= 0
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
export function nextCause(trace: Trace, row: number, world: QuorumWorld): number {
  const cause = directCause(trace, row, world)
  if (cause >= 0 || rootKinds.has(kindOf(trace, row))) return cause
  const state = stateBefore(quorumHistory(trace), nodeOf(trace, row), row)
  return kindOf(trace, row) === kind.ROLE || state === undefined ? startOf(trace) : state.row
}

/** Injected faults, the start of the run and run limits have no cause. */
const rootKinds = new Set([FAULT, RUN, LIMIT, kind.HAPPENED])

function directCause(trace: Trace, row: number, world: QuorumWorld): number {
  switch (kindOf(trace, row)) {
    case kind.ROLE:
      return causeOfTransition(trace, row, world)
    case kind.MISSED:
      return causeOfLoss(trace, row)
    case kind.SENT:
      return causeOfSend(trace, row)
    case FAULT:
      return -1
    case kind.REQUEST_TIMEOUT:
      return lossBefore(trace, row) ?? armedByOf(trace, row)
    default:
      return causeOf(trace, row)
  }
}

/** If a timer triggered the transition, the cause is whatever prevented its reset. */
function causeOfTransition(trace: Trace, row: number, world: QuorumWorld): number {
  const armedBy = armedByOf(trace, row)
  if (armedBy < 0) return previousStateRow(trace, row) ?? causeOf(trace, row)
  switch (kindOf(trace, armedBy)) {
    case kind.FETCH_TIMER: {
      const end = findShorteningEndEpoch(trace, row)
      return end >= 0 ? end : orStart(trace, findResetBlocker(trace, row))
    }
    case kind.QUORUM_TIMER:
      return orStart(trace, explainCheckQuorumExpiry(trace, row, world).lost)
    default: {
      // Prefer the loss that kept the node from reaching a leader or a majority. Otherwise, use the state that set the
      // timer.
      const lost = findLastLossOrOutage(trace, row, armedBy)
      if (lost >= 0) return lost
      return causeOf(trace, armedBy) >= 0 ? causeOf(trace, armedBy) : causeOf(trace, row)
    }
  }
}

/** The row of the previous state, for a timer that expired in the same step that set it. */
function previousStateRow(trace: Trace, row: number): number | undefined {
  return findExpiredStateTimer(trace, row) === undefined ? undefined : stateEndedBy(trace, row)?.row
}

const startOf = (trace: Trace): number => (kindOf(trace, 0) === RUN ? 0 : -1)
const orStart = (trace: Trace, row: number): number => (row >= 0 ? row : startOf(trace))

/** Attributes a lost message to its fault, if there is one. */
function causeOfLoss(trace: Trace, row: number): number {
  const fault = findFaultOfLoss(trace, row)
  return fault >= 0 ? fault : causeOf(trace, row)
}

/**
 * Each successful response triggers the next Fetch. That sequence explains nothing, so skip to the start of the run.
 */
function causeOfSend(trace: Trace, row: number): number {
  const cause = causeOf(trace, row)
  const isNextFetch =
    wordAt(trace, row, 'message') === 'Fetch' &&
    isReceivedMessage(trace, cause) &&
    isSuccessfulFetchResponse(trace, cause)
  if (isNextFetch) return startOf(trace)
  const pause = cause < 0 ? -1 : pauseBefore(trace, row)
  return pause < 0 ? cause : pause
}

const isSuccessfulFetchResponse = (trace: Trace, row: number): boolean =>
  wordAt(trace, row, 'message') === 'Fetch answer' && errorOf(trace, sentRowOf(trace, row)) === undefined

/** The row of the pause that ended just as the message was sent, or -1. */
function pauseBefore(trace: Trace, sent: number): number {
  const at = timeOfRow(trace, sent)
  const outage = quorumHistory(trace).outages.find(
    ({ node, what, to }) => node === nodeOf(trace, sent) && what === 'paused' && to === at,
  )
  return outage === undefined ? -1 : happenedAt(trace, outage.at, nodeOf(trace, sent))
}

/** The node's HAPPENED row at an instant, or -1. */
function happenedAt(trace: Trace, at: number, node: number): number {
  for (let row = firstRowFrom(trace, at); row < trace.rows && timeOfRow(trace, row) === at; row++)
    if (kindOf(trace, row) === kind.HAPPENED && nodeOf(trace, row) === node) return row
  return -1
}

/**
 * The row at which a timed-out request or its response was lost, or undefined if neither was lost before the timeout.
 */
function lossBefore(trace: Trace, timeout: number): number | undefined {
  const [node, peer] = [nodeOf(trace, timeout), fieldOf(trace, timeout, 'to')]
  const request = wordAt(trace, timeout, 'message')
  for (let row = timeout - 1; row > armedByOf(trace, timeout); row--) {
    if (kindOf(trace, row) !== kind.MISSED) continue
    const [from, to, what] = [nodeOf(trace, row), fieldOf(trace, row, 'to'), wordAt(trace, row, 'message')]
    if (from === node && to === peer && what === request) return row
    if (from === peer && to === node && what === `${request} answer`) return row
  }
  return undefined
}
