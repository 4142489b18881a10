// Reads the packets between a client and its brokers from a trace. Times are in ms.
//
// One packet can have several events. For example, a request is sent at 5000 ms, and only a later event says that it is
// lost. So a packet is kept by its connection until its exchange is over.

import { isReply, type SequenceMessage } from '../../../analysis/results/sequence.ts'
import { NONE } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  restFieldsOf,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import { ICMP_UNREACHABLE } from '../../../simulation/client/trace/rules.ts'
import { messageOf } from '../../shared/client/events/messageType.ts'

type Packet = SequenceMessage & { endsAt: number; isLost: boolean; isRetransmission?: boolean }
type Exchange = { request?: Packet; response?: Packet }

const MAX_NAMED_BATCHES = 3

/** Returns the packets of a run by broker: first those to it, and then those from it, each in order of time. */
export function listPackets(trace: Trace, { hosts }: ClientWorld): SequenceMessage[] {
  // The trace lacks the arrival of some packets. They take as long as on a link without a fault.
  const latencyMs = Math.min(...hosts.map(({ conditions }) => conditions[0]?.[0]?.latencyOut ?? 0))
  const reader = new PacketReader(trace, latencyMs)
  for (let event = 0; event < trace.eventCount; event++) {
    if (subjectAt(trace, event).kind === 'connection') reader.read(event)
  }
  const brokerOf = (packet: Packet): number => (isReply(packet) ? packet.from : packet.to)
  return reader.packets
    .filter(({ at }) => at <= trace.until)
    .map((packet) => ({ ...packet, endsAt: Math.min(packet.endsAt, trace.until) }))
    .sort((a, b) => brokerOf(a) - brokerOf(b) || Number(isReply(a)) - Number(isReply(b)) || a.at - b.at)
}

class PacketReader {
  readonly packets: Packet[] = []
  /** The unanswered SYN of each connection, by its subject. */
  private readonly syns = new Map<number, Packet>()
  /** The open exchanges, by connection and correlation id. */
  private readonly exchanges = new Map<string, Exchange>()

  constructor(
    private readonly trace: Trace,
    private readonly latencyMs: number,
  ) {}

  /** Reads an event of a connection. */
  read(event: EventIndex): void {
    const { trace } = this
    const at = timeOf(trace, event)
    switch (kindOf(trace, event)) {
      case kind.SYN:
        return this.readSyn(event, at)
      case kind.CONNECTED:
      case kind.REFUSED:
        return this.readSynResponse(event, at)
      case kind.UNREACHABLE:
        if (hasRule(trace, event, ICMP_UNREACHABLE)) this.add(event, 'back', Math.max(at - this.latencyMs, 0), at)
        return
      case kind.SEND:
        return this.readRequest(event, at)
      case kind.REACHED:
        return this.readResponse(event)
      case kind.RETRANSMIT:
        return this.readRetransmission(event, at)
      case kind.LOST:
        return this.readLoss(event)
      case kind.RECEIVE:
        this.exchanges.delete(this.keyOfExchange(event))
    }
  }

  private readSyn(event: EventIndex, at: number): void {
    const retry = fieldOf(this.trace, event, 'nth')
    const fate = wordAt(this.trace, event, 'fate')
    const syn = this.add(event, 'out', at, at + this.latencyMs, retry > 0 ? `retry ${retry}` : undefined)
    syn.isLost = fate === 'lost' || fate === 'ignored'
    this.syns.set(subjectOf(this.trace, event), syn)
  }

  /** The SYN and its response each take half of the round trip. */
  private readSynResponse(event: EventIndex, at: number): void {
    const connection = subjectOf(this.trace, event)
    const syn = this.syns.get(connection)
    if (!syn) return
    syn.endsAt = Math.floor((syn.at + at) / 2)
    this.add(event, 'back', syn.endsAt, at)
    this.syns.delete(connection)
  }

  private readRequest(event: EventIndex, at: number): void {
    const arrivesAt = fieldOf(this.trace, event, 'arrivesAt')
    const endsAt = arrivesAt === NONE ? at : arrivesAt
    this.exchangeOf(event).request = this.add(event, 'out', at, endsAt, nameBatches(this.trace, event))
  }

  /** The event at which a request reaches the broker says when the response is back, if there is one. */
  private readResponse(event: EventIndex): void {
    const backAt = fieldOf(this.trace, event, 'arrivesAt')
    if (!Number.isFinite(backAt)) return
    this.exchangeOf(event).response = this.add(event, 'back', backAt - this.findTripMs(event), backAt)
  }

  private readRetransmission(event: EventIndex, at: number): void {
    const way = wordAt(this.trace, event, 'half') === 'request' ? 'out' : 'back'
    const copy = this.add(event, way, at, at + this.findTripMs(event), 'retransmitted')
    copy.isRetransmission = true
    copy.isLost = wordAt(this.trace, event, 'fate') === 'lost'
  }

  private readLoss(event: EventIndex): void {
    const { request, response } = this.exchangeOf(event)
    if (wordAt(this.trace, event, 'what') === 'request') {
      if (request) request.isLost = true
      return
    }
    const sentAt = fieldOf(this.trace, event, 'sentAt')
    const lostResponse = response ?? this.add(event, 'back', sentAt, sentAt + this.findTripMs(event))
    lostResponse.isLost = true
  }

  /** Returns the time for one way. All packets of an exchange take as long as its request. */
  private findTripMs(event: EventIndex): number {
    const { request } = this.exchangeOf(event)
    return request ? request.endsAt - request.at : this.latencyMs
  }

  private exchangeOf(event: EventIndex): Exchange {
    const key = this.keyOfExchange(event)
    const exchange = this.exchanges.get(key) ?? {}
    this.exchanges.set(key, exchange)
    return exchange
  }

  private keyOfExchange(event: EventIndex): string {
    return `${subjectOf(this.trace, event)} ${fieldOf(this.trace, event, 'correlation')}`
  }

  private add(event: EventIndex, way: 'out' | 'back', at: number, endsAt: number, detail?: string): Packet {
    const { trace } = this
    const { host } = subjectAt(trace, event)
    const client = trace.subjects.findIndex((subject) => subject.kind === 'client')
    const broker = trace.subjects.findIndex((subject) => subject.kind === 'broker' && subject.host === host)
    const isBack = way === 'back'
    const [from, to] = isBack ? [broker, client] : [client, broker]
    const packet = { at, endsAt, event, from, to, ...messageOf(trace, event, isBack), detail, isLost: false }
    this.packets.push(packet)
    return packet
  }
}

/** Returns the batches of a Produce request, such as `batches 1, 2, 3 and 4 more`. */
function nameBatches(trace: Trace, event: EventIndex): string | undefined {
  const batches = restFieldsOf(trace, event)
  if (batches.length === 0) return undefined
  if (batches.length === 1) return `batch ${batches[0]}`
  const named = batches.slice(0, MAX_NAMED_BATCHES).join(', ')
  const otherCount = batches.length - MAX_NAMED_BATCHES
  return otherCount > 0 ? `batches ${named} and ${otherCount} more` : `batches ${named}`
}
