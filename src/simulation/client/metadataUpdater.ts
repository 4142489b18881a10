// Models      a client's metadata updates, and how disconnects affect them.
// Kafka       clients/NetworkClient.DefaultMetadataUpdater; Metadata.rebootstrap (KIP-899, KIP-1102).
// Leaves out  the admin client's own updater (see calls/adminCall.ts).

import { uniformIntBelow } from '../../base/core/engine/randomSource.ts'
import { elapsed, FOREVER, type Instant, type Ms, ms } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { BrokerResponse } from '../network/channel.ts'
import { type Backoff, createBackoff } from './backoff.ts'
import { canConnect } from './connection.ts'
import type { Connections } from './connections.ts'
import type { Api } from './inFlightRequests.ts'
import type { ClientBehavior } from './input/behavior.ts'
import { leastLoadedNode, type NodeSelection, type NodeSelectionContext } from './leastLoadedNode.ts'
import type { Metadata, MetadataContext, UpdateWait } from './metadata.ts'
import * as machine from './metadata.ts'
import type { PollingClient, PollWait } from './pollingClient.ts'
import { CHOSEN } from './trace/events.ts'
import * as rule from './trace/rules.ts'
import { CLIENT_SUBJECT } from './trace/subjects.ts'
import type { Updater } from './updater.ts'

/** The trace rule for choosing a node that is not connected yet. */
const choiceRules: { readonly [choice in ClientBehavior['nodeChoice']]: number } = {
  'idle, or fewest in flight': rule.CHOSEN_FEWEST_IN_FLIGHT,
  'fewest in flight': rule.CHOSEN_FEWEST_IN_FLIGHT,
  'last visited': rule.CHOSEN_LAST_VISITED,
  'fewest failures': rule.CHOSEN_FEWEST_FAILURES,
  'fewest failures, first visited': rule.CHOSEN_FEWEST_FAILURES,
  'oldest attempt': rule.CHOSEN_OLDEST_ATTEMPT,
}

const LONG_AGO = Number.NEGATIVE_INFINITY as Instant
const OFFSET = word('offset')
const ZERO = ms(0)

/** The client interface that the updater uses. */
export type UpdatingClient = Omit<PollingClient, 'connection'> &
  NodeSelectionContext & {
    readonly connections: Connections
    /** initiateConnect. */
    connect(node: number, why: number, cause: EventIndex, armedBy: EventIndex): void
    send(node: number, api: Api, request: undefined, timeout: Ms, why: number, cause: EventIndex): number
    /** Closes a connection whose setup timed out. Returns the CLOSE event. */
    closeLateConnection(node: number, why: number): number
  }

export class MetadataUpdater implements Updater {
  readonly metadata: Metadata
  /** The disconnect callback of an updater that replaces this one (AdminMetadataManager.AdminMetadataUpdater). */
  externalUpdater: ((cause: EventIndex) => void) | undefined
  private fetchInProgress = false
  private fetchEvent = -1
  /** The event of the failed update that delays the next one, or -1. */
  private delayedBy = -1
  /** How many scans have led to a connect or a send. */
  private choices = 0
  /** KIP-1102: since when an update has been due without success. */
  private attemptsSince: Instant | undefined
  private readonly bootstrapNodes: readonly number[]
  private readonly context: MetadataContext & { now: Instant }
  private readonly nextUpdate: UpdateWait = { wait: ZERO, owner: 'retry' }
  /** Backoffs drawn since the last refresh, by failure count. */
  private readonly cachedDraws = new Map<number, Ms>()
  private cachedSince = Number.NaN

  constructor(private readonly client: UpdatingClient) {
    const { behavior } = client
    const { config, hosts, metadata } = client.world
    const grows = behavior.retryBackoff === 'exponential'
    this.bootstrapNodes = hosts.flatMap((host) => (host.boot === undefined ? [] : [host.boot]))
    this.context = {
      now: client.engine.now,
      config,
      retry: grows ? createBackoff(config.retryBackoff, config.retryBackoffMax, behavior.backoff) : undefined,
      drawRetry: (failures, b, lastRefreshAt) => this.drawRetry(failures, b, lastRefreshAt),
    }
    const fresh = metadata.start === 'fresh'
    // Metadata.requestUpdateForNewTopics requests an update and skips the retry backoff.
    const firstUpdate = metadata.start === 'new topic' ? 'at once' : behavior.firstUpdate
    const waits = fresh || firstUpdate !== 'at once'
    const updatedAt = waits ? ((client.engine.now - (metadata.age ?? 0)) as Instant) : LONG_AGO
    this.metadata = {
      order: metadata.order ?? [],
      requested: !fresh && firstUpdate !== 'when asked for',
      partial: false,
      lastRefreshAt: updatedAt,
      lastSuccessAt: updatedAt,
      attempts: 0,
      // The response that listed the brokers counts as the first equivalent response.
      equivalent: metadata.known === 'brokers' ? 1 : 0,
      event: 0,
    }
  }

  /** Shuffles the initial node list, unless the world specifies its order. */
  start(): void {
    if (!this.client.world.metadata.order) this.metadata.order = this.client.shuffled(this.client.knownNodes())
    this.client.tracing.firstNodeList = this.metadata.order
  }

  /** isUpdateDue: no request is in flight and the wait for the next update is 0. */
  isUpdateDue(now: Instant): boolean {
    if (this.fetchInProgress || this.externalUpdater) return false
    this.context.now = now
    return machine.timeToNextUpdate(this.metadata, this.context, this.nextUpdate) === 0
  }

  /** maybeUpdate: starts an update if one is due. Returns how long the select may block. */
  maybeUpdate(): PollWait {
    const { client, metadata } = this
    if (this.externalUpdater) return { wait: FOREVER, rule: rule.WAIT_NOTHING, armedBy: -1 }
    const { config } = client
    const { now } = client.engine
    this.context.now = now
    machine.timeToNextUpdate(metadata, this.context, this.nextUpdate)
    const inProgress = this.fetchInProgress ? config.requestTimeout : ZERO
    if (Math.max(this.nextUpdate.wait, inProgress) > 0) return this.waitUntilDue(inProgress)
    if (client.behavior.rebootstrap === 'trigger') this.attemptsSince ??= now
    let { choice, offset } = this.choose(now)
    if (this.isRebootstrapEnabled() && choice.node === undefined && !choice.connectionReady) {
      this.rebootstrap(rule.REBOOTSTRAPPED, metadata.event)
      ;({ choice, offset } = this.choose(now))
    }
    if (choice.node === undefined) return this.reconnectBackoffWait()
    return this.update(choice.node, offset, now)
  }

  private waitUntilDue(inProgress: Ms): PollWait {
    const { wait, owner } = this.nextUpdate
    if (inProgress > wait) return { wait: inProgress, rule: rule.WAIT_METADATA, armedBy: this.fetchEvent }
    return { wait, rule: owner === 'age' ? rule.WAIT_AGE : rule.WAIT_RETRY, armedBy: this.metadata.event }
  }

  private reconnectBackoffWait(): PollWait {
    return { wait: this.client.config.reconnectBackoff, rule: rule.WAIT_BACKOFF, armedBy: this.metadata.event }
  }

  private update(node: number, offset: number, now: Instant): PollWait {
    const { client, metadata } = this
    const { requestTimeout } = client.config
    if (client.sendable(node)) {
      client.topic?.onRequestSent(now)
      this.fetchEvent = client.send(
        node,
        'METADATA',
        undefined,
        requestTimeout,
        rule.METADATA_SENT,
        this.recordChoice(node, offset, rule.CHOSEN_READY),
      )
      this.fetchInProgress = true
      this.delayedBy = -1
      return { wait: requestTimeout, rule: rule.WAIT_METADATA, armedBy: this.fetchEvent }
    }
    // Do not connect while any node is connecting (KAFKA-4024).
    if (metadata.order.some((id) => client.connection(id).state === 'CONNECTING')) return this.reconnectBackoffWait()
    if (canConnect(client.connection(node), now)) {
      client.connect(
        node,
        rule.CONNECT_METADATA,
        this.recordChoice(node, offset, choiceRules[client.behavior.nodeChoice]),
        this.delayedBy,
      )
      this.delayedBy = -1
      return this.reconnectBackoffWait()
    }
    return { wait: FOREVER, rule: rule.WAIT_NOTHING, armedBy: -1 }
  }

  /** leastLoadedNode for the client's caller. */
  leastLoaded(): number | undefined {
    const { client, metadata } = this
    // A producer polls before it connects for its ID. If its first update is due, that makes the first attempt.
    const isSecond = !client.world.apiCall && metadata.requested && metadata.lastRefreshAt === LONG_AGO
    const { node } = this.choose(client.engine.now, !isSecond).choice
    if (node !== undefined) this.choices++
    return node
  }

  /** Sets the node list from a response that the external updater requested. */
  setNodes(nodes: readonly number[], cause: EventIndex): void {
    const { client, metadata } = this
    metadata.order = client.shuffled(nodes)
    const age = client.engine.now + client.config.metadataMaxAge
    metadata.event = client.recordMetadata('updated', rule.UPDATE_ARRIVED, cause, age, metadata.order)
  }

  private choose(now: Instant, mayBeFirst = true): { choice: NodeSelection; offset: number } {
    const { client } = this
    if (client.behavior.setupTimeout === 'lazy') this.closeLateConnections()
    const { order } = this.metadata
    const drawn = client.random.draw(now, OFFSET, 0, this.choices, order.length, uniformIntBelow, 0)
    const offset = mayBeFirst ? client.scanOffset(drawn, order.length, this) : drawn
    return { choice: leastLoadedNode(client, order, offset, now), offset }
  }

  nodeFrom(offset: number): number | undefined {
    return leastLoadedNode(this.client, this.metadata.order, offset, this.client.engine.now).node
  }

  /** KIP-601 draft: leastLoadedNode closes timed-out connection attempts. This does not count as a failed update. */
  private closeLateConnections(): void {
    const { client } = this
    for (const node of client.connections.nodesWithSetupTimeout()) {
      const event = client.closeLateConnection(node, rule.SETUP_TIMED_OUT_LAZY)
      client.connections.applyEvent(client.connection(node), 'disconnected', rule.RECONNECT_BACKOFF, event)
    }
  }

  private recordChoice(node: number, offset: number, why: number): number {
    const { writer } = this.client.tracing
    this.choices++
    const event = writer.startEvent(
      this.client.engine.now,
      CLIENT_SUBJECT,
      CHOSEN,
      why,
      this.metadata.event,
      this.delayedBy,
    )
    writer.field(node)
    writer.field(offset)
    return event
  }

  /** The event of the failed update that delayed a METADATA request, or -1. */
  armedBy(api: Api): number {
    return api === 'METADATA' ? this.delayedBy : -1
  }

  /** handleSuccessfulResponse. */
  handleResponse(answer: BrokerResponse): void {
    const { client, metadata } = this
    const { now } = client.engine
    if (answer.rebootstrapRequired && this.hasRebootstrapTrigger()) {
      this.attemptsSince = LONG_AGO
    } else if (answer.brokers.length === 0) {
      this.failUpdate(rule.UPDATE_FAILED, answer.event)
    } else if (!this.fetchInProgress) {
      client.throw('NullPointerException', rule.METADATA_FORGOTTEN_BUG, answer.event)
      return
    } else {
      machine.applyUpdate(metadata, now, client.shuffled(answer.brokers), client.topic?.isPartialUpdate ?? false)
      if (client.topic?.applyLeaders(answer.leaders)) metadata.equivalent = 0
      this.attemptsSince = undefined
      metadata.event = client.recordMetadata(
        'updated',
        client.topic?.isMissing ? rule.TOPIC_UNKNOWN : rule.UPDATE_ARRIVED,
        answer.event,
        now + client.config.metadataMaxAge,
        metadata.order,
      )
      client.topic?.onResponseHandled()
      client.onMetadataUpdate(metadata.event)
    }
    this.fetchInProgress = false
  }

  /** handleFailedRequest: the request was lost. */
  handleFailedRequest(why: number, cause: EventIndex): void {
    this.fetchInProgress = false
    if (this.disconnectFailsUpdate()) this.failUpdate(why, cause)
  }

  /** handleFatalException, up to 2.4.0: a rejected handshake fails the requested update. */
  handleRejection(cause: EventIndex): void {
    if (this.disconnectFailsUpdate()) return
    this.fetchInProgress = false
    if (this.metadata.requested) this.failUpdate(rule.AUTHENTICATION, cause)
  }

  /** handleServerDisconnect. */
  handleServerDisconnect(cause: EventIndex, rejected: boolean): void {
    const { client } = this
    if (!this.disconnectFailsUpdate()) return
    if (this.externalUpdater) {
      this.externalUpdater(cause)
      return
    }
    if (this.isUpdateDue(client.engine.now)) this.handleFailedRequest(rule.UPDATE_FAILED_DUE, cause)
    if (rejected && client.behavior.tellsFatal)
      client.recordMetadata('fatal', rule.AUTHENTICATION, cause, Number.POSITIVE_INFINITY, [])
    this.requestUpdate(false, rule.UPDATE_ON_DISCONNECT, cause)
  }

  /** Up to 2.4.0: requests one update for all disconnects in a poll. */
  afterDisconnects(cause: EventIndex): void {
    if (!this.disconnectFailsUpdate() && !this.externalUpdater)
      this.requestUpdate(false, rule.UPDATE_ON_DISCONNECT, cause)
  }

  private disconnectFailsUpdate(): boolean {
    return this.client.behavior.lostConnection === 'fails an update'
  }

  /** Metadata.requestUpdate. */
  requestUpdate(byCaller: boolean, why: number, cause: EventIndex): void {
    machine.requestUpdate(this.metadata, byCaller)
    const event = this.client.recordMetadata('requested', why, cause, Number.POSITIVE_INFINITY, [])
    // A failed update remains the reason for the wait.
    if (this.delayedBy < 0) this.metadata.event = event
  }

  private failUpdate(why: number, cause: EventIndex): void {
    const { client, metadata } = this
    machine.failedUpdate(metadata, client.engine.now)
    metadata.event = client.recordMetadata('failed', why, cause, machine.retryAt(metadata, this.context), [])
    this.delayedBy = metadata.event
  }

  /** needsRebootstrap: the time without metadata is strictly greater than the trigger. */
  needsRebootstrap(): boolean {
    if (this.attemptsSince === undefined || !this.hasRebootstrapTrigger()) return false
    return elapsed(this.attemptsSince, this.client.engine.now) > this.client.config.rebootstrapTrigger
  }

  rebootstrap(why: number, cause: EventIndex): void {
    const { client, metadata } = this
    machine.applyRebootstrap(metadata, client.shuffled(this.bootstrapNodes))
    client.topic?.clear()
    if (client.behavior.rebootstrap === 'trigger') this.attemptsSince = client.engine.now
    metadata.event = client.recordMetadata('rebootstrap', why, cause, Number.POSITIVE_INFINITY, metadata.order)
  }

  private isRebootstrapEnabled(): boolean {
    return this.client.config.rebootstraps && this.client.behavior.rebootstrap !== 'none'
  }

  private hasRebootstrapTrigger(): boolean {
    return this.client.config.rebootstraps && this.client.behavior.rebootstrap === 'trigger'
  }

  private drawRetry(failures: number, b: Backoff, lastRefreshAt: Instant): Ms {
    if (b.exponentMax === 0) return ms(b.initial)
    const { client } = this
    const waited = client.engine.now - this.metadata.lastRefreshAt
    if (client.world.metadata.draws !== 'once') return client.drawBackoff('metadata', NONE, failures, b, waited)
    if (lastRefreshAt !== this.cachedSince) this.cachedDraws.clear()
    this.cachedSince = lastRefreshAt
    const kept = this.cachedDraws.get(failures)
    if (kept !== undefined) return kept
    const value = client.drawBackoff('metadata', NONE, failures, b)
    this.cachedDraws.set(failures, value)
    return value
  }
}
