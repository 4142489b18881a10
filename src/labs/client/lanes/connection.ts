// The states of one connection as spans without gaps, and its attempts, requests and timers as marks beside them. What a state is
// called depends on how it ended, so a span gets its name when it is over.

import { type Labels, MemoizedLabel, TrackColumns } from '../../../core/lanes/columns.ts'
import type { Tone } from '../../../core/lanes/lane.ts'
import { formatDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { isReadyState, type Word } from '../../../core/trace/words.ts'
import { CLOSE, DROPPED, KERNEL_TIMEOUT, REFUSED, UNREACHABLE } from '../trace/events.ts'
import {
  ARP_FAILED,
  DATA_GAVE_UP,
  KEEPALIVE_GAVE_UP,
  REQUEST_TIMED_OUT,
  SETUP_TIMED_OUT,
  SETUP_TIMED_OUT_LAZY,
} from '../trace/rules.ts'

/** The lane that a connection is drawn in, as far as it draws there. */
type ParentLane = {
  readonly labels: Labels
  readonly latency: number
} & { readonly [track in 'setups' | 'requests' | 'out' | 'back' | 'dots']: TrackColumns }

type SpanStyle = readonly [tone: Tone, label: string]

const FOREVER = Number.POSITIVE_INFINITY

const responseLabels: { readonly [api in Word]?: string } = {
  METADATA: 'METADATA answer',
  API_VERSIONS: 'API_VERSIONS answer',
  USER: 'USER answer',
  PRODUCE: 'PRODUCE answer',
}

export class ConnectionTrack {
  readonly spans: TrackColumns
  private state: Word = 'ABSENT'
  private span = -1
  private backoffUntil = FOREVER
  // The attempt under way.
  private setupTimeout = FOREVER
  private kernelGivesUpAfter = FOREVER
  private setupWedge = -1
  private syn = -1
  private syns = 0
  private synRow = -1
  /** TCP is up, and the handshake above it never ends. */
  isStalled = false
  /** What ended the connection last, and by which rule: a kind and a rule, -1 for nothing. */
  private lostKind = -1
  private lostRule = -1
  private lostRow = -1
  /** The errno of an attempt at an unreachable host. */
  private error = ''
  /** Requests in flight by correlation id: their fuse, their arrow out, and their answer's. */
  private readonly requestWedges = new Map<number, number>()
  private readonly requestArrows = new Map<number, number>()
  private readonly responseArrows = new Map<number, number>()

  private readonly setupPhrase = new MemoizedLabel((n) => `setup timeout ${formatNumber(n)} ms`)
  private readonly kernelPhrase = new MemoizedLabel((n) => `the kernel gives up after ${formatDuration(n)}`)
  private readonly synPhrase = new MemoizedLabel((n) => (n === 0 ? 'SYN' : `SYN ${n + 1}`))
  private readonly requestPhrase = new MemoizedLabel((n) => `request timeout ${formatNumber(n)} ms`)
  private readonly backoffPhrase = new MemoizedLabel((n) => `backoff ${formatNumber(n)}`)
  private readonly connectingPhrase = new MemoizedLabel((n) => `CONNECTING · setup timeout ${formatNumber(n)}`)

  constructor(
    private readonly lane: ParentLane,
    readonly node: number,
  ) {
    this.spans = new TrackColumns('span', lane.labels)
  }

  /** A STATE row. */
  onStateChange(at: number, row: number, state: Word, until: number): void {
    this.endState(at, state, row)
    this.state = state
    this.lostKind = -1
    this.lostRule = -1
    this.lostRow = -1
    this.backoffUntil = state === 'DISCONNECTED' || state === 'AUTHENTICATION_FAILED' ? until : FOREVER
    this.span = state === 'ABSENT' ? -1 : this.spans.push(at, FOREVER, 'plain', state, row)
    if (state !== 'CONNECTING') return
    this.setupTimeout = FOREVER
    this.kernelGivesUpAfter = FOREVER
    this.syns = 0
    this.isStalled = false
  }

  /** A CONNECT row. */
  onConnect(at: number, row: number, setupTimeout: number, kernelGivesUpAt: number): void {
    this.setupTimeout = setupTimeout
    this.kernelGivesUpAfter = kernelGivesUpAt - at
    const { setups } = this.lane
    if (this.isEndless()) return
    this.setupWedge = this.settingDecides()
      ? setups.push(at, at + setupTimeout, 'setting', this.setupPhrase.of(setupTimeout), row)
      : setups.push(at, kernelGivesUpAt, 'kernel', this.kernelPhrase.of(this.kernelGivesUpAfter), row)
  }

  /** A SYN row. */
  onSyn(at: number, row: number, nth: number, fate: Word): void {
    this.syns = nth + 1
    this.synRow = row
    const { out, latency } = this.lane
    this.syn = out.push(at, at + latency, 'plain', this.synPhrase.of(nth), row)
    if (fate === 'lost' || fate === 'ignored') out.markLost(this.syn)
  }

  /** A STALLED row. */
  onStalled(): void {
    this.isStalled = true
  }

  /** A router answered the last SYN with an ICMP error. */
  onIcmpError(at: number, row: number): void {
    const { back, latency } = this.lane
    back.push(Math.max(at - latency, 0), at, 'plain', 'ICMP', row)
  }

  /** CONNECTED or REFUSED: the answer to the last SYN is here. */
  onSynResponse(at: number, row: number, label: string): void {
    if (this.syn < 0) return
    const { out, back } = this.lane
    const sentAt = out.startOf(this.syn)
    const arrivedAt = sentAt + Math.floor((at - sentAt) / 2)
    out.setEnd(this.syn, arrivedAt)
    back.push(arrivedAt, at, 'plain', label, row)
    this.syn = -1
  }

  /** The connection is gone: by a row of that kind and rule, whose dot says what. */
  onConnectionLost(at: number, row: number, kind: number, why: number, error = ''): void {
    this.lostKind = kind
    this.lostRule = why
    this.lostRow = row
    this.error = error
    this.lane.dots.push(at, at, kind === CLOSE && !isTimeoutRule(why) ? 'plain' : 'failed', this.lossLabel(), row)
  }

  /** What the dot of the last loss says. */
  lossLabel(): string {
    if (this.lostKind === KERNEL_TIMEOUT) return 'the kernel gives up: ETIMEDOUT'
    if (this.lostKind === REFUSED) return 'refused: RST'
    if (this.lostKind === UNREACHABLE) return `unreachable: ${this.error}`
    if (this.lostRule === DATA_GAVE_UP || this.lostRule === KEEPALIVE_GAVE_UP)
      return `the kernel gives up: ${this.error}`
    if (this.lostKind === DROPPED) return 'reset by the host'
    if (this.lostKind !== CLOSE) return 'authentication failed'
    if (this.lostRule === REQUEST_TIMED_OUT) return 'request timeout seen'
    return isTimeoutRule(this.lostRule) ? 'setup timeout seen' : 'closed'
  }

  /** A SEND row. */
  onSend(at: number, row: number, name: string, correlation: number, expiresAt: number, arrivesAt: number): void {
    const { requests, out } = this.lane
    if (Number.isFinite(expiresAt))
      this.requestWedges.set(
        correlation,
        requests.push(at, expiresAt, 'setting', this.requestPhrase.of(expiresAt - at), row),
      )
    this.requestArrows.set(correlation, out.push(at, arrivesAt === NONE ? at : arrivesAt, 'plain', name, row))
  }

  /** A REACHED row whose answer will be back at an instant. */
  onReached(row: number, api: Word, correlation: number, backAt: number): void {
    if (!Number.isFinite(backAt)) return
    this.responseArrows.set(
      correlation,
      this.lane.back.push(backAt - this.latencyOf(correlation), backAt, 'plain', responseLabels[api] ?? api, row),
    )
  }

  /** A LOST row. */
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

  /** A RETRANSMIT row: one half of an exchange, lost before, goes out again. */
  onRetransmit(at: number, row: number, api: Word, correlation: number, isRequest: boolean, isLost: boolean): void {
    const { out, back } = this.lane
    const track = isRequest ? out : back
    const what = isRequest ? api : (responseLabels[api] ?? api)
    const arrow = track.push(at, at + this.latencyOf(correlation), 'plain', `${what} again`, row)
    if (isLost) track.markLost(arrow)
  }

  /** An EXPIRED row: the connection stays open, and an answer may still come. */
  onExpired(at: number, row: number, correlation: number): void {
    const fuse = this.requestWedges.get(correlation)
    if (fuse !== undefined) this.lane.requests.shortenTo(fuse, at)
    this.requestWedges.delete(correlation)
    this.lane.dots.push(at, at, 'failed', 'request timeout, the connection stays open', row)
  }

  /** A RECEIVE row. */
  onReceive(at: number, correlation: number): void {
    const fuse = this.requestWedges.get(correlation)
    if (fuse !== undefined) this.lane.requests.shortenTo(fuse, at)
    this.requestWedges.delete(correlation)
    this.requestArrows.delete(correlation)
    this.responseArrows.delete(correlation)
  }

  /** The run is over: what is still open ends with it. */
  finish(until: number): void {
    this.endState(until, undefined, -1)
  }

  private latencyOf(correlation: number): number {
    const { out, latency } = this.lane
    const request = this.requestArrows.get(correlation)
    return request === undefined ? latency : out.endOf(request) - out.startOf(request)
  }

  private settingDecides(): boolean {
    return this.setupTimeout < this.kernelGivesUpAfter
  }

  /** Neither a setting nor the kernel ever gives the attempt up. */
  private isEndless(): boolean {
    return this.setupTimeout === FOREVER && this.kernelGivesUpAfter === FOREVER
  }

  /** The present state is over, by a row. `next` undefined: with the run. */
  private endState(at: number, next: Word | undefined, row: number): void {
    const { spans, span, lane } = this
    if (span < 0) return
    if (this.state === 'CONNECTING' && this.setupWedge >= 0) lane.setups.shortenTo(this.setupWedge, at)
    if (next === 'DISCONNECTED' || next === 'ABSENT') this.cancelRequests(at)
    const start = spans.startOf(span)
    spans.setEnd(span, at)
    if (at === start) spans.dropLast()
    else this.labelSpan(span, start, at, next, row)
    this.span = -1
  }

  /** A span that is over leads to what ended it, and one that goes on to what began it. */
  private labelSpan(span: number, start: number, at: number, next: Word | undefined, row: number): void {
    const { spans, backoffUntil, state } = this
    if (Number.isFinite(backoffUntil)) {
      this.labelBackoff(span, start, at, row)
      return
    }
    if (next !== undefined) spans.setRow(span, this.endRowOf(next, row))
    const [tone, label] = this.styleOf(state, next)
    spans.setToneAndLabel(span, tone, label)
  }

  /** The row that ended the present state: what was lost, the SYN that got through at last, else the change of state itself. */
  private endRowOf(next: Word, row: number): number {
    if (this.lostRow >= 0) return this.lostRow
    return this.waitedForSyn(next) ? this.synRow : row
  }

  /** Connected by a later SYN: until the kernel sent it, nothing could happen. */
  private waitedForSyn(next: Word): boolean {
    return this.state === 'CONNECTING' && this.syns > 1 && next !== 'DISCONNECTED' && next !== 'ABSENT'
  }

  /** A lost connection: hatched while it is backed off, quiet after that. */
  private labelBackoff(span: number, start: number, at: number, row: number): void {
    const { spans, backoffUntil, state } = this
    const ender = row < 0 ? spans.rowOf(span) : row
    if (backoffUntil <= start) {
      spans.setToneAndLabel(span, 'plain', state)
      spans.setRow(span, ender)
      return
    }
    const rejected = state === 'AUTHENTICATION_FAILED'
    const length = this.backoffPhrase.of(backoffUntil - start)
    spans.setToneAndLabel(span, rejected ? 'failed' : 'backoff', rejected ? `${state} · ${length}` : length)
    if (backoffUntil >= at) return
    spans.setEnd(span, backoffUntil)
    spans.push(backoffUntil, at, 'plain', state, ender)
  }

  private styleOf(state: Word, next: Word | undefined): SpanStyle {
    if (state === 'CONNECTING') return this.connectingStyle(next)
    if (isReadyState(state)) return this.isStalled ? ['plain', `${state} · handshake stalls`] : ['healthy', state]
    if (this.lostRule === REQUEST_TIMED_OUT) return ['setting', `${state} · request timeout`]
    if (next === 'DISCONNECTED') return ['failed', state]
    return ['plain', state]
  }

  private connectingStyle(next: Word | undefined): SpanStyle {
    if (this.lostKind === REFUSED) return ['failed', 'CONNECTING · refused']
    if (this.lostKind === UNREACHABLE) {
      // Who waits for ARP waits for the kernel's neighbour table; an ICMP error comes after a round trip.
      return [this.lostRule === ARP_FAILED ? 'kernel' : 'failed', `CONNECTING · ${this.error}`]
    }
    const bySetting = this.connectingPhrase.of(this.setupTimeout)
    if (this.lostKind === KERNEL_TIMEOUT) {
      return [
        'kernel',
        this.setupTimeout === FOREVER ? 'CONNECTING · the kernel decides' : `${bySetting}, nobody looks`,
      ]
    }
    if (isTimeoutRule(this.lostRule)) return ['setting', bySetting]
    if (next === undefined && this.isEndless()) return ['plain', 'CONNECTING · nothing ends it']
    if (next === undefined)
      return this.settingDecides() ? ['setting', bySetting] : ['kernel', 'CONNECTING · the kernel decides']
    if (this.waitedForSyn(next)) return ['kernel', `CONNECTING · until SYN ${this.syns}`]
    return ['plain', 'CONNECTING']
  }

  private cancelRequests(at: number): void {
    for (const fuse of this.requestWedges.values()) this.lane.requests.shortenTo(fuse, at)
    this.requestWedges.clear()
    this.requestArrows.clear()
    this.responseArrows.clear()
  }
}

/** Rules by which a client closes what has run out. */
const isTimeoutRule = (why: number): boolean =>
  why === SETUP_TIMED_OUT || why === SETUP_TIMED_OUT_LAZY || why === REQUEST_TIMED_OUT
