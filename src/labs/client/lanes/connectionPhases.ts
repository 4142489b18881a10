// Divides the time of each connection into phases, for the lane of state.

import type { TimerPeriod } from '../../../base/core/timers.ts'
import { fieldOf, subjectOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { isReadyState } from '../../../base/core/trace/words.ts'
import type { ClientWorld } from '../../../models/client/compile/world.ts'
import * as kind from '../../../models/client/trace/events.ts'
import { CLOSED } from '../../../models/client/trace/producerEvents.ts'
import { REQUEST_TIMED_OUT } from '../../../models/client/trace/rules.ts'

/**
 * `silent`: a request gets no response in the usual time. `dropped`: a load balancer has dropped the connection.
 * `failing`: attempts fail at once, or back off. `opening`: an attempt succeeds in the usual time, or is to a bootstrap
 * server, which the client no longer needs once another broker is ready.
 */
export type PhaseKind = 'closed' | 'silent' | 'connecting' | 'failing' | 'dropped' | 'ready' | 'opening'

/** Times are in ms. The phases of a connection can overlap. */
export type Phase = { kind: PhaseKind; readonly broker: string; readonly from: number; to: number; row: number }

type Connection = {
  readonly broker: string
  readonly isBootstrap: boolean
  /** The attempt in progress, or the time since it has succeeded. */
  current?: Phase | undefined
  backoff?: Phase | undefined
  /** The time since the oldest request in flight, or since the last response. */
  silence?: Phase | undefined
  inFlight: number
  isStalled: boolean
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

export class ConnectionPhases {
  private readonly phases: Phase[] = []
  private readonly connections: (Connection | undefined)[]
  private readonly overdueAfter: number

  constructor(
    private readonly trace: Trace,
    private readonly world: ClientWorld,
  ) {
    this.connections = trace.subjects.map(({ kind: what, name, node = 0 }) =>
      what === 'connection' ? { broker: name, isBootstrap: node < 0, inFlight: 0, isStalled: false } : undefined,
    )
    this.overdueAfter = overdueAfterIn(world)
  }

  row(row: number, at: number, subject: number, what: number, why: number): void {
    if (what === CLOSED) this.start('closed', '', at, row)
    const c = this.connections[subject]
    if (!c) return
    if (what === kind.STATE) this.onState(c, row, at)
    else if (what === kind.STALLED) c.isStalled = true
    else if (what === kind.CLOSE) this.endSilence(c, at, why === REQUEST_TIMED_OUT)
    else if (what === kind.SEND && this.expectsResponse(row)) c.inFlight++
    else if (what === kind.RECEIVE) {
      c.inFlight--
      this.endSilence(c, at)
    }
    if (c.inFlight > 0 || (what === kind.LOST && c.current))
      c.silence ??= { kind: 'silent', broker: c.broker, from: at, to: at, row }
    else if (what === kind.REACHED) this.endSilence(c, at)
  }

  finish(periods: readonly TimerPeriod[]): Phase[] {
    const { trace, phases } = this
    for (const c of this.connections) if (c) this.endSilence(c, trace.until)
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

  private expectsResponse(row: number): boolean {
    return this.world.producer?.config.acknowledged !== false || wordAt(this.trace, row, 'api') !== 'PRODUCE'
  }

  private onState(c: Connection, row: number, at: number): void {
    const state = wordAt(this.trace, row, 'to')
    const isReady = isReadyState(state)
    if (state === 'CHECKING_API_VERSIONS' || (isReady && c.isStalled)) return
    if (state === 'CONNECTING') {
      if (c.backoff && at - c.backoff.to <= RETRY_WITHIN_MS) c.backoff.to = at
      c.backoff = undefined
      c.isStalled = false
      c.current = this.start(c.isBootstrap ? 'opening' : 'connecting', c.broker, at, row)
      return
    }
    const last = c.current
    c.current = isReady ? this.start('ready', c.broker, at, row) : undefined
    this.endSilence(c, at)
    c.inFlight = 0
    if (!last) return
    last.to = at
    if (last.kind === 'ready') return
    last.row = row
    if (at - last.from <= this.overdueAfter) last.kind = isReady ? 'opening' : 'failing'
    if (isReady || state === 'ABSENT') return
    c.backoff = this.start(last.kind, c.broker, at, row)
    c.backoff.to = Math.min(Math.max(at, fieldOf(this.trace, row, 'until')), this.trace.until)
  }

  private endSilence(c: Connection, at: number, hasTimedOut = false): void {
    if (c.silence && (hasTimedOut || at - c.silence.from > this.overdueAfter))
      this.phases.push({ ...c.silence, to: at })
    c.silence = undefined
  }

  private start(what: PhaseKind, broker: string, from: number, row: number): Phase {
    const phase = { kind: what, broker, from, to: this.trace.until, row }
    this.phases.push(phase)
    return phase
  }
}
