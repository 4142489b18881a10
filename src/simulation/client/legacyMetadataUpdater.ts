// Models      metadata updates of a client before 0.10.2: when one is due and which node gets the request.
// Kafka       clients/NetworkClient.maybeUpdateMetadata and leastLoadedNode, clients/Metadata (0.8.2 to 0.10.1).

import { uniformIntBelow } from '../../base/core/engine/randomSource.ts'
import { type Instant, ms, remaining } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { LegacyBehavior } from './input/behavior.ts'
import { canConnect, isBlackedOut, type LegacyConnection } from './legacyConnection.ts'
import type { FinalMetadataState, PollingClient, PollWait } from './pollingClient.ts'
import { CHOSEN } from './trace/events.ts'
import * as rule from './trace/rules.ts'
import { CLIENT_SUBJECT } from './trace/subjects.ts'

/** The bound for Random.nextInt(). 0.8 draws its scan offset once, from all positive ints. */
const INT_MAX = 2_147_483_647

/** What the updater needs from its network client. */
interface LegacyUpdatingClient extends PollingClient {
  readonly behavior: LegacyBehavior
  connection(node: number): LegacyConnection
  sendable(node: number): boolean
  send(node: number, api: 'METADATA', request: undefined, why: number, cause: EventIndex): number
  connect(c: LegacyConnection, why: number, cause: EventIndex, armedBy: EventIndex): void
  elapsedPollEvent(): EventIndex
}

export class LegacyMetadataUpdater {
  fetchInProgress = false
  metadataEvent = 0
  fetchEvent = -1
  private order: readonly number[] = []
  private requested = false
  private lastRefreshAt = 0 as Instant
  private lastSuccessAt = 0 as Instant
  noNodeAvailableAt = Number.NEGATIVE_INFINITY as Instant
  /** 0.8: one offset for all scans. */
  private offset = 0
  private scans = 0
  private scanOffset = 0

  constructor(private readonly client: LegacyUpdatingClient) {}

  start(): void {
    const { apiCall, metadata } = this.client.world
    // KafkaConsumer's constructor dates its bootstrap list to 1970, so an update is due immediately.
    if (apiCall && metadata.known === 'bootstrap') {
      this.lastRefreshAt = Number.NEGATIVE_INFINITY as Instant
      this.lastSuccessAt = this.lastRefreshAt
    }
    this.order = metadata.order ?? this.client.shuffled(this.client.knownNodes())
    if (this.client.behavior.scanOffset === 'once') this.fixOffset(metadata.firstNodes ?? [])
  }

  /**
   * Draws the offset of all scans, as the constructor of NetworkClient does up to 0.9.0.0. So a scenario can prescribe
   * only where the scans start and the order of the list, and not the node of each attempt.
   */
  private fixOffset(firstNodes: readonly number[]): void {
    this.offset = this.drawOffset(INT_MAX)
    if (firstNodes.length === this.order.length) this.order = firstNodes
    const start = this.order.indexOf(firstNodes[0])
    if (start >= 0) this.offset += start - (this.offset % this.order.length)
  }

  handleMetadata(answer: BrokerResponse): void {
    this.fetchInProgress = false
    if (answer.brokers.length === 0) {
      if (this.client.behavior.emptyAnswer !== 'ignored') this.fail(answer.event)
      return
    }
    this.lastRefreshAt = this.client.callbackClock()
    this.lastSuccessAt = this.client.callbackClock()
    this.requested = false
    this.order = this.client.shuffled(answer.brokers)
    this.client.topic?.applyLeaders(answer.leaders)
    this.metadataEvent = this.client.recordMetadata(
      'updated',
      this.client.topic?.isMissing ? rule.TOPIC_UNKNOWN : rule.UPDATE_ARRIVED,
      answer.event,
      this.client.callbackClock() + this.client.config.metadataMaxAge,
      this.order,
    )
    this.client.onMetadataUpdate(this.metadataEvent)
  }

  /** Metadata.timeToNextUpdate: 0 if an update is due. */
  private timeToNextUpdate(now: Instant): number {
    const { metadataMaxAge, retryBackoff } = this.client.config
    const since = this.client.behavior.emptyAnswer === 'fails' ? this.lastSuccessAt : this.lastRefreshAt
    const toExpire = this.requested ? 0 : Math.max(since + metadataMaxAge - now, 0)
    return Math.max(toExpire, this.lastRefreshAt + retryBackoff - now)
  }

  isUpdateDue(now: Instant): boolean {
    return !this.fetchInProgress && this.timeToNextUpdate(now) === 0
  }

  /**
   * Starts a due update immediately. The next select does not block, so consecutive iterations can connect to different
   * nodes.
   */
  maybeUpdate(): PollWait {
    const { now } = this.client.engine
    const toNext = this.timeToNextUpdate(now)
    const toNode = remaining((this.noNodeAvailableAt + this.client.config.retryBackoff) as Instant, now)
    const wait = Math.max(toNext, toNode, this.fetchInProgress ? INT_MAX : 0)
    if (wait === 0) {
      this.update(now)
      return { wait: ms(0), rule: rule.WAIT_NOTHING, armedBy: this.metadataEvent }
    }
    if (this.fetchInProgress) return { wait: ms(wait), rule: rule.WAIT_RESPONSE, armedBy: this.fetchEvent }
    if (toNode > toNext) return { wait: ms(wait), rule: rule.WAIT_NO_NODE, armedBy: this.metadataEvent }
    const why = this.isHeldByRetry(now, toNext) ? rule.WAIT_RETRY : rule.WAIT_AGE
    return { wait: ms(wait), rule: why, armedBy: this.metadataEvent }
  }

  /** Whether the next update is waiting for the retry backoff rather than for the metadata to expire. */
  private isHeldByRetry(now: Instant, toNext: number): boolean {
    return this.requested || toNext === this.lastRefreshAt + this.client.config.retryBackoff - now
  }

  private update(now: Instant): void {
    const node = this.leastLoadedNode()
    if (node !== undefined && this.client.sendable(node)) {
      this.fetchInProgress = true
      this.client.send(node, 'METADATA', undefined, rule.METADATA_SENT, this.recordChoice(node))
    } else if (
      node !== undefined &&
      canConnect(this.client.connection(node), now, this.client.config.reconnectBackoff)
    ) {
      const c = this.client.connection(node)
      this.client.connect(c, rule.CONNECT_METADATA, this.recordChoice(node), -1)
    } else {
      this.noNodeAvailableAt = now
    }
  }

  leastLoadedNode(): number | undefined {
    const { client, order } = this
    if (client.behavior.scanOffset === 'each scan')
      this.offset = client.scanOffset(this.drawOffset(order.length), order.length, this)
    this.scanOffset = this.offset % Math.max(order.length, 1)
    return this.nodeFrom(this.scanOffset)
  }

  /**
   * A single pass. Returns the first idle connected node, or else the node with the fewest in-flight requests that is
   * not blacked out.
   */
  nodeFrom(offset: number): number | undefined {
    const { order } = this
    const { now } = this.client.engine
    let found: number | undefined
    let fewest = Number.POSITIVE_INFINITY
    for (let i = 0; i < order.length; i++) {
      const node = order[(offset + i) % order.length]
      const c = this.client.connection(node)
      const inFlight = this.client.inFlight.get(node)?.length ?? 0
      if (inFlight === 0 && c.state === 'CONNECTED') return node
      if (inFlight < fewest && !isBlackedOut(c, now, this.client.config.reconnectBackoff)) {
        fewest = inFlight
        found = node
      }
    }
    return found
  }

  /** Writes a CHOSEN event. It is armed by the last select if that select used its full timeout. */
  private recordChoice(node: number): number {
    const { writer } = this.client.tracing
    const why = this.client.behavior.scanOffset === 'once' ? rule.CHOSEN_FIXED_OFFSET : rule.CHOSEN_RANDOM_OFFSET
    const event = writer.startEvent(
      this.client.engine.now,
      CLIENT_SUBJECT,
      CHOSEN,
      why,
      this.metadataEvent,
      this.client.elapsedPollEvent(),
    )
    writer.field(node)
    writer.field(this.scanOffset)
    return event
  }

  private drawOffset(bound: number): number {
    return this.client.random.draw(this.client.engine.now, word('offset'), 0, this.scans++, bound, uniformIntBelow, 0)
  }

  /** Metadata.requestUpdate. It is recorded only if no update was requested yet. */
  request(why: number, cause: EventIndex): void {
    if (this.requested) return
    this.requested = true
    this.metadataEvent = this.client.recordMetadata('requested', why, cause, Number.POSITIVE_INFINITY, [])
  }

  private fail(cause: EventIndex): void {
    if (this.lastRefreshAt === this.client.callbackClock()) return
    this.lastRefreshAt = this.client.callbackClock()
    this.metadataEvent = this.client.recordMetadata(
      'failed',
      rule.UPDATE_FAILED,
      cause,
      this.client.callbackClock() + this.client.config.retryBackoff,
      [],
    )
  }

  /** The METADATA request in flight timed out (draft of KIP-19). */
  handleExpiry(event: EventIndex): void {
    this.fetchInProgress = false
    this.requested = true
    this.fail(event)
  }

  metadataEnd(): FinalMetadataState {
    const { order, lastRefreshAt, lastSuccessAt, requested } = this
    return { order, lastRefresh: lastRefreshAt, lastSuccess: lastSuccessAt, attempts: 0, equivalent: 0, requested }
  }
}
