// Draws the states of one connection as contiguous spans, with its attempts and requests as marks beside them.
// A span is labeled when it ends, because the label depends on how the state ended.

import { type Labels, MemoizedLabel, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import { isReadyState, type Word } from '../../../base/core/trace/words.ts'
import { apiLabel } from '../../../models/client/explain/messageType.ts'
import { CLOSE, DROPPED, KERNEL_TIMEOUT, REFUSED, UNREACHABLE } from '../../../models/client/trace/events.ts'
import {
  ARP_FAILED,
  DATA_GAVE_UP,
  IDLE_EXPIRED,
  KEEPALIVE_GAVE_UP,
  REQUEST_TIMED_OUT,
  SETUP_TIMED_OUT,
  SETUP_TIMED_OUT_LAZY,
} from '../../../models/client/trace/rules.ts'
import type { Phase } from './connectionPhases.ts'

/** The parts of the broker's lane that a connection draws on. */
type ParentLane = {
  readonly labels: Labels
  readonly latency: number
  /** Whether the host has several addresses. */
  readonly namesAddress: boolean
} & { readonly [track in 'out' | 'back' | 'dots']: TrackColumns }

type SpanStyle = readonly [tone: Tone, label: string]

const FOREVER = Number.POSITIVE_INFINITY

const responseLabels: { readonly [api in Word]?: string } = {
  METADATA: 'Metadata response',
  API_VERSIONS: 'ApiVersions response',
  USER: 'response',
  PRODUCE: 'Produce response',
  INIT_PRODUCER_ID: 'InitProducerId response',
}

const stateLabels: { readonly [state in Word]?: string } = {
  CONNECTING: 'connecting',
  CHECKING_API_VERSIONS: 'checks API versions',
  DISCONNECTED: 'disconnected',
  AUTHENTICATION_FAILED: 'authentication failed',
}

const stateLabel = (state: Word): string => (isReadyState(state) ? 'connected' : (stateLabels[state] ?? state))

const DROPPED_LABEL = 'dropped · the client is not notified'
const NO_TIMEOUT_IN_KAFKA = 'connecting · no timeout in Kafka'

export class ConnectionTrack {
  readonly spans: TrackColumns
  /** The times in which a request gets no response, in order. */
  readonly silences: Phase[] = []
  private readonly healthySpans: number[] = []
  private state: Word = 'ABSENT'
  private span = -1
  private backoffUntil = FOREVER
  // The current connection attempt.
  private setupTimeout = FOREVER
  private kernelGivesUpAfter = FOREVER
  private address = 0
  private syn = -1
  private syns = 0
  private synRow = -1
  /** TCP is connected, but the TLS or SASL handshake never completes. */
  isStalled = false
  /** Whether a SYN was ever lost, a handshake stalled or the connection ended. */
  hasFailed = false
  /** Whether a SYN was ever lost or refused, or a handshake stalled. */
  hasFailedAttempt = false
  hasRequestTimedOut = false
  /** Whether the kernel ever gave up before a setup timeout. */
  wasKernelFirst = false
  /** Whether a load balancer ever dropped the connection. */
  wasDropped = false
  /** The current connection is dropped, and the client does not know it. */
  private isDropped = false
  /** The kind, rule and row of the event that last ended the connection, or -1. */
  private lostKind = -1
  private lostRule = -1
  private lostRow = -1
  /** The errno of a failed connection, such as one to an unreachable host. */
  private error = ''
  /** The request arrow and response arrow of each in-flight request, by correlation id. */
  private readonly requestArrows = new Map<number, number>()
  private readonly responseArrows = new Map<number, number>()

  private readonly synPhrase = new MemoizedLabel((n) => (n === 0 ? 'SYN' : `SYN · retry ${n}`))
  private readonly backoffPhrase = new MemoizedLabel((n) => `backoff · ${formatDuration(n)}`)

  constructor(
    private readonly lane: ParentLane,
    readonly node: number,
  ) {
    this.spans = new TrackColumns('span', lane.labels, undefined, {
      idle: stateLabel('DISCONNECTED'),
      attempt: stateLabel('CONNECTING'),
    })
  }

  onStateChange(at: number, row: number, state: Word, until: number): void {
    this.endState(at, state, row)
    this.state = state
    this.isDropped = false
    this.lostKind = -1
    this.lostRule = -1
    this.lostRow = -1
    this.backoffUntil = state === 'DISCONNECTED' || state === 'AUTHENTICATION_FAILED' ? until : FOREVER
    this.span = state === 'ABSENT' ? -1 : this.spans.push(at, FOREVER, 'plain', stateLabel(state), row)
    if (state !== 'CONNECTING') return
    this.setupTimeout = FOREVER
    this.kernelGivesUpAfter = FOREVER
    this.syns = 0
    this.isStalled = false
  }

  onConnect(at: number, setupTimeout: number, kernelGivesUpAt: number, address: number): void {
    this.address = address
    this.setupTimeout = setupTimeout
    this.kernelGivesUpAfter = kernelGivesUpAt - at
  }

  onSyn(at: number, row: number, nth: number, fate: Word): void {
    this.syns = nth + 1
    this.synRow = row
    if (nth > 0) this.hasFailed = true
    if (fate !== 'answered') this.hasFailedAttempt = true
    const { out, latency } = this.lane
    this.syn = out.push(at, at + latency, 'plain', this.synPhrase.of(nth), row)
    if (fate === 'lost' || fate === 'ignored') out.markLost(this.syn)
  }

  /** The later SYNs of the attempt made no difference. */
  onSuccessfulSyn(row: number, nth: number): void {
    this.syns = nth + 1
    this.synRow = row
  }

  onStalled(): void {
    this.isStalled = true
    this.hasFailed = true
    this.hasFailedAttempt = true
  }

  /** A router responded to the last SYN with an ICMP error. */
  onIcmpError(at: number, row: number): void {
    const { back, latency } = this.lane
    back.push(Math.max(at - latency, 0), at, 'plain', 'ICMP', row)
  }

  /** Handles a CONNECTED or REFUSED row: the response to the last SYN has arrived. */
  onSynResponse(at: number, row: number, label: string): void {
    if (this.syn < 0) return
    const { out, back } = this.lane
    const sentAt = out.startOf(this.syn)
    const arrivedAt = sentAt + Math.floor((at - sentAt) / 2)
    out.setEnd(this.syn, arrivedAt)
    back.push(arrivedAt, at, 'plain', label, row)
    this.syn = -1
  }

  /** Records the kind and rule of the event that ended the connection, and adds a dot for it. */
  onConnectionLost(at: number, row: number, kind: number, why: number, error = ''): void {
    this.lostKind = kind
    this.lostRule = why
    this.lostRow = row
    this.error = error
    this.hasFailed = true
    if (kind === KERNEL_TIMEOUT && this.setupTimeout < FOREVER && !this.settingDecides()) this.wasKernelFirst = true
    if (why === REQUEST_TIMED_OUT) this.hasRequestTimedOut = true
    this.lane.dots.push(at, at, kind === CLOSE && !isTimeoutRule(why) ? 'plain' : 'failed', this.lossLabel(), row)
  }

  /** The label for the dot of the last connection loss. */
  lossLabel(): string {
    if (this.lostKind === KERNEL_TIMEOUT) return 'kernel timeout'
    if (this.lostKind === REFUSED) return 'refused'
    if (this.lostKind === UNREACHABLE) return `unreachable · ${this.error}`
    if (this.lostRule === DATA_GAVE_UP || this.lostRule === KEEPALIVE_GAVE_UP) return `kernel timeout · ${this.error}`
    if (this.lostKind === DROPPED) return 'connection reset'
    if (this.lostKind !== CLOSE) return 'authentication failed'
    if (this.lostRule === REQUEST_TIMED_OUT) return 'request timeout'
    if (this.lostRule === IDLE_EXPIRED) return 'idle timeout'
    return isTimeoutRule(this.lostRule) ? 'setup timeout' : 'closed'
  }

  onSend(at: number, row: number, name: string, correlation: number, arrivesAt: number): void {
    const { out } = this.lane
    this.requestArrows.set(correlation, out.push(at, arrivesAt === NONE ? at : arrivesAt, 'plain', apiLabel(name), row))
  }

  /** Handles a REACHED row. The response arrives at `backAt`. */
  onReached(row: number, api: Word, correlation: number, backAt: number): void {
    if (!Number.isFinite(backAt)) return
    this.responseArrows.set(
      correlation,
      this.lane.back.push(backAt - this.latencyOf(correlation), backAt, 'plain', responseLabels[api] ?? api, row),
    )
  }

  /** Handles a LOST row. */
  onMessageLost(row: number, api: Word, correlation: number, what: Word, sentAt: number): void {
    const { out, back } = this.lane
    const request = this.requestArrows.get(correlation)
    if (what === 'request') {
      if (request !== undefined) out.markLost(request)
      return
    }
    const known = this.responseArrows.get(correlation)
    back.markLost(
      known ?? back.push(sentAt, sentAt + this.latencyOf(correlation), 'plain', responseLabels[api] ?? api, row),
    )
  }

  /** Handles a RETRANSMIT row: a lost request or response is sent again. */
  onRetransmit(at: number, row: number, api: Word, correlation: number, isRequest: boolean, isLost: boolean): void {
    const { out, back } = this.lane
    const track = isRequest ? out : back
    const what = isRequest ? apiLabel(api) : (responseLabels[api] ?? api)
    const arrow = track.push(at, at + this.latencyOf(correlation), 'plain', `${what} · retransmitted`, row)
    if (isLost) track.markLost(arrow)
  }

  /** Handles an EXPIRED row. The connection stays open, and a response may still arrive. */
  onExpired(at: number, row: number): void {
    this.lane.dots.push(at, at, 'failed', 'request timeout · connection stays open', row)
    this.hasRequestTimedOut = true
  }

  /** Draws the drop of an idle connection. `row` is the FAULT row of the load balancer. */
  onIdleDrop(at: number, row: number): void {
    const { lane, spans } = this
    if (this.isDropped || !isReadyState(this.state) || at < spans.startOf(this.span)) return
    lane.dots.push(at, at, 'failed', 'the load balancer drops it', row)
    this.endState(at, undefined, row)
    this.span = spans.push(at, FOREVER, 'failed', DROPPED_LABEL, row)
    this.isDropped = true
    this.wasDropped = true
  }

  onReceive(correlation: number): void {
    this.requestArrows.delete(correlation)
    this.responseArrows.delete(correlation)
  }

  /** Ends the current span at the end of the run. */
  finish(until: number): void {
    this.endState(until, undefined, -1)
    this.cutOutSilences()
  }

  /** A connection does not count as working while it waits for an overdue response. */
  private cutOutSilences(): void {
    const { spans, silences } = this
    let next = 0
    for (let span of this.healthySpans) {
      const [end, label, row] = [spans.endOf(span), spans.textOf(span), spans.rowOf(span)]
      while (silences[next]?.from < end) {
        const { from, to } = silences[next++]
        if (to <= spans.startOf(span)) continue
        if (from > spans.startOf(span)) {
          spans.setEnd(span, from)
          span = spans.push(from, end, 'healthy', label, row)
        }
        spans.setToneAndLabel(span, 'pending', `${label} · no response`)
        if (to >= end) break
        spans.setEnd(span, to)
        span = spans.push(to, end, 'healthy', label, row)
      }
    }
  }

  private latencyOf(correlation: number): number {
    const { out, latency } = this.lane
    const request = this.requestArrows.get(correlation)
    return request === undefined ? latency : out.endOf(request) - out.startOf(request)
  }

  private settingDecides(): boolean {
    return this.setupTimeout < this.kernelGivesUpAfter
  }

  /** Whether neither a setting nor the kernel ever times out the attempt. */
  private isEndless(): boolean {
    return this.setupTimeout === FOREVER && this.kernelGivesUpAfter === FOREVER
  }

  /** Ends the current state at `row`. `next` is undefined at the end of the run. */
  private endState(at: number, next: Word | undefined, row: number): void {
    const { spans, span } = this
    if (span < 0) return
    if (next === 'DISCONNECTED' || next === 'ABSENT') this.cancelRequests()
    const start = spans.startOf(span)
    spans.setEnd(span, at)
    if (at === start) spans.dropLast()
    else this.labelSpan(span, start, at, next, row)
    this.span = -1
  }

  /**
   * Labels a span. A finished span links to the event that ended it, an unfinished one to the event that started it.
   */
  private labelSpan(span: number, start: number, at: number, next: Word | undefined, row: number): void {
    const { spans, backoffUntil, state } = this
    if (Number.isFinite(backoffUntil)) {
      this.labelBackoff(span, start, at, row)
      return
    }
    if (next !== undefined) spans.setRow(span, this.endRowOf(next, row))
    const [tone, label] = this.styleOf(state, next)
    if (tone === 'healthy') this.healthySpans.push(span)
    const address = ` to address ${this.address + 1}`
    spans.setToneAndLabel(
      span,
      tone,
      this.lane.namesAddress ? label.replace(/(?<=^connect(?:ing|ed))/, address) : label,
    )
  }

  /**
   * The row that ended the current state: the connection loss, the SYN that finally got through, or else the state
   * change itself.
   */
  private endRowOf(next: Word, row: number): number {
    if (this.lostRow >= 0) return this.lostRow
    return this.waitedForSyn(next) ? this.synRow : row
  }

  /** Whether a retransmitted SYN made the connection, so that the kernel's schedule decided the wait. */
  private waitedForSyn(next: Word): boolean {
    return this.state === 'CONNECTING' && this.syns > 1 && next !== 'DISCONNECTED' && next !== 'ABSENT'
  }

  /** Labels the time after a connection loss: hatched during the backoff, plain after it. */
  private labelBackoff(span: number, start: number, at: number, row: number): void {
    const { spans, backoffUntil, state } = this
    const ender = row < 0 ? spans.rowOf(span) : row
    if (backoffUntil <= start) {
      spans.setToneAndLabel(span, 'plain', stateLabel(state))
      spans.setRow(span, ender)
      return
    }
    const rejected = state === 'AUTHENTICATION_FAILED'
    const length = this.backoffPhrase.of(backoffUntil - start)
    spans.setToneAndLabel(span, rejected ? 'failed' : 'backoff', rejected ? `${stateLabel(state)} · ${length}` : length)
    if (backoffUntil >= at) return
    spans.setEnd(span, backoffUntil)
    spans.push(backoffUntil, at, 'plain', stateLabel(state), ender)
  }

  private styleOf(state: Word, next: Word | undefined): SpanStyle {
    if (state === 'CONNECTING') return this.connectingStyle(next)
    if (this.isDropped) return ['failed', DROPPED_LABEL]
    if (isReadyState(state))
      return this.isStalled ? ['plain', `${stateLabel(state)} · handshake stalls`] : ['healthy', stateLabel(state)]
    const label =
      this.isStalled && state === 'CHECKING_API_VERSIONS' ? 'TLS or SASL handshake stalls' : stateLabel(state)
    if (this.lostRule === REQUEST_TIMED_OUT) return ['setting', `${label} · request timeout`]
    return [next === 'DISCONNECTED' ? 'failed' : 'plain', label]
  }

  private connectingStyle(next: Word | undefined): SpanStyle {
    if (this.lostKind === REFUSED) return ['failed', 'connecting · refused']
    if (this.lostKind === UNREACHABLE) {
      // The kernel's neighbor table decides how long ARP takes to fail. An ICMP error arrives after one round trip.
      return [this.lostRule === ARP_FAILED ? 'kernel' : 'failed', `connecting · ${this.error}`]
    }

    if (this.lostKind === KERNEL_TIMEOUT) {
      if (this.setupTimeout === FOREVER) return ['kernel', NO_TIMEOUT_IN_KAFKA]
      return [
        'kernel',
        `connecting · ${this.settingDecides() ? 'the setup timeout is not checked' : 'the kernel is first'}`,
      ]
    }
    if (isTimeoutRule(this.lostRule)) return ['setting', 'connecting']
    if (next === undefined && this.isEndless()) return ['plain', 'connecting · no timeout']
    if (next === undefined)
      return this.settingDecides()
        ? ['setting', 'connecting']
        : ['kernel', this.setupTimeout === FOREVER ? NO_TIMEOUT_IN_KAFKA : 'connecting · kernel decides']
    if (this.waitedForSyn(next)) return ['kernel', `connecting · ${this.syns} SYNs`]
    return ['plain', 'connecting']
  }

  private cancelRequests(): void {
    this.requestArrows.clear()
    this.responseArrows.clear()
  }
}

/** Whether a rule closes the connection because of a timeout. */
const isTimeoutRule = (why: number): boolean =>
  why === SETUP_TIMED_OUT || why === SETUP_TIMED_OUT_LAZY || why === REQUEST_TIMED_OUT
