// Models      the client's metadata for the producer's single topic, and how updates are requested.
// Kafka       producer/internals/ProducerMetadata (newTopics); Cluster.leaderFor;
//             Metadata.updateLatestMetadata, requestUpdateForNewTopics.
// Leaves out  metadata.max.idle.ms.

import { elapsed, type Instant } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Word } from '../../base/core/trace/words.ts'
import type { ClientConfig, Leaders, ProducerWorld } from '../client/input/world.ts'
import type { Metadata } from '../client/metadata.ts'
import * as producing from '../client/trace/producerRules.ts'

/** The client interface that TopicMetadata uses. */
type MetadataClient = {
  readonly world: { readonly config: Pick<ClientConfig, 'metadataMaxAge'> }
  metadata(): Metadata | undefined
  lastMetadataEvent(): EventIndex
  askForUpdate(byCaller: boolean, why: number, cause: EventIndex): void
  recordMetadata(what: Word, why: number, cause: EventIndex, retryAt: number, order: readonly number[]): number
}

export class TopicMetadata {
  /** The topic was added to the client's metadata, so full updates include it. */
  added: boolean
  /** The leaders from the last response. Undefined if they are unknown or were cleared. */
  current: Leaders | undefined
  /** Called after `current` is set. */
  onChange: (() => void) | undefined
  /** The last response reported UNKNOWN_TOPIC_OR_PARTITION. */
  isMissing = false
  /** The in-flight request covers new topics only (2.5). */
  isPartialUpdate = false
  /** The last seen leader epochs. Undefined if no response has included the topic. */
  private lastSeenEpochs: readonly number[] | undefined
  /** How often the topic was requested as a new topic: in total, and before the in-flight request. */
  private requestVersion = 0
  private sentRequestVersion = 0

  constructor(
    private readonly client: MetadataClient,
    private readonly producer: Pick<ProducerWorld, 'behavior' | 'topicKnown' | 'leaders'>,
  ) {
    this.added = producer.topicKnown
    this.current = producer.topicKnown && !producer.leaders.at(0)?.isMissing ? producer.leaders[0] : undefined
    this.lastSeenEpochs = this.current?.epochs
  }

  /** Called when the client starts. Requests an update if one is pending or a partition has no leader. */
  start(): void {
    const metadata = this.client.metadata()
    if (metadata === undefined) return
    metadata.equivalent = 0
    if (metadata.requested || this.needsLeaderUpdate())
      this.client.askForUpdate(false, producing.UPDATE_INCOMPLETE, metadata.event)
  }

  leader(partition: number): number | undefined {
    return this.current?.leaders[partition]
  }

  epoch(partition: number): number | undefined {
    return this.current?.epochs[partition]
  }

  /**
   * requestUpdateForTopic: skips the backoff for a new topic, and calls requestUpdate for any other. With partial
   * updates, a topic is new until a response includes it. Without them, it is new only until it is added.
   */
  requestUpdate(why: number, cause: EventIndex): void {
    const { client } = this
    const { newTopic } = this.producer.behavior
    const metadata = client.metadata()
    const isNew = this.hasPartialUpdates ? this.lastSeenEpochs === undefined : !this.added
    if (metadata === undefined || !isNew || newTopic === 'in turn') {
      client.askForUpdate(false, why, cause)
      return
    }
    metadata.lastRefreshAt = Number.NEGATIVE_INFINITY as Instant
    metadata.equivalent = 0
    metadata[this.hasPartialUpdates ? 'partial' : 'requested'] = true
    if (this.checksResponse) this.requestVersion++
    client.recordMetadata('requested', why, cause, Number.POSITIVE_INFINITY, [])
  }

  /** Called when the client sends a metadata request. */
  onRequestSent(now: Instant): void {
    const metadata = this.client.metadata()
    this.sentRequestVersion = this.requestVersion
    const age = metadata ? elapsed(metadata.lastSuccessAt, now) : 0
    this.isPartialUpdate =
      metadata?.partial === true && !metadata.requested && age < this.client.world.config.metadataMaxAge
  }

  /** Whether the request that is sent names the topic. A partial update names it only until a response has included it. */
  get isInRequest(): boolean {
    return this.added && !(this.isPartialUpdate && this.lastSeenEpochs !== undefined)
  }

  /**
   * Applies the leaders from a response if the client tracks the topic (retainTopic). Returns true if there is a new
   * epoch or no epochs at all. The response then does not count as equivalent (3.7).
   */
  applyLeaders(received: Leaders | undefined): boolean {
    if (received === undefined || !this.added) return false
    this.isMissing = received.isMissing === true
    if (this.isMissing) {
      this.current = undefined
      // The topic is no longer new (ProducerMetadata.update), so further updates wait for the backoff.
      this.lastSeenEpochs = []
      this.onChange?.()
      return false
    }
    const { epochs } = received
    const news =
      epochs.length === 0 || epochs.some((epoch, partition) => epoch > (this.lastSeenEpochs?.[partition] ?? -1))
    this.current = this.withoutOlderEpochs(received)
    this.lastSeenEpochs = this.current.epochs
    this.onChange?.()
    return news
  }

  /** Metadata.updatePartitionLeadership. */
  applyNewerLeaders(received: Leaders): void {
    if (!this.current) return
    this.current = this.withoutOlderEpochs(received)
    this.lastSeenEpochs = this.current.epochs
    this.onChange?.()
  }

  /** A broker that has missed a change cannot undo what the client knows (Metadata.updateLatestMetadata). */
  private withoutOlderEpochs(received: Leaders): Leaders {
    const known = this.current
    if (!known || !received.epochs.some((epoch, partition) => epoch < known.epochs[partition])) return received
    const newest = received.epochs.map((epoch, partition) => (epoch < known.epochs[partition] ? known : received))
    return {
      at: received.at,
      leaders: newest.map(({ leaders }, partition) => leaders[partition]),
      epochs: newest.map(({ epochs }, partition) => epochs[partition]),
    }
  }

  /**
   * Called after a response is handled. Requests another update if a partition has no leader or the topic was requested
   * again in the meantime. A partial update leaves a request for a full one pending.
   */
  onResponseHandled(): void {
    const { client } = this
    const metadata = client.metadata()
    if (metadata === undefined) return
    const isOutdated = this.requestVersion > this.sentRequestVersion
    if (isOutdated) metadata[this.hasPartialUpdates ? 'partial' : 'requested'] = true
    if (isOutdated || metadata.requested)
      client.recordMetadata('requested', producing.UPDATE_INCOMPLETE, metadata.event, Number.POSITIVE_INFINITY, [])
    else if (this.needsLeaderUpdate())
      client.askForUpdate(false, producing.UPDATE_INCOMPLETE, client.lastMetadataEvent())
  }

  /** A rebootstrap clears the leaders and the topic id, so the next response counts as new. */
  clear(): void {
    this.current = undefined
    if (this.lastSeenEpochs) this.lastSeenEpochs = []
    this.onChange?.()
  }

  /** A missing topic, or LEADER_NOT_AVAILABLE for a partition, triggers another update (2.3). */
  private needsLeaderUpdate(): boolean {
    return this.checksResponse && (this.current?.leaders.includes(undefined) ?? this.isMissing)
  }

  private get hasPartialUpdates(): boolean {
    return this.producer.behavior.newTopic === 'at once, looked through'
  }

  private get checksResponse(): boolean {
    return this.hasPartialUpdates || this.producer.behavior.newTopic === 'at once, in full'
  }
}
