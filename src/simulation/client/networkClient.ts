// Models      one Kafka client's network layer: the poll loop, in Kafka's own order.
// Kafka       clients/NetworkClient.poll and its handlers.
// Leaves out  telemetry, the asynchronous DNS bootstrap of 4.4.
//
// librdkafka shares the sending and receiving. Its updater (../librdkafka) also decides when to connect and to time out.

import type { Engine } from '../../base/core/engine/engine.ts'
import type { RandomSource } from '../../base/core/engine/randomSource.ts'
import { JavaHashMap } from '../../base/core/javaHashMap.ts'
import { FOREVER, later, type Ms, ms, plus, remaining } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { NO_LIMIT, SparseUpdater } from '../librdkafka/sparseUpdater.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { Disconnect } from '../network/selector.ts'
import { ApiVersions } from './apiVersions.ts'
import {
  type Connection,
  type ConnectionEvent,
  canConnect,
  connectionDelay,
  isConnected,
  isDisconnected,
  isReady,
} from './connection.ts'
import { Connections } from './connections.ts'
import {
  type Api,
  canSendMore,
  type InFlightRequest,
  isRequestExpired,
  type ProducePayload,
} from './inFlightRequests.ts'
import type { ClientBehavior } from './input/behavior.ts'
import type { ClientWorld } from './input/world.ts'
import type { Metadata } from './metadata.ts'
import { MetadataUpdater } from './metadataUpdater.ts'
import {
  type Alarm,
  type Caller,
  type Completion,
  type FinalConnectionState,
  type FinalMetadataState,
  PollingClient,
  type PollWait,
  type RequestEnd,
  responseCompletion,
} from './pollingClient.ts'
import * as rule from './trace/rules.ts'
import type { TraceContext } from './trace/subjects.ts'
import type { Updater } from './updater.ts'

/** How a connection ended: the outcome reported to callers, and whether the broker rejected the handshake. */
type Disconnection = { readonly outcome: RequestEnd; readonly rejected: boolean }

const CONNECTION_LOST: Disconnection = { outcome: 'disconnected', rejected: false }

export class NetworkClient extends PollingClient {
  readonly connections: Connections
  readonly updater: Updater

  /** The updater again, by its kind. One of them is defined. */
  private readonly java: MetadataUpdater | undefined
  private readonly sparse: SparseUpdater | undefined
  private readonly apiVersions: ApiVersions = new ApiVersions(this)
  private readonly abortedSends: Completion[] = []
  /** The cause of the events being written. */
  cause = 0

  constructor(
    world: ClientWorld,
    readonly behavior: ClientBehavior,
    engine: Engine,
    tracing: TraceContext,
    random: RandomSource,
    alarm?: Alarm,
  ) {
    super(world, engine, tracing, random, alarm)
    if (behavior.sparseConnections) this.updater = this.sparse = new SparseUpdater(this)
    else this.updater = this.java = new MetadataUpdater(this)
    this.connections = new Connections(this, behavior, this.sparse?.states.rules)
  }

  protected begin(cause: EventIndex): void {
    this.cause = cause
    this.updater.start()
  }

  connection(node: number): Connection {
    return this.connections.of(node)
  }

  inFlightTo(node: number): number {
    return this.inFlight.get(node)?.length ?? 0
  }

  ready(node: number, cause: EventIndex): boolean {
    const { now } = this.engine
    if (this.isReady(node)) return true
    const c = this.connection(node)
    if (this.sparse) this.sparse.want(node, cause)
    else if (canConnect(c, now)) this.connect(node, rule.CONNECT_CALLER, cause, c.event)
    return false
  }

  /** Whether the node can take a request now. A metadata update that is due goes first. */
  isReady(node: number): boolean {
    return !this.updater.isUpdateDue(this.engine.now) && this.sendable(node)
  }

  /** canSendRequest. */
  sendable(node: number): boolean {
    return (
      isReady(this.connection(node), this.engine.now) &&
      this.network.isChannelReady(node) &&
      canSendMore(this.inFlight.get(node), this.config.maxInFlight)
    )
  }

  /** initiateConnect. */
  connect(node: number, why: number, cause: EventIndex, armedBy: EventIndex): void {
    const c = this.connection(node)
    this.connections.applyEvent(c, 'connecting', why, cause, armedBy)
    this.network.connect(
      node,
      c.address,
      this.behavior.setupTimeout === 'none' ? FOREVER : c.setupTimeout,
      c.event,
      c.resolvedAt,
    )
  }

  leastLoaded(): number | undefined {
    return this.updater.leastLoaded()
  }

  override keepNoMetadata(lost: (cause: EventIndex) => void): void {
    if (this.java) this.java.externalUpdater = lost
  }

  override learn(nodes: readonly number[], cause: EventIndex): void {
    this.java?.setNodes(nodes, cause)
  }

  sendUser(node: number, request: number, timeout: Ms): void {
    this.send(node, 'USER', request, timeout, rule.USER_SENT, this.connection(node).event)
  }

  askForUpdate(byCaller: boolean, why: number, cause: EventIndex): void {
    this.updater.requestUpdate(byCaller, why, cause)
  }

  sendProduce(node: number, produce: ProducePayload, why: number): number {
    return this.sendForProducer(node, 'PRODUCE', why, this.connection(node).event, produce)
  }

  /** Sends a request of the Sender and returns its correlation id. */
  sendForProducer(node: number, api: Api, why: number, cause: EventIndex, produce?: ProducePayload): number {
    const request = this.nextCorrelation()
    const timeout = produce?.limit?.timeout ?? this.config.requestTimeout
    this.dispatch({ node, api, request, timeout, version: 0, produce, rule: why, cause, armedBy: -1 }, request)
    return request
  }

  override metadata(): Metadata {
    return this.updater.metadata
  }

  lastMetadataEvent(): EventIndex {
    return this.updater.metadata.event
  }

  /** Sends a request and returns its SEND event. */
  send(
    node: number,
    api: Api,
    request: number | undefined,
    timeout: Ms,
    why: number,
    cause: EventIndex,
    version = 0,
  ): number {
    const armedBy = this.updater.armedBy(api)
    return this.dispatch(
      { node, api, request, timeout, version, produce: undefined, rule: why, cause, armedBy },
      this.nextCorrelation(),
    )
  }

  /** NetworkClient.disconnect: in-flight requests complete as disconnected at the next poll. */
  disconnect(node: number, cause: EventIndex): void {
    const c = this.connection(node)
    if (c.state === 'ABSENT' || isDisconnected(c)) return
    const event = this.closeChannel(node, rule.CALLER_CLOSED, cause, -1)
    this.cancelInFlight(node, 'disconnected', event, this.abortedSends)
    this.applyEvent(c, 'disconnected', rule.RECONNECT_BACKOFF, event)
  }

  /** NetworkClient.close: removes the node's state and discards its in-flight requests. */
  close(node: number, cause: EventIndex): void {
    const event = this.closeChannel(node, rule.CALLER_CLOSED, cause, -1)
    this.cancelInFlight(node, 'disconnected', event, undefined)
    const c = this.connection(node)
    if (c.state !== 'ABSENT') this.connections.applyEvent(c, 'removed', rule.CALLER_CLOSED, event)
    if (this.behavior.closeForgetsVersions) this.apiVersions.remove(node)
  }

  /** Removes a node's state. Its in-flight requests complete as disconnected, with the rule `why`. */
  drop(node: number, why: number, cause: EventIndex): void {
    const c = this.connection(node)
    if (c.state === 'ABSENT') return
    const event = this.closeChannel(node, why, cause, -1)
    this.connections.applyEvent(c, 'removed', why, event)
    this.apiVersions.remove(node)
    const ended: Completion[] = []
    this.cancelInFlight(node, 'disconnected', c.event, ended)
    for (const completion of ended) this.completions.push({ ...completion, rule: why })
    this.onDisconnect(node)
  }

  /** pollDelayMs: the poll timeout of a caller that waits for this node, and its reason. */
  pollDelay(node: number): PollWait {
    if (this.sparse) return NO_LIMIT
    const { now } = this.engine
    const c = this.connection(node)
    const throttled = remaining(c.throttledUntil, now)
    if (isConnected(c) && throttled > 0) return { wait: throttled, rule: rule.WAIT_THROTTLE, armedBy: c.event }
    const wait = connectionDelay(c, now, this.behavior)
    return { wait, rule: c.state === 'CONNECTING' ? rule.WAIT_SETUP : rule.WAIT_RECONNECT, armedBy: c.event }
  }

  override quietUntil(): number {
    const { requested, partial, lastSuccessAt } = this.updater.metadata
    if (requested || partial || this.inFlight.values().some(({ length }) => length > 0)) return this.engine.now
    const updateAt = this.sparse?.quietUntil() ?? lastSuccessAt + this.config.metadataMaxAge
    return Math.min(updateAt, this.network.quietUntil())
  }

  // The poll loop.

  protected selectReturned(): void {
    this.cause = this.pollEvent
    this.handleCompletedReceives()
    if (this.thrown) return
    this.handleDisconnections()
    this.handleConnections()
    this.apiVersions.handleInitiateApiVersionRequests()
    if (this.sparse) this.sparse.afterSelect()
    else {
      this.handleTimedOutConnections()
      if (this.thrown) return
      if (this.engine.now > this.earliestDeadline) this.handleTimedOutRequests()
      this.handleRebootstrap()
    }
    this.complete(this.completions)
  }

  protected turn(caller: Caller): boolean {
    let callerWait = caller.turn()
    while (callerWait && this.abortedSends.length > 0) {
      // A poll with aborted sends completes them and returns immediately, without a select or timeout checks.
      this.complete(this.abortedSends)
      callerWait = caller.turn()
    }
    if (!callerWait) return false
    this.select(callerWait, this.shortestWait(callerWait), this.cause)
    return true
  }

  /** The select timeout: the minimum of the caller's timeout, the metadata timeout and the default request timeout. */
  private shortestWait(caller: PollWait): PollWait {
    const { requestTimeout } = this.config
    const update = this.updater.maybeUpdate()
    const least = update.wait < caller.wait ? update : caller
    if (this.sparse || least.wait <= requestTimeout) return least
    return { wait: requestTimeout, rule: rule.WAIT_REQUEST, armedBy: -1 }
  }

  private handleCompletedReceives(): void {
    for (const answer of this.network.received) {
      const { node } = answer.channel
      const request = this.inFlight.get(node)?.shift()
      if (request !== answer.request) continue
      this.cause = answer.event
      this.throttle(answer, request)
      if (request.api === 'API_VERSIONS') this.apiVersions.handleApiVersions(answer, request)
      else if (request.api === 'METADATA') this.updater.handleResponse(answer)
      else this.completions.push(responseCompletion(request, answer))
      if (this.thrown) return
    }
  }

  /** maybeThrottle; API_VERSIONS before version 2 does not throttle the client. A rejection has version 0. */
  private throttle(answer: BrokerResponse, request: InFlightRequest): void {
    if (answer.throttle === 0 || answer.unsupported || (request.api === 'API_VERSIONS' && request.version < 2)) return
    const c = this.connection(answer.channel.node)
    c.throttledUntil = later(c.throttledUntil, plus(this.engine.now, answer.throttle))
    for (const other of this.inFlight.get(c.node) ?? []) other.throttle = ms(other.throttle + answer.throttle)
  }

  private handleDisconnections(): void {
    if (this.network.disconnected.length === 0) return
    const byHash = this.behavior.disconnectOrder === 'hash order'
    const lost = byHash ? new JavaHashMap<Disconnect>() : new Map<number, Disconnect>()
    for (const loss of this.network.disconnected) lost.set(loss.node, loss)
    for (const { node, rejected, event } of lost.values()) {
      this.processDisconnection(node, rule.DISCONNECT_SEEN, event, { outcome: 'disconnected', rejected })
    }
    this.java?.afterDisconnects(this.cause)
  }

  private handleConnections(): void {
    for (const channel of this.network.connected) {
      if (!channel.open) continue
      const c = this.connection(channel.node)
      if (this.world.asksApiVersions) {
        this.applyEvent(c, 'tcpUp', rule.TCP_UP, channel.event)
        this.apiVersions.queueRequest(c.node)
      } else {
        this.applyEvent(c, 'ready', rule.NOW_READY, channel.event)
      }
    }
  }

  private handleTimedOutConnections(): void {
    if (this.behavior.setupTimeout !== 'each poll' || !this.connections.hasConnecting()) return
    if (this.connections.hasStrayConnecting()) {
      this.throw('IllegalStateException', rule.CONNECTING_SET_BUG, this.cause)
      return
    }
    for (const node of this.connections.nodesWithSetupTimeout()) {
      this.processDisconnection(node, rule.RECONNECT_BACKOFF, this.closeLateConnection(node, rule.SETUP_TIMED_OUT))
    }
  }

  /** Closes a connection whose setup timed out. Returns the CLOSE event. */
  closeLateConnection(node: number, why: number): number {
    const channel = this.network.channelTo(node)
    return this.closeChannel(node, why, channel?.event ?? this.cause, channel?.connectEvent ?? -1)
  }

  /** Closes a connection whose request timed out. Returns the CLOSE event. */
  closeLateRequest(node: number, why: number, request: InFlightRequest | undefined): number {
    return this.closeChannel(node, why, request?.event ?? this.cause, request?.sentEvent ?? -1)
  }

  /** Handles a connection that the client has closed after a timeout. */
  timeOut(node: number, closeEvent: EventIndex): void {
    const outcome = this.behavior.timedOutFlag ? 'timedOut' : 'disconnected'
    this.processDisconnection(node, rule.RECONNECT_BACKOFF, closeEvent, { outcome, rejected: false })
  }

  private handleTimedOutRequests(): void {
    const { now } = this.engine
    const { expiryExcludesThrottle, sameBucketExpiry } = this.behavior
    const late = (request: InFlightRequest) =>
      isRequestExpired(expiryExcludesThrottle ? request : { ...request, throttle: ms(0) }, now)
    const { expiresFor } = this.behavior
    const lateOf = (requests: readonly InFlightRequest[] | undefined) =>
      expiresFor === 'any request' ? requests?.find(late) : requests?.slice(0, 1).find(late)
    const nodes = this.inFlight
      .keys(sameBucketExpiry === 'newest first')
      .filter((node) => lateOf(this.inFlight.get(node)) !== undefined)
    for (const node of nodes)
      this.timeOut(node, this.closeLateRequest(node, rule.REQUEST_TIMED_OUT, lateOf(this.inFlight.get(node))))
    if (nodes.length > 0) this.java?.afterDisconnects(this.cause)
    this.earliestDeadline = Infinity
    for (const requests of this.inFlight.values()) for (const request of requests) this.noteDeadline(request)
  }

  /** KIP-1102: rebootstraps if there has been no metadata for longer than the trigger. */
  private handleRebootstrap(): void {
    if (!this.java?.needsRebootstrap()) return
    const cause = this.updater.metadata.event
    for (const node of [...this.updater.metadata.order]) {
      const event = this.closeChannel(node, rule.REBOOTSTRAP_TRIGGERED, cause, -1)
      const c = this.connection(node)
      if (c.state === 'CONNECTING' || isConnected(c)) this.processDisconnection(node, rule.REBOOTSTRAP_TRIGGERED, event)
    }
    this.java.rebootstrap(rule.REBOOTSTRAP_TRIGGERED, cause)
  }

  /** processDisconnection, with the steps in Kafka's order. */
  private processDisconnection(
    node: number,
    why: number,
    cause: EventIndex,
    how: Disconnection = CONNECTION_LOST,
  ): void {
    const c = this.connection(node)
    this.applyEvent(c, 'disconnected', why, cause)
    this.apiVersions.remove(node)
    if (how.rejected) {
      this.applyEvent(c, 'authenticationFailed', rule.AUTHENTICATION, c.event)
      this.java?.handleRejection(c.event)
    }
    this.cancelInFlight(node, how.outcome, c.event, this.completions)
    this.java?.handleServerDisconnect(c.event, how.rejected)
    this.onDisconnect(node)
  }

  /** cancelInFlightRequests, in the release's order. If `into` is undefined, callers are not notified. */
  private cancelInFlight(node: number, outcome: RequestEnd, event: EventIndex, into: Completion[] | undefined): void {
    const requests = this.inFlight.get(node)
    if (!requests) return
    this.inFlight.delete(node)
    for (const request of this.behavior.cancels === 'newest first' ? requests.toReversed() : requests) {
      if (request.api === 'METADATA') this.java?.handleFailedRequest(rule.UPDATE_FAILED, event)
      else if (request.request !== undefined) into?.push({ request: request.request, node, outcome, event })
    }
  }

  /** Applies an event to a connection and keeps its cause for the following events. */
  applyEvent(c: Connection, event: ConnectionEvent, why: number, cause: EventIndex): void {
    this.cause = cause
    this.connections.applyEvent(c, event, why, cause)
  }

  connectionEnds(): FinalConnectionState[] {
    return this.connections.finalStates()
  }

  metadataEnd(): FinalMetadataState {
    const { order, lastRefreshAt, lastSuccessAt, attempts, equivalent, requested, partial } = this.updater.metadata
    return {
      order,
      lastRefresh: lastRefreshAt,
      lastSuccess: lastSuccessAt,
      attempts,
      equivalent,
      requested: requested || partial,
    }
  }
}
