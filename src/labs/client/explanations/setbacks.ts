// Lists what keeps a client from its brokers, so that an explanation can name what took most of a wait. A setback is a time
// in which one connection does not work, with the problem and the way in which it ends. Times are in ms.
//
// For example, a broker freezes from 1 s to 41 s. A request at 2 s is one setback until it times out at 32 s. The first
// request of the next connection is another one, until the broker answers it at 41 s.

import { memoize } from '../../../base/core/memoize.ts'
import type { Range } from '../../../base/core/range.ts'
import {
  armedByOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  NO_EVENT,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { AttemptEnd } from '../../../simulation/client/trace/connectionEnds.ts'
import { CONNECT, FAULT, SEND } from '../../../simulation/client/trace/events.ts'
import { BROKER_CLOSED_IDLE, OLD_ADDRESS_CACHED, TLS_MISMATCH } from '../../../simulation/client/trace/rules.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { type RequestFate, requestFateOf, responseEventOf } from './requestFates.ts'

type ConnectingProblem =
  | 'unanswered SYN'
  | 'slow handshake'
  | 'stalled handshake'
  | 'refused'
  | 'unreachable'
  | 'wrong address'
  | 'old address'
  | 'cached address'
  | 'tls mismatch'

/** After an immediate error, such as a refusal, a setback includes the pause until the next attempt. */
export type Setback = Range & {
  readonly problem: ConnectingProblem | RequestFate | 'slow response' | 'reset'
  readonly attempt: ConnectionAttempt
  /** `recovered`: the same connection works again, without a timeout. `open`: the run ends first. */
  readonly end: AttemptEnd | 'recovered'
}

/** `host` is the index of the broker that has the fault. */
export type FaultPeriod = Range & { readonly kind: string; readonly host: number | undefined }

/** Returns all setbacks of a run. A connection can have them while it connects, during its requests, and at its end. */
export const setbacksOf = memoize((trace: Trace): readonly Setback[] => {
  const attempts = connectionAttemptsIn(trace, trace.eventCount)
  const troubledRequests = groupTroubledRequests(trace)
  const setbacks: Setback[] = []
  for (const [index, attempt] of attempts.entries()) {
    const nextAttemptAt = attempts[index + 1]?.at ?? 0
    // After a failure, the client pauses until its next attempt to any broker. That attempt can also have started
    // already.
    const pauseEndsAt = Math.max(attempt.endAt, nextAttemptAt)

    const connectingSetback = findConnectingSetback(trace, attempt, pauseEndsAt)
    if (connectingSetback) setbacks.push(connectingSetback)
    setbacks.push(...listRequestSetbacks(trace, attempt, troubledRequests.get(attempt.event) ?? []))
    const closingSetback = findClosingSetback(trace, attempt, pauseEndsAt)
    if (closingSetback) setbacks.push(closingSetback)
  }
  return setbacks
})

/** Returns the setback of an attempt while it connects, or undefined if it connects without a problem. */
function findConnectingSetback(trace: Trace, attempt: ConnectionAttempt, pauseEndsAt: number): Setback | undefined {
  const { at: from, endAt, end, synAt: lastSynAt } = attempt
  const hasLostSyn = attempt.synsLost > 0
  if (attempt.stalled) return { problem: 'stalled handshake', attempt, from, to: endAt, end }
  if (attempt.tcpUp) {
    // TCP has connected with the last SYN, so the setback ends when that SYN is sent.
    return hasLostSyn ? { problem: 'unanswered SYN', attempt, from, to: lastSynAt, end: 'recovered' } : undefined
  }

  // TCP never connects.
  const addressProblem = findAddressProblem(trace, attempt)
  const failsAtOnce = end === 'refused' || end === 'unreachable'
  if (failsAtOnce) return { problem: addressProblem ?? end, attempt, from, to: pauseEndsAt, end }
  if (hasLostSyn) return { problem: addressProblem ?? 'unanswered SYN', attempt, from, to: endAt, end }
  const hasTimedOut = end === 'setup timeout' || end === 'kernel'
  return hasTimedOut ? { problem: 'slow handshake', attempt, from, to: endAt, end } : undefined
}

/**
 * Returns what is wrong with the address of a failed attempt, or undefined if the address is not the problem. It is
 * `cached` if a DNS cache still has the former address, `wrong` if the broker advertises a wrong one, and `old` if the
 * broker already works at a new one.
 */
function findAddressProblem(
  trace: Trace,
  { event: connectEvent, host, at }: ConnectionAttempt,
): ConnectingProblem | undefined {
  if (hasRule(trace, connectEvent, OLD_ADDRESS_CACHED)) return 'cached address'
  const faults = faultPeriodsOf(trace)
  const hasAddressFault = faults.some(({ kind }) => kind === 'wrong address' || kind === 'new address')
  if (!hasAddressFault) return undefined

  const startedFaults = faults.filter((fault) => fault.host === host && fault.from <= at)
  const activeFaults = startedFaults.filter(({ to }) => at < to)
  // Bootstrap servers have negative ids. The address of any other node comes from the metadata.
  const usesAdvertisedAddress = (subjectAt(trace, connectEvent).node ?? -1) >= 0
  if (usesAdvertisedAddress && activeFaults.some(({ kind }) => kind === 'wrong address')) return 'wrong address'
  const worksAtNewAddress = activeFaults.length === 0 && startedFaults.some(({ kind }) => kind === 'new address')
  return worksAtNewAddress ? 'old address' : undefined
}

/**
 * Returns the SEND events of the troubled requests, by the CONNECT event of their connection. A request is troubled if it is
 * lost, or the broker does not read or answer it. The requests that wait behind such a request are left out.
 */
function groupTroubledRequests(trace: Trace): Map<EventIndex, EventIndex[]> {
  const sendsByConnect = new Map<EventIndex, EventIndex[]>()
  // The subject of these events is the node that the client talks to. Each has one connection at a time.
  const connectionBySubject = new Map<number, { readonly connectEvent: EventIndex; troubleEndEvent: EventIndex }>()
  for (const event of eventsOfKind(trace, CONNECT, SEND)) {
    const subject = subjectOf(trace, event)
    if (hasKind(trace, event, CONNECT)) {
      connectionBySubject.set(subject, { connectEvent: event, troubleEndEvent: NO_EVENT })
      continue
    }
    const connection = connectionBySubject.get(subject)
    if (!connection) continue
    // `troubleEndEvent` is the response to the last troubled request, or Infinity if that never gets one. Events are
    // numbered in order of time, so a smaller number means that this request is sent before that response.
    const waitsBehindOther = event < connection.troubleEndEvent
    if (waitsBehindOther || !requestFateOf(trace, event)) continue

    connection.troubleEndEvent = responseEventOf(trace, event) ?? Infinity
    const sends = sendsByConnect.get(connection.connectEvent) ?? []
    sends.push(event)
    sendsByConnect.set(connection.connectEvent, sends)
  }
  return sendsByConnect
}

/** Returns a setback for each troubled request of a connection, and one for a timeout that none of them explains. */
function listRequestSetbacks(
  trace: Trace,
  attempt: ConnectionAttempt,
  troubledSends: readonly EventIndex[],
): Setback[] {
  const { end, endAt } = attempt
  const setbacks = troubledSends.map((sendEvent): Setback => {
    const problem = requestFateOf(trace, sendEvent) ?? 'lost'
    const from = timeOf(trace, sendEvent)
    const responseEvent = responseEventOf(trace, sendEvent)
    if (responseEvent === undefined) return { problem, attempt, from, to: endAt, end }
    return { problem, attempt, from, to: timeOf(trace, responseEvent), end: 'recovered' }
  })

  // If the handshake stalls or TCP never connects, `findConnectingSetback` has already reported the attempt.
  const isEndExplained = attempt.stalled || setbacks.some((setback) => setback.end === end)
  if (isEndExplained || !attempt.tcpUp) return setbacks

  // If a timeout still ends the connection, the broker was only slow.
  if (end === 'setup timeout') setbacks.push({ problem: 'slow handshake', attempt, from: attempt.at, to: endAt, end })
  if (end === 'request timeout') {
    // `armedByOf` returns the event that has started the timer which expires here.
    const timerStartAt = timeOf(trace, armedByOf(trace, attempt.endEvent))
    setbacks.push({ problem: 'slow response', attempt, from: timerStartAt, to: endAt, end })
  }
  return setbacks
}

/** Returns the setback of an open connection that the broker closes or resets, unless it does so because it is idle. */
function findClosingSetback(trace: Trace, attempt: ConnectionAttempt, pauseEndsAt: number): Setback | undefined {
  const { end, endEvent, requestEvent: lastRequestEvent, asking: hasRequestInFlight } = attempt
  if (!attempt.tcpUp || endEvent === NO_EVENT) return undefined
  if (hasRule(trace, endEvent, TLS_MISMATCH))
    return { problem: 'tls mismatch', attempt, from: attempt.at, to: pauseEndsAt, end }
  if (end !== 'reset' || hasRule(trace, endEvent, BROKER_CLOSED_IDLE)) return undefined

  // The wait of a request that the reset cancels is part of this setback, unless that request has a problem of its own.
  const includesRequest = hasRequestInFlight && requestFateOf(trace, lastRequestEvent) === undefined
  const from = includesRequest ? timeOf(trace, lastRequestEvent) : attempt.endAt
  return { problem: 'reset', attempt, from, to: pauseEndsAt, end }
}

/** Returns the faults of a run, as its trace has recorded them. */
export const faultPeriodsOf = memoize((trace: Trace): readonly FaultPeriod[] =>
  eventsOfKind(trace, FAULT).map((event) => ({
    kind: wordAt(trace, event, 'what'),
    host: subjectAt(trace, event).host,
    from: timeOf(trace, event),
    to: fieldOf(trace, event, 'until'),
  })),
)

/** Returns the fault of one of these kinds that the setback's broker has during the setback. */
export function faultBehind(trace: Trace, setback: Setback, ...kinds: string[]): FaultPeriod | undefined {
  return faultPeriodsOf(trace).find(({ kind, host, from, to }) => {
    const overlapsSetback = from <= setback.to && setback.from < to
    return kinds.includes(kind) && host === setback.attempt.host && overlapsSetback
  })
}
