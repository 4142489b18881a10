// Models      the client's selector, and the kernel's connection attempts.
// Kafka       common/network/Selector (what one select reports); the kernel: RFC 9293, Linux tcp_retransmit_timer.
// Leaves out  differences between releases in how idle connections are closed.

import { clear } from '../../base/core/arrays.ts'
import { type Engine, RANK_NETWORK, RANK_WORLD } from '../../base/core/engine/engine.ts'
import { elapsed, type Instant, type Ms, ms, NEVER, plus, START } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import { attemptSchedule } from '../../base/kafka/kernel/synSchedule.ts'
import { timersOf } from '../../base/kafka/kernel/timerWheel.ts'
import type { SynSchedule } from '../../base/kafka/kernel/types.ts'
import type { InFlightRequest } from '../client/inFlightRequests.ts'
import { type ClientWorld, type HostCondition, type Reset, socketTimersOf } from '../client/input/world.ts'
import * as event from '../client/trace/events.ts'
import * as rule from '../client/trace/rules.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import { type BrokerResponse, type Channel, expiredChannel, freshChannel } from './channel.ts'
import { DnsCache } from './dnsCache.ts'
import { Exchange } from './exchange.ts'
import { Hosts } from './hosts.ts'
import { apiWord } from './requestName.ts'
import { answered, ignored, lost, refused, synOutcomeOf, synRule } from './syn.ts'
import { Reachability } from './unreachable.ts'

/** A disconnect reported by the selector, with its event. */
export type Disconnect = {
  readonly node: number
  readonly rejected: boolean
  /** The kind and the rule of its event, for a client that writes no events. */
  readonly kind: number
  readonly why: number
  readonly event: EventIndex
}

/** A request and the channel it is written to. */
export type ChannelWrite = { readonly channel: Channel; readonly request: InFlightRequest }

const ECONNRESET = word('ECONNRESET')

export class Selector {
  /** The results of the last select, in order. */
  readonly connected: Channel[] = []
  readonly disconnected: Disconnect[] = []
  readonly received: BrokerResponse[] = []
  /** Requests written by the last select that expect no response. */
  readonly written: ChannelWrite[] = []

  /** The time of the last event that had no effect on the client. */
  idleAt = 0 as Instant

  readonly hosts: Hosts
  private readonly dns: DnsCache
  readonly exchange: Exchange
  private readonly channels: Channel[] = []
  private readonly byNode = new Map<number, Channel>()
  private writes: ChannelWrite[] = []
  private arrived: BrokerResponse[] = []
  private suspended = false

  private readonly onSyn: number
  private readonly onTcpUp: number
  private readonly onRefused: number
  private readonly onGiveUp: number
  private readonly onIcmp: number
  private readonly onArpTimeout: number
  private readonly onResetArrival: number
  private readonly onHandshake: number
  private readonly onReset: number
  private readonly unreachables: Reachability
  /** The SYN schedule shared by all attempts. Undefined if it depends on the start time. */
  private readonly sharedSynSchedule: SynSchedule | undefined

  /** @param wake notifies the client that its select has a result */
  constructor(
    private readonly world: ClientWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    private readonly wake: () => void,
  ) {
    this.sharedSynSchedule = world.kernel.wheel ? undefined : attemptSchedule(world.kernel)
    this.hosts = new Hosts(world, engine, tracing)
    this.dns = new DnsCache(world, engine)
    const selector = {
      arrived: (answer: BrokerResponse) => this.queueResponse(answer),
      idle: () => this.handleIdleEvent(),
      gone: (channel: Channel, why: number, cause: EventIndex, armedBy: EventIndex, error: number) =>
        this.reportDisconnect(channel, event.DROPPED, why, cause, armedBy, error),
    }
    this.unreachables = new Reachability(timersOf(world.kernel.wheel))
    const { channels, hosts, unreachables } = this
    const timers = socketTimersOf(world)
    this.exchange = new Exchange(world.scripted, hosts, engine, tracing, selector, timers, channels, unreachables)
    this.onSyn = this.registerChannelHandler((channel, nth) => this.sendSyn(channel, nth))
    this.onTcpUp = this.registerChannelHandler((channel, sentAt, cause) =>
      this.tcpUp(channel, sentAt as Instant, cause),
    )
    this.onRefused = this.registerChannelHandler((channel, why, cause) => this.handleRefusal(channel, why, cause))
    this.onGiveUp = this.registerChannelHandler((channel) => this.giveUp(channel))
    this.onIcmp = this.registerChannelHandler((channel, errno, cause) =>
      this.failAttempt(channel, errno, rule.ICMP_UNREACHABLE, cause),
    )
    this.onArpTimeout = this.registerChannelHandler((channel, errno, cause) =>
      this.handleArpTimeout(channel, errno, cause),
    )
    this.onResetArrival = this.registerChannelHandler((channel, _, cause) => this.reportReset(channel, cause))
    this.onHandshake = this.registerChannelHandler((channel, _, cause) => this.finishHandshake(channel, cause))
    this.onReset = engine.on((host, nth) => this.reset(host, hosts.resets[host][nth]))
    for (const [host, resets] of hosts.resets.entries())
      for (const [nth, { at }] of resets.entries()) engine.schedule(at, RANK_WORLD, this.onReset, host, nth, -1)
  }

  /** The connection attempts made so far. */
  attemptCount(): number {
    return this.channels.length
  }

  /** The earliest idle or keepalive deadline. It is now while a connection is set up, or a broker has yet to read a request. */
  quietUntil(): number {
    const { now } = this.engine
    const { config } = this.world
    const { keepalive } = socketTimersOf(this.world)
    return this.channels.reduce((until, { open, ready, unread, busyUntil, activeAt, heardAt }) => {
      if ((unread.length > 0 && busyUntil < NEVER) || (open && !ready)) return now
      return open ? Math.min(until, activeAt + (config.maxIdle ?? Infinity), heardAt + keepalive.idle) : until
    }, Infinity)
  }

  /** When the connection that has been idle longest was last active. Infinity if there is none. */
  idleSince(): number {
    let since = Infinity
    for (const { activeAt } of this.byNode.values()) since = Math.min(since, activeAt)
    return since
  }

  /** When the client last sent a request to a node. One that waits for the next select counts. */
  lastSendAt(node: number): number {
    const channel = this.byNode.get(node)
    return this.writes.some((write) => write.channel === channel) ? this.engine.now : (channel?.wroteAt ?? -Infinity)
  }

  /** Looks up the host name of a node. Returns when DNS gave that address. */
  lookUp(node: number): Instant {
    return this.dns.lookUp(this.hosts.hostOf(node))
  }

  /** Selector.connect: opens a socket to the node's n-th address. */
  connect(node: number, address: number, setupTimeout: Ms, cause: EventIndex, resolvedAt = this.lookUp(node)): void {
    const { engine, tracing, world } = this
    const startedAt = engine.now
    const attempt = this.sharedSynSchedule ?? attemptSchedule(world.kernel, startedAt)
    const host = this.hosts.hostOf(node)
    const why = this.dns.hasGivenOldAddress(host, resolvedAt) ? rule.OLD_ADDRESS_CACHED : rule.NO_RULE
    const eventIndex = tracing.writer.startEvent(startedAt, tracing.connection(node), event.CONNECT, why, cause, -1)
    tracing.writer.field(address)
    tracing.writer.field(setupTimeout)
    tracing.writer.field(plus(startedAt, attempt.givesUpAfter))
    const channel = freshChannel(this.channels.length, node, host, address, startedAt, attempt, eventIndex)
    channel.resolvedAt = resolvedAt
    this.channels.push(channel)
    this.byNode.set(node, channel)
    this.sendSyn(channel, 0)
  }

  /**
   * Selector.close. Returns the channel, if there was one. It reports no more events, but data already sent may still
   * arrive.
   */
  close(node: number): Channel | undefined {
    // Only a select notices a loss. So one that has occurred since the last select is never reported.
    const unnoticedLoss = this.suspended ? this.disconnected.findIndex((loss) => loss.node === node) : -1
    if (unnoticedLoss >= 0) this.disconnected.splice(unnoticedLoss, 1)
    const channel = this.byNode.get(node)
    if (channel) {
      this.removeChannel(channel)
      channel.closedHere = channel.tcpUp
    }
    return channel
  }

  isChannelReady(node: number): boolean {
    return this.byNode.get(node)?.ready ?? false
  }

  /** The socket to a node, if there is one. */
  channelTo(node: number): Channel | undefined {
    return this.byNode.get(node)
  }

  /** Selector.send: the request is written in the next select. The channel may be lost while the caller sleeps. */
  send(node: number, request: InFlightRequest): void {
    const channel = this.byNode.get(node)
    if (channel) this.writes.push({ channel, request })
  }

  /** When a packet sent now would reach the node. */
  arrivalAt(node: number): Instant {
    const { now } = this.engine
    const channel = this.byNode.get(node)
    return channel ? plus(now, this.hosts.conditionAt(channel, now).latencyOut) : now
  }

  /**
   * Starts a select: clears the previous results and performs pending writes. Returns true if the select will return
   * immediately.
   */
  beginSelect(): boolean {
    // This select reports the events that occurred while the client was not polling.
    const had = this.suspended && this.connected.length + this.disconnected.length > 0
    if (!this.suspended) this.clearResults()
    this.suspended = false
    const wrote = this.writes.length > 0
    for (const write of this.writes) {
      const { channel, request } = write
      channel.activeAt = this.engine.now
      channel.wroteAt = this.engine.now
      this.exchange.write(channel, request)
      if (request.produce?.acknowledged === false) this.written.push(write)
    }
    clear(this.writes)
    return wrote || had || this.arrived.length > 0
  }

  /** Called when the client stops polling for a while. Events are kept for the next select, unless it is scripted. */
  suspend(): void {
    this.clearResults()
    this.suspended = !this.world.scripted
    this.idleAt = this.engine.now
  }

  private clearResults(): void {
    clear(this.connected)
    clear(this.disconnected)
    clear(this.received)
    clear(this.written)
  }

  /**
   * Ends a select. It delivers at most one response per channel, in order of arrival. The rest wait for the next
   * select.
   */
  endSelect(): void {
    const { maxIdle } = this.world.config
    if (maxIdle !== undefined) this.closeIdleChannel(maxIdle)
    if (this.arrived.length === 1) this.deliverResponse(this.arrived.pop() as BrokerResponse)
    if (this.arrived.length === 0) return
    const rest: BrokerResponse[] = []
    const handed = new Set<number>()
    for (const answer of this.arrived) {
      if (handed.has(answer.channel.id)) rest.push(answer)
      else this.deliverResponse(answer)
      handed.add(answer.channel.id)
    }
    this.arrived = rest
  }

  /** Selector.maybeCloseOldestConnection. Unlike other local closes, it is reported as a disconnect. */
  private closeIdleChannel(maxIdle: Ms): void {
    const { now } = this.engine
    for (const channel of this.connected) channel.activeAt = now
    for (const { channel } of this.arrived) channel.activeAt = now
    const channel = now >= maxIdle && expiredChannel(this.byNode.values(), maxIdle, now)
    if (!channel) return
    this.close(channel.node)
    const eventIndex = this.recordEvent(channel, event.CLOSE, rule.IDLE_EXPIRED, channel.event)
    this.disconnected.push({
      node: channel.node,
      rejected: false,
      kind: event.CLOSE,
      why: rule.IDLE_EXPIRED,
      event: eventIndex,
    })
  }

  private deliverResponse(answer: BrokerResponse): void {
    const { channel, request } = answer
    const { writer } = this.tracing
    const subject = this.tracing.connection(channel.node)
    answer.event = writer.startEvent(
      this.engine.now,
      subject,
      event.RECEIVE,
      rule.NO_RULE,
      answer.event,
      request.sentEvent,
    )
    writer.field(apiWord(request.api))
    writer.field(request.correlation)
    this.received.push(answer)
  }

  private queueResponse(answer: BrokerResponse): void {
    this.arrived.push(answer)
    this.wake()
  }

  /** Registers a handler for channel events. Events for closed channels are ignored. */
  private registerChannelHandler(handle: (channel: Channel, b: number, cause: EventIndex) => void): number {
    return this.engine.on((id, b, cause) => {
      const channel = this.channels[id]
      if (channel.open) handle(channel, b, cause)
      else this.handleIdleEvent()
    })
  }

  /** Handles an event that had no effect. A scripted select returns anyway, except in a producer run. */
  private handleIdleEvent(): void {
    this.idleAt = this.engine.now
    if (this.world.scripted && !this.world.producer) this.wake()
  }

  /** Closes a broker's port and connections now. If its RST cannot be sent, the client gets one in reply to a later packet. */
  closePort(host: number, fault: number): void {
    const { engine, hosts } = this
    const { returns, latencyBack } = hosts.conditionAt({ host, address: 0 }, engine.now)
    const add = (what: Reset['what'], at: Instant): void => {
      const count = hosts.resets[host].push({ at, since: engine.now, fault, address: undefined, what })
      engine.schedule(at, RANK_WORLD, this.onReset, host, count - 1, -1)
    }
    hosts.setClosedBy(host, fault)
    add('forgotten by the host', engine.now)
    if (returns) add('told', plus(engine.now, latencyBack))
  }

  /** Applies a reset to all affected connections of the host. */
  private reset(host: number, reset: Reset): void {
    const cause = this.hosts.faultEvent(reset.fault, -1)
    for (const channel of [...this.byNode.values()]) {
      if (channel.host === host && channel.address === (reset.address ?? channel.address))
        this.resetOne(channel, reset, cause)
    }
    this.handleIdleEvent()
  }

  private resetOne(channel: Channel, { what, fault, since }: Reset, cause: EventIndex): void {
    const { engine } = this
    if (what === 'forgotten by the path') {
      if (channel.tcpUp) channel.cutBy = fault
    } else if (what === 'forgotten by the host') {
      if (channel.acceptedAt <= engine.now) channel.forgotten = cause
    } else if (channel.establishedAt <= since) {
      // The reset arrives after the responses sent before it, and a read returns those first.
      const lastArrivalAt = channel.back?.lastArrivalAt ?? START
      if (lastArrivalAt < engine.now) this.reportReset(channel, cause)
      else engine.schedule(plus(lastArrivalAt, ms(1)), RANK_NETWORK, this.onResetArrival, channel.id, 0, cause)
    }
  }

  private reportReset(channel: Channel, cause: EventIndex): void {
    this.reportDisconnect(channel, event.DROPPED, rule.CONNECTION_RESET, cause, -1, ECONNRESET)
  }

  /** Sends the n-th SYN of an attempt under the current conditions. */
  private sendSyn(channel: Channel, nth: number): void {
    // The SYN-ACK came first.
    if (channel.tcpUp) return
    const { engine, hosts, tracing, world } = this
    const { syns, givesUpAfter } = channel.attempt
    const leaving = hosts.conditionAt(channel, engine.now)
    const { fate, fault, outcomeAt } = synOutcomeOf(channel, leaving, engine.now, world, hosts, this.unreachables)
    const next = syns[nth + 1]
    const nextAt = next === undefined ? NEVER : plus(channel.startedAt, next)
    let why: number
    if (fate === lost) why = rule.SYN_LOST
    else if (fate === ignored) why = rule.SYN_IGNORED
    else why = synRule(syns, nth)
    const cause = fate === answered ? channel.event : hosts.faultEvent(fault, channel.event)
    channel.event = tracing.writer.startEvent(
      engine.now,
      tracing.connection(channel.node),
      event.SYN,
      why,
      cause,
      channel.event,
    )
    tracing.writer.field(nth)
    tracing.writer.field(fate)
    tracing.writer.field(nextAt)
    this.scheduleUnreachableError(channel, leaving)
    if (fate === refused) {
      const refusal = hosts.isWrongAddress(fault) ? rule.ADVERTISED_REFUSED : rule.SYN_REFUSED
      engine.schedule(outcomeAt, RANK_NETWORK, this.onRefused, channel.id, refusal, channel.event)
    } else engine.schedule(outcomeAt, RANK_NETWORK, this.onTcpUp, channel.id, engine.now, channel.event)
    const timerAt = next === undefined ? plus(channel.startedAt, givesUpAfter) : nextAt
    const timer = next === undefined ? this.onGiveUp : this.onSyn
    // The timer still fires if the response arrives later than its deadline.
    if (timerAt < (world.scripted && fate !== lost ? START : outcomeAt))
      engine.schedule(timerAt, RANK_NETWORK, timer, channel.id, nth + 1, channel.event)
  }

  /**
   * Schedules the error for a SYN to an unreachable host. Linux treats every such error as fatal while connecting
   * (tcp_v4_err).
   */
  private scheduleUnreachableError(channel: Channel, leaving: HostCondition): void {
    const icmp = this.unreachables.errorFor(channel, leaving, this.engine.now)
    if (!icmp) return
    const kind = leaving.unreachable === 'ARP' ? this.onArpTimeout : this.onIcmp
    if (kind === this.onArpTimeout) this.tracing.arpDeadlines?.set(channel.event, icmp.at)
    this.engine.schedule(icmp.at, RANK_NETWORK, kind, channel.id, icmp.errno, channel.event)
  }

  /** Fails the attempt after an ARP timeout, unless the address is reachable again. */
  private handleArpTimeout(channel: Channel, errno: number, cause: EventIndex): void {
    if (this.hosts.conditionAt(channel, this.engine.now).unreachable === 'ARP')
      this.failAttempt(channel, errno, rule.ARP_FAILED, cause)
  }

  /**
   * On a slow link, the RST for a repeated SYN can arrive after the SYN-ACK for an earlier one. Its sequence number is 0
   * (tcp_v4_send_reset), so an established socket discards it (tcp_validate_incoming, RFC 5961 3.2).
   */
  private handleRefusal(channel: Channel, why: number, cause: EventIndex): void {
    if (!channel.tcpUp) this.reportDisconnect(channel, event.REFUSED, why, cause)
  }

  private failAttempt(channel: Channel, error: number, why: number, cause: EventIndex): void {
    if (channel.tcpUp) return
    this.reportDisconnect(channel, event.UNREACHABLE, why, cause, channel.connectEvent, error)
  }

  private giveUp(channel: Channel): void {
    // On a slow link, the SYN-ACK may have arrived between the last SYN and this timeout.
    if (channel.tcpUp) return
    this.reportDisconnect(channel, event.KERNEL_TIMEOUT, rule.KERNEL_GAVE_UP, channel.event, channel.connectEvent)
  }

  private tcpUp(channel: Channel, sentAt: Instant, cause: EventIndex): void {
    // On a slow link, more than one SYN may get a SYN-ACK.
    if (channel.tcpUp) return
    const { engine, hosts, world } = this
    const eventIndex = this.recordEvent(channel, event.CONNECTED, rule.TCP_UP, cause)
    const condition = hosts.conditionAt(channel, world.scripted ? channel.startedAt : engine.now)
    channel.tcpUp = true
    channel.roundTrip = elapsed(sentAt, engine.now)
    channel.establishedAt = plus(engine.now, condition.latencyOut)
    this.connected.push(channel)
    this.exchange.begin(channel)
    if (condition.channel === 'mismatches') {
      channel.resetRule = rule.TLS_MISMATCH
      channel.forgotten = hosts.faultEvent(condition.by.channel, eventIndex)
      channel.ready = true
    } else if (condition.channel === 'stalls')
      this.recordEvent(
        channel,
        event.STALLED,
        rule.HANDSHAKE_STALLS,
        hosts.faultEvent(condition.by.channel, eventIndex),
      )
    else if (condition.channel === 'ready' && condition.handshake === 0) channel.ready = true
    else
      engine.schedule(plus(engine.now, condition.handshake), RANK_NETWORK, this.onHandshake, channel.id, 0, eventIndex)
    this.wake()
  }

  private finishHandshake(channel: Channel, cause: EventIndex): void {
    const { engine, hosts, world } = this
    const condition = hosts.conditionAt(channel, world.scripted ? channel.startedAt : engine.now)
    if (condition.channel === 'rejects') {
      this.reportDisconnect(channel, event.AUTH_FAILED, rule.AUTHENTICATION, cause)
      return
    }
    channel.ready = true
    channel.activeAt = engine.now
    this.recordEvent(channel, event.CHANNEL_READY, rule.NO_RULE, cause)
    this.wake()
  }

  /** Removes the channel and queues a disconnect for the select to report. */
  private reportDisconnect(
    channel: Channel,
    kind: number,
    why: number,
    cause: EventIndex,
    armedBy = -1,
    error?: number,
  ): void {
    const { engine, tracing } = this
    this.removeChannel(channel)
    const eventIndex = tracing.writer.startEvent(
      engine.now,
      tracing.connection(channel.node),
      kind,
      why,
      cause,
      armedBy,
    )
    if (error !== undefined) tracing.writer.field(error)
    this.disconnected.push({ node: channel.node, rejected: kind === event.AUTH_FAILED, kind, why, event: eventIndex })
    this.wake()
  }

  /** Unsent requests and unread responses are discarded with the channel, so they do not end the next select. */
  private removeChannel(channel: Channel): void {
    this.writes = this.writes.filter((write) => write.channel !== channel)
    this.arrived = this.arrived.filter((answer) => answer.channel !== channel)
    channel.open = false
    channel.ready = false
    this.byNode.delete(channel.node)
  }

  private recordEvent(channel: Channel, kind: number, why: number, cause: EventIndex): EventIndex {
    channel.event = this.tracing.writer.startEvent(
      this.engine.now,
      this.tracing.connection(channel.node),
      kind,
      why,
      cause,
      -1,
    )
    return channel.event
  }
}
