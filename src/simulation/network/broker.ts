// Models      how a broker works through the requests of a connection: one at a time, in order.
// Kafka       network/SocketServer. Processor.processCompletedReceives mutes the channel, and the response unmutes it
//             (with acks=0, a NoOpResponse). Selector.close keeps reading a closed connection until a send fails.
//             KafkaApis.handleProduceRequest closes the connection after an error with acks=0.
// Leaves out  the limits of handler threads and socket buffers. Connections do not delay each other.

import { type Engine, RANK_NETWORK } from '../../base/core/engine/engine.ts'
import { type Instant, later, type Ms, NEVER, plus } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { InFlightRequest } from '../client/inFlightRequests.ts'
import type { HostCondition } from '../client/input/world.ts'
import { QUEUED, REACHED } from '../client/trace/events.ts'
import * as rule from '../client/trace/rules.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import { errorCodes } from './brokers.ts'
import type { BrokerResponse, Channel } from './channel.ts'
import type { Hosts } from './hosts.ts'
import { apiWord } from './requestName.ts'

const answers = word('answers')
const waits = word('waits')
const swallowed = word('swallowed')

/** Callbacks from the broker to the exchange. */
type BrokerListener = {
  /** The broker processes the request at `at`. A PRODUCE is then appended to the log. */
  process(at: Instant, answer: BrokerResponse): void
  /** Whether the response can be later than its service time. */
  canWait(request: InFlightRequest): boolean
  /** The broker writes the response now. The client may have closed the connection. */
  respond(answer: BrokerResponse): void
  /** The broker closes the connection now, because of the event `cause`. */
  close(channel: Channel, cause: EventIndex): void
}

export class Broker {
  private readonly onFinished: number
  private readonly onCompleted: number

  constructor(
    private readonly hosts: Hosts,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    responseOf: (index: number) => BrokerResponse,
    private readonly exchange: BrokerListener,
  ) {
    this.onFinished = engine.on((index) => this.finish(responseOf(index)))
    this.onCompleted = engine.on((index) => {
      responseOf(index).channel.pending = undefined
      this.finish(responseOf(index))
    })
  }

  /** Handles a request that reaches the broker, even after the client has closed the connection. */
  receive(answer: BrokerResponse): void {
    const { channel } = answer
    if (channel.busyUntil <= this.engine.now && channel.unread.length === 0 && !channel.pending)
      return this.start(answer)
    if (channel.open) this.recordQueued(answer)
    channel.unread.push(answer)
  }

  /** Ends the wait of a pending request. */
  complete(answer: BrokerResponse): void {
    if (!answer.isServed) answer.channel.pending = undefined
    else this.engine.schedule(this.engine.now, RANK_NETWORK, this.onCompleted, answer.index, 0, answer.event)
  }

  private start(answer: BrokerResponse): void {
    const { engine, hosts } = this
    const { channel, request } = answer
    const { now } = engine
    const condition = hosts.conditionAt(channel, now)
    if (channel.silent || !respondsTo(condition, request)) return this.swallow(answer, condition)
    const work = serviceTimeOf(condition, request)
    const doneAt = hosts.servedAt(channel, now, work)
    const isPaused = condition.pausedUntil > now
    if (channel.open) {
      const cause = isPaused ? hosts.faultEvent(condition.by.answers, request.event) : request.event
      const backAt = plus(doneAt, hosts.conditionAt(channel, doneAt).latencyBack)
      const isOpenEnded = !isPaused && this.exchange.canWait(request)
      this.recordReached(answer, isPaused ? waits : answers, cause, isOpenEnded ? NEVER : backAt)
    }
    this.exchange.process(later(condition.pausedUntil, now), answer)
    // A request that takes no time delays no other. In a pause, they all wait for its end.
    if (work > 0) channel.busyUntil = doneAt
    if (work > 0 || channel.open) engine.schedule(doneAt, RANK_NETWORK, this.onFinished, answer.index, 0, answer.event)
  }

  /** A request without a response keeps the channel muted, so no later request gets one. */
  private swallow(answer: BrokerResponse, { by }: HostCondition): void {
    const { channel, request } = answer
    if (!channel.silent) channel.silencedBy = by.answers
    channel.silent ||= expectsResponse(request)
    if (channel.open)
      this.recordReached(answer, swallowed, this.hosts.faultEvent(channel.silencedBy, request.event), NEVER)
  }

  private finish(answer: BrokerResponse): void {
    const { channel, request } = answer
    const { now } = this.engine
    answer.isServed = true
    if (channel.pending === answer) return
    const responds = expectsResponse(request)
    const sendFails = responds && channel.resetArrivesAt <= now
    // Without a response, only the end of the connection can make the producer update its metadata.
    const closes = !responds && answer.codes.some((code) => code !== errorCodes.NONE)
    if (sendFails || closes || this.hasLost(channel)) channel.unread.length = 0
    if (closes) this.exchange.close(channel, request.event)
    if (responds) this.exchange.respond(answer)
    while (channel.unread.length > 0 && channel.busyUntil <= now) this.start(channel.unread.shift() as BrokerResponse)
  }

  /** Whether the host has lost the connection, and with it the unread requests. */
  private hasLost(channel: Channel): boolean {
    if (channel.unread.length === 0) return false
    return channel.forgotten !== undefined || this.hosts.hasLostConnections(channel, channel.establishedAt)
  }

  private recordQueued(answer: BrokerResponse): void {
    const { channel, request } = answer
    const { now } = this.engine
    const { pausedUntil, by } = this.hosts.conditionAt(channel, now)
    const cause = pausedUntil > now ? this.hosts.faultEvent(by.answers, request.event) : request.event
    this.record(answer, QUEUED, rule.ONE_REQUEST_AT_A_TIME, cause)
    this.tracing.writer.field(channel.unread.length + 1)
  }

  private recordReached(answer: BrokerResponse, fate: number, cause: EventIndex, backAt: Instant): void {
    this.record(answer, REACHED, rule.SERVICE_TIME, cause)
    this.tracing.writer.field(fate)
    this.tracing.writer.field(backAt)
  }

  /** Starts an event about a request at the broker. The caller writes the remaining fields. */
  private record(answer: BrokerResponse, kind: number, why: number, cause: EventIndex): void {
    const { channel, request } = answer
    const { writer } = this.tracing
    answer.event = writer.startEvent(
      this.engine.now,
      this.tracing.connection(channel.node),
      kind,
      why,
      cause,
      request.event,
    )
    request.event = answer.event
    writer.field(apiWord(request.api))
    writer.field(request.correlation)
  }
}

/** Whether a host in this condition responds to the request. */
export function respondsTo({ answers }: HostCondition, { api }: InFlightRequest): boolean {
  if (answers === 'all but PRODUCE') return api !== 'PRODUCE'
  if (answers === 'API versions and METADATA') return api === 'API_VERSIONS' || api === 'METADATA'
  return answers === 'all' || (answers === 'API versions' && api === 'API_VERSIONS')
}

/** False only for a PRODUCE with acks=0. */
export const expectsResponse = ({ produce }: InFlightRequest): boolean => produce?.acknowledged ?? true

/** The time that a host in this condition needs for the request, without pauses. */
export const serviceTimeOf = (condition: HostCondition, { produce }: InFlightRequest): Ms =>
  produce ? (condition.produce ?? condition.service) : condition.service
