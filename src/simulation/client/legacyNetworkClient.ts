// Models      a client's network layer before 0.10.2: no API versions exchange, constant backoff, parallel connection
//             attempts.
// Kafka       clients/NetworkClient in 0.8.2 (poll takes the requests and the caller's timestamp), 0.9.0 (KIP-19) and
//             the KIP-19 draft.
// Leaves out  the throttling metrics of 0.10.

import type { Engine } from '../../base/core/engine/engine.ts'
import type { RandomSource } from '../../base/core/engine/randomSource.ts'
import { happen } from '../../base/core/engine/stateMachine.ts'
import { FOREVER, type Instant, plus, remaining } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { BrokerResponse } from '../network/channel.ts'
import { apiWord } from '../network/requestName.ts'
import {
  canSendMore,
  deadlineOf,
  type InFlightRequest,
  isRequestExpired,
  type ProducePayload,
} from './inFlightRequests.ts'
import type { LegacyBehavior } from './input/behavior.ts'
import type { ClientWorld } from './input/world.ts'
import {
  canConnect,
  connectionDelay,
  type LegacyConnection,
  type LegacyConnectionContext,
  type LegacyEvent,
  type LegacyState,
  rules,
} from './legacyConnection.ts'
import { LegacyMetadataUpdater } from './legacyMetadataUpdater.ts'
import {
  type Caller,
  type FinalConnectionState,
  type FinalMetadataState,
  type OutgoingRequest,
  PollingClient,
  type PollWait,
  responseCompletion,
} from './pollingClient.ts'
import { EXPIRED, STATE } from './trace/events.ts'
import * as rule from './trace/rules.ts'
import type { TraceContext } from './trace/subjects.ts'

const stateWords: { readonly [state in LegacyState]: number } = {
  ABSENT: word('ABSENT'),
  DISCONNECTED: word('DISCONNECTED'),
  CONNECTING: word('CONNECTING'),
  CONNECTED: word('CONNECTED'),
}

export class LegacyNetworkClient extends PollingClient {
  private readonly connections = new Map<number, LegacyConnection>()
  /** Requests to pass to the next poll (0.8). */
  private readonly outgoing: { readonly sending: OutgoingRequest; readonly correlation: number }[] = []
  private readonly updater: LegacyMetadataUpdater = new LegacyMetadataUpdater(this)
  /** The timestamp that poll's handlers use. */
  private clock = 0 as Instant
  /** What the last select waited for. Undefined if it was woken up early or did not wait. */
  private lastWait: { readonly rule: number; readonly until: Instant } | undefined
  private cause = 0
  private transitionRule = 0
  private readonly context: LegacyConnectionContext & { now: Instant }

  constructor(
    world: ClientWorld,
    readonly behavior: LegacyBehavior,
    engine: Engine,
    tracing: TraceContext,
    random: RandomSource,
  ) {
    super(world, engine, tracing, random)
    this.context = { now: engine.now, behavior, became: (c, from) => this.onStateChange(c, from) }
  }

  protected begin(cause: EventIndex): void {
    this.cause = cause
    this.updater.start()
  }

  ready(node: number, cause: EventIndex): boolean {
    const { now } = this.engine
    if (!this.updater.isUpdateDue(now) && this.sendable(node)) return true
    const c = this.connection(node)
    if (canConnect(c, now, this.config.reconnectBackoff))
      this.connect(c, rule.CONNECT_CALLER, cause, this.lastWait?.rule === rule.WAIT_RECONNECT ? c.event : -1)
    return false
  }

  sendUser(node: number, request: number): void {
    this.send(node, 'USER', request, rule.USER_SENT, this.connection(node).event)
  }

  askForUpdate(_byCaller: boolean, why: number, cause: EventIndex): void {
    this.updater.request(why, cause)
  }

  lastMetadataEvent(): EventIndex {
    return this.updater.metadataEvent
  }

  override callbackClock(): Instant {
    return this.clock
  }

  sendProduce(node: number, produce: ProducePayload, why: number): number {
    return this.send(node, 'PRODUCE', undefined, why, this.connection(node).event, produce)
  }

  disconnect(): void {
    // This method does not exist before 0.11.
  }

  close(node: number, cause: EventIndex): void {
    const event = this.closeChannel(node, rule.CALLER_CLOSED, cause, -1)
    for (const { api } of this.inFlight.get(node) ?? []) if (api === 'METADATA') this.updater.fetchInProgress = false
    this.inFlight.delete(node)
    this.applyEvent(this.connection(node), 'removed', rule.CALLER_CLOSED, event)
    this.connections.delete(node)
  }

  pollDelay(node: number): PollWait {
    const c = this.connection(node)
    const wait = connectionDelay(c, this.engine.now, this.config.reconnectBackoff)
    return { wait, rule: rule.WAIT_RECONNECT, armedBy: c.event }
  }

  protected turn(caller: Caller): boolean {
    const { now } = this.engine
    this.clock = now
    if (this.lastWait && this.lastWait.until > now) this.lastWait = undefined
    const callerWait = caller.turn()
    if (!callerWait) return false
    const update = this.updater.maybeUpdate()
    for (const { sending, correlation } of this.outgoing) this.doSend(sending, correlation)
    this.outgoing.length = 0
    const least = this.shortestWait(callerWait, update)
    this.lastWait = least.wait > 0 ? { rule: least.rule, until: plus(now, least.wait) } : undefined
    this.select(callerWait, least, this.cause)
    return true
  }

  private shortestWait(caller: PollWait, update: PollWait): PollWait {
    const least = update.wait < caller.wait ? update : caller
    const { requestTimeout } = this.config
    const { requestExpiry } = this.behavior
    if (requestExpiry === 'each, at its deadline') return this.untilDeadline(least)
    if (requestExpiry === 'none' || least.wait <= requestTimeout) return least
    return { wait: requestTimeout, rule: rule.WAIT_REQUEST, armedBy: -1 }
  }

  /** KIP-19 draft: limits the select timeout to the earliest in-flight deadline. */
  private untilDeadline(least: PollWait): PollWait {
    let first = least
    for (const requests of this.inFlight.values()) {
      const [oldest] = requests
      const wait = oldest ? remaining(deadlineOf(oldest), this.clock) : FOREVER
      if (!oldest || wait >= first.wait) continue
      first = { wait, rule: wait > 0 ? rule.WAIT_DEADLINE : rule.WAIT_NOTHING, armedBy: oldest.sentEvent }
    }
    return first
  }

  // A zero timeout normally means progress. The loop spins only if no node was available and there is no retry backoff.
  protected override wouldSpin(): boolean {
    return this.updater.noNodeAvailableAt === this.engine.now && this.config.retryBackoff <= 0
  }

  protected selectReturned(): void {
    if (!this.behavior.requestsGoWithPoll) this.clock = this.engine.now
    this.cause = this.pollEvent
    for (const answer of this.network.received) this.handleResponse(answer)
    this.handleDisconnections()
    for (const { node, event, open } of this.network.connected) {
      if (open) this.applyEvent(this.connection(node), 'connected', rule.TCP_UP, event)
    }
    if (this.behavior.requestExpiry === 'oldest') this.handleTimedOutRequests()
    if (this.behavior.requestExpiry === 'each, at its deadline') this.expireRequests()
    this.complete(this.completions)
  }

  private handleResponse(answer: BrokerResponse): void {
    const { node } = answer.channel
    const requests = this.inFlight.get(node)
    // The request has already timed out, so its response is read and discarded.
    if (requests?.[0] !== answer.request) return
    const request = requests.shift()
    this.cause = answer.event
    if (answer.request.api === 'METADATA') this.updater.handleMetadata(answer)
    else if (request) this.completions.push(responseCompletion(request, answer))
  }

  private handleDisconnections(): void {
    const why = this.behavior.backoffFrom === 'disconnect' ? rule.DISCONNECT_SEEN : rule.BACKOFF_FROM_START
    for (const { node, event } of this.network.disconnected) this.processDisconnection(node, event, why)
    if (this.network.disconnected.length > 0) this.updater.request(rule.UPDATE_ON_DISCONNECT, this.cause)
  }

  /** KIP-19: only the oldest request of a connection is checked. */
  private handleTimedOutRequests(): void {
    const { now } = this.engine
    const late = this.inFlight.keys().filter((node) => {
      const oldest = this.inFlight.get(node)?.[0]
      return oldest !== undefined && isRequestExpired({ ...oldest, timeout: this.config.requestTimeout }, now)
    })
    for (const node of late) {
      const oldest = this.inFlight.get(node)?.[0]
      const event = this.closeChannel(
        node,
        rule.REQUEST_TIMED_OUT,
        oldest?.event ?? this.cause,
        oldest?.sentEvent ?? -1,
      )
      this.processDisconnection(node, event, rule.RECONNECT_BACKOFF)
    }
    if (late.length > 0) this.updater.request(rule.UPDATE_ON_DISCONNECT, this.cause)
  }

  /**
   * KIP-19 draft: requests expire individually, oldest first. Like all handlers in 0.8.2, this uses the timestamp
   * passed to poll.
   */
  private expireRequests(): void {
    for (const node of this.inFlight.keys()) {
      const requests = this.inFlight.get(node) ?? []
      while (requests[0] && deadlineOf(requests[0]) <= this.clock)
        this.expire(node, requests.shift() as InFlightRequest)
    }
  }

  private expire(node: number, { api, correlation, request, event: last, sentEvent }: InFlightRequest): void {
    const { engine, tracing } = this
    const event = tracing.writer.startEvent(
      engine.now,
      tracing.connection(node),
      EXPIRED,
      rule.REQUEST_EXPIRED,
      last,
      sentEvent,
    )
    tracing.writer.field(apiWord(api))
    tracing.writer.field(correlation)
    if (api !== 'METADATA') {
      const outcome = 'timedOut'
      this.completions.push({ request: request ?? NONE, node, outcome, event, rule: rule.REQUEST_EXPIRED })
      return
    }
    this.updater.handleExpiry(event)
  }

  /** Cancels in-flight requests, newest first. */
  private processDisconnection(node: number, cause: EventIndex, why: number): void {
    const c = this.connection(node)
    this.applyEvent(c, 'disconnected', why, cause)
    const requests = this.inFlight.get(node) ?? []
    this.inFlight.delete(node)
    for (const { api, request } of requests.toReversed()) {
      if (api === 'METADATA') this.updater.fetchInProgress = false
      else this.completions.push({ request: request ?? NONE, node, outcome: 'disconnected', event: c.event })
    }
  }

  connection(node: number): LegacyConnection {
    const known = this.connections.get(node)
    if (known) return known
    const fresh: LegacyConnection = { node, state: 'ABSENT', attemptAt: 0 as Instant, event: -1 }
    this.connections.set(node, fresh)
    return fresh
  }

  sendable(node: number): boolean {
    return (
      this.connection(node).state === 'CONNECTED' &&
      (!this.behavior.awaitsChannel || this.network.isChannelReady(node)) &&
      !this.outgoing.some(({ sending }) => sending.node === node) &&
      canSendMore(this.inFlight.get(node), this.config.maxInFlight)
    )
  }

  send(
    node: number,
    api: 'METADATA' | 'USER' | 'PRODUCE',
    request: number | undefined,
    why: number,
    cause: EventIndex,
    produce?: ProducePayload,
  ): number {
    const timeout = this.behavior.requestExpiry === 'none' ? FOREVER : this.config.requestTimeout
    const correlation = this.nextCorrelation()
    const number = produce ? correlation : request
    const sending: OutgoingRequest = {
      node,
      api,
      request: number,
      timeout,
      version: 0,
      produce,
      rule: why,
      cause,
      armedBy: -1,
    }
    if (this.behavior.requestsGoWithPoll) this.outgoing.push({ sending, correlation })
    else this.doSend(sending, correlation)
    return correlation
  }

  private doSend(sending: OutgoingRequest, correlation: number): void {
    const event = this.dispatch(sending, correlation)
    if (sending.api === 'METADATA') this.updater.fetchEvent = event
  }

  connect(c: LegacyConnection, why: number, cause: EventIndex, armedBy: EventIndex): void {
    this.applyEvent(c, 'connecting', why, cause, armedBy)
    this.network.connect(c.node, 0, FOREVER, c.event)
  }

  leastLoaded(): number | undefined {
    return this.updater.leastLoadedNode()
  }

  /** The POLL event of the last select if it waited for its full timeout, otherwise -1. */
  elapsedPollEvent(): EventIndex {
    return this.lastWait ? this.pollEvent : -1
  }

  private applyEvent(c: LegacyConnection, event: LegacyEvent, why: number, cause: EventIndex, armedBy = -1): void {
    this.transitionRule = why
    this.cause = cause
    this.armedBy = armedBy
    this.context.now = this.clock
    happen(rules, c, event, this.context)
  }

  private armedBy = -1

  private onStateChange(c: LegacyConnection, from: LegacyState): void {
    const { engine, tracing } = this
    c.event = tracing.writer.startEvent(
      engine.now,
      tracing.connection(c.node),
      STATE,
      this.transitionRule,
      this.cause,
      this.armedBy,
    )
    tracing.writer.field(stateWords[from])
    tracing.writer.field(stateWords[c.state])
    tracing.writer.field(
      c.state === 'DISCONNECTED' ? c.attemptAt + this.config.reconnectBackoff : Number.POSITIVE_INFINITY,
    )
    tracing.writer.field(0)
  }

  connectionEnds(): FinalConnectionState[] {
    return [...this.connections.values()]
      .filter((c) => c.state !== 'ABSENT')
      .map(({ node, state, attemptAt }) => ({
        node,
        state,
        lastAttempt: attemptAt,
        failedAttempts: 0,
        reconnectBackoff: this.config.reconnectBackoff,
        failedConnectAttempts: 0,
        setupTimeout: FOREVER,
      }))
  }

  metadataEnd(): FinalMetadataState {
    return this.updater.metadataEnd()
  }
}
