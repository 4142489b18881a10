// Models      one Kafka client's network layer: the poll loop, in Kafka's own order.
// Kafka       clients/NetworkClient.poll and its handlers.
// Leaves out  telemetry, the asynchronous DNS bootstrap of 4.4.

import type { Engine } from '../../../../base/core/engine/engine.ts'
import type { RandomSource } from '../../../../base/core/engine/randomSource.ts'
import { JavaHashMap } from '../../../../base/core/javaHashMap.ts'
import { FOREVER, later, type Ms, ms, plus, remaining } from '../../../../base/core/time.ts'
import type { ClientBehavior } from '../../behavior/connections.ts'
import type { ClientWorld } from '../../compile/world.ts'
import * as rule from '../../trace/rules.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { Disconnect } from '../network/selector.ts'
import type { TraceContext } from '../subjects.ts'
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

/** How a connection ended: the outcome reported to callers, and whether the broker rejected the handshake. */
type Disconnection = { readonly outcome: RequestEnd; readonly rejected: boolean }

const CONNECTION_LOST: Disconnection = { outcome: 'disconnected', rejected: false }

export class NetworkClient extends PollingClient {
  readonly connections: Connections
  readonly updater: MetadataUpdater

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
    this.connections = new Connections(this, behavior)
    this.updater = new MetadataUpdater(this)
  }

  protected begin(cause: number): void {
    this.cause = cause
    this.updater.start()
  }

  connection(node: number): Connection {
    return this.connections.of(node)
  }

  inFlightTo(node: number): number {
    return this.inFlight.get(node)?.length ?? 0
  }

  ready(node: number, cause: number): boolean {
    const { now } = this.engine
    if (this.isReady(node)) return true
    const c = this.connection(node)
    if (canConnect(c, now)) this.connect(node, rule.CONNECT_CALLER, cause, c.row)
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
  connect(node: number, why: number, cause: number, armedBy: number): void {
    const c = this.connection(node)
    this.connections.applyEvent(c, 'connecting', why, cause, armedBy)
    this.network.connect(
      node,
      c.address,
      this.behavior.setupTimeout === 'none' ? FOREVER : c.setupTimeout,
      c.row,
      c.resolvedAt,
    )
  }

  leastLoaded(): number | undefined {
    return this.updater.leastLoaded()
  }

  override keepNoMetadata(lost: (cause: number) => void): void {
    this.updater.externalUpdater = lost
  }

  override learn(nodes: readonly number[], cause: number): void {
    this.updater.setNodes(nodes, cause)
  }

  sendUser(node: number, request: number, timeout: Ms): void {
    this.send(node, 'USER', request, timeout, rule.USER_SENT, this.connection(node).row)
  }

  askForUpdate(byCaller: boolean, why: number, cause: number): void {
    this.updater.requestUpdate(byCaller, why, cause)
  }

  sendProduce(node: number, produce: ProducePayload, why: number): number {
    return this.sendForProducer(node, 'PRODUCE', why, this.connection(node).row, produce)
  }

  /** Sends a request of the Sender and returns its correlation id. */
  sendForProducer(node: number, api: Api, why: number, cause: number, produce?: ProducePayload): number {
    const request = this.nextCorrelation()
    const timeout = this.config.requestTimeout
    this.dispatch({ node, api, request, timeout, version: 0, produce, rule: why, cause, armedBy: -1 }, request)
    return request
  }

  override metadata(): Metadata {
    return this.updater.metadata
  }

  lastMetadataRow(): number {
    return this.updater.metadata.row
  }

  /** Sends a request and returns its SEND row. */
  send(
    node: number,
    api: Api,
    request: number | undefined,
    timeout: Ms,
    why: number,
    cause: number,
    version = 0,
  ): number {
    const armedBy = this.updater.armedBy(api)
    return this.dispatch(
      { node, api, request, timeout, version, produce: undefined, rule: why, cause, armedBy },
      this.nextCorrelation(),
    )
  }

  /** NetworkClient.disconnect: in-flight requests complete as disconnected at the next poll. */
  disconnect(node: number, cause: number): void {
    const c = this.connection(node)
    if (c.state === 'ABSENT' || isDisconnected(c)) return
    const row = this.closeChannel(node, rule.CALLER_CLOSED, cause, -1)
    this.cancelInFlight(node, 'disconnected', row, this.abortedSends)
    this.applyEvent(c, 'disconnected', rule.RECONNECT_BACKOFF, row)
  }

  /** NetworkClient.close: removes the node's state and discards its in-flight requests. */
  close(node: number, cause: number): void {
    const row = this.closeChannel(node, rule.CALLER_CLOSED, cause, -1)
    this.cancelInFlight(node, 'disconnected', row, undefined)
    const c = this.connection(node)
    if (c.state !== 'ABSENT') this.connections.applyEvent(c, 'removed', rule.CALLER_CLOSED, row)
    if (this.behavior.closeForgetsVersions) this.apiVersions.remove(node)
  }

  /** pollDelayMs: the poll timeout of a caller that waits for this node, and its reason. */
  pollDelay(node: number): PollWait {
    const { now } = this.engine
    const c = this.connection(node)
    const throttled = remaining(c.throttledUntil, now)
    if (isConnected(c) && throttled > 0) return { wait: throttled, rule: rule.WAIT_THROTTLE, armedBy: c.row }
    const wait = connectionDelay(c, now, this.behavior)
    return { wait, rule: c.state === 'CONNECTING' ? rule.WAIT_SETUP : rule.WAIT_RECONNECT, armedBy: c.row }
  }

  override quietUntil(): number {
    const { requested, partial, lastSuccessAt } = this.updater.metadata
    if (requested || partial || this.inFlight.values().some(({ length }) => length > 0)) return this.engine.now
    return Math.min(lastSuccessAt + this.config.metadataMaxAge, this.network.quietUntil())
  }

  // The poll loop.

  protected selectReturned(): void {
    this.cause = this.pollRow
    this.handleCompletedReceives()
    if (this.thrown) return
    this.handleDisconnections()
    this.handleConnections()
    this.apiVersions.handleInitiateApiVersionRequests()
    this.handleTimedOutConnections()
    if (this.thrown) return
    if (this.engine.now > this.earliestDeadline) this.handleTimedOutRequests()
    this.handleRebootstrap()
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
    return requestTimeout < least.wait ? { wait: requestTimeout, rule: rule.WAIT_REQUEST, armedBy: -1 } : least
  }

  private handleCompletedReceives(): void {
    for (const answer of this.network.received) {
      const { node } = answer.channel
      const request = this.inFlight.get(node)?.shift()
      if (request !== answer.request) continue
      this.cause = answer.row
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
    for (const { node, rejected, row } of lost.values()) {
      this.processDisconnection(node, rule.DISCONNECT_SEEN, row, { outcome: 'disconnected', rejected })
    }
    this.updater.afterDisconnects(this.cause)
  }

  private handleConnections(): void {
    for (const channel of this.network.connected) {
      if (!channel.open) continue
      const c = this.connection(channel.node)
      if (this.world.asksApiVersions) {
        this.applyEvent(c, 'tcpUp', rule.TCP_UP, channel.row)
        this.apiVersions.queueRequest(c.node)
      } else {
        this.applyEvent(c, 'ready', rule.NOW_READY, channel.row)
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

  /** Closes a connection whose setup timed out. Returns the CLOSE row. */
  closeLateConnection(node: number, why: number): number {
    const channel = this.network.channelTo(node)
    return this.closeChannel(node, why, channel?.row ?? this.cause, channel?.connectRow ?? -1)
  }

  private handleTimedOutRequests(): void {
    const { now } = this.engine
    const { timedOutFlag, expiryExcludesThrottle, sameBucketExpiry } = this.behavior
    const late = (request: InFlightRequest) =>
      isRequestExpired(expiryExcludesThrottle ? request : { ...request, throttle: ms(0) }, now)
    const { expiresFor } = this.behavior
    const lateOf = (requests: readonly InFlightRequest[] | undefined) =>
      expiresFor === 'any request' ? requests?.find(late) : requests?.slice(0, 1).find(late)
    const nodes = this.inFlight
      .keys(sameBucketExpiry === 'newest first')
      .filter((node) => lateOf(this.inFlight.get(node)) !== undefined)
    const outcome = timedOutFlag ? 'timedOut' : 'disconnected'
    for (const node of nodes) {
      const request = lateOf(this.inFlight.get(node))
      const row = this.closeChannel(node, rule.REQUEST_TIMED_OUT, request?.row ?? this.cause, request?.sentRow ?? -1)
      this.processDisconnection(node, rule.RECONNECT_BACKOFF, row, { outcome, rejected: false })
    }
    if (nodes.length > 0) this.updater.afterDisconnects(this.cause)
    this.earliestDeadline = Infinity
    for (const requests of this.inFlight.values()) for (const request of requests) this.noteDeadline(request)
  }

  /** KIP-1102: rebootstraps if there has been no metadata for longer than the trigger. */
  private handleRebootstrap(): void {
    if (!this.updater.needsRebootstrap()) return
    const cause = this.updater.metadata.row
    for (const node of [...this.updater.metadata.order]) {
      const row = this.closeChannel(node, rule.REBOOTSTRAP_TRIGGERED, cause, -1)
      const c = this.connection(node)
      if (c.state === 'CONNECTING' || isConnected(c)) this.processDisconnection(node, rule.REBOOTSTRAP_TRIGGERED, row)
    }
    this.updater.rebootstrap(rule.REBOOTSTRAP_TRIGGERED, cause)
  }

  /** processDisconnection, with the steps in Kafka's order. */
  private processDisconnection(node: number, why: number, cause: number, how: Disconnection = CONNECTION_LOST): void {
    const c = this.connection(node)
    this.applyEvent(c, 'disconnected', why, cause)
    this.apiVersions.remove(node)
    if (how.rejected) {
      this.applyEvent(c, 'authenticationFailed', rule.AUTHENTICATION, c.row)
      this.updater.handleRejection(c.row)
    }
    this.cancelInFlight(node, how.outcome, c.row, this.completions)
    this.updater.handleServerDisconnect(c.row, how.rejected)
    this.onDisconnect(node)
  }

  /** cancelInFlightRequests, in the release's order. If `into` is undefined, callers are not notified. */
  private cancelInFlight(node: number, outcome: RequestEnd, row: number, into: Completion[] | undefined): void {
    const requests = this.inFlight.get(node)
    if (!requests) return
    this.inFlight.delete(node)
    for (const request of this.behavior.cancels === 'newest first' ? requests.toReversed() : requests) {
      if (request.api === 'METADATA') this.updater.handleFailedRequest(rule.UPDATE_FAILED, row)
      else if (request.request !== undefined) into?.push({ request: request.request, node, outcome, row })
    }
  }

  /** Applies an event to a connection and keeps its cause for the following events. */
  applyEvent(c: Connection, event: ConnectionEvent, why: number, cause: number): void {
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
