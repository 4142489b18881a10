// Models      links between nodes: latency per direction, cuts, single lost messages, connection resets.
//             TCP delivers a message that a cut has dropped with its first retransmission after the cut.
// Kafka       raft/KafkaNetworkChannel, as seen by the Raft thread.
// Leaves out  the order of the messages on one connection. node/networkClient.ts says when a connection is closed.

import { arrayOf } from '../../base/core/arrays.ts'
import { type Instant, NEVER } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { TraceWriter } from '../../base/core/trace/writer.ts'
import { findRetransmission } from '../../base/kafka/kernel/dataSchedule.ts'
import type { KernelTimers } from '../../base/kafka/kernel/types.ts'
import type { Clock } from './clock.ts'
import { BEGIN_EPOCH, END_EPOCH, errorWords, FETCH, messageWords, RESPONSE, UNSET, UPDATE_VOTER } from './codes.ts'
import { type LinkCut, messageKinds, type QuorumWorld } from './input/world.ts'
import { Losses } from './lostMessages.ts'
import type { Message, MessagePool } from './messages.ts'
import { MISSED, SENT } from './trace/events.ts'
import * as rule from './trace/rules.ts'

/**
 * Without latency, a node that repeats a rejected request at once would never leave its millisecond. So after this many
 * messages on a link, the next ones take 1 ms.
 */
const MAX_MESSAGES_PER_INSTANT = 16

class DirectedLink {
  /** The number of active cuts, and the fault of the latest one. */
  cuts = 0
  cutBy = UNSET
  readonly allCuts: LinkCut[] = []
  /** Counts the closed connections for requests in this direction. */
  connection = 0
  /** Whether the present one waits for a request or a response that a cut has dropped. */
  isHeldUp = false
  /** The number of messages sent, by kind. */
  readonly sent = messageWords.map(() => 0)
  losses: Losses | undefined
  private lastSentAt = UNSET
  private sentThen = 0

  constructor(public latency: number) {}

  isOpenAt(at: number): boolean {
    return this.allCuts.every((cut) => at < cut.at || at >= cut.until)
  }

  /** Returns when a message that is sent now arrives. */
  takeArrivalTime(now: number): number {
    if (this.latency > 0) return now + this.latency
    this.sentThen = now === this.lastSentAt ? this.sentThen + 1 : 1
    this.lastSentAt = now
    return this.sentThen > MAX_MESSAGES_PER_INSTANT ? now + 1 : now
  }
}

export class Network {
  private readonly links: readonly DirectedLink[]
  readonly kernel: KernelTimers | undefined
  /** The messages that wait for their retransmission, by their MISSED event. */
  private readonly unacknowledged = new Map<EventIndex, Message>()
  private readonly retransmitEntry: number

  /**
   * @param ids the node ids by index
   * @param faultEvent returns the event at which a fault began, or -1
   */
  constructor(
    world: QuorumWorld,
    private readonly ids: readonly number[],
    private readonly clock: Clock,
    private readonly writer: TraceWriter,
    private readonly messages: MessagePool,
    private readonly faultEvent: (fault: number) => number,
  ) {
    this.links = arrayOf(ids.length * ids.length, () => new DirectedLink(world.latency))
    this.kernel = world.kernel
    this.retransmitEntry = clock.registerEvent((lostEvent) => this.retransmit(lostEvent))
    this.scheduleLatencies(world)
    this.scheduleCuts(world)
    this.registerLosses(world)
  }

  /** `from` and `to` are node ids. */
  private linkIndex(from: number, to: number): number {
    return this.ids.indexOf(from) * this.ids.length + this.ids.indexOf(to)
  }

  private linkAt(place: number): DirectedLink {
    return this.links[place]
  }

  /** `from` and `to` are node indexes. */
  private linkBetween(from: number, to: number): DirectedLink {
    return this.links[from * this.ids.length + to]
  }

  private scheduleLatencies({ latencies }: QuorumWorld): void {
    const set = this.clock.registerEvent((place, n) => {
      this.linkAt(place).latency = latencies[n]?.latency ?? 0
    })
    latencies.forEach(({ from, to, at, latency }, n) => {
      const place = this.linkIndex(from, to)
      if (at <= 0) this.linkAt(place).latency = latency
      else this.clock.scheduleEvent(at, set, place, n)
    })
  }

  private scheduleCuts({ cuts }: QuorumWorld): void {
    const cut = this.clock.registerEvent((place, n) => {
      const way = this.linkAt(place)
      way.cuts++
      way.cutBy = cuts[n]?.fault ?? UNSET
    })
    const heal = this.clock.registerEvent((place) => {
      this.linkAt(place).cuts--
    })
    cuts.forEach(({ from, to, at, until }, n) => {
      if (until <= at) return
      const place = this.linkIndex(from, to)
      this.linkAt(place).allCuts.push(cuts[n])
      this.clock.scheduleEvent(at, cut, place, n)
      this.clock.scheduleEvent(until, heal, place, n)
    })
  }

  private registerLosses({ losses }: QuorumWorld): void {
    for (const loss of losses) {
      const { from, to, message } = loss
      const request = messageKinds.findIndex((kind) => message === kind || message === `${kind} answer`)
      const way = this.linkAt(this.linkIndex(from, to))
      way.losses ??= new Losses()
      way.losses.add(request + (message.endsWith(' answer') ? RESPONSE : 0), loss)
    }
  }

  /**
   * Sends a message and sets `message.event` to its SENT event. `cause` is the event that triggered it. `why` is the rule.
   */
  send(message: Message, cause: EventIndex, why: number): void {
    const { clock } = this
    const { kind, from, to } = message
    const way = this.linkBetween(from, to)
    const nth = way.sent[kind] + 1
    way.sent[kind] = nth
    message.nth = nth
    if (kind < RESPONSE) message.connection = way.connection
    const loss = way.losses?.take(kind, clock.now)
    if (loss !== undefined) {
      const why = loss.toldAfter === undefined ? rule.LOST_SINGLE_MESSAGE : rule.LOST_BY_RESET
      return this.lose(message, cause, why, loss.fault, loss.toldAfter)
    }
    if (way.cuts > 0) this.dropOnCut(message, cause, way)
    else this.transmit(message, cause, why, way.takeArrivalTime(clock.now) + message.delay)
  }

  private transmit(message: Message, cause: EventIndex, why: number, arrivesAt: number): void {
    this.traceSent(message, cause, why, arrivesAt)
    this.clock.scheduleArrival(arrivesAt, message)
  }

  private dropOnCut(message: Message, cause: EventIndex, way: DirectedLink): void {
    const { kernel, clock } = this
    this.traceSent(message, cause, rule.LOST_BY_CUT, NEVER)
    const lostEvent = this.traceLost(message, rule.LOST_BY_CUT, way.cutBy)
    const requestWay = this.requestWayOf(message)
    if (message.connection === requestWay.connection) requestWay.isHeldUp = true
    const roundTrip = this.roundTripOf(message.from, message.to)
    const resentAt = kernel ? findRetransmission(kernel, clock.now, roundTrip, (at) => way.isOpenAt(at)) : NEVER
    if (resentAt === NEVER) return this.messages.release(message)
    this.unacknowledged.set(lostEvent, message)
    clock.scheduleEvent(resentAt as Instant, this.retransmitEntry, lostEvent, 0)
  }

  /** The kernel does this, so it also happens while the process is paused. */
  private retransmit(lostEvent: EventIndex): void {
    const message = this.unacknowledged.get(lostEvent) as Message
    this.unacknowledged.delete(lostEvent)
    const way = this.linkBetween(message.from, message.to)
    const requestWay = this.requestWayOf(message)
    if (message.connection !== requestWay.connection) return this.messages.release(message)
    requestWay.isHeldUp = false
    this.transmit(message, lostEvent, rule.RETRANSMITTED, way.takeArrivalTime(this.clock.now))
  }

  /** Returns the link in the direction of the requests on a message's connection. */
  private requestWayOf({ kind, from, to }: Message): DirectedLink {
    return kind < RESPONSE ? this.linkBetween(from, to) : this.linkBetween(to, from)
  }

  /** Returns whether the connection for the requests of one node to another waits for a retransmission. Both are indexes. */
  isHeldUp(from: number, to: number): boolean {
    return this.linkBetween(from, to).isHeldUp
  }

  /** Returns whether a SYN that is sent at `at` gets through, and its SYN-ACK too. Nodes are given by index. */
  canConnect(from: number, to: number, at: number): boolean {
    const way = this.linkBetween(from, to)
    return way.isOpenAt(at) && this.linkBetween(to, from).isOpenAt(at + way.latency)
  }

  /** Closes the connection for the requests of one node to another, which ends its retransmissions. Both are indexes. */
  closeConnection(from: number, to: number): void {
    const way = this.linkBetween(from, to)
    way.connection++
    way.isHeldUp = false
  }

  /** Closes all connections to and from a process that has ended. */
  closeConnectionsOf(node: number): void {
    for (const other of this.ids.keys()) {
      this.closeConnection(node, other)
      this.closeConnection(other, node)
    }
  }

  /** Returns the sequence number of the next message of a kind on a link. Nodes are given by index. */
  nextNth(from: number, to: number, kind: number): number {
    return this.linkBetween(from, to).sent[kind] + 1
  }

  /** Returns the present round trip between two nodes, in ms. Nodes are given by index. */
  roundTripOf(a: number, b: number): number {
    return this.latencyOf(a, b) + this.latencyOf(b, a)
  }

  /** Returns the present latency of one direction, in ms. Nodes are given by index. */
  latencyOf(from: number, to: number): number {
    return this.linkBetween(from, to).latency
  }

  /** Counts messages that were sent before the run. */
  sentBefore(from: number, to: number, kind: number, nth: number): void {
    const way = this.linkBetween(from, to)
    const sent = Math.max(way.sent[kind], nth)
    way.sent[kind] = sent
    way.losses?.sentBefore(kind, sent)
  }

  /** Schedules the arrival of a message that was sent before the run. */
  addInTransit(message: Message, nth: number, arrivesAt: number, cause: EventIndex): void {
    this.sentBefore(message.from, message.to, message.kind, nth)
    message.nth = nth
    message.event = cause
    this.clock.scheduleArrival(arrivesAt, message)
  }

  private lose(message: Message, cause: EventIndex, why: number, fault: number, toldAfter: number | undefined): void {
    const { clock, messages } = this
    this.traceSent(message, cause, why, NEVER)
    this.traceLost(message, why, fault)
    if (toldAfter === undefined) return messages.release(message)
    message.isReturned = true
    clock.scheduleArrival(clock.now + toldAfter, message)
  }

  /** Writes a MISSED event. `fault` is the index of the fault that dropped the message, or UNSET. */
  traceLost(message: Message, why: number, fault: number): EventIndex {
    const { writer } = this
    const event = writer.startEvent(
      this.clock.now,
      message.from + 1,
      MISSED,
      why,
      message.event,
      fault === UNSET ? -1 : this.faultEvent(fault),
    )
    writer.field(messageWords[message.kind])
    writer.field(this.ids[message.to])
    writer.field(message.nth)
    return event
  }

  private traceSent(message: Message, cause: EventIndex, why: number, arrivesAt: number): void {
    const { writer } = this
    const kind = message.kind
    const epoch = message.epoch
    message.event = writer.startEventWithThreeFields(
      this.clock.now,
      message.from + 1,
      SENT,
      why,
      cause,
      -1,
      messageWords[kind],
      this.ids[message.to],
      message.nth,
    )
    const error = errorWords[message.error]
    writer.threeFields(epoch === UNSET ? NONE : epoch, error, arrivesAt)
    this.tracePayload(message, kind)
  }

  private tracePayload(message: Message, kind: number): void {
    const { writer } = this
    switch (kind) {
      case FETCH:
        writer.threeFields(message.a, message.b, this.highWatermarkField(message))
        break
      case FETCH + RESPONSE:
        writer.threeFields(this.idOf(message.a), message.b, this.highWatermarkField(message))
        if (message.d !== UNSET) {
          writer.field(message.d)
          writer.field(message.e)
        }
        break
      case BEGIN_EPOCH:
      case UPDATE_VOTER:
      case UPDATE_VOTER + RESPONSE:
        break
      case END_EPOCH:
        for (const successor of message.successors) writer.field(this.idOf(successor))
        break
      case BEGIN_EPOCH + RESPONSE:
      case END_EPOCH + RESPONSE:
        writer.field(this.idOf(message.a))
        break
      default:
        if (kind < RESPONSE) writer.field(message.a)
        else writer.field(this.idOf(message.a))
        writer.field(message.b)
    }
  }

  /** The high watermark of a Fetch or its response, as a trace field. */
  private highWatermarkField(message: Message): number {
    const mark = message.c
    return mark === UNSET ? NONE : mark
  }

  /** The id of a node by its index. */
  private idOf(index: number): number {
    return index === UNSET ? NONE : this.ids[index]
  }
}
