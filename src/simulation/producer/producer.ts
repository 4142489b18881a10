// Models      a producer's send(), partitionsFor(), flush() and close(), and their results. callThreads.ts calls them.
// Kafka       KafkaProducer: doSend, partitionsFor, waitOnMetadata, flush, close; the exit condition of Sender.run.
// Leaves out  interceptors, serializers, the partitioner.

import { type Engine, RANK_NETWORK } from '../../base/core/engine/engine.ts'
import { type Instant, NEVER, plus, START } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { type Word, word } from '../../base/core/trace/words.ts'
import { metadataWaitRulesOf } from '../client/application.ts'
import type { ClientWorld, ProducerCall, ProducerWorld } from '../client/input/world.ts'
import { NetworkClient } from '../client/networkClient.ts'
import type { Caller, Completion, PollingClient, PollWait } from '../client/pollingClient.ts'
import {
  APPEND,
  ASKED,
  AWAITS,
  CALLBACK,
  CLOSED,
  FLUSHED,
  FORCE,
  PARTITIONS,
  THREW,
} from '../client/trace/producerEvents.ts'
import * as producing from '../client/trace/producerRules.ts'
import * as rule from '../client/trace/rules.ts'
import { CALLER_SUBJECT, type TraceContext } from '../client/trace/subjects.ts'
import { QueueSender } from '../librdkafka/producer/queueSender.ts'
import { RecordQueues } from '../librdkafka/producer/recordQueues.ts'
import type { Brokers } from '../network/brokers.ts'
import type { ChannelWrite } from '../network/selector.ts'
import { Accumulator } from './accumulator.ts'
import type { Batch } from './batch.ts'
import { type CallSource, type CallThreads, listedCalls, singleThread, threadPerCall } from './callThreads.ts'
import { type PendingSend, ProducerMemory } from './memory.ts'
import { ProducerIdRequest } from './producerId.ts'
import { type RecordSender, Sender } from './sender.ts'
import { TopicMetadata } from './topicMetadata.ts'

/**
 * The producer at the end of a run: records without a callback (`open`), those of them waiting for metadata
 * (`blocked`), and incomplete batches.
 */
export type FinalProducerState = {
  readonly closed: boolean
  readonly open: readonly number[]
  readonly blocked: readonly number[]
  readonly batches: readonly Pick<Batch, 'number' | 'state' | 'attempts'>[]
}

/** A call that is waiting for metadata. `send` is undefined for partitionsFor(). */
type MetadataWaiter = { readonly send: PendingSend | undefined; readonly event: EventIndex }

export class Producer implements Caller {
  /** Called when a record is added to a batch. `wakes` says whether that wakes up the Sender. */
  onAppend: (partition: number, wakes: boolean) => void = () => {}
  /** The time of the last call or metadata wait deadline. */
  private calledAt = 0 as Instant

  private readonly accumulator: Accumulator
  private readonly sender: RecordSender
  /** Defined until a new idempotent producer has its ID. */
  private idRequest: ProducerIdRequest | undefined
  private readonly topic: TopicMetadata
  private readonly memory: ProducerMemory | undefined
  /** The calls waiting for metadata, in order, and the total number that have waited. */
  private waiting = new Map<number, MetadataWaiter>()
  private waiterCount = 0
  /** Flushes and the batches that each waits for. */
  private flushes: { readonly batches: readonly Batch[]; readonly event: EventIndex }[] = []
  /** The event of a metadata update that the waiting calls have not checked yet, or -1. */
  private updatedEvent = -1
  private forced = false
  private stopped = false
  private closeEvent = -1
  private records = 0
  private succeeded = 0
  private readonly threads: CallThreads
  private readonly onMaxBlock: number
  private readonly onForce: number

  constructor(
    world: ClientWorld,
    private readonly producer: ProducerWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
    private readonly client: PollingClient,
    brokers: Brokers,
    calls: CallSource = listedCalls(producer.calls),
  ) {
    client.network.exchange.brokers = brokers
    this.topic = new TopicMetadata(client, producer)
    client.topic = this.topic
    this.memory = producer.memory && new ProducerMemory(producer.memory, producer, engine, tracing, this)
    if (producer.behavior.queuesRecords) {
      const queues = new RecordQueues(client, world, producer, this.topic, this.memory)
      this.accumulator = queues
      this.sender = new QueueSender(client, producer, queues, this.topic, this)
    } else {
      this.accumulator = new Accumulator(client, world, producer, this.topic, this.memory)
      this.sender = new Sender(client, world, producer, this.accumulator, this.topic, this)
      if (producer.config.idempotent && producer.isNew && client instanceof NetworkClient)
        this.idRequest = new ProducerIdRequest(client, producer.behavior)
    }
    this.onMaxBlock = engine.on((nth, _, cause) => this.handleMetadataTimeout(nth, cause))
    this.onForce = engine.on((_a, _b, cause) => this.forceClose(cause))
    const createThreads = producer.oneThread ? singleThread : threadPerCall
    this.threads = createThreads(calls, engine, (call, cause) => this.call(call, cause))
  }

  begins(cause: EventIndex): void {
    this.topic.start()
    for (const node of this.producer.connected ?? []) this.client.ready(node, cause)
    this.threads.start(cause)
  }

  /** Called after a metadata response is handled. */
  metadataArrived(cause: EventIndex): void {
    this.updatedEvent = cause
    this.sender.metadataArrived?.(cause)
  }

  /** Runs Sender.run up to its next poll. Returns undefined if the thread sleeps first or the loop ends. */
  turn(): PollWait | undefined {
    // Blocked calls have their own threads. In a recording, they resume only once the producer has its ID.
    if (this.idRequest && !this.client.world.scripted) this.resumeBlockedCalls()
    // Not even a forced close() interrupts an iteration.
    const step = this.idRequest?.resume()
    if (step) return step === 'sleep' ? undefined : step
    if (this.shouldStop()) {
      this.end()
      return undefined
    }
    if (this.idRequest && !this.idRequest.isLost) return this.idRequest.start()
    this.resumeBlockedCalls()
    return this.sender.runOnce(this.idRequest === undefined)
  }

  sleepsUntil(): Instant {
    return this.idRequest?.sleepsUntil ?? START
  }

  errors({ codes }: Completion): readonly Word[] {
    return (codes ?? []).map((code) => this.sender.errorName(code))
  }

  completed(completion: Completion, event: EventIndex): void {
    if (!this.idRequest) this.sender.completed(completion, event)
    else if (this.idRequest.completed(completion, event)) this.idRequest = undefined
  }

  written(writes: readonly ChannelWrite[]): void {
    const { inFlight, completions } = this.client
    for (const { channel, request } of writes) {
      const queue = inFlight.get(channel.node)
      if (!queue?.includes(request)) continue
      queue.splice(queue.indexOf(request), 1)
      completions.push({ request: request.correlation, node: channel.node, outcome: 'response', event: request.event })
    }
  }

  /** Completes the futures and callbacks of a batch's records, in append order. */
  done({ records, event }: Batch, outcome: Word): void {
    if (outcome === 'ok') this.succeeded += records.length
    for (const record of records) this.recordOutcome(CALLBACK, rule.NO_RULE, event, record, outcome)
  }

  /**
   * The last time observed by the select or the application. This includes network events that did not end the select.
   */
  lastActivityAt(): number {
    const { selectAt, network } = this.client
    return Math.max(selectAt, this.calledAt, this.stopped ? 0 : network.idleAt)
  }

  /** The share of buffer.memory that is in use, from 0 to 1. */
  get bufferUse(): number {
    return this.memory?.use ?? 0
  }

  hasLeader(partition: number): boolean {
    return this.topic.leader(partition) !== undefined
  }

  /** What a partitioner sees of a partition. `blockedFor` is the time in ms in which its leader could take no ready batch. */
  loadOf(partition: number): { hasLeader: boolean; hasRoom: boolean; batches: number; blockedFor: number } {
    const [leader, batches] = [this.topic.leader(partition), this.accumulator.queueLengthOf(partition)]
    return {
      hasLeader: leader !== undefined,
      hasRoom: this.accumulator.appendableBatch(partition) !== undefined,
      batches,
      blockedFor: leader !== undefined && batches > 0 ? (this.sender.blockedFor[leader] ?? 0) : 0,
    }
  }

  /** The number of failed records. Undefined while a record is pending. */
  failuresIfIdle(): number | undefined {
    const isIdle = this.accumulator.incomplete.size + this.waiting.size === 0 && !this.memory?.hasWaiters
    return isIdle ? this.records - this.succeeded : undefined
  }

  finalState(): FinalProducerState {
    const blocked = [...this.waiting.values()].flatMap(({ send }) => send?.record ?? [])
    const batches = [...this.accumulator.incomplete]
    const open = [...blocked, ...(this.memory?.waiting ?? []), ...batches.flatMap(({ records }) => records)].sort(
      (a, b) => a - b,
    )
    return { closed: this.stopped, open, blocked, batches }
  }

  private call(call: ProducerCall, cause: EventIndex): void {
    this.calledAt = this.engine.now
    if (call.what === 'send') this.send(call.partition, call.size ?? 1, cause)
    else if (call.what === 'flush') this.flush(cause)
    else if (call.what === 'partitionsFor') this.partitionsFor(cause)
    else this.close(call, cause)
  }

  private send(partition: number, size: number, cause: EventIndex): void {
    const send = { record: this.records++, partition, size, deadline: this.blockDeadline() }
    const { record, deadline } = send
    const event = this.recordCall('send', record, partition, deadline, cause)
    const { unknownTopicEvent = -1 } = this.sender
    if (this.accumulator.closed)
      this.failSend(THREW, producing.SEND_AFTER_CLOSE, event, record, 'IllegalStateException')
    else if (unknownTopicEvent >= 0) this.failSend(THREW, producing.TOPIC_UNKNOWN, event, record, '_UNKNOWN_TOPIC')
    else if (this.topic.current || this.producer.behavior.queuesRecords) this.append(send, event)
    else {
      const { blocks } = metadataWaitRulesOf(this.client.world)
      const awaits = this.tracing.writer.startEvent(this.engine.now, CALLER_SUBJECT, AWAITS, blocks, event, -1)
      this.tracing.writer.field(record)
      this.tracing.writer.field(deadline)
      this.waitOnMetadata({ send, event: awaits }, deadline)
    }
  }

  private partitionsFor(cause: EventIndex): void {
    const deadline = this.blockDeadline()
    const event = this.recordCall('partitionsFor', NONE, NONE, deadline, cause)
    const { aborted } = this.producer.behavior
    if (this.topic.current) this.completePartitionsFor(event, 'ok')
    else if (this.stopped && aborted === 'KafkaException')
      this.completePartitionsFor(event, aborted, producing.PARTITIONS_AFTER_CLOSE)
    else this.waitOnMetadata({ send: undefined, event }, deadline)
  }

  /** The deadline of a blocking call that starts now. */
  private blockDeadline(): Instant {
    const { behavior, config } = this.producer
    const forEver = config.maxBlock === 0 && behavior.zeroBlocksForEver
    return forEver ? NEVER : plus(this.engine.now, config.maxBlock)
  }

  private waitOnMetadata(call: MetadataWaiter, deadline: Instant): void {
    const nth = this.waiterCount++
    this.waiting.set(nth, call)
    this.engine.schedule(deadline, RANK_NETWORK, this.onMaxBlock, nth, 0, call.event)
    if (!this.stopped) this.requestTopicMetadata(call.event)
  }

  private requestTopicMetadata(cause: EventIndex): void {
    this.topic.requestUpdate(rule.UPDATE_REQUESTED, cause)
    this.topic.added = true
    this.client.wakeup()
  }

  private append(send: PendingSend, cause: EventIndex): void {
    const { record, partition } = send
    if (this.producer.behavior.appendToRetried === 'throws' && this.accumulator.wouldAppendToRetried(partition)) {
      this.failSend(THREW, producing.APPEND_TO_RETRIED_BUG, cause, record, 'IllegalStateException')
      return
    }
    if (!this.memory || this.memory.reserve(send, this.accumulator.appendableBatch(partition), cause))
      this.appendToBatch(send, cause)
  }

  /** Resumes a send() that has received its memory. */
  granted(send: PendingSend, cause: EventIndex): void {
    const { memory, accumulator } = this
    const needed = accumulator.closed ? 0 : memory?.bytesFor(send, accumulator.appendableBatch(send.partition))
    const spare = (memory?.bytesFor(send) ?? 0) - (needed ?? 0)
    const { aborted } = this.producer.behavior
    if (this.accumulator.closed) this.failSend(THREW, producing.SEND_AFTER_CLOSE, cause, send.record, aborted)
    else this.appendToBatch(send, cause)
    if (spare > 0) memory?.releaseUnused(spare, cause)
  }

  private appendToBatch(send: PendingSend, cause: EventIndex): void {
    const { record, partition } = send
    const { batch, wakes } = this.accumulator.append(send, cause)
    this.memory?.assignTo(batch)
    const { writer } = this.tracing
    writer.startEvent(this.engine.now, this.tracing.partition(partition), APPEND, rule.NO_RULE, cause, -1)
    writer.field(record)
    writer.field(batch.number)
    if (this.idRequest && this.accumulator.firstBatches.includes(batch))
      this.accumulator.hold(batch, producing.HELD_WITHOUT_PRODUCER_ID, this.idRequest.event)
    if (wakes) this.client.wakeup()
    this.onAppend(partition, wakes)
    this.threads.callReturned()
  }

  private handleMetadataTimeout(nth: number, cause: EventIndex): void {
    if (!this.stopped) this.calledAt = this.engine.now
    const call = this.waiting.get(nth)
    if (!call) return
    this.waiting.delete(nth)
    const { timedOut } = metadataWaitRulesOf(this.client.world)
    const why = this.topic.isMissing && this.producer.reportsTopicError ? rule.SEND_TIMED_OUT_TOPIC : timedOut
    if (call.send) this.failSend(CALLBACK, why, cause, call.send.record, 'TimeoutException')
    else this.completePartitionsFor(cause, 'TimeoutException', why)
  }

  private flush(cause: EventIndex): void {
    const event = this.recordCall('flush', NONE, NONE, NEVER, cause)
    const batches = [...this.accumulator.incomplete]
    if (batches.length === 0) this.recordEvent(FLUSHED, rule.NO_RULE, event)
    else {
      this.flushes.push({ batches, event })
      this.accumulator.flushes++
    }
    this.client.wakeup()
  }

  private close({ timeout }: ProducerCall & { what: 'close' }, cause: EventIndex): void {
    const forcedAt = plus(this.engine.now, timeout)
    this.closeEvent = this.recordCall('close', NONE, NONE, forcedAt, cause)
    if (this.stopped) {
      // The Sender has ended: there is nothing to wait for.
      this.recordEvent(CLOSED, producing.CLOSE_DONE, this.closeEvent)
      return
    }
    this.accumulator.closed = true
    this.memory?.close(this.closeEvent)
    if (timeout === 0) this.forceClose(this.closeEvent)
    else this.engine.schedule(forcedAt, RANK_NETWORK, this.onForce, 0, 0, this.closeEvent)
    this.client.wakeup()
  }

  private forceClose(cause: EventIndex): void {
    if (this.stopped) return
    this.forced = true
    this.closeEvent = this.recordEvent(FORCE, producing.CLOSE_FORCED, cause)
    this.client.wakeup()
  }

  /** Whether the Sender's loop ends after close(): it was forced, or nothing is queued or in flight. */
  private shouldStop(): boolean {
    return this.accumulator.closed && (this.forced || this.sender.isDrained())
  }

  private end(): void {
    this.stopped = true
    if (this.forced) this.sender.abort(this.closeEvent)
    this.completeFlushes()
    this.recordEvent(CLOSED, producing.CLOSE_DONE, this.closeEvent)
    const { aborted } = this.producer.behavior
    if (aborted === 'IllegalStateException') return
    for (const { send, event } of this.waiting.values())
      if (send) this.failSend(THREW, producing.SEND_AFTER_CLOSE, event, send.record, aborted)
      else this.completePartitionsFor(event, aborted, producing.PARTITIONS_AFTER_CLOSE)
    this.waiting.clear()
  }

  /** Resumes the calls whose flush has completed or whose metadata has arrived. */
  private resumeBlockedCalls(): void {
    this.completeFlushes()
    if (this.updatedEvent < 0) return
    const cause = this.updatedEvent
    const { waiting } = this
    this.updatedEvent = -1
    // rd_kafka_metadata returns the error of a missing topic, and does not ask again.
    const reportsError = this.topic.isMissing && this.producer.behavior.queuesRecords
    if (!this.topic.current && !reportsError) {
      // ProducerMetadata.awaitUpdate ignores an update from before the call.
      for (const { event } of waiting.values()) if (event < cause) this.requestTopicMetadata(event)
      return
    }
    this.waiting = new Map()
    for (const { send, event } of waiting.values())
      if (send) this.append(send, cause)
      else this.completePartitionsFor(event, reportsError ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'ok')
  }

  private completeFlushes(): void {
    if (this.flushes.length === 0) return
    this.flushes = this.flushes.filter(({ batches, event }) => {
      if (batches.some((batch) => this.accumulator.incomplete.has(batch))) return true
      this.accumulator.flushes--
      this.recordEvent(FLUSHED, rule.NO_RULE, event)
      return false
    })
  }

  private recordCall(what: Word, record: number, partition: number, deadline: Instant, cause: EventIndex): number {
    const event = this.tracing.writer.startEvent(this.engine.now, CALLER_SUBJECT, ASKED, rule.CALLED, cause, -1)
    this.tracing.writer.field(word(what))
    this.tracing.writer.field(record)
    this.tracing.writer.field(partition)
    this.tracing.writer.field(deadline)
    return event
  }

  /** Records that partitionsFor() returns or throws. */
  private completePartitionsFor(callEvent: EventIndex, outcome: Word, why: number = rule.NO_RULE): void {
    this.recordEvent(PARTITIONS, why, callEvent)
    this.tracing.writer.field(word(outcome))
  }

  /** Ends a send() whose record is in no batch. */
  failSend(kind: number, why: number, cause: EventIndex, record: number, outcome: Word): void {
    this.recordOutcome(kind, why, cause, record, outcome)
    this.threads.callReturned({ hasFailed: true })
  }

  private recordOutcome(kind: number, why: number, cause: EventIndex, record: number, outcome: Word): void {
    this.tracing.writer.startEvent(this.engine.now, CALLER_SUBJECT, kind, why, cause, -1)
    this.tracing.writer.field(record)
    this.tracing.writer.field(word(outcome))
  }

  /** Records the end of a call other than send(), or that close() is forced. */
  private recordEvent(kind: number, why: number, cause: EventIndex): EventIndex {
    if (kind !== FORCE) this.threads.callReturned()
    return this.tracing.writer.startEvent(this.engine.now, CALLER_SUBJECT, kind, why, cause, -1)
  }
}
