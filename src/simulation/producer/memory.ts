// Models      buffer.memory of one producer: which batches hold it, and the send()s that wait for it.
// Kafka       KafkaProducer.ensureValidRecordSize; RecordAccumulator.append, deallocate; BufferPool.
// Leaves out  max.request.size; compression and splitting; records of different sizes.

import { type Engine, RANK_NETWORK } from '../../base/core/engine/engine.ts'
import { type Instant, NEVER } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Word } from '../../base/core/trace/words.ts'
import type { MemoryConfig, ProducerWorld } from '../client/input/world.ts'
import { AWAITS_MEMORY, CALLBACK, FREED, THREW } from '../client/trace/producerEvents.ts'
import * as producing from '../client/trace/producerRules.ts'
import { CALLER_SUBJECT, type TraceContext } from '../client/trace/subjects.ts'
import type { Batch } from './batch.ts'
import { addWaiter, bufferPool, deallocate, removeWaiter, tryAllocate } from './bufferPool.ts'

/** A send() in progress. */
export type PendingSend = {
  readonly record: number
  readonly partition: number
  /** How many records it stands for. */
  readonly size: number
  /** When max.block.ms expires for the call that waits. */
  readonly deadline: Instant
}

/** Callbacks for send() calls that get their memory or fail. */
export type MemoryListener = {
  granted(send: PendingSend, cause: EventIndex): void
  failSend(kind: number, why: number, cause: EventIndex, record: number, outcome: Word): void
}

export class ProducerMemory {
  private readonly pool
  /** The bytes allocated for each new batch. */
  private readonly size: number
  /** The bytes that each batch holds, by its number and in order of creation. */
  private readonly holders = new Map<number, number>()
  private readonly blocked = new Map<number, PendingSend & { readonly event: EventIndex }>()
  /** The records that have their memory and are about to continue. The next one is the last. */
  private readonly granted: number[] = []
  private isGranting = false
  private readonly onTimeout: number

  constructor(
    private readonly plan: MemoryConfig,
    private readonly producer: ProducerWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    private readonly senders: MemoryListener,
  ) {
    this.pool = bufferPool(plan.total)
    this.size = Math.max(plan.batchSize, this.singleRecordBatchSize)
    this.onTimeout = engine.on((record) => this.handleTimeout(record))
  }

  /** Whether any send() is waiting for memory. If so, batches do not linger. */
  get hasWaiters(): boolean {
    return this.blocked.size > 0
  }

  /** The share that is in use, from 0 to 1. */
  get use(): number {
    return 1 - this.pool.left / this.plan.total
  }

  /** The records waiting for memory, in order. */
  get waiting(): readonly number[] {
    return [...this.blocked.keys()]
  }

  /**
   * Returns true if the send() can append now, to an existing batch or to a newly allocated one. Otherwise the send()
   * blocks or fails.
   */
  reserve(send: PendingSend, open: Batch | undefined, cause: EventIndex): boolean {
    const { plan, size } = this
    const fails = (kind: number, why: number, exception: Word): boolean => {
      this.senders.failSend(kind, why, cause, send.record, exception)
      return false
    }
    if (plan.isQueue)
      return tryAllocate(this.pool, this.bytesFor(send)) || fails(THREW, producing.QUEUE_FULL, '_QUEUE_FULL')
    if (this.singleRecordBatchSize > plan.total)
      return fails(CALLBACK, producing.RECORD_TOO_LARGE, 'RecordTooLargeException')
    const needed = this.bytesFor(send, open)
    if (needed === 0) return true
    if (size > plan.total) return fails(THREW, producing.BATCH_TOO_LARGE, 'IllegalArgumentException')
    if (tryAllocate(this.pool, needed)) return true
    if (!plan.blocks) return fails(THREW, producing.MEMORY_EXHAUSTED, 'BufferExhaustedException')
    this.block(send, cause)
    return false
  }

  /** The bytes that a send() needs in addition to those of its partition's open batch. */
  bytesFor({ partition, size }: PendingSend, open?: Batch): number {
    if (!open) return this.bytesOf(partition, size)
    return this.bytesOf(partition, open.size + size) - this.bytesOf(partition, open.size)
  }

  /** Assigns to a batch the memory that its send() calls have allocated. */
  assignTo({ number, partition, size }: Batch): void {
    this.holders.set(number, this.bytesOf(partition, size))
  }

  /** Frees a batch's memory, unless it is already freed. */
  release({ number, partition }: Batch, cause: EventIndex): void {
    const bytes = this.holders.get(number)
    if (bytes === undefined) return
    this.holders.delete(number)
    if (!this.hasWaiters) {
      deallocate(this.pool, bytes)
      return
    }
    const { writer } = this.tracing
    const event = writer.startEvent(
      this.engine.now,
      this.tracing.partition(partition),
      FREED,
      producing.MEMORY_FREED,
      cause,
      -1,
    )
    for (const field of [number, bytes, this.pool.left + bytes]) writer.field(field)
    this.grant(deallocate(this.pool, bytes), event)
  }

  /**
   * Frees memory that a send() waited for but no longer needs, because another send() opened a batch or the producer is
   * closed.
   */
  releaseUnused(bytes: number, cause: EventIndex): void {
    this.grant(deallocate(this.pool, bytes), cause)
  }

  /** BufferPool.close. */
  close(cause: EventIndex): void {
    if (!this.producer.behavior.closeEndsMemoryWait) return
    const { waiting } = this
    for (const record of waiting) removeWaiter(this.pool, record)
    this.blocked.clear()
    for (const record of waiting) this.senders.failSend(THREW, producing.MEMORY_CLOSED, cause, record, 'KafkaException')
  }

  /**
   * The memory of a batch, which is `size`. In a reduced run, a batch stands for as many as its records need, and for
   * at least 1 in each partition that they go to. It never takes so much that no other one fits.
   */
  private bytesOf(partition: number, records: number): number {
    if (this.plan.isQueue) return records * this.plan.recordSize
    const { recordsPerBatch, foldedPartitions } = this.producer
    const batches = Math.max(Math.min(records, foldedPartitions?.[partition] ?? 1), records / recordsPerBatch)
    return Math.max(this.size, Math.floor(Math.min(batches * this.size, this.plan.total / 2)))
  }

  /** The size of a batch with one record, in bytes. */
  private get singleRecordBatchSize(): number {
    return this.plan.header + this.plan.recordSize
  }

  private block(send: PendingSend, cause: EventIndex): void {
    const { writer } = this.tracing
    const { now } = this.engine
    const forEver = this.producer.behavior.memoryFull === 'block.on.buffer.full'
    const deadline = forEver ? NEVER : send.deadline
    const why = forEver ? producing.MEMORY_BLOCKS_FOREVER : producing.MEMORY_BLOCKS
    const event = writer.startEvent(now, CALLER_SUBJECT, AWAITS_MEMORY, why, cause, -1)
    const [oldest = NONE] = this.holders.keys()
    const bytes = this.bytesFor(send)
    for (const field of [send.record, deadline, bytes, this.pool.left, oldest, this.blocked.size]) writer.field(field)
    this.blocked.set(send.record, { event, ...send })
    addWaiter(this.pool, send.record, bytes)
    this.engine.schedule(deadline, RANK_NETWORK, this.onTimeout, send.record, 0, event)
  }

  /** A send() that continues can free memory for the next one. With thousands of them, recursion would be too deep. */
  private grant(records: readonly number[], cause: EventIndex): void {
    const { granted } = this
    for (let n = records.length - 1; n >= 0; n--) granted.push(records[n])
    if (this.isGranting) return
    this.isGranting = true
    for (let record = granted.pop(); record !== undefined; record = granted.pop()) {
      const send = this.blocked.get(record) as PendingSend
      this.blocked.delete(record)
      this.senders.granted(send, cause)
    }
    this.isGranting = false
  }

  private handleTimeout(record: number): void {
    const send = this.blocked.get(record)
    if (!send) return
    this.blocked.delete(record)
    const { memoryFull } = this.producer.behavior
    const exception = memoryFull === 'TimeoutException' ? memoryFull : 'BufferExhaustedException'
    this.senders.failSend(CALLBACK, producing.MEMORY_TIMED_OUT, send.event, record, exception)
    this.grant(removeWaiter(this.pool, record), send.event)
  }
}
