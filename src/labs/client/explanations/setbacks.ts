// Lists what keeps a client from its brokers, so that an explanation can name what took most of a wait.
//
// For example, a broker freezes from 1 s to 41 s. A request at 2 s is one setback until it times out at 32 s. The first
// request of the next connection is another one, until the broker answers it at 41 s.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import {
  armedByOf,
  fieldOf,
  hasKind,
  hasRule,
  rowsOfKind,
  subjectAt,
  subjectOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { AttemptEnd } from '../../../simulation/client/trace/connectionEnds.ts'
import { CONNECT, FAULT, SEND } from '../../../simulation/client/trace/events.ts'
import { BROKER_CLOSED_IDLE, OLD_ADDRESS_CACHED, TLS_MISMATCH } from '../../../simulation/client/trace/rules.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { type RequestFate, requestFateOf, responseRowOf } from './requestFates.ts'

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

/** A time in which one connection does not work. After an immediate error, it includes the pause until the next attempt. */
export type Setback = Range & {
  readonly problem: ConnectingProblem | RequestFate | 'slow response' | 'reset'
  readonly attempt: ConnectionAttempt
  /** `recovered`: the same connection works again, without a timeout. */
  readonly end: AttemptEnd | 'recovered'
}

export type FaultPeriod = Range & { readonly kind: string; readonly host: number | undefined }

export const faultPeriodsOf = memoize((trace: Trace): readonly FaultPeriod[] =>
  rowsOfKind(trace, FAULT).map((row) => ({
    kind: wordAt(trace, row, 'what'),
    host: subjectAt(trace, row).host,
    from: timeOfRow(trace, row),
    to: fieldOf(trace, row, 'until'),
  })),
)

/** Returns the fault of one of these kinds that the setback's broker has during the setback. */
export const faultBehind = (
  trace: Trace,
  { attempt, from, to }: Setback,
  ...kinds: string[]
): FaultPeriod | undefined =>
  faultPeriodsOf(trace).find(
    (fault) => kinds.includes(fault.kind) && fault.host === attempt.host && fault.from <= to && from < fault.to,
  )

/** A problem that takes a smaller share of a wait does not explain it. */
const NOTABLE_SHARE = 0.2

/** Returns the longest setback of the problem that takes most of a wait. With `brokers`, only setbacks with those brokers count. */
export function mainSetbackIn(trace: Trace, wait: Range, brokers?: ReadonlySet<string>): Setback | undefined {
  const overlapOf = ({ from, to }: Range): number => Math.min(to, wait.to) - Math.max(from, wait.from)
  const during = setbacksOf(trace).filter((each) => overlapOf(each) > 0 && (!brokers || brokers.has(each.attempt.name)))
  let main: readonly Setback[] = []
  let mainMs = NOTABLE_SHARE * lengthOf(wait)
  for (const alike of groupBy(during, ({ problem }) => problem).values()) {
    const totalMs = alike.reduce((sum, each) => sum + overlapOf(each), 0)
    if (totalMs < mainMs) continue
    main = alike
    mainMs = totalMs
  }
  // A setback that has ended says more than one that the end of the wait cuts off.
  const ended = main.filter(({ end, to }) => end !== 'open' && to <= wait.to)
  const candidates = ended.length > 0 ? ended : main
  return candidates.reduce<Setback | undefined>((a, b) => (a && overlapOf(a) >= overlapOf(b) ? a : b), undefined)
}

export const setbacksOf = memoize((trace: Trace): readonly Setback[] => {
  const attempts = connectionAttemptsIn(trace, trace.rows)
  const troubledRequests = firstTroubledRequestsOf(trace)
  const setbacks: Setback[] = []
  for (const [n, attempt] of attempts.entries()) {
    const pauseEndsAt = Math.max(attempt.endAt, attempts[n + 1]?.at ?? 0)
    const found = [
      connectingSetbackOf(trace, attempt, pauseEndsAt),
      ...requestSetbacksOf(trace, attempt, troubledRequests.get(attempt.row) ?? []),
      lossOf(trace, attempt, pauseEndsAt),
    ]
    for (const setback of found) if (setback) setbacks.push(setback)
  }
  return setbacks
})

/** Returns the SEND rows of the requests that meet a fault, by the CONNECT row of their connection. Those that wait behind such a request are left out. */
function firstTroubledRequestsOf(trace: Trace): Map<number, number[]> {
  const byConnection = new Map<number, number[]>()
  const connections = new Map<number, { readonly row: number; troubledUntilRow: number }>()
  for (const row of rowsOfKind(trace, CONNECT, SEND)) {
    if (hasKind(trace, row, CONNECT)) {
      connections.set(subjectOf(trace, row), { row, troubledUntilRow: -1 })
      continue
    }
    const connection = connections.get(subjectOf(trace, row))
    if (!connection || row < connection.troubledUntilRow || !requestFateOf(trace, row)) continue
    connection.troubledUntilRow = responseRowOf(trace, row) ?? Infinity
    byConnection.set(connection.row, [...(byConnection.get(connection.row) ?? []), row])
  }
  return byConnection
}

function connectingSetbackOf(trace: Trace, attempt: ConnectionAttempt, pauseEndsAt: number): Setback | undefined {
  const { at: from, endAt, end, tcpUp, synsLost, synAt } = attempt
  if (attempt.stalled) return { problem: 'stalled handshake', attempt, from, to: endAt, end }
  if (tcpUp && synsLost > 0) return { problem: 'unanswered SYN', attempt, from, to: synAt, end: 'recovered' }
  if (tcpUp) return undefined
  const addressProblem = addressProblemOf(trace, attempt)
  if (end === 'refused' || end === 'unreachable')
    return { problem: addressProblem ?? end, attempt, from, to: pauseEndsAt, end }
  if (synsLost > 0) return { problem: addressProblem ?? 'unanswered SYN', attempt, from, to: endAt, end }
  const hasTimedOut = end === 'setup timeout' || end === 'kernel'
  return hasTimedOut ? { problem: 'slow handshake', attempt, from, to: endAt, end } : undefined
}

/** Returns what is wrong with the address of a failed attempt, if the broker has another one. */
function addressProblemOf(trace: Trace, { row, host, at }: ConnectionAttempt): ConnectingProblem | undefined {
  if (hasRule(trace, row, OLD_ADDRESS_CACHED)) return 'cached address'
  const faults = faultPeriodsOf(trace)
  if (!faults.some(({ kind }) => kind === 'wrong address' || kind === 'new address')) return undefined
  const begun = faults.filter((fault) => fault.host === host && fault.from <= at)
  const active = begun.filter(({ to }) => at < to)
  // Bootstrap servers have negative ids.
  const usesAdvertisedAddress = (subjectAt(trace, row).node ?? -1) >= 0
  if (usesAdvertisedAddress && active.some(({ kind }) => kind === 'wrong address')) return 'wrong address'
  return active.length === 0 && begun.some(({ kind }) => kind === 'new address') ? 'old address' : undefined
}

function requestSetbacksOf(trace: Trace, attempt: ConnectionAttempt, troubledRows: readonly number[]): Setback[] {
  const { end, endAt, endRow } = attempt
  const setbacks = troubledRows.map((row): Setback => {
    const start = { problem: requestFateOf(trace, row) ?? 'lost', attempt, from: timeOfRow(trace, row) }
    const responseRow = responseRowOf(trace, row)
    if (responseRow === undefined) return { ...start, to: endAt, end }
    return { ...start, to: timeOfRow(trace, responseRow), end: 'recovered' }
  })
  const isExplained = attempt.stalled || setbacks.some((setback) => setback.end === end)
  if (isExplained || !attempt.tcpUp) return setbacks
  if (end === 'setup timeout')
    return [...setbacks, { problem: 'slow handshake', attempt, from: attempt.at, to: endAt, end }]
  if (end !== 'request timeout') return setbacks
  return [
    ...setbacks,
    { problem: 'slow response', attempt, from: timeOfRow(trace, armedByOf(trace, endRow)), to: endAt, end },
  ]
}

/** Returns the setback of an open connection that the broker closes or resets. */
function lossOf(trace: Trace, attempt: ConnectionAttempt, pauseEndsAt: number): Setback | undefined {
  const { end, endRow, endAt, at, tcpUp } = attempt
  if (!tcpUp || endRow < 0) return undefined
  if (hasRule(trace, endRow, TLS_MISMATCH)) return { problem: 'tls mismatch', attempt, from: at, to: pauseEndsAt, end }
  if (end !== 'reset' || hasRule(trace, endRow, BROKER_CLOSED_IDLE)) return undefined
  // The reset comes at the end of the wait of a request that it cancels.
  const from = attempt.asking ? timeOfRow(trace, attempt.requestRow) : endAt
  const hasEarlierProblem = attempt.asking && requestFateOf(trace, attempt.requestRow) !== undefined
  return { problem: 'reset', attempt, from: hasEarlierProblem ? endAt : from, to: pauseEndsAt, end }
}
