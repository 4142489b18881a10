// Draws the packets of one connection as arrows, and its losses as dots. connectionSpans.ts draws its states.

import { type Labels, MemoizedLabel, type TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type LabelSource } from '../../../base/core/lanes/label.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, hasFieldNamed, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import type { AttemptEnd } from '../../../simulation/client/trace/connectionEnds.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import { ICMP_UNREACHABLE } from '../../../simulation/client/trace/rules.ts'
import { apiLabel } from '../../shared/client/events/messageType.ts'
import { endOf } from '../../shared/client/results/connectionAttempts.ts'
import type { ConnectionHistory } from '../../shared/client/results/connectionHistory.ts'
import { ConnectionSpans } from './connectionSpans.ts'

/** The parts of the broker's lane that a connection draws on. */
type ParentLane = {
  readonly labels: Labels
  readonly latency: number
  /** Whether the host has several addresses. */
  readonly namesAddress: boolean
} & { readonly [track in 'out' | 'back' | 'dots']: TrackColumns }

const responseLabels: { readonly [api in Word]?: string } = {
  METADATA: 'Metadata response',
  API_VERSIONS: 'ApiVersions response',
  USER: 'response',
  PRODUCE: 'Produce response',
  INIT_PRODUCER_ID: 'InitProducerId response',
}

const lossLabels: { readonly [end in AttemptEnd]?: string } = {
  kernel: 'kernel timeout',
  reset: 'connection reset',
  rejected: 'authentication failed',
  rebootstrap: 'closed',
}

export class ConnectionTrack {
  readonly states: ConnectionSpans
  /** Whether a SYN was ever lost, a handshake stalled or the connection ended. */
  hasFailed = false
  private synArrow = -1
  /** The arrows of each request and of its response, by correlation id. */
  private readonly requestArrows = new Map<number, number>()
  private readonly responseArrows = new Map<number, number>()
  private readonly synPhrase = new MemoizedLabel((n) => (n === 0 ? 'SYN' : detailed('SYN', `retry ${n}`)))

  constructor(
    private readonly lane: ParentLane,
    private readonly trace: Trace,
    readonly history: ConnectionHistory,
  ) {
    this.states = new ConnectionSpans(trace, history.states, lane.labels, lane.namesAddress)
  }

  row(row: number, at: number, what: number, why: number): void {
    const { back, dots, latency } = this.lane
    if (what === kind.SYN) this.onSyn(at, row)
    else if (what === kind.STALLED) this.hasFailed = true
    else if (what === kind.CONNECTED) this.onSynResponse(at, row, 'SYN-ACK')
    else if (what === kind.REFUSED) this.onSynResponse(at, row, 'RST')
    else if (what === kind.EXPIRED)
      dots.push(at, at, 'failed', detailed('request timeout', 'connection stays open'), row)
    else if (what === kind.REACHED || what === kind.LOST || what === kind.RETRANSMIT) this.onPacket(at, row, what)
    else if (what === kind.RECEIVE) this.onReceive(fieldOf(this.trace, row, 'correlation'))
    else if (what === kind.UNREACHABLE && why === ICMP_UNREACHABLE)
      back.push(Math.max(at - latency, 0), at, 'plain', 'ICMP', row)
    const end = endOf(this.trace, row, what)
    if (end) this.onLoss(at, row, end)
  }

  onSend(at: number, row: number, label: LabelSource): void {
    const arrivesAt = fieldOf(this.trace, row, 'arrivesAt')
    const arrow = this.lane.out.push(at, arrivesAt === NONE ? at : arrivesAt, 'plain', label, row)
    this.requestArrows.set(fieldOf(this.trace, row, 'correlation'), arrow)
  }

  private onSyn(at: number, row: number): void {
    const [nth, fate] = [fieldOf(this.trace, row, 'nth'), wordAt(this.trace, row, 'fate')]
    if (nth > 0) this.hasFailed = true
    const { out, latency } = this.lane
    this.synArrow = out.push(at, at + latency, 'plain', this.synPhrase.of(nth), row)
    if (fate === 'lost' || fate === 'ignored') out.markLost(this.synArrow)
  }

  private onSynResponse(at: number, row: number, label: string): void {
    if (this.synArrow < 0) return
    const { out, back } = this.lane
    const arrivedAt = Math.floor((out.startOf(this.synArrow) + at) / 2)
    out.setEnd(this.synArrow, arrivedAt)
    back.push(arrivedAt, at, 'plain', label, row)
    this.synArrow = -1
  }

  private onLoss(at: number, row: number, end: AttemptEnd): void {
    const { trace, lane } = this
    const details = end !== 'reset' && hasFieldNamed(trace, row, 'error') ? [wordAt(trace, row, 'error')] : []
    const isOrderly = end === 'closed' || end === 'idle timeout' || end === 'rebootstrap'
    const name = end === 'request timeout' ? termsOf(trace).requestTimeout : (lossLabels[end] ?? end)
    lane.dots.push(at, at, isOrderly ? 'plain' : 'failed', { name, details }, row)
    this.hasFailed = true
  }

  /** Handles a REACHED, LOST or RETRANSMIT row. */
  private onPacket(at: number, row: number, what: number): void {
    const { trace, responseArrows } = this
    const { out, back } = this.lane
    const [api, id] = [wordAt(trace, row, 'api'), fieldOf(trace, row, 'correlation')]
    const [request, response] = [this.requestArrows.get(id), responseLabels[api] ?? api]
    const latency = request === undefined ? this.lane.latency : out.endOf(request) - out.startOf(request)
    if (what === kind.REACHED) {
      const backAt = fieldOf(trace, row, 'arrivesAt')
      if (Number.isFinite(backAt)) responseArrows.set(id, back.push(backAt - latency, backAt, 'plain', response, row))
    } else if (what === kind.RETRANSMIT) {
      const [track, label] = wordAt(trace, row, 'half') === 'request' ? [out, apiLabel(api)] : [back, response]
      const arrow = track.push(at, at + latency, 'plain', detailed(label, 'retransmitted'), row)
      if (wordAt(trace, row, 'fate') === 'lost') track.markLost(arrow)
    } else if (wordAt(trace, row, 'what') !== 'request') {
      const sentAt = fieldOf(trace, row, 'sentAt')
      back.markLost(responseArrows.get(id) ?? back.push(sentAt, sentAt + latency, 'plain', response, row))
    } else if (request !== undefined) out.markLost(request)
  }

  private onReceive(correlation: number): void {
    this.requestArrows.delete(correlation)
    this.responseArrows.delete(correlation)
  }
}
