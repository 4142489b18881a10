// The connection attempts of a run: when each started, when it became ready, and how it ended.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  hasRule,
  kindOf,
  rowsOfKind,
  ruleOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOfRow,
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
  readonly row: number
  readonly at: number
  readonly setupTimeout: number
  readonly kernelGivesUpAfter: number
  synsLost: number
  /** The time and row of its last SYN. */
  synAt: number
  synRow: number
  readyAt: number | undefined
  /** The row at which it became ready, or -1. */
  readyRow: number
  /** `tcpUp`: TCP is connected. `checking`: the state is CHECKING_API_VERSIONS. `asking`: a request is in flight. */
  tcpUp: boolean
  checking: boolean
  asking: boolean
  /** The row of its last request, or -1. */
  requestRow: number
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
  endRow: number
  endAt: number
}

/** The attempts in the first `rows` rows, in order, each in its state after those rows. */
export const connectionAttemptsIn = (trace: Trace, rows: number): ConnectionAttempt[] =>
  rows === trace.rows ? [...allAttemptsOf(trace, rows)] : readAttempts(trace, rows)

const allAttemptsOf = memoize(readAttempts)

function readAttempts(trace: Trace, rows: number): ConnectionAttempt[] {
  const all: ConnectionAttempt[] = []
  const open: (ConnectionAttempt | undefined)[] = []
  for (let r = 0; r < rows; r++) {
    const what = kindOf(trace, r)
    if (what === kind.POLL || what === kind.DRAW) continue
    const subject = subjectOf(trace, r)
    if (what === kind.CONNECT) {
      const attempt = newAttempt(trace, r)
      all.push(attempt)
      open[subject] = attempt
    } else {
      const attempt = open[subject]
      if (attempt && applyRow(trace, r, what, attempt)) open[subject] = undefined
    }
  }
  return all
}

/**
 * The rule by which an in-flight request would time out. If selects wait for request deadlines, only the request fails.
 * Otherwise its connection is closed.
 */
export const expiryRule = memoize((trace: Trace): number => {
  for (let row = 0; row < trace.rows; row++) if (hasRule(trace, row, rule.WAIT_DEADLINE)) return rule.REQUEST_EXPIRED
  return rule.REQUEST_TIMED_OUT
})

function newAttempt(trace: Trace, row: number): ConnectionAttempt {
  const at = timeOfRow(trace, row)
  const { name, host = -1 } = subjectAt(trace, row)
  return {
    name,
    host,
    row,
    at,
    setupTimeout: fieldOf(trace, row, 'setupTimeout'),
    kernelGivesUpAfter: fieldOf(trace, row, 'kernelGivesUpAt') - at,
    synsLost: 0,
    synAt: at,
    synRow: row,
    readyAt: undefined,
    readyRow: -1,
    tcpUp: false,
    checking: false,
    asking: false,
    requestRow: -1,
    stalled: false,
    expiresAt: Number.POSITIVE_INFINITY,
    expiryRule: expiryRule(trace),
    setupCoversChecking: false,
    end: 'open',
    endRow: -1,
    endAt: trace.until,
  }
}

/** The SYN behind a CONNECTED row. On a slow link, that is an earlier one than the last. */
function successfulSynOf(trace: Trace, connected: number): number | undefined {
  const cause = causeOf(trace, connected)
  return cause >= 0 && kindOf(trace, cause) === kind.SYN ? cause : undefined
}

/** Updates an attempt with a row of its connection. Returns true if the row ends the attempt. */
function applyRow(trace: Trace, row: number, what: number, attempt: ConnectionAttempt): boolean {
  if (what === kind.SYN) {
    attempt.synAt = timeOfRow(trace, row)
    attempt.synRow = row
    if (isSynLost(trace, row)) attempt.synsLost++
    return false
  }
  if (what === kind.STATE) {
    const to = wordAt(trace, row, 'to')
    if (isReadyState(to) && !attempt.stalled) {
      attempt.readyAt = timeOfRow(trace, row)
      attempt.readyRow = row
    }
    attempt.checking = to === 'CHECKING_API_VERSIONS'
    if (attempt.checking) attempt.setupCoversChecking = fieldOf(trace, row, 'until') < Infinity
    return false
  }
  if (what === kind.CONNECTED) {
    attempt.tcpUp = true
    attempt.synRow = successfulSynOf(trace, row) ?? attempt.synRow
    attempt.synAt = timeOfRow(trace, attempt.synRow)
  }
  if (what === kind.STALLED) attempt.stalled = true
  if (what === kind.SEND) {
    attempt.requestRow = row
    attempt.expiresAt = fieldOf(trace, row, 'expiresAt')
    attempt.expiryRule = hasRule(trace, row, API_VERSIONS_LIMITED) ? API_VERSIONS_TIMED_OUT : expiryRule(trace)
  }
  if (what === kind.SEND || what === kind.RECEIVE) attempt.asking = what === kind.SEND
  // This timeout leaves the connection open. If it was the last request, none is in flight anymore.
  if (what === kind.EXPIRED && armedByOf(trace, row) === attempt.requestRow) attempt.asking = false
  const end = endOf(trace, row, what)
  if (end === undefined) return false
  attempt.end = end
  attempt.endRow = row
  attempt.endAt = timeOfRow(trace, row)
  return true
}

/** How a row of the kind `what` ends its connection. Undefined if it does not. */
export const endOf = (trace: Trace, row: number, what: number): AttemptEnd | undefined =>
  endByEvent(what, ruleOf(trace, row))

/** Whether the setup timeout is shorter than the kernel's timeout, as known at the start of the attempt. */
export const isSetupTimeoutFirst = (attempt: ConnectionAttempt): boolean =>
  attempt.setupTimeout < attempt.kernelGivesUpAfter

/** When the setup timeout of an attempt expires. A negative timeout expires immediately. */
export const setupDeadlineOf = ({ at, setupTimeout }: ConnectionAttempt): number => at + Math.max(setupTimeout, 0)

/** The deadline of the setup timeout or request timeout that ended an attempt, or would end it. */
export function attemptDeadlineOf(trace: Trace, attempt: ConnectionAttempt): number {
  const { end, endRow, asking, expiresAt } = attempt
  if (end === 'request timeout') return fieldOf(trace, armedByOf(trace, endRow), 'expiresAt')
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
  const isWrong = rowsOfKind(trace, kind.FAULT).some(
    (row) => wordAt(trace, row, 'what') === 'wrong address' && subjectAt(trace, row).name === leader,
  )
  return all.filter(({ name, row }) => name === leader && !(isWrong && (subjectAt(trace, row).node ?? 0) < 0))
}
