// Models      the round trip of a request and its response over one TCP connection.
// Kafka       no client code, only the network (transport.ts) and the broker (broker.ts).
// Leaves out  windows and congestion. The broker's kernel has the same sysctls as the client's.

import { type Engine, RANK_NETWORK } from '../../base/core/engine/engine.ts'
import type { Instant } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { KernelTimers } from '../../base/kafka/kernel/types.ts'
import type { InFlightRequest } from '../client/inFlightRequests.ts'
import type { ScriptedBroker } from '../client/input/world.ts'
import { BROKER_CLOSED_ON_ERROR } from '../client/trace/rules.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import { Broker, expectsResponse, respondsTo, serviceTimeOf } from './broker.ts'
import type { Brokers } from './brokers.ts'
import type { BrokerResponse, Channel } from './channel.ts'
import type { Hosts } from './hosts.ts'
import { Transport } from './transport.ts'
import type { Reachability } from './unreachable.ts'

/** Callbacks from the exchange to the selector. */
export type ExchangeListener = {
  arrived(answer: BrokerResponse): void
  /** An event had no effect. */
  idle(): void
  /** The connection was lost, with the given rule, cause and error. */
  gone(channel: Channel, why: number, cause: EventIndex, armedBy: EventIndex, error: number): void
}

export class Exchange {
  /** The broker-side state of the producer's topic. */
  brokers: Brokers | undefined
  private readonly broker: Broker
  private readonly onHandle: number

  private readonly responses: (BrokerResponse | undefined)[] = []
  private readonly transport: Transport
  private readonly onResponseArrival: number

  constructor(
    private readonly scripted: ScriptedBroker | undefined,
    private readonly hosts: Hosts,
    private readonly engine: Engine,
    tracing: TraceContext,
    private readonly selector: ExchangeListener,
    kernel: KernelTimers,
    channels: readonly Channel[],
    unreachables: Reachability,
  ) {
    const responseOf = (index: number): BrokerResponse => this.responses[index] as BrokerResponse
    this.onResponseArrival = engine.on((index) => {
      const answer = responseOf(index)
      if (answer.channel.open) selector.arrived(answer)
      else selector.idle()
    })
    this.onHandle = engine.on((index) => this.handle(responseOf(index)))
    const broker = new Broker(hosts, engine, tracing, responseOf, {
      process: (at, answer) => this.scheduleHandling(at, answer),
      canWait: ({ produce }) => produce !== undefined && this.brokers?.canWait === true,
      respond: (answer) => this.sendResponse(answer),
      close: (channel, cause) => this.transport.closeAtBroker(channel, BROKER_CLOSED_ON_ERROR, cause),
    })
    this.broker = broker
    this.transport = new Transport(kernel, hosts, engine, tracing, channels, responseOf, unreachables, {
      arrived: (answer, half) => (half === 'request' ? broker.receive(answer) : this.deliverResponse(answer)),
      gone: (channel, why, cause, armedBy, error) => selector.gone(channel, why, cause, armedBy, error),
    })
  }

  /** Called when a connection is established. */
  begin(channel: Channel): void {
    if (!this.scripted) this.transport.startIdleTimers(channel)
  }

  /** Writes a request to the network. */
  write(channel: Channel, request: InFlightRequest): void {
    request.written = true
    const { engine, hosts } = this
    const condition = hosts.conditionAt(channel, engine.now)
    const index = this.responses.length
    const { brokers, rebootstrapRequired } = hosts.metadataAt(engine.now)
    // The contents follow from the broker's state when the request is written.
    const answer: BrokerResponse = {
      index,
      channel,
      request,
      newestVersion: condition.apiVersionsMax,
      unsupported: request.api === 'API_VERSIONS' && request.version > condition.apiVersionsMax,
      throttle: condition.throttle,
      brokers,
      rebootstrapRequired,
      leaders: undefined,
      codes: [],
      event: request.event,
      sentAt: engine.now,
      isThere: false,
      isServed: false,
    }
    this.responses.push(answer)
    if (!this.scripted) this.transport.send(answer, 'request')
    else if (channel.silent || !respondsTo(condition, request))
      channel.silent = expectsResponse(request) || channel.silent
    else {
      this.scheduleHandling(engine.now, answer)
      this.addMetadata(answer)
      if (expectsResponse(request))
        this.scheduleResponse(
          answer,
          this.scripted(engine.now, serviceTimeOf(condition, request), channel.lastAnswerAt),
        )
    }
  }

  private sendResponse(answer: BrokerResponse): void {
    this.addMetadata(answer)
    if (answer.channel.open) return this.transport.send(answer, 'answer')
    this.transport.sendAfterClose(answer.channel)
    this.selector.idle()
  }

  private scheduleHandling(at: Instant, answer: BrokerResponse): void {
    if (!answer.request.produce && !(answer.request.api === 'USER' && this.brokers?.serve)) return
    if (at <= this.engine.now) this.handle(answer)
    else this.engine.schedule(at, RANK_NETWORK, this.onHandle, answer.index, 0, answer.event)
  }

  private handle(answer: BrokerResponse): void {
    answer.channel.pending = answer
    if (!answer.request.produce) return this.brokers?.serve?.(answer, () => this.broker.complete(answer))
    this.brokers?.produce?.(answer, (codes, cause = answer.request.event) => {
      answer.codes = codes
      answer.request.event = cause
      this.broker.complete(answer)
    })
  }

  private addMetadata(answer: BrokerResponse): void {
    if (answer.request.api === 'METADATA') this.brokers?.metadata(answer)
  }

  /** Scripted runs only: delivers the response at `at`. */
  private scheduleResponse(answer: BrokerResponse, at: Instant): void {
    const { channel } = answer
    channel.lastAnswerAt = at
    this.engine.schedule(at, RANK_NETWORK, this.onResponseArrival, answer.index, 0, answer.event)
  }

  /** Handles a response that reaches the client. Its cause is the request's latest event. */
  private deliverResponse(answer: BrokerResponse): void {
    const { out, back } = answer.channel
    // Without retransmissions, no event refers to it any more. A long run would otherwise keep all its requests.
    if (out?.armed === 0 && back?.armed === 0) this.responses[answer.index] = undefined
    answer.event = answer.request.event
    this.selector.arrived(answer)
  }
}
