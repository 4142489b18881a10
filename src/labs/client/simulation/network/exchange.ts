// Models      the round trip of a request and its response over one TCP connection.
// Kafka       no client code, only the network and the broker. A broker responds to a connection's requests in order,
//             so a request without a response blocks all later ones.
// Leaves out  windows and congestion. The broker's kernel has the same sysctls as the client's.

import { type Engine, RANK_NETWORK } from '../../../../core/engine/engine.ts'
import { type Instant, later, type Ms, NEVER, plus } from '../../../../core/time.ts'
import { word } from '../../../../core/trace/words.ts'
import type { KernelTimers } from '../../../../kafka/kernel/types.ts'
import type { HostCondition } from '../../compile/world.ts'
import { REACHED } from '../../trace/events.ts'
import * as rule from '../../trace/rules.ts'
import type { InFlightRequest } from '../client/inFlightRequests.ts'
import type { Partitions } from '../producer/partitions.ts'
import type { TraceContext } from '../subjects.ts'
import type { BrokerResponse, Channel } from './channel.ts'
import type { Hosts } from './hosts.ts'
import { apiWord } from './requestName.ts'
import { Transport } from './transport.ts'
import type { Reachability } from './unreachable.ts'

const answers = word('answers')
const waits = word('waits')
const swallowed = word('swallowed')

/** Callbacks from the exchange to the selector. */
export type ExchangeListener = {
  arrived(answer: BrokerResponse): void
  /** An event had no effect. */
  idle(row: number): void
  /** The connection was lost, with the given rule, cause and error. */
  gone(channel: Channel, why: number, cause: number, armedBy: number, error: number): void
}

export class Exchange {
  /** The broker-side state of the producer's topic. */
  partitions: Partitions | undefined

  private readonly responses: BrokerResponse[] = []
  private readonly transport: Transport
  private readonly onResponseArrival: number
  private readonly onResponseReady: number

  constructor(
    private readonly scripted: boolean,
    private readonly hosts: Hosts,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    private readonly selector: ExchangeListener,
    kernel: KernelTimers,
    channels: readonly Channel[],
    unreachables: Reachability,
  ) {
    this.onResponseArrival = this.registerResponseHandler((answer) => selector.arrived(answer))
    this.onResponseReady = this.registerResponseHandler((answer) => this.transport.send(answer, 'answer'))
    this.transport = new Transport(kernel, hosts, engine, tracing, channels, this.responses, unreachables, {
      arrived: (answer, half) => (half === 'request' ? this.handleRequest(answer) : this.deliverResponse(answer)),
      unheard: (answer) => this.handleRequestAfterClose(answer),
      gone: (channel, why, cause, armedBy, error) => selector.gone(channel, why, cause, armedBy, error),
    })
  }

  /** Called when a connection is established. */
  begin(channel: Channel): void {
    if (!this.scripted) this.transport.startKeepalive(channel)
  }

  /** Writes a request to the network. */
  write(channel: Channel, request: InFlightRequest): void {
    request.written = true
    const { engine, hosts } = this
    const condition = hosts.conditionAt(channel, engine.now)
    const index = this.responses.length
    const contents = this.contents(request, condition)
    const answer: BrokerResponse = {
      index,
      channel,
      request,
      ...contents,
      row: request.row,
      sentAt: engine.now,
      isThere: false,
    }
    this.responses.push(answer)
    if (!this.scripted) this.transport.send(answer, 'request')
    else if (channel.silent || !respondsTo(condition, request))
      channel.silent = expectsResponse(request) || channel.silent
    else {
      this.scheduleProduce(engine.now, answer)
      if (expectsResponse(request)) this.scheduleResponse(answer, plus(engine.now, serviceTimeOf(condition, request)))
    }
  }

  private registerResponseHandler(handle: (answer: BrokerResponse) => void): number {
    return this.engine.on((index, _, cause) => {
      const answer = this.responses[index] as BrokerResponse
      if (answer.channel.open) handle(answer)
      else this.selector.idle(cause)
    })
  }

  /** The response contents, based on the broker's state when the request is written. */
  private contents(request: InFlightRequest, condition: HostCondition) {
    const { brokers, rebootstrapRequired } = this.hosts.metadataAt(this.engine.now)
    return {
      newestVersion: condition.apiVersionsMax,
      unsupported: request.api === 'API_VERSIONS' && request.version > condition.apiVersionsMax,
      throttle: condition.throttle,
      brokers,
      rebootstrapRequired,
      leaders: this.partitions?.reportedLeaders(request.topic),
      codes: [],
    }
  }

  private scheduleProduce(at: Instant, answer: BrokerResponse): void {
    if (answer.request.produce) this.partitions?.scheduleProduce(at, answer)
  }

  /** Scripted runs only: delivers the response at `at`, but not before the previous response. */
  private scheduleResponse(answer: BrokerResponse, at: Instant): void {
    const { channel } = answer
    channel.lastAnswerAt = later(at, channel.lastAnswerAt)
    this.engine.schedule(channel.lastAnswerAt, RANK_NETWORK, this.onResponseArrival, answer.index, 0, answer.row)
  }

  /** Handles a response that reaches the client. Its cause is the request's latest row. */
  private deliverResponse(answer: BrokerResponse): void {
    answer.row = answer.request.row
    this.selector.arrived(answer)
  }

  /**
   * Handles a request that arrives after the client closed the connection. Records are still appended, but no response
   * is sent.
   */
  private handleRequestAfterClose(answer: BrokerResponse): void {
    const { now } = this.engine
    const condition = this.hosts.conditionAt(answer.channel, now)
    if (answer.channel.silent || !respondsTo(condition, answer.request)) return
    this.scheduleProduce(later(condition.pausedUntil, now), answer)
  }

  /** Handles a request that reaches the broker. */
  private handleRequest(answer: BrokerResponse): void {
    const { engine, hosts, tracing } = this
    const { channel, request } = answer
    const { now } = engine
    const condition = hosts.conditionAt(channel, now)
    const swallows = channel.silent || !respondsTo(condition, request)
    const served = hosts.servedAt(channel, now, serviceTimeOf(condition, request))
    const leavesAt = swallows ? NEVER : later(served, channel.lastAnswerAt)
    const fate = swallows ? swallowed : condition.pausedUntil > now ? waits : answers
    if (swallows && !channel.silent) channel.silencedBy = condition.by.answers
    const blamed = swallows ? channel.silencedBy : condition.by.answers
    const cause = fate === answers ? request.row : hosts.faultRow(blamed, request.row)
    answer.row = tracing.writer.row(
      now,
      tracing.connection(channel.node),
      REACHED,
      rule.SERVICE_TIME,
      cause,
      request.row,
    )
    request.row = answer.row
    tracing.writer.field(apiWord(request.api))
    tracing.writer.field(request.correlation)
    tracing.writer.field(fate)
    tracing.writer.field(swallows ? NEVER : plus(leavesAt, hosts.conditionAt(channel, leavesAt).latencyBack))
    if (swallows) {
      channel.silent = expectsResponse(request) || channel.silent
      return
    }
    this.scheduleProduce(later(condition.pausedUntil, now), answer)
    if (!expectsResponse(request)) return
    channel.lastAnswerAt = leavesAt
    engine.schedule(leavesAt, RANK_NETWORK, this.onResponseReady, answer.index, 0, answer.row)
  }
}

function respondsTo({ answers }: HostCondition, { api }: InFlightRequest): boolean {
  if (answers === 'all but PRODUCE') return api !== 'PRODUCE'
  if (answers === 'API versions and METADATA') return api === 'API_VERSIONS' || api === 'METADATA'
  return answers === 'all' || (answers === 'API versions' && api === 'API_VERSIONS')
}

const expectsResponse = ({ produce }: InFlightRequest): boolean => produce?.acknowledged ?? true

const serviceTimeOf = (condition: HostCondition, { produce }: InFlightRequest): Ms =>
  produce ? (condition.produce ?? condition.service) : condition.service
