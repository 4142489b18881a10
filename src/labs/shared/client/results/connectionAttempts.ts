// The connection attempts of a run: when each started, when it became ready, and how it ended.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { isReadyState } from '../../../../base/core/trace/words.ts'
import { type AttemptEnd, endByEvent } from '../../../../simulation/client/trace/connectionEnds.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { API_VERSIONS_LIMITED, API_VERSIONS_TIMED_OUT } from '../../../../simulation/client/trace/sparseRules.ts'

/** The whole life of one connection, from its first SYN at `at` until `endAt`. */
export type ConnectionAttempt = {
  readonly name: string
  readonly host: number
  /** Its CONNECT event, and the time of that. */
  readonly event: EventIndex
  readonly at: number
  readonly setupTimeout: number
  readonly kernelGivesUpAfter: number
  synsLost: number
  /** The time and event of its last SYN. */
  synAt: number
  synEvent: EventIndex
  readyAt: number | undefined
  /** The event at which it became ready, or -1. */
  readyEvent: EventIndex
  /** `tcpUp`: TCP is connected. `checking`: the state is CHECKING_API_VERSIONS. `asking`: a request is in flight. */
  tcpUp: boolean
  checking: boolean
  asking: boolean
  /** The event of its last request, or -1. */
  requestEvent: EventIndex
  /** The TLS or SASL handshake never completes. */
  stalled: boolean
  /** The deadline of its last request (Infinity if there is none), and the rule that enforces it. */
  expiresAt: number
  expiryRule: number
  /** The setup timeout also covers ApiVersions, as in librdkafka. */
  setupCoversChecking: boolean
  /** What has closed it. It is `open` if nothing has. */
  end: AttemptEnd
  /** The event that ended it, or -1, and the time of that. */
  endEvent: EventIndex
  endAt: number
}

/** The attempts in the first `eventCount` events, in order, each in its state after those events. */
export const connectionAttemptsIn = (trace: Trace, eventCount: number): ConnectionAttempt[] =>
  eventCount === trace.eventCount ? [...allAttemptsOf(trace, eventCount)] : readAttempts(trace, eventCount)

const allAttemptsOf = memoize(readAttempts)

function readAttempts(trace: Trace, eventCount: number): ConnectionAttempt[] {
  const all: ConnectionAttempt[] = []
  const open: (ConnectionAttempt | undefined)[] = []
  for (let r = 0; r < eventCount; r++) {
    const what = kindOf(trace, r)
    if (what === kind.POLL || what === kind.DRAW) continue
    const subject = subjectOf(trace, r)
    if (what === kind.CONNECT) {
      const attempt = newAttempt(trace, r)
      all.push(attempt)
      open[subject] = attempt
    } else {
      const attempt = open[subject]
      if (attempt && applyEvent(trace, r, what, attempt)) open[subject] = undefined
    }
  }
  return all
}

/**
 * The rule by which an in-flight request would time out. If selects wait for request deadlines, only the request fails.
 * Otherwise its connection is closed.
 */
export const expiryRule = memoize((trace: Trace): number => {
  for (let event = 0; event < trace.eventCount; event++)
    if (hasRule(trace, event, rule.WAIT_DEADLINE)) return rule.REQUEST_EXPIRED
  return rule.REQUEST_TIMED_OUT
})

function newAttempt(trace: Trace, event: EventIndex): ConnectionAttempt {
  const at = timeOf(trace, event)
  const { name, host = -1 } = subjectAt(trace, event)
  return {
    name,
    host,
    event,
    at,
    setupTimeout: fieldOf(trace, event, 'setupTimeout'),
    kernelGivesUpAfter: fieldOf(trace, event, 'kernelGivesUpAt') - at,
    synsLost: 0,
    synAt: at,
    synEvent: event,
    readyAt: undefined,
    readyEvent: -1,
    tcpUp: false,
    checking: false,
    asking: false,
    requestEvent: -1,
    stalled: false,
    expiresAt: Number.POSITIVE_INFINITY,
    expiryRule: expiryRule(trace),
    setupCoversChecking: false,
    end: 'open',
    endEvent: -1,
    endAt: trace.until,
  }
}

/** The SYN behind a CONNECTED event. On a slow link, that is an earlier one than the last. */
function successfulSynOf(trace: Trace, connected: number): number | undefined {
  const cause = causeOf(trace, connected)
  return cause >= 0 && kindOf(trace, cause) === kind.SYN ? cause : undefined
}

/** Updates an attempt with an event of its connection. Returns true if the event ends the attempt. */
function applyEvent(trace: Trace, event: EventIndex, what: number, attempt: ConnectionAttempt): boolean {
  if (what === kind.SYN) {
    attempt.synAt = timeOf(trace, event)
    attempt.synEvent = event
    if (isSynLost(trace, event)) attempt.synsLost++
    return false
  }
  if (what === kind.STATE) {
    const to = wordAt(trace, event, 'to')
    if (isReadyState(to) && !attempt.stalled) {
      attempt.readyAt = timeOf(trace, event)
      attempt.readyEvent = event
    }
    attempt.checking = to === 'CHECKING_API_VERSIONS'
    if (attempt.checking) attempt.setupCoversChecking = fieldOf(trace, event, 'until') < Infinity
    return false
  }
  if (what === kind.CONNECTED) {
    attempt.tcpUp = true
    attempt.synEvent = successfulSynOf(trace, event) ?? attempt.synEvent
    attempt.synAt = timeOf(trace, attempt.synEvent)
  }
  if (what === kind.STALLED) attempt.stalled = true
  if (what === kind.SEND) {
    attempt.requestEvent = event
    attempt.expiresAt = fieldOf(trace, event, 'expiresAt')
    attempt.expiryRule = hasRule(trace, event, API_VERSIONS_LIMITED) ? API_VERSIONS_TIMED_OUT : expiryRule(trace)
  }
  if (what === kind.SEND || what === kind.RECEIVE) attempt.asking = what === kind.SEND
  // This timeout leaves the connection open. If it was the last request, none is in flight anymore.
  if (what === kind.EXPIRED && armedByOf(trace, event) === attempt.requestEvent) attempt.asking = false
  const end = endOf(trace, event, what)
  if (end === undefined) return false
  attempt.end = end
  attempt.endEvent = event
  attempt.endAt = timeOf(trace, event)
  return true
}

/** How an event of the kind `what` ends its connection. Undefined if it does not. */
export const endOf = (trace: Trace, event: EventIndex, what: number): AttemptEnd | undefined =>
  endByEvent(what, ruleOf(trace, event))

/** Whether the setup timeout is shorter than the kernel's timeout, as known at the start of the attempt. */
export const isSetupTimeoutFirst = (attempt: ConnectionAttempt): boolean =>
  attempt.setupTimeout < attempt.kernelGivesUpAfter

/** When the setup timeout of an attempt expires. A negative timeout expires immediately. */
export const setupDeadlineOf = ({ at, setupTimeout }: ConnectionAttempt): number => at + Math.max(setupTimeout, 0)

/** The deadline of the setup timeout or request timeout that ended an attempt, or would end it. */
export function attemptDeadlineOf(trace: Trace, attempt: ConnectionAttempt): number {
  const { end, endEvent, asking, expiresAt } = attempt
  if (end === 'request timeout') return fieldOf(trace, armedByOf(trace, endEvent), 'expiresAt')
  return end === 'open' && asking && !isSetupBeforeVersions(attempt) ? expiresAt : setupDeadlineOf(attempt)
}

/** Whether an attempt waits for ApiVersions, and its setup timeout would end that wait. */
export const isSetupBeforeVersions = (attempt: ConnectionAttempt): boolean =>
  attempt.checking && attempt.setupCoversChecking && setupDeadlineOf(attempt) < attempt.expiresAt

/** The first attempt that has ended, unless it was refused or its host was unreachable. */
export const firstEndedAttempt = (attempts: readonly ConnectionAttempt[]): ConnectionAttempt | undefined =>
  attempts.find(({ end }) => end !== 'open' && end !== 'refused' && end !== 'unreachable')

/** Whether a SYN was lost, or was ignored because of a full backlog. */
export const isSynLost = (trace: Trace, syn: number): boolean =>
  ['lost', 'ignored'].includes(wordAt(trace, syn, 'fate'))

/** Selects the attempts to the leader. If it advertises a wrong address, its bootstrap connection does not count. */
export function attemptsToLeader(trace: Trace, all: readonly ConnectionAttempt[], leader: string): ConnectionAttempt[] {
  const isWrong = eventsOfKind(trace, kind.FAULT).some(
    (event) => wordAt(trace, event, 'what') === 'wrong address' && subjectAt(trace, event).name === leader,
  )
  return all.filter(({ name, event }) => name === leader && !(isWrong && (subjectAt(trace, event).node ?? 0) < 0))
}
