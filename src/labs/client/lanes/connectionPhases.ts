// Divides the time of each connection into phases, for the lane of state.

import type { TimerPeriod } from '../../../base/core/timers.ts'
import { kindOf, rowsOfKind, ruleOf, subjectOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import { CLOSED } from '../../../simulation/client/trace/producerEvents.ts'
import { isRequestTimeout } from '../../../simulation/client/trace/timeoutRules.ts'
import { type ConnectionHistory, connectionsOf } from '../../shared/client/results/connectionHistory.ts'

/**
 * `silent`: a request gets no response in the usual time. `dropped`: a load balancer has dropped the connection.
 * `failing`: attempts fail at once, or back off. `opening`: an attempt succeeds in the usual time, or is to a bootstrap
 * server, which the client no longer needs once another broker is ready. `unused`: see unusedPhases.ts.
 * `given up`: the client has closed the connection after a request timeout, and does not open it again yet.
 */
export type PhaseKind =
  | 'closed'
  | 'silent'
  | 'connecting'
  | 'failing'
  | 'dropped'
  | 'unused'
  | 'ready'
  | 'opening'
  | 'given up'

/** Times are in ms. The phases of a connection can overlap. */
export type Phase = {
  kind: PhaseKind
  readonly broker: string
  readonly from: number
  to: number
  row: number
  /** It belongs to one of librdkafka's overlapping attempts to get any connection, so a ready connection replaces it. */
  readonly isSpare?: boolean
  /** A silence follows a request timeout that has closed the previous connection, without a response in between. */
  readonly isReopened?: boolean
}

/** A response is overdue after twice its usual time and this many ms. */
const TOLERANCE_MS = 100
/** An attempt that follows a backoff within this many ms continues the series of attempts. */
const RETRY_WITHIN_MS = 1000

/** The time in ms after which a request no longer counts as working. */
export function overdueAfterIn({ hosts }: ClientWorld): number {
  const times = hosts.flatMap(({ conditions }) =>
    conditions[0].map((each) => each.latencyOut + each.latencyBack + each.service),
  )
  return 2 * Math.min(...times) + TOLERANCE_MS
}

/** The phases of all connections. Of 2 phases of a kind that start together, the later one in the list is drawn. */
export function phasesOf(trace: Trace, world: ClientWorld, periods: readonly TimerPeriod[]): Phase[] {
  const overdueAfter = overdueAfterIn(world)
  const phases = connectionsOf(trace, world)
    .flatMap((each) => {
      if (!each) return []
      const own = [
        ...stagesOf(trace, each, overdueAfter),
        ...silencesOf(trace, each, overdueAfter),
        ...timesGivenUp(trace, each),
      ]
      return usesLibrdkafka(trace, 'producer') && !isLeader(world, each.subject.node) ? withSpareAttempts(own) : own
    })
    .sort((a, b) => a.order - b.order)
  for (const row of rowsOfKind(trace, CLOSED))
    phases.push({ kind: 'closed', broker: '', from: timeOfRow(trace, row), to: trace.until, row, order: row })
  for (const { timer, end, endedAt, armedRow } of periods) {
    if (timer !== 'idle-limit' || end !== 'expired') continue
    const ready = phases.findLast(
      (each) =>
        each.kind === 'ready' && each.from <= endedAt && subjectOf(trace, each.row) === subjectOf(trace, armedRow),
    )
    if (ready) phases.push({ ...ready, kind: 'dropped', from: endedAt })
  }
  return phases.filter(({ from, to }) => to > from)
}

/** `order` is the row at which the phase becomes known. */
type OrderedPhase = Phase & { readonly order: number }

/** Whether the caller or the producer can need this node. */
const isLeader = ({ caller, producer }: ClientWorld, node: number | undefined): boolean =>
  caller.leader === node || (producer?.leaders.some(({ leaders }) => leaders.includes(node)) ?? false)

/** Marks the phases in which the connection is not ready. */
function withSpareAttempts(phases: readonly OrderedPhase[]): OrderedPhase[] {
  const ready = phases.filter((phase) => phase.kind === 'ready')
  return phases.map((phase) =>
    ready.some(({ from, to }) => from <= phase.from && phase.from < to) ? phase : { ...phase, isSpare: true },
  )
}

/** Each attempt with its backoff, and the times in which the connection is ready. */
function stagesOf({ until }: Trace, { states, subject }: ConnectionHistory, overdueAfter: number): OrderedPhase[] {
  const changes = states.filter(({ name, stage }) => stage !== 'opening' || name === 'CONNECTING')
  return changes.flatMap(({ stage, at: from, row }, n) => {
    if (stage === 'closed') return []
    const end = changes.at(n + 1)
    const what = stage === 'ready' ? stage : (subject.node ?? 0) < 0 ? 'opening' : 'connecting'
    const phase: OrderedPhase = { kind: what, broker: subject.name, from, to: end?.at ?? until, row, order: row }
    if (stage === 'ready' || !end) return phase
    phase.row = end.row
    if (end.at - from <= overdueAfter) phase.kind = end.stage === 'ready' ? 'opening' : 'failing'
    if (end.stage === 'ready' || end.name === 'ABSENT') return phase
    let retry = end.next
    while (retry?.stage === 'closed') retry = retry.next
    const backoffEnd = Math.min(Math.max(end.at, end.until), until)
    const to = retry && retry.at - backoffEnd <= RETRY_WITHIN_MS ? retry.at : backoffEnd
    return [phase, { ...phase, from: end.at, to, order: end.row }]
  })
}

/** Returns the time from each request timeout that closes the connection until the next attempt. */
function timesGivenUp(trace: Trace, { states, subject }: ConnectionHistory): OrderedPhase[] {
  const timedOut = states.filter(
    ({ lossRow }) => lossRow >= 0 && kindOf(trace, lossRow) === kind.CLOSE && isRequestTimeout(ruleOf(trace, lossRow)),
  )
  return timedOut.map(({ lossRow: row, next }) => {
    let attempt = next
    while (attempt?.stage === 'closed') attempt = attempt.next
    const to = attempt?.at ?? trace.until
    return { kind: 'given up', broker: subject.name, from: timeOfRow(trace, row), to, row, order: row }
  })
}

/** The long times since a request or since the last response. With acks=0, they last from a loss to the next arrival. */
function silencesOf(trace: Trace, { steps, subject }: ConnectionHistory, overdueAfter: number): OrderedPhase[] {
  const silences: OrderedPhase[] = []
  let start: number | undefined
  let isReopened = false
  const end = (order: number, to: number, hasTimedOut: boolean): void => {
    if (start !== undefined && (hasTimedOut || to - timeOfRow(trace, start) > overdueAfter))
      silences.push({
        kind: 'silent',
        broker: subject.name,
        from: timeOfRow(trace, start),
        to,
        row: start,
        order,
        isReopened,
      })
    start = undefined
    isReopened ||= hasTimedOut
  }
  for (const { row, state, unanswered } of steps) {
    const what = kindOf(trace, row)
    const hasArrived = what === kind.RECEIVE || (what === kind.REACHED && unanswered <= 0)
    if (hasArrived || what === kind.CLOSE || (row === state.row && state.stage !== 'opening'))
      end(row, timeOfRow(trace, row), what === kind.CLOSE && isRequestTimeout(ruleOf(trace, row)))
    if (hasArrived) isReopened = false
    if (unanswered > 0 || (what === kind.LOST && state.stage !== 'closed')) start ??= row
  }
  end(trace.rows, trace.until, false)
  return silences
}
