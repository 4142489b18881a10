// A client socket and the data in transit on it.

import { elapsed, type Instant, later, type Ms, ms, NEVER } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { DataTimer } from '../../base/kafka/kernel/dataSchedule.ts'
import type { SynSchedule } from '../../base/kafka/kernel/types.ts'
import type { InFlightRequest } from '../client/inFlightRequests.ts'
import type { HostCondition, Leaders } from '../client/input/world.ts'
import { CONNECTION_RESET } from '../client/trace/rules.ts'

/** A client socket, shared by the selector, the transport and the exchange (KafkaChannel). */
export type Channel = {
  readonly id: number
  readonly node: number
  readonly host: number
  /** The index of the destination address among the host's addresses. */
  readonly address: number
  /** When the client looked up that address. */
  resolvedAt: Instant
  readonly startedAt: Instant
  /** When SYNs are sent if there is no response. */
  readonly attempt: SynSchedule
  /** Open from the client's point of view: neither closed locally nor reported as disconnected. */
  open: boolean
  /** The client closed the established connection. Its kernel still sends the data already written. */
  closedHere: boolean
  tcpUp: boolean
  /** When the host accepted the SYN, and when the handshake completed on the host. NEVER until then. */
  acceptedAt: Instant
  establishedAt: Instant
  /** The round-trip time of the TCP handshake. */
  roundTrip: Ms
  /** The handshakes of TLS and SASL are done. */
  ready: boolean
  /** A request got no response, so later requests get none either. `silencedBy` is the responsible fault, or -1. */
  silent: boolean
  silencedBy: number
  /**
   * The event at which the host lost the connection's state. It responds with RST from then on. Undefined while it has
   * the state.
   */
  forgotten: number | undefined
  /** The rule for the disconnect if the host has no state of the connection. */
  resetRule: number
  /** When the broker last read or wrote. */
  brokerActiveAt: Instant
  /** The fault that made the path drop all packets of this connection, or -1. */
  cutBy: number
  /** The broker reads no request before this time. `unread` are those that wait in its socket buffer, oldest first. */
  busyUntil: Instant
  readonly unread: BrokerResponse[]
  /** The request that the broker has read and not yet completed. */
  pending: BrokerResponse | undefined
  /** When the RST of the closed socket reaches the broker, whose sends then fail. NEVER until one is sent. */
  resetArrivesAt: Instant
  /** Scripted runs only: when the latest response arrives. */
  lastAnswerAt: Instant
  /** When the selector last connected, read or wrote. TCP's retransmissions and probes do not count. */
  activeAt: Instant
  /** When the selector last wrote a request. */
  wroteAt: Instant
  /**
   * When the client last received a packet, the number of keepalive probes since then, and when the keepalive timer
   * fires next.
   */
  heardAt: Instant
  probes: number
  probesAt: number
  /**
   * The ICMP or ARP error for sent data, and when it was reported. -1 if there was none since data was last
   * acknowledged.
   */
  softError: number
  softErrorAt: Instant
  /** The streams to and from the host, created on first use. */
  out: Stream | undefined
  back: Stream | undefined
  /** The channel's CONNECT event and its latest event. */
  readonly connectEvent: EventIndex
  event: EventIndex
}

/** One direction of an established connection, as seen by the sender's kernel. */
export type Stream = {
  readonly half: 'request' | 'answer'
  /** Messages sent but not yet delivered, in order. A lost message blocks the later ones. */
  waiting: BrokerResponse[]
  /**
   * The last message delivered while the timer was running, and when its ACK reaches the sender. NEVER if the ACK is
   * lost.
   */
  unacknowledged: BrokerResponse | undefined
  acknowledgedAt: Instant
  /** The retransmission timer. Undefined if nothing needs retransmission. */
  timer: DataTimer | undefined
  /** The timer generation. Events scheduled by an older timer are ignored. */
  armed: number
  /** How many round trips the sender has measured with its data, and when it finished the latest measurement. */
  samples: number
  sampledAt: Instant
  /** The latest arrival time, used to keep messages in order. */
  lastArrivalAt: Instant
}

/** A broker's response. It is created when the request is written, and tracks the request's transit too. */
export type BrokerResponse = {
  /** The index among all responses of the run. */
  readonly index: number
  readonly channel: Channel
  readonly request: InFlightRequest
  /** API_VERSIONS: the broker's newest version, and whether the requested version is unsupported. */
  readonly newestVersion: number
  readonly unsupported: boolean
  readonly throttle: Ms
  /** METADATA: the listed brokers, and whether the broker requires a rebootstrap (KIP-1102). */
  brokers: readonly number[]
  readonly rebootstrapRequired: boolean
  /** METADATA: the topic's leaders. Undefined if the topic is not included. PRODUCE: see `Completion`. */
  leaders: Leaders | undefined
  /** PRODUCE: the error code of each batch. Set when the broker handles the request. */
  codes: readonly number[]
  /** Its service time is over. */
  isServed: boolean
  event: EventIndex
  /**
   * When the request or response in transit was sent, and whether it has arrived but is blocked by an earlier lost
   * message.
   */
  sentAt: Instant
  isThere: boolean
}

/** Creates an empty stream. */
const newStream = (half: Stream['half']): Stream => ({
  half,
  waiting: [],
  unacknowledged: undefined,
  acknowledgedAt: NEVER,
  timer: undefined,
  armed: 0,
  samples: 0,
  sampledAt: 0 as Instant,
  lastArrivalAt: 0 as Instant,
})

/** A socket that has not sent its first SYN yet. `event` is its CONNECT event. */
export const freshChannel = (
  id: number,
  node: number,
  host: number,
  address: number,
  startedAt: Instant,
  attempt: SynSchedule,
  event: EventIndex,
): Channel => ({
  id,
  node,
  host,
  address,
  resolvedAt: startedAt,
  wroteAt: startedAt,
  startedAt,
  attempt,
  open: true,
  closedHere: false,
  tcpUp: false,
  acceptedAt: NEVER,
  establishedAt: NEVER,
  roundTrip: ms(0),
  ready: false,
  silent: false,
  silencedBy: -1,
  forgotten: undefined,
  resetRule: CONNECTION_RESET,
  brokerActiveAt: startedAt,
  cutBy: -1,
  busyUntil: startedAt,
  unread: [],
  pending: undefined,
  resetArrivesAt: NEVER,
  lastAnswerAt: startedAt,
  activeAt: startedAt,
  heardAt: startedAt,
  probes: 0,
  probesAt: 0,
  softError: -1,
  softErrorAt: NEVER,
  out: undefined,
  back: undefined,
  connectEvent: event,
  event,
})

/** The least recently active channel, if it is idle for more than `maxIdle` (Selector.IdleExpiryManager). */
export function expiredChannel(channels: Iterable<Channel>, maxIdle: Ms, now: Instant): Channel | undefined {
  let oldest: Channel | undefined
  for (const channel of channels) if (!oldest || channel.activeAt < oldest.activeAt) oldest = channel
  return oldest && elapsed(oldest.activeAt, now) > maxIdle ? oldest : undefined
}

export type Direction = Stream['half']

export function streamOf(channel: Channel, half: Direction): Stream {
  if (half === 'request') {
    channel.out ??= newStream('request')
    return channel.out
  }
  channel.back ??= newStream('answer')
  return channel.back
}

/** Whether the sender is waiting for an ACK with its timer running. */
export const isAwaitingAck = ({ timer, waiting, acknowledgedAt }: Stream, now: Instant): boolean =>
  timer !== undefined && (waiting.length > 0 || now < acknowledgedAt)

/** Notes that a packet from the host is received at `at`, which resets the probe count. */
export function markReceived(channel: Channel, at: Instant): void {
  channel.heardAt = later(at, channel.heardAt)
  channel.probes = 0
}

export const latencyOf = ({ latencyOut, latencyBack }: HostCondition, half: Direction): Ms =>
  half === 'request' ? latencyOut : latencyBack
