// The states and requests of each client connection. Lanes, timer periods and cards are built from them. Times are in ms.
//
// For example, a request times out at 35 s. The request ends as `request timeout`, its READY state has the CLOSE event as
// `lossEvent`, and the next state is DISCONNECTED. Trials need only the attempts, so connectionAttempts.ts reads those.

import { memoize } from '../../../../base/core/memoize.ts'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  type Subject,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { isReadyState, type Word } from '../../../../base/core/trace/words.ts'
import type { ClientWorld } from '../../../../simulation/client/input/world.ts'
import type { AttemptEnd } from '../../../../simulation/client/trace/connectionEnds.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { type ConnectionAttempt, connectionAttemptsIn, endOf } from './connectionAttempts.ts'

export type ConnectionSnapshot = {
  readonly name: Word
  readonly event: EventIndex
  readonly at: number
  /** An old client is CONNECTED even if its handshake stalls. Such a state is still `opening`. */
  readonly stage: 'opening' | 'ready' | 'closed'
  /** When its setup timeout or its backoff ends. */
  readonly until: number
  /** The connection has not been ready since an attempt failed. */
  readonly hasFailed: boolean
  attempt: ConnectionAttempt | undefined
  /** The event that ends the connection in this state, or -1. */
  lossEvent: EventIndex
  next: ConnectionSnapshot | undefined
}

export type SentRequest = {
  readonly event: EventIndex
  /** `written`: it has acks=0. `expired`: it times out, and its connection stays open. */
  end: 'response' | 'written' | 'expired' | AttemptEnd
  /** Infinity while it is `open`. */
  endEvent: EventIndex
}

/** A connection after one of its events. A request with acks=0 gets no response, so it is not counted. */
export type ConnectionStep = {
  readonly event: EventIndex
  readonly state: ConnectionSnapshot
  /** The SEND events of the requests in flight, the oldest first. */
  readonly inFlight: readonly number[]
  /** The number of missing responses, including those of expired requests. */
  readonly unanswered: number
}

export class ConnectionHistory {
  readonly states: ConnectionSnapshot[] = []
  readonly requests: SentRequest[] = []
  readonly steps: ConnectionStep[] = []
  /** The requests that have not ended, by correlation id. */
  private readonly open = new Map<number, SentRequest>()
  private inFlight: readonly number[] = []
  private unanswered = 0

  constructor(
    private readonly trace: Trace,
    readonly subject: Subject,
    private readonly hasAcks: boolean,
  ) {}

  /** `attempt` is the one that a CONNECT event starts. */
  read(event: EventIndex, what: number, attempt: ConnectionAttempt | undefined): void {
    const state = what === kind.STATE ? this.enterState(event) : this.states.at(-1)
    if (!state) return
    const loss = endOf(this.trace, event, what)
    if (attempt) state.attempt = attempt
    if (loss) state.lossEvent = event
    if (loss || state.stage === 'closed')
      for (const id of this.open.keys()) this.endRequest(id, event, loss ?? 'closed')
    if (loss || state.stage === 'closed') this.unanswered = 0
    else this.readRequest(event, what)
    this.steps.push({ event, state, inFlight: this.inFlight, unanswered: this.unanswered })
  }

  private enterState(event: EventIndex): ConnectionSnapshot {
    const { trace, states } = this
    const [name, at, until] = [wordAt(trace, event, 'to'), timeOf(trace, event), fieldOf(trace, event, 'until')]
    const last = states.at(-1)
    const attempt = name === 'CONNECTING' ? undefined : last?.attempt
    const stage = findStage(name, attempt)
    const hasFailed = name === 'DISCONNECTED' ? last?.stage !== 'ready' : stage !== 'ready' && !!last?.hasFailed
    const state: ConnectionSnapshot = {
      name,
      event,
      at,
      stage,
      until,
      hasFailed,
      attempt,
      lossEvent: -1,
      next: undefined,
    }
    if (last) last.next = state
    states.push(state)
    return state
  }

  private readRequest(event: EventIndex, what: number): void {
    const { trace, hasAcks } = this
    if (what === kind.SEND) {
      const request: SentRequest = { event, end: 'open', endEvent: Infinity }
      this.requests.push(request)
      this.open.set(fieldOf(trace, event, 'correlation'), request)
      if (!hasAcks && wordAt(trace, event, 'api') === 'PRODUCE') return
      this.inFlight = [...this.inFlight, event]
      this.unanswered++
    } else if (what === kind.RECEIVE) {
      this.endRequest(fieldOf(trace, event, 'correlation'), event, 'response')
      this.unanswered--
    } else if (what === kind.EXPIRED) this.endRequest(fieldOf(trace, event, 'correlation'), event, 'expired')
    else if (what === kind.COMPLETED && !hasAcks) this.endRequest(fieldOf(trace, event, 'request'), event, 'written')
  }

  private endRequest(correlation: number, event: EventIndex, end: SentRequest['end']): void {
    const request = this.open.get(correlation)
    if (!request) return
    request.end = end
    request.endEvent = event
    this.open.delete(correlation)
    this.inFlight = this.inFlight.filter((sent) => sent !== request.event)
  }
}

function findStage(state: Word, attempt: ConnectionAttempt | undefined): ConnectionSnapshot['stage'] {
  if (isReadyState(state)) return attempt?.stalled ? 'opening' : 'ready'
  return state === 'CONNECTING' || state === 'CHECKING_API_VERSIONS' ? 'opening' : 'closed'
}

/** The history of each subject that is a connection, at the subject's index. */
export const connectionsOf = memoize(
  (trace: Trace, { producer }: Pick<ClientWorld, 'producer'>): readonly (ConnectionHistory | undefined)[] => {
    const hasAcks = producer?.config.acknowledged !== false
    const all = trace.subjects.map((each) =>
      each.kind === 'connection' ? new ConnectionHistory(trace, each, hasAcks) : undefined,
    )
    const attempts = connectionAttemptsIn(trace, trace.eventCount)
    for (let event = 0, started = 0; event < trace.eventCount; event++) {
      const what = kindOf(trace, event)
      if (what === kind.DRAW || what === kind.POLL) continue
      all[subjectOf(trace, event)]?.read(event, what, what === kind.CONNECT ? attempts[started++] : undefined)
    }
    return all
  },
)
