// Models      buffer.memory of one producer: which batches hold it, and the send()s that wait for it.
// Kafka       KafkaProducer.ensureValidRecordSize; RecordAccumulator.append, deallocate; BufferPool.
// Leaves out  max.request.size; compression and splitting; records of different sizes.

import { type Engine, RANK_NETWORK } from '../../../../base/core/engine/engine.ts'
import { type Instant, NEVER } from '../../../../base/core/time.ts'
import { NONE } from '../../../../base/core/trace/eventKinds.ts'
import type { Word } from '../../../../base/core/trace/words.ts'
import type { MemoryConfig, ProducerWorld } from '../../compile/world.ts'
import { AWAITS_MEMORY, CALLBACK, FREED, THREW } from '../../trace/producerEvents.ts'
import * as producing from '../../trace/producerRules.ts'
import { CALLER_SUBJECT, type TraceContext } from '../subjects.ts'
import type { Batch } from './batch.ts'
import { addWaiter, bufferPool, deallocate, removeWaiter, tryAllocate } from './bufferPool.ts'

/** A send() in progress, with its max.block.ms deadline. */
export type PendingSend = { readonly record: number; readonly partition: number; readonly deadline: Instant }

/** Callbacks for send() calls that get their memory or fail. */
export type MemoryListener = {
  granted(send: PendingSend, cause: number): void
  failSend(kind: number, why: number, cause: number, record: number, outcome: Word): void
}

export class ProducerMemory {
  private readonly pool
  /** The bytes allocated for each new batch. */
  private readonly size: number
  /** The numbers of the batches that hold memory, in order of creation. */
  private readonly holders = new Set<number>()
  private readonly blocked = new Map<number, PendingSend & { readonly row: number }>()
  private readonly onTimeout: number

  constructor(
    private readonly plan: MemoryConfig,
    private readonly behavior: ProducerWorld['behavior'],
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

  /** The records waiting for memory, in order. */
  get waiting(): readonly number[] {
    return [...this.blocked.keys()]
  }

  /**
   * Returns true if the send() can append now, to an existing batch or to a newly allocated one. Otherwise the send()
   * blocks or fails.
   */
  reserve(send: PendingSend, opensBatch: boolean, cause: number): boolean {
    const { plan, size } = this
    const fails = (kind: number, why: number, exception: Word): boolean => {
      this.senders.failSend(kind, why, cause, send.record, exception)
      return false
    }
    if (this.singleRecordBatchSize > plan.total)
      return fails(CALLBACK, producing.RECORD_TOO_LARGE, 'RecordTooLargeException')
    if (!opensBatch) return true
    if (size > plan.total) return fails(THREW, producing.BATCH_TOO_LARGE, 'IllegalArgumentException')
    if (tryAllocate(this.pool, size)) return true
    if (!plan.blocks) return fails(THREW, producing.MEMORY_EXHAUSTED, 'BufferExhaustedException')
    this.block(send, cause)
    return false
  }

  /** Assigns to a batch the memory that its first send() allocated. */
  assignTo({ number }: Batch): void {
    this.holders.add(number)
  }

  /** Frees a batch's memory, unless it is already freed. */
  release({ number, partition }: Batch, cause: number): void {
    if (!this.holders.delete(number)) return
    if (!this.hasWaiters) {
      deallocate(this.pool, this.size)
      return
    }
    const { writer } = this.tracing
    const row = writer.row(this.engine.now, this.tracing.partition(partition), FREED, producing.MEMORY_FREED, cause, -1)
    for (const field of [number, this.size, this.pool.left + this.size]) writer.field(field)
    this.grant(deallocate(this.pool, this.size), row)
  }

  /**
   * Frees memory that a send() waited for but no longer needs, because another send() opened a batch or the producer is
   * closed.
   */
  releaseUnused(cause: number): void {
    this.grant(deallocate(this.pool, this.size), cause)
  }

  /** BufferPool.close. */
  close(cause: number): void {
    if (!this.behavior.closeEndsMemoryWait) return
    const { waiting } = this
    for (const record of waiting) removeWaiter(this.pool, record)
    this.blocked.clear()
    for (const record of waiting) this.senders.failSend(THREW, producing.MEMORY_CLOSED, cause, record, 'KafkaException')
  }

  /** The size of a batch with one record, in bytes. */
  private get singleRecordBatchSize(): number {
    return this.plan.header + this.plan.recordSize
  }

  private block(send: PendingSend, cause: number): void {
    const { writer } = this.tracing
    const { now } = this.engine
    const forEver = this.behavior.memoryFull === 'block.on.buffer.full'
    const deadline = forEver ? NEVER : send.deadline
    const why = forEver ? producing.MEMORY_BLOCKS_FOREVER : producing.MEMORY_BLOCKS
    const row = writer.row(now, CALLER_SUBJECT, AWAITS_MEMORY, why, cause, -1)
    const [oldest = NONE] = this.holders
    for (const field of [send.record, deadline, this.size, this.pool.left, oldest, this.blocked.size])
      writer.field(field)
    this.blocked.set(send.record, { row, ...send })
    addWaiter(this.pool, send.record, this.size)
    this.engine.schedule(deadline, RANK_NETWORK, this.onTimeout, send.record, 0, row)
  }

  private grant(records: readonly number[], cause: number): void {
    for (const record of records) {
      const send = this.blocked.get(record) as PendingSend
      this.blocked.delete(record)
      this.senders.granted(send, cause)
    }
  }

  private handleTimeout(record: number): void {
    const send = this.blocked.get(record)
    if (!send) return
    this.blocked.delete(record)
    const { memoryFull } = this.behavior
    const exception = memoryFull === 'TimeoutException' ? memoryFull : 'BufferExhaustedException'
    this.senders.failSend(CALLBACK, producing.MEMORY_TIMED_OUT, send.row, record, exception)
    this.grant(removeWaiter(this.pool, record), send.row)
  }
}
