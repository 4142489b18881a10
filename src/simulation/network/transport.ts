// Models      data on established connections. Lost data is retransmitted until it arrives or a kernel times out.
//             Idle connections get keepalive probes, if the client asks for them.
// Kafka       only SO_KEEPALIVE, which the selector sets. Linux: tcp_retransmit_timer, tcp_write_timeout,
//             tcp_keepalive_timer, tcp_v4_send_reset; RFC 9293 3.8, RFC 6298.
// Leaves out  the loss of a single ACK; selective ACKs, which recover a loss before the timer fires; retransmission
//             after the client has closed the connection; a retransmission timeout that adapts to a changed latency.

import { type Engine, RANK_NETWORK } from '../../base/core/engine/engine.ts'
import { elapsed, type Instant, instant, later, type Ms, NEVER, plus } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import { dataTimer, fireDataTimer, retransmissionTimeout, timesOutNext } from '../../base/kafka/kernel/dataSchedule.ts'
import { type TimerExpiry, timersOf } from '../../base/kafka/kernel/timerWheel.ts'
import type { KernelTimers } from '../../base/kafka/kernel/types.ts'
import type { HostCondition } from '../client/input/world.ts'
import { LOST, RETRANSMIT } from '../client/trace/events.ts'
import * as rule from '../client/trace/rules.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import {
  type BrokerResponse,
  type Channel,
  type Direction,
  isAwaitingAck,
  latencyOf,
  markReceived,
  type Stream,
  streamOf,
} from './channel.ts'
import type { Hosts } from './hosts.ts'
import { apiWord } from './requestName.ts'
import type { Reachability } from './unreachable.ts'

const directionWords: { readonly [half in Direction]: number } = { request: word('request'), answer: word('answer') }
const lost = word('lost')
const answered = word('answered')
const ETIMEDOUT = word('ETIMEDOUT')
const ECONNRESET = word('ECONNRESET')

/** Callbacks for the outcome of sent data. */
type TransportListener = {
  arrived(answer: BrokerResponse, half: Direction): void
  /** The kernel timed out the connection, or the host reset it. `error` is the errno of the next read. */
  gone(channel: Channel, why: number, cause: EventIndex, armedBy: EventIndex, error: number): void
}

/** An event handler id for each direction. */
type DirectionHandlers = { readonly [half in Direction]: number }

export class Transport {
  private readonly timers: TimerExpiry
  private readonly onArrival: DirectionHandlers
  private readonly onRetransmission: DirectionHandlers
  private readonly onTimer: DirectionHandlers
  private readonly onReset: number
  private readonly onKeepalive: number
  private readonly onBrokerIdle: number

  /** @param channels all channels of the run, by id */
  constructor(
    private readonly kernel: Pick<KernelTimers, 'data' | 'keepalive' | 'wheel'>,
    private readonly hosts: Hosts,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    private readonly channels: readonly Channel[],
    responseOf: (index: number) => BrokerResponse,
    private readonly unreachables: Reachability,
    private readonly outcomes: TransportListener,
  ) {
    this.timers = timersOf(kernel.wheel)
    this.onArrival = this.registerPerDirection((half, index) => this.handleArrival(responseOf(index), half))
    this.onRetransmission = this.registerPerDirection((half, index, sentAt) =>
      this.handleRetransmission(responseOf(index), half, sentAt as Instant),
    )
    this.onTimer = this.registerPerDirection((half, id, armed) =>
      this.handleRetransmitTimer(this.channel(id), half, armed),
    )
    this.onReset = engine.on((id, _, cause) => this.handleReset(this.channel(id), cause))
    this.onBrokerIdle = engine.on((id) => this.checkBrokerIdle(this.channel(id)))
    this.onKeepalive = engine.on((id) => this.handleKeepaliveTimer(this.channel(id)))
  }

  /** Starts the idle timers of a newly established connection. */
  startIdleTimers(channel: Channel): void {
    markReceived(channel, this.engine.now)
    const { idle } = this.kernel.keepalive
    if (idle < Infinity) this.armKeepalive(channel, this.engine.now, idle)
    channel.brokerActiveAt = channel.establishedAt
    this.checkBrokerIdle(channel)
  }

  /** The broker's Selector.maybeCloseOldestConnection. */
  private checkBrokerIdle(channel: Channel): void {
    const { engine, hosts } = this
    const close = hosts.idleCloseOf(channel, channel.brokerActiveAt)
    if (!close || !channel.open || channel.forgotten !== undefined) return
    if (close.at > engine.now) return engine.schedule(close.at, RANK_NETWORK, this.onBrokerIdle, channel.id, 0, -1)
    this.closeAtBroker(channel, rule.BROKER_CLOSED_IDLE, hosts.faultEvent(close.fault, channel.event))
  }

  /** The broker closes a connection by the rule `why`. If its FIN is lost, the next request gets an RST. */
  closeAtBroker(channel: Channel, why: number, cause: EventIndex): void {
    const { engine, hosts } = this
    if (channel.forgotten !== undefined) return
    this.checkIdleLimit(channel)
    channel.forgotten = cause
    channel.resetRule = why
    const arrivesAt = plus(engine.now, hosts.conditionAt(channel, engine.now).latencyBack)
    engine.schedule(arrivesAt, RANK_NETWORK, this.onReset, channel.id, 0, cause)
  }

  /** Sends the request or the response of an exchange. */
  send(answer: BrokerResponse, half: Direction): void {
    const { channel, request } = answer
    // The broker has lost the connection, so it cannot respond.
    if (half === 'answer' && channel.forgotten !== undefined) return
    const { now } = this.engine
    const stream = streamOf(channel, half)
    if (!isAwaitingAck(stream, now)) {
      stream.timer = undefined
      this.checkIdleLimit(channel)
    }
    if (half === 'answer') channel.brokerActiveAt = now
    answer.sentAt = now
    answer.isThere = false
    stream.waiting.push(answer)
    const condition = this.hosts.conditionAt(channel, now)
    if (half === 'request') this.checkSoftError(channel, condition)
    const by = this.hosts.checkLoss(channel, half)
    if (by >= 0 || !this.isPathOpen(channel, condition, half)) this.drop(answer, stream, condition, by)
    else {
      stream.lastArrivalAt = later(plus(now, latencyOf(condition, half)), stream.lastArrivalAt)
      const onArrival = half === 'request' ? this.onArrival.request : this.onArrival.answer
      this.engine.schedule(stream.lastArrivalAt, RANK_NETWORK, onArrival, answer.index, 0, request.event)
      // The round trip exceeds the retransmission timeout, so the data is retransmitted although nothing was lost.
      if (condition.latencyOut + condition.latencyBack > this.timeoutOf(channel, stream)) this.arm(channel, stream, now)
    }
  }

  /** Sends a response to a client that has closed the connection. It is not retransmitted. */
  sendAfterClose(channel: Channel): void {
    const { now } = this.engine
    this.resetBroker(channel, plus(now, this.hosts.conditionAt(channel, now).latencyBack))
  }

  /** The client's kernel responds with RST to data that reaches a closed socket at `at` (tcp_rcv_state_process). */
  private resetBroker(channel: Channel, at: Instant): void {
    const condition = this.hosts.conditionAt(channel, at)
    if (!this.isPathOpen(channel, condition, 'answer') || !this.isPathOpen(channel, condition, 'request')) return
    const arrivesAt = plus(at, condition.latencyOut)
    if (arrivesAt < channel.resetArrivesAt) channel.resetArrivesAt = arrivesAt
  }

  private registerPerDirection(handle: (half: Direction, a: number, b: number) => void): DirectionHandlers {
    const { engine } = this
    return {
      request: engine.on((a, b) => handle('request', a, b)),
      answer: engine.on((a, b) => handle('answer', a, b)),
    }
  }

  private channel(id: number): Channel {
    return this.channels[id]
  }

  /** Before a packet is sent: a load balancer may have dropped the connection since the last one. */
  private checkIdleLimit(channel: Channel): void {
    if (channel.cutBy < 0) channel.cutBy = this.hosts.idleFault(channel, channel.heardAt)
  }

  private isPathOpen(channel: Channel, condition: HostCondition, half: Direction): boolean {
    return channel.cutBy < 0 && (half === 'request' ? condition.reaches : condition.returns)
  }

  /** Handles a message at its arrival time. It is lost if the path has failed in the meantime. */
  private handleArrival(answer: BrokerResponse, half: Direction): void {
    const { channel } = answer
    const stream = streamOf(channel, half)
    if (!stream.waiting.includes(answer)) return
    if (!channel.open) return this.handleArrivalAfterClose(answer, stream)
    const condition = this.hosts.conditionAt(channel, this.engine.now)
    if (!this.isPathOpen(channel, condition, half)) this.drop(answer, stream, condition)
    else if (half === 'request' && channel.forgotten !== undefined)
      this.sendReset(channel, stream, answer.sentAt, condition)
    // Buffer the message until the earlier ones arrive.
    else if (stream.waiting[0] !== answer) answer.isThere = true
    else this.deliver(stream, answer, 1, answer.sentAt, condition)
  }

  /**
   * close() sends FIN after the data already written. The broker still handles that data, and its response gets an RST.
   */
  private handleArrivalAfterClose(answer: BrokerResponse, stream: Stream): void {
    const { channel } = answer
    if (stream.half === 'answer') return this.resetBroker(channel, this.engine.now)
    const passes = this.isPathOpen(channel, this.hosts.conditionAt(channel, this.engine.now), 'request')
    const isKnown = channel.forgotten === undefined && !this.hosts.wasReset(channel, answer.sentAt)
    if (!channel.closedHere || stream.waiting[0] !== answer || !passes || !isKnown) return
    stream.waiting.shift()
    this.outcomes.arrived(answer, 'request')
  }

  /**
   * Handles the arrival of a retransmission. It contains all data sent before `sentAt`, because small segments are
   * merged. Later messages that are already buffered are delivered too.
   */
  private handleRetransmission(answer: BrokerResponse, half: Direction, sentAt: Instant): void {
    const { channel } = answer
    if (!channel.open) return
    const stream = streamOf(channel, half)
    const condition = this.hosts.conditionAt(channel, this.engine.now)
    if (!this.isPathOpen(channel, condition, half)) return
    if (half === 'request' && channel.forgotten !== undefined) return this.sendReset(channel, stream, sentAt, condition)
    const still = stream.waiting.findIndex((each) => !each.isThere && each.sentAt > sentAt)
    this.deliver(stream, answer, still < 0 ? stream.waiting.length : still, sentAt, condition)
  }

  /**
   * Delivers the first `count` waiting messages. `count` can be 0 if the segment was retransmitted only to get an ACK.
   */
  private deliver(
    stream: Stream,
    what: BrokerResponse,
    count: number,
    sentAt: Instant,
    condition: HostCondition,
  ): void {
    const through = count === 1 ? [stream.waiting.shift() as BrokerResponse] : stream.waiting.splice(0, count)
    const { channel } = what
    const { now } = this.engine
    // This is a duplicate that was already acknowledged.
    if (through.length === 0 && stream.acknowledgedAt !== NEVER) return
    const acknowledged = this.isPathOpen(channel, condition, stream.half === 'request' ? 'answer' : 'request')
    const heardAt = plus(now, stream.half === 'request' ? condition.latencyBack : condition.latencyOut)
    if (through.length > 0) stream.acknowledgedAt = NEVER
    if (acknowledged && heardAt < stream.acknowledgedAt) stream.acknowledgedAt = heardAt
    if (!acknowledged || stream.timer) stream.unacknowledged = through.at(-1) ?? what
    if (stream.half === 'request') channel.brokerActiveAt = now
    if (stream.half === 'answer') markReceived(channel, now)
    else if (acknowledged) {
      markReceived(channel, heardAt)
      channel.softError = -1
    }
    // tcp_rtt_estimator lowers the timeout once in a round trip, and retransmitted data is not measured (RFC 6298 3).
    if (acknowledged && !stream.timer && sentAt >= stream.sampledAt) {
      stream.samples += 1
      stream.sampledAt = heardAt
    }
    if (!acknowledged) this.arm(channel, stream, sentAt)
    else if (stream.timer && stream.waiting.length > 0) this.restartTimer(channel, stream, heardAt)
    for (const answer of through) this.outcomes.arrived(answer, stream.half)
  }

  /** @param by the fault that dropped this single message, omitted if the path drops all packets */
  private drop(answer: BrokerResponse, stream: Stream, condition: HostCondition, by = -1): void {
    const { channel, request, sentAt } = answer
    const { writer } = this.tracing
    const cause = this.lossCause(channel, stream.half, condition, request.event, by)
    request.event = this.recordEvent(answer, stream, LOST, rule.INJECTED_FAULT, cause)
    writer.field(directionWords[stream.half])
    writer.field(sentAt)
    this.arm(channel, stream, sentAt)
  }

  /** The event of the fault that drops a message: a single-message fault, or else a path fault, or else a link fault. */
  private lossCause(channel: Channel, half: Direction, { by }: HostCondition, otherwise: number, lost = -1): number {
    const link = half === 'request' ? by.out : by.back
    const path = channel.cutBy < 0 ? link : channel.cutBy
    return this.hosts.faultEvent(lost < 0 ? path : lost, otherwise)
  }

  /** Starts the stream's retransmission timer, unless it is already running. */
  private arm(channel: Channel, stream: Stream, sentAt: Instant): void {
    if (!isAwaitingAck(stream, this.engine.now)) this.restartTimer(channel, stream, sentAt)
  }

  private timeoutOf({ roundTrip }: Channel, { samples }: Stream): number {
    return retransmissionTimeout(roundTrip, this.kernel.wheel, samples)
  }

  private restartTimer(channel: Channel, stream: Stream, sentAt: Instant): void {
    stream.timer = dataTimer(sentAt, this.timeoutOf(channel, stream), this.kernel.data, this.timers)
    stream.armed += 1
    this.scheduleTimer(channel, stream, stream.timer.at)
  }

  private scheduleTimer(channel: Channel, stream: Stream, at: number): void {
    const next = later(instant(Math.round(at)), this.engine.now)
    this.engine.schedule(next, RANK_NETWORK, this.onTimer[stream.half], channel.id, stream.armed, -1)
  }

  private handleRetransmitTimer(channel: Channel, half: Direction, armed: number): void {
    const stream = streamOf(channel, half)
    const head = stream.waiting[0] ?? stream.unacknowledged
    if (!channel.open || stream.armed !== armed || stream.timer === undefined || head === undefined) return
    const { now } = this.engine
    if (!isAwaitingAck(stream, now)) {
      stream.timer = undefined
      return
    }
    const condition = this.hosts.conditionAt(channel, now)
    const { timer } = stream
    if (timesOutNext(timer, this.kernel.data)) return this.failOnDataTimeout(head, stream)
    fireDataTimer(
      timer,
      this.kernel.data,
      this.timers,
      half === 'request' ? this.checkSoftError(channel, condition) : undefined,
    )
    this.retransmit(head, stream, timer.at, condition)
  }

  /**
   * Stores the ARP or ICMP error for data sent now. Returns when the client's kernel receives it, or undefined if there
   * is none.
   */
  private checkSoftError(channel: Channel, condition: HostCondition): Instant | undefined {
    const icmp = this.unreachables.errorFor(channel, condition, this.engine.now)
    if (icmp && channel.softError < 0) {
      channel.softError = icmp.errno
      channel.softErrorAt = icmp.at
    }
    return icmp?.at
  }

  private failOnDataTimeout({ channel, request }: BrokerResponse, stream: Stream): void {
    stream.timer = undefined
    // The broker's kernel timed out and discarded the connection. The client is not notified.
    if (stream.half === 'answer') channel.forgotten = request.event
    else {
      const isReported = channel.softError >= 0 && channel.softErrorAt <= this.engine.now
      const error = isReported ? channel.softError : ETIMEDOUT
      this.reportDisconnect(channel, rule.DATA_GAVE_UP, request.event, request.sentEvent, error)
    }
  }

  private retransmit(head: BrokerResponse, stream: Stream, nextAt: number, leaving: HostCondition): void {
    const { channel, request } = head
    const { half } = stream
    const { engine, hosts, tracing } = this
    const lostBy = hosts.checkLoss(channel, half)
    const arrivesAt = plus(engine.now, latencyOf(leaving, half))
    const forgotBy = hosts.firewallFaultUntil(channel, arrivesAt)
    const arriving = hosts.conditionAt(channel, arrivesAt)
    const isThrough = lostBy < 0 && forgotBy < 0
    const passes = isThrough && this.isPathOpen(channel, leaving, half) && this.isPathOpen(channel, arriving, half)
    const cause = passes
      ? this.retransmitCause(channel, half, arriving, request.event)
      : this.lossCause(channel, half, leaving, request.event, lostBy)
    request.event = this.recordEvent(head, stream, RETRANSMIT, rule.DATA_RETRANSMITTED, cause)
    tracing.writer.field(directionWords[half])
    tracing.writer.field(stream.timer?.fired ?? 0)
    tracing.writer.field(passes ? answered : lost)
    tracing.writer.field(Math.round(nextAt))
    if (passes)
      engine.schedule(arrivesAt, RANK_NETWORK, this.onRetransmission[half], head.index, engine.now, request.event)
    this.scheduleTimer(channel, stream, nextAt)
  }

  /** The cause of a retransmission that is delivered: the fault that will drop its ACK, or else the previous event. */
  private retransmitCause(channel: Channel, half: Direction, arriving: HostCondition, before: number): number {
    const back = half === 'request' ? 'answer' : 'request'
    return this.isPathOpen(channel, arriving, back) ? before : this.lossCause(channel, back, arriving, before)
  }

  /** The host sends RST for a segment of an unknown connection. The segment is retransmitted until the RST arrives. */
  private sendReset(channel: Channel, stream: Stream, sentAt: Instant, condition: HostCondition): void {
    const { engine } = this
    this.arm(channel, stream, sentAt)
    if (this.isPathOpen(channel, condition, 'answer'))
      engine.schedule(
        plus(engine.now, condition.latencyBack),
        RANK_NETWORK,
        this.onReset,
        channel.id,
        0,
        channel.forgotten ?? -1,
      )
  }

  private handleReset(channel: Channel, cause: EventIndex): void {
    if (!this.isPathOpen(channel, this.hosts.conditionAt(channel, this.engine.now), 'answer')) return
    const { resetRule } = channel
    const isClosed = resetRule === rule.BROKER_CLOSED_IDLE || resetRule === rule.BROKER_CLOSED_ON_ERROR
    this.reportDisconnect(channel, resetRule, cause, -1, isClosed ? word('EOF') : ECONNRESET)
  }

  private reportDisconnect(channel: Channel, why: number, cause: EventIndex, armedBy: EventIndex, error: number): void {
    if (channel.open) this.outcomes.gone(channel, why, cause, armedBy, error)
  }

  /** Arms the keepalive timer at time `at` for `length` ms. */
  private armKeepalive(channel: Channel, at: number, length: number): void {
    channel.probesAt = this.timers(at, length)
    const next = later(instant(Math.round(channel.probesAt)), this.engine.now)
    this.engine.schedule(next, RANK_NETWORK, this.onKeepalive, channel.id, 0, -1)
  }

  /** tcp_keepalive_timer. No probes are sent while data is unacknowledged. */
  private handleKeepaliveTimer(channel: Channel): void {
    if (!channel.open) return
    const { idle, interval } = this.kernel.keepalive
    const { now } = this.engine
    const quiet = elapsed(channel.heardAt, now)
    if (channel.out && isAwaitingAck(channel.out, now)) this.armKeepalive(channel, channel.probesAt, idle)
    else if (quiet < idle) this.armKeepalive(channel, channel.probesAt, idle - quiet)
    else if (this.hasKeepaliveExpired(channel, quiet)) this.failOnKeepaliveTimeout(channel)
    else this.probe(channel, interval)
  }

  /** With TCP_USER_TIMEOUT, the probe limit is ignored. */
  private hasKeepaliveExpired({ probes }: Channel, quiet: Ms): boolean {
    const { data, keepalive } = this.kernel
    return data.userTimeout > 0 ? probes > 0 && quiet >= data.userTimeout : probes >= keepalive.probes
  }

  private failOnKeepaliveTimeout(channel: Channel): void {
    const condition = this.hosts.conditionAt(channel, this.engine.now)
    const half = this.isPathOpen(channel, condition, 'request') ? 'answer' : 'request'
    const cause = this.lossCause(channel, half, condition, channel.event)
    this.reportDisconnect(channel, rule.KEEPALIVE_GAVE_UP, cause, channel.connectEvent, ETIMEDOUT)
  }

  /** Sends a probe and arms the timer as if there will be no response. A response restarts the idle time. */
  private probe(channel: Channel, interval: number): void {
    const { engine } = this
    this.checkIdleLimit(channel)
    const condition = this.hosts.conditionAt(channel, engine.now)
    const answers = this.isPathOpen(channel, condition, 'request') && this.isPathOpen(channel, condition, 'answer')
    const backAt = plus(plus(engine.now, condition.latencyOut), condition.latencyBack)
    if (answers && channel.forgotten !== undefined)
      engine.schedule(backAt, RANK_NETWORK, this.onReset, channel.id, 0, channel.forgotten)
    channel.probes += 1
    if (answers && channel.forgotten === undefined) markReceived(channel, backAt)
    this.armKeepalive(channel, channel.probesAt, interval)
  }

  /** Starts an event about a request in transit. The caller writes the remaining fields. */
  private recordEvent(
    { channel, request }: BrokerResponse,
    stream: Stream,
    kind: number,
    why: number,
    cause: EventIndex,
  ): EventIndex {
    const { writer } = this.tracing
    const event = writer.startEvent(
      this.engine.now,
      this.tracing.connection(channel.node),
      kind,
      why,
      cause,
      request.event,
    )
    writer.field(apiWord(request.api))
    writer.field(request.correlation)
    this.tracing.dataTimeouts?.set(event, this.timeoutOf(channel, stream))
    return event
  }
}
