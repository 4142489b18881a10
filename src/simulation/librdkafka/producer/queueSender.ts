// Models      how librdkafka's broker threads send the queued records, and complete, retry or expire them.
// librdkafka  rd_kafka_toppar_producer_serve, rd_kafka_ProduceRequest, rd_kafka_handle_Produce_error,
//             rd_kafka_topic_set_notexists.
// Leaves out  that each partition has its own requests. One request has all ready partitions of its broker.

import { FOREVER, type Instant, ms, NEVER, remaining } from '../../../base/core/time.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import type { ProducerWorld } from '../../client/input/world.ts'
import { NetworkClient } from '../../client/networkClient.ts'
import type { Completion, PollingClient, PollWait } from '../../client/pollingClient.ts'
import * as producing from '../../client/trace/producerRules.ts'
import * as rule from '../../client/trace/rules.ts'
import type { Batch } from '../../producer/batch.ts'
import { type BatchListener, payloadOf, type RecordSender } from '../../producer/sender.ts'
import type { TopicMetadata } from '../../producer/topicMetadata.ts'
import { errorNameOf, failureOf, type ProduceFailure } from './errors.ts'
import { Idempotence } from './idempotence.ts'
import { ConnectionProbes } from './probes.ts'
import { ProducerIdTimer } from './producerId.ts'
import { type RecordQueues, scanFrom } from './recordQueues.ts'

/** The timeout of a request whose oldest record has expired since the last scan. */
const LAST_CHANCE_MS = 100

/** The default of topic.metadata.propagation.max.ms. A new producer waits this long for a topic to appear. */
const PROPAGATION_MS = 30_000

const IDLE: PollWait = { wait: FOREVER, rule: rule.WAIT_CALLER, armedBy: -1 }

export class QueueSender implements RecordSender {
  readonly blockedFor = []
  /** The event of the metadata response since which the topic counts as unknown, or -1. */
  unknownTopicEvent = -1
  private readonly inFlight = new Map<number, readonly Batch[]>()
  private readonly idempotence: Idempotence | undefined
  /** Defined until a new idempotent producer has its ID. */
  private idTimer: ProducerIdTimer | undefined
  private readonly probes: ConnectionProbes
  private nextScanAt = NEVER
  /** By partition, the state event of its leader's connection at its last scan. A change causes another scan. */
  private readonly scannedStateEvents: EventIndex[] = []
  /** When the topic was added, or last changed from missing to existing, in ms. PROPAGATION_MS counts from then. */
  private topicStateAt: number
  private topicExists: boolean
  /** The shortest wait that the current `runOnce` has found. */
  private shortestWait = IDLE

  constructor(
    private readonly client: PollingClient,
    private readonly producer: ProducerWorld,
    private readonly queues: RecordQueues,
    private readonly topic: TopicMetadata,
    private readonly records: BatchListener,
  ) {
    const { idempotent } = producer.config
    this.idempotence = idempotent ? new Idempotence(producer) : undefined
    if (idempotent && producer.isNew && client instanceof NetworkClient) this.idTimer = new ProducerIdTimer(client)
    this.probes = new ConnectionProbes(client.config, producer.config)
    this.topicExists = topic.current !== undefined
    this.topicStateAt = this.topicExists ? -Infinity : 0
  }

  runOnce(): PollWait {
    const { client, queues, topic } = this
    this.shortestWait = this.idTimer?.turn() ?? IDLE
    if (queues.incomplete.size === 0) return this.shortestWait
    if (!topic.added) this.addTopic()
    this.scan()
    this.idempotence?.maybeBumpEpoch(queues.incomplete)
    const requests = new Map<number, Batch[]>()
    for (const partition of queues.busy.list) {
      const first = queues.firstOf(partition)
      const leader = topic.leader(partition)
      if (!first || !this.canSend(first, leader) || leader === undefined) continue
      const batches = this.drain(partition, leader)
      requests.set(leader, requests.get(leader)?.concat(batches) ?? batches)
    }
    for (const [node, batches] of requests) this.send(node, batches)
    this.planScan()
    // The next iteration sees what is behind the batches that were sent.
    if (requests.size > 0) client.wakeup()
    return this.shortestWait
  }

  metadataArrived(cause: EventIndex): void {
    const { now } = this.client.engine
    const { isMissing, current } = this.topic
    this.idTimer?.metadataArrived(cause)
    if (current && !this.topicExists) {
      this.topicExists = true
      this.topicStateAt = now
      this.unknownTopicEvent = -1
    }
    if (!isMissing || now < this.topicStateAt + PROPAGATION_MS) return
    this.topicExists = false
    if (this.unknownTopicEvent < 0) this.unknownTopicEvent = cause
    const queued = [...this.queues.incomplete].filter(({ state }) => state !== 'IN_FLIGHT')
    this.queues.clear()
    for (const batch of queued)
      this.finish(batch, 'failed', 'UNKNOWN_TOPIC_OR_PARTITION', producing.TOPIC_UNKNOWN, cause)
  }

  completed(completion: Completion, cause: EventIndex): void {
    const batches = this.inFlight.get(completion.request)
    if (batches === undefined) {
      if (this.idTimer?.completed(completion, cause)) this.idTimer = undefined
      return
    }
    this.inFlight.delete(completion.request)
    const failures = batches.map((_, nth) => failureOf(completion, nth))
    const jitter = failures.some(Boolean) ? this.queues.drawJitter() : 0
    batches.forEach((batch, nth) => {
      const failure = failures[nth]
      this.probes.end(batch.partition, failure?.isRejection === true)
      this.idempotence?.returned(batch, failure ? cause : -1)
      if (failure) this.retryOrFail(batch, failure, jitter, cause)
      else this.finish(batch, 'succeeded', 'ok', rule.RESPONSE_HANDLED, cause)
    })
    if (failures.some((failure) => failure?.asksForUpdate))
      this.client.askForUpdate(false, producing.ERROR_ASKS_FOR_UPDATE, cause)
    if (completion.leaders) this.topic.applyNewerLeaders(completion.leaders)
  }

  /** rd_kafka_purge. */
  abort(cause: EventIndex): void {
    this.queues.clear()
    for (const batch of [...this.queues.incomplete]) {
      const error = batch.state === 'IN_FLIGHT' ? '_PURGE_INFLIGHT' : '_PURGE_QUEUE'
      this.finish(batch, 'aborted', error, producing.CLOSE_FORCED, cause)
    }
  }

  /** rd_kafka_flush waits only for records. */
  isDrained(): boolean {
    return this.queues.incomplete.size === 0
  }

  errorName = errorNameOf

  private addTopic(): void {
    const [first] = this.queues.incomplete
    this.topic.added = true
    this.topicStateAt = this.client.engine.now
    this.client.askForUpdate(false, rule.UPDATE_REQUESTED, first.event)
  }

  /** Fails the expired records of the queues. Those in flight end with their request. */
  private scan(): void {
    const { client, queues, scannedStateEvents } = this
    const isDue = client.engine.now >= this.nextScanAt
    for (const partition of [...queues.busy.list]) {
      const leader = this.topic.leader(partition)
      const stateEvent = leader === undefined ? -1 : client.connection(leader).event
      if (!isDue && scannedStateEvents[partition] === stateEvent) continue
      scannedStateEvents[partition] = stateEvent
      const expired = queues.takeExpired(partition)
      expired.forEach((batch, nth) => {
        const { heldBy } = batch
        this.finish(batch, 'failed', '_MSG_TIMED_OUT', producing.BATCH_EXPIRED, batch.event, batch.openedEvent)
        this.idempotence?.noteGap(batch.event)
        const next = expired.at(nth + 1)
        if (next && heldBy) queues.hold(next, heldBy.why, batch.event, heldBy.node)
      })
    }
  }

  private planScan(): void {
    const { queues } = this
    this.nextScanAt = NEVER
    for (const partition of queues.busy.list) {
      const first = queues.firstOf(partition)
      const at = first ? scanFrom(Math.max(queues.deadlineOf(first), this.client.engine.now + 1)) : NEVER
      if (!first || at >= this.nextScanAt) continue
      this.nextScanAt = at
      this.wakeAt(at, producing.WAIT_DELIVERY, first.openedEvent)
    }
  }

  /** Whether a partition's first batch can be sent now. If not, it records what holds the batch back. */
  private canSend(first: Batch, leader: number | undefined): boolean {
    const { client, queues } = this
    const hold = (why: number, cause: EventIndex, node?: number): false => {
      queues.hold(first, why, cause, node)
      return false
    }
    if (leader === undefined) return hold(producing.HELD_WITHOUT_LEADER, client.lastMetadataEvent())
    if (this.idTimer) return hold(producing.HELD_WITHOUT_PRODUCER_ID, this.idTimer.event)
    const obstacle = this.idempotence?.obstacleOf(first, leader)
    if (obstacle && obstacle.why === producing.HELD_UNTIL_DRAINED) return hold(obstacle.why, obstacle.cause)
    // A queued record makes the client connect, even during its linger time or backoff.
    const isReady = client.ready(leader, first.event)
    const { state, event } = client.connection(leader)
    const at = queues.sendableAt(first)
    if (at > client.engine.now) {
      const backsOff = first.state === 'RETRYING'
      this.wakeAt(at as Instant, backsOff ? producing.WAIT_BATCH_BACKOFF : producing.WAIT_LINGER, first.event)
      return hold(backsOff ? producing.HELD_BY_BACKOFF : producing.HELD_BY_LINGER, first.event)
    }
    if (obstacle) return hold(obstacle.why, obstacle.cause)
    const probeEnd = this.probes.endOf(first.partition)
    if (probeEnd > client.engine.now) {
      this.wakeAt(probeEnd as Instant, producing.WAIT_BATCH_BACKOFF, first.event)
      return false
    }
    if (isReady) return true
    const delay = client.pollDelay(leader)
    if (delay.wait < this.shortestWait.wait) this.shortestWait = delay
    return hold(state === 'READY' ? producing.HELD_BY_REQUESTS : producing.HELD_BY_CONNECTION, event, leader)
  }

  private wakeAt(at: Instant, why: number, armedBy: EventIndex): void {
    const wait = remaining(at, this.client.engine.now)
    if (wait < this.shortestWait.wait) this.shortestWait = { wait, rule: why, armedBy }
  }

  private drain(partition: number, leader: number): Batch[] {
    const isProbe = this.probes.start(partition, this.queues.lengthOf(partition), this.client.engine.now)
    const batches = this.queues.take(partition, isProbe)
    const { event } = this.client.connection(leader)
    batches.forEach((batch, nth) => {
      this.idempotence?.sent(batch, leader, nth === 0)
      this.queues.applyEvent(batch, 'drained', producing.BATCH_DRAINED, event, batch.event)
    })
    return batches
  }

  /** The request times out when its oldest record expires, or after socket.timeout.ms if that is sooner. */
  private send(node: number, batches: readonly Batch[]): void {
    const { client, producer } = this
    const oldest = batches.reduce((least, { createdAt }) => Math.min(least, createdAt), Infinity)
    const left = oldest + producer.config.deliveryTimeout - client.engine.now
    const timeout = left > 0 ? left : LAST_CHANCE_MS
    const payload = payloadOf(batches, producer)
    const produce =
      timeout < client.config.requestTimeout
        ? { ...payload, limit: { timeout: ms(timeout), rule: producing.PRODUCE_EXPIRED } }
        : payload
    this.inFlight.set(client.sendProduce(node, produce, producing.PRODUCE_SENT), batches)
  }

  private retryOrFail(batch: Batch, { name, retry }: ProduceFailure, jitter: number, cause: EventIndex): void {
    const { queues } = this
    if (retry === 'none' || name === 'OUT_OF_ORDER_SEQUENCE_NUMBER') this.idempotence?.noteGap(cause)
    if (retry === 'free') queues.retry(batch, false, jitter, producing.RETRIED_FOR_FREE, cause)
    else if (retry === 'none') this.finish(batch, 'failed', name, producing.NOT_RETRIABLE, cause)
    else if (queues.hasRetryLeft(batch)) queues.retry(batch, true, jitter, producing.BATCH_RETRIED_IN_ORDER, cause)
    else this.finish(batch, 'failed', name, producing.RETRIES_EXHAUSTED, cause)
  }

  private finish(
    batch: Batch,
    event: 'succeeded' | 'failed' | 'aborted',
    outcome: Word,
    why: number,
    cause: EventIndex,
    armedBy = -1,
  ): void {
    this.queues.applyEvent(batch, event, why, cause, armedBy)
    this.records.done(batch, outcome)
    this.queues.free(batch, batch.event)
  }
}
