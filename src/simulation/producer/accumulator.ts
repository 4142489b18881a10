// Models      a producer's incomplete batches: queuing by partition, draining, re-enqueuing and expiry.
// Kafka       producer/internals/RecordAccumulator: append, ready, drain, expiredBatches (abortExpiredBatches),
//             reenqueue.
// Leaves out  the partitioner, transactions.

import { arrayOf } from '../../base/core/arrays.ts'
import { happen } from '../../base/core/engine/stateMachine.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { FOREVER, type Instant, later, type Ms, ms, NEVER, plus } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { ClientWorld, Leaders, ProducerWorld } from '../client/input/world.ts'
import type { PollingClient, PollWait } from '../client/pollingClient.ts'
import { BATCH, HELD } from '../client/trace/producerEvents.ts'
import * as producing from '../client/trace/producerRules.ts'
import * as rule from '../client/trace/rules.ts'
import {
  type Batch,
  type BatchContext,
  type BatchEvent,
  type BatchState,
  type ExpiryConfig,
  expiresAt,
  isBatchExpired,
  isDone,
  isFull,
  leaderChanged,
  newBatch,
  rules,
  waitedTimeMs,
} from './batch.ts'
import type { PendingSend, ProducerMemory } from './memory.ts'
import { PartitionSet } from './partitionSet.ts'
import { RetryBackoff } from './retryBackoff.ts'
import { Sequences } from './sequences.ts'
import type { TopicMetadata } from './topicMetadata.ts'

const stateWords: { readonly [state in BatchState | 'ABSENT']: number } = {
  ABSENT: word('ABSENT'),
  OPEN: word('OPEN'),
  IN_FLIGHT: word('IN_FLIGHT'),
  RETRYING: word('RETRYING'),
  SUCCEEDED: word('SUCCEEDED'),
  FAILED: word('FAILED'),
  ABORTED: word('ABORTED'),
}

/**
 * The result of ready(): the leaders with data to send, the delay until the next check, and whether any leader is
 * unknown.
 */
export type ReadyCheckResult = {
  readonly nodes: readonly number[]
  readonly wait: PollWait
  readonly leaderUnknown: boolean
}

const NO_BATCH_WAITS: PollWait = { wait: FOREVER, rule: rule.WAIT_CALLER, armedBy: -1 }

export class Accumulator {
  /** All incomplete batches, in order of creation. */
  readonly incomplete = new Set<Batch>()
  readonly sequences: Sequences | undefined
  readonly muted = new Set<number>()
  /** Whether close() was called, and the number of flushes in progress. Either one disables lingering. */
  closed = false
  flushes = 0

  private readonly queues: Batch[][]
  /** The partitions that have an incomplete batch, and how many each has. */
  readonly busy = new PartitionSet()
  private readonly batchCounts: number[]
  private readonly ascending: readonly number[]
  private readonly brokers: readonly number[]
  private readonly expiryConfig: ExpiryConfig
  private readonly backoff: RetryBackoff
  private readonly drainFrom = new Map<number, number>()
  private iteration = 0
  /** The partitions of each leader in ascending order, for the leaders that they were found with. */
  private led: { readonly leaders: Leaders | undefined; readonly byNode: Map<number | undefined, number[]> } | undefined
  /** Partitions that have ever had a batch. In a recording, all partitions have a queue from the start. */
  private readonly touched: boolean[] = []
  private created = 0
  private reason = { rule: 0, cause: -1, armedBy: -1 }
  private readonly context: BatchContext & { now: Instant }

  constructor(
    protected readonly client: PollingClient,
    private readonly world: ClientWorld,
    protected readonly producer: ProducerWorld,
    private readonly topic: TopicMetadata,
    private readonly memory: ProducerMemory | undefined,
  ) {
    const { behavior, partitions } = producer
    const { config } = world
    const ascending = arrayOf(partitions, (partition) => partition)
    this.queues = ascending.map(() => [])
    this.ascending = ascending
    this.batchCounts = ascending.map(() => 0)
    this.brokers = world.hosts.flatMap(({ broker }) => broker ?? [])
    this.expiryConfig = { requestTimeout: config.requestTimeout, retryBackoff: config.retryBackoff, ...producer.config }
    this.backoff = new RetryBackoff(client, behavior)
    this.sequences = producer.config.idempotent ? new Sequences(partitions) : undefined
    this.context = { now: client.engine.now, became: (batch, from) => this.onStateChange(batch, from) }
  }

  /** The batch for the partition's next record. Undefined if a new batch is needed. */
  appendableBatch(partition: number): Batch | undefined {
    const newest = this.queues[partition]?.at(-1)
    return newest?.state === 'OPEN' && this.hasRoom(newest) ? newest : undefined
  }

  /** Whether the newest batch was re-enqueued for a retry, full or not (KAFKA-3594). */
  wouldAppendToRetried(partition: number): boolean {
    return this.queues[partition]?.at(-1)?.state === 'RETRYING'
  }

  /**
   * Appends a record. `wakes` is true if the Sender must wake up: the batch is new, full or not the only one in its
   * queue.
   */
  append(
    { record, partition, size }: PendingSend,
    cause: EventIndex,
  ): { readonly batch: Batch; readonly wakes: boolean } {
    const queue = this.queueOf(partition)
    this.touched[partition] = true
    const known = this.appendableBatch(partition)
    const batch = known ?? this.open(partition, queue, cause)
    batch.records.push(record)
    batch.size += size
    batch.lastAppendAt = later(batch.lastAppendAt, this.client.engine.now)
    return { batch, wakes: known === undefined || queue.length > 1 || this.isFull(batch) }
  }

  /** The batches in a partition's queue. One that holds more records than fit counts as several. */
  queueLengthOf(partition: number): number {
    const capacity = this.producer.recordsPerBatch * this.widthOf(partition)
    return this.queueOf(partition).reduce((sum, { size }) => sum + Math.max(1, size / capacity), 0)
  }

  get hasUndrained(): boolean {
    return this.queues.some((queue) => queue.length > 0)
  }

  /** The first batch of each partition. */
  get firstBatches(): Batch[] {
    return this.queues.filter((queue) => queue.length > 0).map((queue) => queue[0])
  }

  /** The time until a backoff can end, among the batches that sequence numbers do not hold back. */
  earliestBackoffEnd(): Ms {
    const free = this.firstBatches.filter((batch) => !this.sequences?.obstacleOf(batch))
    return free.reduce((least, batch) => ms(Math.min(least, this.backoff.earliestEnd(batch))), FOREVER)
  }

  /** RecordAccumulator.ready. */
  ready(): ReadyCheckResult {
    const nodes: number[] = []
    let wait = NO_BATCH_WAITS
    let leaderUnknown = false
    this.iteration++
    const partitions = this.producer.behavior.emptyPartitionsAsk ? this.ascending : this.busy.list
    for (let n = 0; n < partitions.length; n++) {
      const partition = this.inOrder(partitions, n)
      const queue = this.queueOf(partition)
      const batch = queue.length > 0 ? queue[0] : undefined
      if (!batch && !this.needsLeaderWhenEmpty(partition)) continue
      const leader = this.topic.leader(partition)
      if (leader === undefined) leaderUnknown = true
      if (batch === undefined) continue
      const waits = this.checkReady(batch, leader, nodes)
      if (waits && waits.wait < wait.wait) wait = waits
    }
    // Use broker order, not hash order.
    return {
      nodes: nodes.length > 1 ? this.brokers.filter((node) => nodes.includes(node)) : nodes,
      wait,
      leaderUnknown,
    }
  }

  /**
   * partitionReady, batchReady: adds the leader to `nodes` if the batch is ready, or returns its remaining linger or
   * backoff.
   */
  private checkReady(batch: Batch, leader: number | undefined, nodes: number[]): PollWait | undefined {
    const { linger } = this.producer.config
    const changed = this.leaderChanged(batch)
    const waitedFor = waitedTimeMs(batch, this.client.engine.now)
    const backingOff = this.shouldBackOff(batch, changed, waitedFor)
    if (leader === undefined) this.hold(batch, producing.HELD_WITHOUT_LEADER, this.client.lastMetadataEvent())
    else if (this.muted.has(batch.partition)) this.hold(batch, producing.HELD_BY_ORDER, batch.event)
    else if (!nodes.includes(leader)) {
      const length = backingOff ? this.backoff.draw(batch.attempts, waitedFor) : linger
      const goes = waitedFor >= length || this.isFull(batch) || this.skipsLinger
      if (goes && !backingOff) nodes.push(leader)
      else {
        this.hold(batch, backingOff ? producing.HELD_BY_BACKOFF : producing.HELD_BY_LINGER, batch.event)
        const why = backingOff ? producing.WAIT_BATCH_BACKOFF : producing.WAIT_LINGER
        return { wait: ms(Math.max(length - waitedFor, 0)), rule: why, armedBy: batch.event }
      }
    }
    return undefined
  }

  /** Batches do not linger after close(), or while threads wait for memory or for a flush(). */
  protected get skipsLinger(): boolean {
    return this.closed || this.flushes > 0 || this.memory?.hasWaiters === true
  }

  /**
   * drain: takes the first batch of each partition that the node leads, except batches in backoff. It stops at a batch
   * that sequence numbers hold back. Only then does it matter where the next drain starts.
   */
  drain(node: number): Batch[] {
    const drained: Batch[] = []
    const led = this.ledBy(node)
    const isShared = this.sequences && this.producer.behavior.drainIndex === 'shared'
    const key = isShared ? NONE : node
    const from = (this.drainFrom.get(key) ?? 0) % Math.max(led.length, 1)
    for (let i = 0; i < led.length; i++) {
      const index = (from + i) % led.length
      this.drainFrom.set(key, isShared ? (index + 1) % led.length : index)
      const partition = led[led.length - 1 - index]
      const queue = this.queueOf(partition)
      const batch = queue[0]
      if (batch === undefined || this.muted.has(partition)) continue
      const changed = this.leaderChanged(batch)
      const backsOff = this.shouldBackOff(batch, changed, waitedTimeMs(batch, this.client.engine.now))
      if (backsOff && !this.producer.behavior.drainsBackingOff) continue
      const obstacle = this.sequences?.obstacleOf(batch)
      if (obstacle) {
        this.hold(batch, obstacle.why, obstacle.cause)
        break
      }
      this.sequences?.drained(batch)
      queue.shift()
      drained.push(batch)
    }
    return drained
  }

  /** For how many partitions one stands. */
  protected widthOf(partition: number): number {
    return this.producer.foldedPartitions?.[partition] ?? 1
  }

  /**
   * Removes and returns the expired queued batches. Each queue is scanned up to the first batch that has not expired.
   */
  removeExpired(): Batch[] {
    const { behavior } = this.producer
    const { now } = this.client.engine
    const taken: Batch[] = []
    for (let n = 0; n < this.busy.list.length; n++) {
      const partition = this.inOrder(this.busy.list, n)
      if (behavior.batchExpiry === 'from last append' && this.muted.has(partition)) continue
      const queue = this.queueOf(partition)
      for (let i = 0; i < queue.length; ) {
        const batch = queue[i]
        if (isBatchExpired(batch, this.countsAsFull(batch, queue), now, behavior, this.expiryConfig)) {
          queue.splice(i, 1)
          taken.push(batch)
          // The next batch was not checked in this iteration, so it inherits the reason that held back the first.
          const [next] = queue
          const by = batch.heldBy
          if (next && by) this.hold(next, by.why, batch.event, by.node)
        } else if (behavior.batchExpiry === 'from last attempt' && batch.state === 'RETRYING') i++
        else break
      }
    }
    return taken
  }

  /** hasReachedDeliveryTimeout. */
  hasReachedDeliveryTimeout(batch: Batch): boolean {
    const { behavior } = this.producer
    if (behavior.batchExpiry !== 'delivery timeout') return false
    return isBatchExpired(batch, false, this.client.engine.now, behavior, this.expiryConfig)
  }

  /**
   * Lowers `found` to the earliest expiry among the first batches of the queues. Does nothing in releases without
   * delivery.timeout.ms.
   */
  findNextExpiry(found: { at: Instant; event: EventIndex }): void {
    if (this.producer.behavior.batchExpiry !== 'delivery timeout') return
    for (const partition of this.busy.list) {
      const queue = this.queues[partition]
      if (queue.length > 0) this.maybeUpdateNextExpiry(queue[0], found)
    }
  }

  /** maybeUpdateNextBatchExpiryTime. */
  maybeUpdateNextExpiry(batch: Batch, found: { at: Instant; event: EventIndex }): void {
    const at = plus(batch.createdAt, this.producer.config.deliveryTimeout)
    if (at >= found.at) return
    found.at = at
    found.event = batch.openedEvent
  }

  /** reenqueue: inserts the batch at the front of its queue, or in sequence order for an idempotent producer. */
  reenqueue(batch: Batch, now: Instant, cause: EventIndex): void {
    const { idempotent } = this.producer.config
    const why = idempotent ? producing.BATCH_RETRIED_IN_ORDER : producing.BATCH_RETRIED
    this.applyEvent(batch, 'reenqueued', why, cause, -1, now)
    const queue = this.queueOf(batch.partition)
    const later = queue.findIndex(({ number }) => number > batch.number)
    if (!idempotent) queue.unshift(batch)
    else queue.splice(later < 0 ? queue.length : later, 0, batch)
    this.backoff.clearDraws()
  }

  /** abortIncompleteBatches: empties all queues. */
  clear(): void {
    for (const queue of this.queues) queue.length = 0
  }

  /** deallocate: frees the memory of a completed batch. */
  free(batch: Batch, cause: EventIndex): void {
    this.memory?.release(batch, cause)
  }

  /** Applies an event to a batch's state machine. */
  applyEvent(
    batch: Batch,
    event: BatchEvent,
    why: number,
    cause: EventIndex,
    armedBy = -1,
    now = this.client.engine.now,
  ): void {
    this.context.now = now
    this.reason = { rule: why, cause, armedBy }
    happen(rules, batch, event, this.context)
  }

  /**
   * Marks a partition's first batch as held back. Writes a HELD event if the reason has changed.
   * @param node the node whose connection blocks the batch, or NONE
   */
  hold(batch: Batch, why: number, cause: EventIndex, node = NONE): void {
    batch.heldIn = this.iteration
    if (batch.heldBy?.why === why && batch.heldBy.node === node) return
    batch.heldBy = { why, node }
    const { writer } = this.client.tracing
    writer.startEvent(
      this.client.engine.now,
      this.client.tracing.partition(batch.partition),
      HELD,
      why,
      cause,
      batch.event,
    )
    writer.field(batch.number)
  }

  /** The first batch of each partition that the node leads, except batches that are already held back. */
  readyFor(node: number): Batch[] {
    const ready: Batch[] = []
    for (const partition of this.ledBy(node)) {
      const first = this.queues[partition].at(0)
      if (first && first.heldIn !== this.iteration) ready.push(first)
    }
    return ready
  }

  private ledBy(node: number): readonly number[] {
    const leaders = this.topic.current
    if (!this.led || this.led.leaders !== leaders)
      this.led = { leaders, byNode: groupBy([...this.queues.keys()], (partition) => this.topic.leader(partition)) }
    return this.led.byNode.get(node) ?? []
  }

  private open(partition: number, queue: Batch[], cause: EventIndex): Batch {
    const batch = newBatch(this.created++, partition, this.client.engine.now)
    queue.push(batch)
    this.incomplete.add(batch)
    if (++this.batchCounts[partition] === 1) this.busy.set(partition, true)
    this.reason = { rule: producing.BATCH_OPENED, cause, armedBy: -1 }
    this.onStateChange(batch, 'ABSENT')
    batch.openedEvent = batch.event
    return batch
  }

  private onStateChange(batch: Batch, from: BatchState | 'ABSENT'): void {
    const { engine, tracing } = this.client
    const { rule: why, cause, armedBy } = this.reason
    const { linger } = this.producer.config
    const done = isDone(batch)
    batch.heldBy = undefined
    batch.event = tracing.writer.startEvent(engine.now, tracing.partition(batch.partition), BATCH, why, cause, armedBy)
    tracing.writer.field(batch.number)
    tracing.writer.field(stateWords[from])
    tracing.writer.field(stateWords[batch.state])
    let waitEndsAt: number = NEVER
    if (batch.state === 'OPEN') waitEndsAt = batch.createdAt + linger
    else if (batch.state === 'RETRYING') waitEndsAt = this.backoffEndOf(batch)
    tracing.writer.field(waitEndsAt)
    tracing.writer.field(batch.attempts)
    tracing.writer.field(done ? NEVER : expiresAt(batch, false, this.producer.behavior, this.expiryConfig))
    if (done && this.incomplete.delete(batch) && --this.batchCounts[batch.partition] === 0)
      this.busy.set(batch.partition, false)
  }

  /** When the backoff of a re-enqueued batch ends, without jitter. */
  protected backoffEndOf({ lastAttemptAt, attempts }: Batch): number {
    return lastAttemptAt + Math.floor(this.backoff.nominal(attempts))
  }

  /** The n-th of ascending partitions in the order in which this release visits them. */
  private inOrder(partitions: readonly number[], n: number): number {
    return partitions[this.producer.behavior.partitions === 'lowest first' ? n : partitions.length - 1 - n]
  }

  protected queueOf(partition: number): Batch[] {
    return this.queues[partition] as Batch[]
  }

  /** The size from which a batch is full. One that holds more than fits stands for several, so it is full too. */
  private fullAt({ partition }: Batch): number {
    const width = this.widthOf(partition)
    const { fullAt, recordsPerBatch } = this.producer
    return Math.min((fullAt ?? recordsPerBatch) * width, recordsPerBatch * width + 1)
  }

  private hasRoom({ size, partition }: Batch): boolean {
    return size < this.producer.recordsPerBatch * this.widthOf(partition)
  }

  /** Whether the batch is full or another batch is queued behind it. */
  private isFull(batch: Batch): boolean {
    return this.queueOf(batch.partition).length > 1 || isFull(batch, this.fullAt(batch), this.producer.behavior)
  }

  /** Whether the batch counts as full for expiry. In 0.9, batches queued behind it do not matter. */
  private countsAsFull(batch: Batch, queue: readonly Batch[]): boolean {
    const { behavior } = this.producer
    const behind = behavior.batchExpiry === 'from last append' && queue.at(-1) !== batch
    return behind || isFull(batch, this.fullAt(batch), behavior)
  }

  private needsLeaderWhenEmpty(partition: number): boolean {
    return this.producer.behavior.emptyPartitionsAsk && (this.touched[partition] ?? this.world.scripted !== undefined)
  }

  private leaderChanged(batch: Batch): boolean {
    return leaderChanged(batch, this.topic.epoch(batch.partition)) && this.producer.behavior.leaderChangeEndsBackoff
  }

  private shouldBackOff({ attempts }: Batch, leaderHasChanged: boolean, waitedFor: number): boolean {
    const waits = attempts > 0 && waitedFor < this.backoff.draw(attempts, waitedFor)
    return waits && !leaderHasChanged
  }
}
