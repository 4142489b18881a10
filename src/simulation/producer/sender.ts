// Models      the producer's I/O thread: the steps of each iteration in Kafka's order, and response handling.
// Kafka       producer/internals/Sender: runOnce, sendProducerData, completeBatch, canRetry, failBatch.
// Leaves out  transactions, batch splitting, node latency statistics.

import { arrayOf } from '../../base/core/arrays.ts'
import { type Instant, ms, NEVER, remaining } from '../../base/core/time.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Word } from '../../base/core/trace/words.ts'
import type { ProducePayload } from '../client/inFlightRequests.ts'
import type { ClientWorld, ProducerWorld } from '../client/input/world.ts'
import type { Completion, PollingClient, PollWait } from '../client/pollingClient.ts'
import * as producing from '../client/trace/producerRules.ts'
import * as rule from '../client/trace/rules.ts'
import { errorCodes } from '../network/brokers.ts'
import type { Accumulator } from './accumulator.ts'
import { type Batch, isDone } from './batch.ts'
import { busyLoopWait } from './busyLoop.ts'
import type { TopicMetadata } from './topicMetadata.ts'

/** How the Sender handles an error. `name` is its name in the protocol. */
type Failure = {
  readonly name: Word
  readonly class: Word
  readonly retriable: boolean
  /** InvalidMetadataException: the metadata may be out of date. */
  readonly asksForUpdate: boolean
}

const failure = (name: Word, exception: Word, retriable: boolean, asksForUpdate = false): Failure => ({
  name,
  class: exception,
  retriable,
  asksForUpdate,
})

/** A disconnect: NETWORK_EXCEPTION, which no broker returns. */
const DISCONNECTED = failure('NONE', 'NetworkException', true, true)

/** By Kafka's error code. */
const failures: { readonly [code: number]: Failure } = {
  [errorCodes.UNKNOWN_TOPIC_OR_PARTITION]: failure(
    'UNKNOWN_TOPIC_OR_PARTITION',
    'UnknownTopicOrPartitionException',
    true,
    true,
  ),
  [errorCodes.REQUEST_TIMED_OUT]: failure('REQUEST_TIMED_OUT', 'TimeoutException', true),
  [errorCodes.INVALID_TOPIC_EXCEPTION]: failure('INVALID_TOPIC_EXCEPTION', 'InvalidTopicException', false),
  [errorCodes.NOT_ENOUGH_REPLICAS]: failure('NOT_ENOUGH_REPLICAS', 'NotEnoughReplicasException', true),
  [errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND]: failure(
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    'NotEnoughReplicasAfterAppendException',
    true,
  ),
  [errorCodes.INVALID_PRODUCER_EPOCH]: failure('INVALID_PRODUCER_EPOCH', 'InvalidProducerEpochException', false),
  [errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER]: failure(
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    'OutOfOrderSequenceException',
    true,
  ),
}

/** The not-leader error, with its names before and since 2.6. */
const notLeader = {
  NotLeaderForPartitionException: failure('NOT_LEADER_FOR_PARTITION', 'NotLeaderForPartitionException', true, true),
  NotLeaderOrFollowerException: failure('NOT_LEADER_OR_FOLLOWER', 'NotLeaderOrFollowerException', true, true),
}

const NO_WAIT: PollWait = { wait: ms(0), rule: rule.WAIT_NOTHING, armedBy: -1 }

/** Receives the outcome of each batch. */
export type BatchListener = {
  done(batch: Batch, outcome: Word): void
}

/** What the producer needs of its Sender, or of librdkafka's counterpart. */
export type RecordSender = Pick<
  Sender,
  'blockedFor' | 'runOnce' | 'completed' | 'abort' | 'isDrained' | 'errorName'
> & {
  metadataArrived?(cause: EventIndex): void
  readonly unknownTopicEvent?: EventIndex
}

export const payloadOf = (batches: readonly Batch[], { config }: ProducerWorld): ProducePayload => ({
  batches: batches.map(({ number }) => number),
  partitions: batches.map(({ partition }) => partition),
  sizes: batches.map(({ size }) => size),
  sequences: batches.map(({ sequence }) => sequence).filter((sequence) => sequence !== undefined),
  acknowledged: config.acknowledged,
})

export class Sender {
  /** By node, in ms: from when it could last take a batch to when one was last ready for it (NodeLatencyStats). */
  readonly blockedFor: (number | undefined)[] = []
  private readonly drainableAt: (number | undefined)[] = []
  private readonly inFlight = new Map<number, readonly Batch[]>()
  /** Unexpired in-flight batches by partition, in send order (KIP-91). */
  private readonly inFlightBatches: readonly Batch[][]
  private readonly guaranteeMessageOrder: boolean
  /** The consecutive iterations at `at` in which a node was ready but no batch was drained or expired. */
  private idle = { at: NEVER, iterations: 0 }

  constructor(
    private readonly client: PollingClient,
    private readonly world: ClientWorld,
    private readonly producer: ProducerWorld,
    private readonly accumulator: Accumulator,
    private readonly topic: TopicMetadata,
    private readonly records: BatchListener,
  ) {
    this.inFlightBatches = arrayOf(producer.partitions, () => [])
    this.guaranteeMessageOrder = world.config.maxInFlight === 1 && producer.behavior.mutes
  }

  /** Runs one iteration up to its poll. Returns the poll timeout and its reason. */
  runOnce(canDrain: boolean): PollWait {
    const { accumulator } = this
    accumulator.sequences?.resolve()
    const incomplete = accumulator.incomplete.size
    const found = accumulator.ready()
    if (found.leaderUnknown) this.topic.requestUpdate(producing.LEADER_UNKNOWN, this.client.lastMetadataEvent())
    let least = found.wait
    if (incomplete === 0) return least
    const ready: number[] = []
    for (const node of found.nodes) {
      const { now } = this.client.engine
      const isReady = this.client.ready(node, this.causeFor(node))
      this.drainableAt[node] = isReady ? now : (this.drainableAt[node] ?? now)
      this.blockedFor[node] = now - this.drainableAt[node]
      if (isReady) ready.push(node)
      else {
        this.holdFor(node)
        const delay = this.client.pollDelay(node)
        if (delay.wait < least.wait) least = delay
      }
    }
    const drained = ready.map((node) => ({ node, batches: canDrain ? this.drain(node) : [] }))
    const expiry = this.expire()
    const untilExpiry = remaining(expiry.at, this.client.engine.now)
    if (untilExpiry < least.wait) least = { wait: untilExpiry, rule: producing.WAIT_DELIVERY, armedBy: expiry.event }
    if (drained.length > 1) drained.sort((a, b) => a.node - b.node)
    for (const { node, batches } of drained) if (batches.length > 0) this.send(node, batches)
    if (ready.length === 0) return least
    const isIdle = accumulator.incomplete.size === incomplete && drained.every(({ batches }) => batches.length === 0)
    return isIdle && this.isHeldBySequence() && !this.world.scripted ? this.busyWait(ready, least) : NO_WAIT
  }

  private isHeldBySequence(): boolean {
    const { sequences, firstBatches } = this.accumulator
    return firstBatches.some((batch) => sequences?.obstacleOf(batch))
  }

  /** The poll of an idle iteration. A shared drain index moves on, so every partition gets its turn first. */
  private busyWait(ready: readonly number[], least: PollWait): PollWait {
    const { client, producer } = this
    const { now } = client.engine
    this.idle = { at: now, iterations: this.idle.at === now ? this.idle.iterations + 1 : 1 }
    if (producer.behavior.drainIndex === 'shared' && this.idle.iterations < producer.partitions)
      return { once: true, ...NO_WAIT }
    for (const node of ready) this.holdUndrained(node)
    return busyLoopWait(client, ms(Math.min(least.wait, this.accumulator.earliestBackoffEnd())))
  }

  /** Holds back the batches that the drain did not reach, because it stopped at another partition of the node. */
  private holdUndrained(node: number): void {
    const { accumulator, topic } = this
    const [first] = accumulator.firstBatches.flatMap((batch) =>
      topic.leader(batch.partition) === node ? (accumulator.sequences?.obstacleOf(batch) ?? []) : [],
    )
    if (first) for (const batch of accumulator.readyFor(node)) accumulator.hold(batch, first.why, first.cause)
  }

  /** Handles a completed PRODUCE request. */
  completed({ request, outcome, codes, leaders }: Completion, cause: EventIndex): void {
    const batches = this.inFlight.get(request)
    if (batches === undefined) return
    this.inFlight.delete(request)
    batches.forEach((batch, i) => {
      const failed = this.failureOf(outcome, codes?.[i] ?? 0)
      if (failed) this.retryOrFail(batch, failed, cause)
      else {
        this.accumulator.sequences?.acknowledged(batch)
        this.finish(batch, 'succeeded', 'ok', rule.RESPONSE_HANDLED, cause)
      }
      // A batch that expired in flight may still hold its memory.
      if (isDone(batch)) this.accumulator.free(batch, cause)
      if (this.guaranteeMessageOrder) this.accumulator.muted.delete(batch.partition)
    })
    if (leaders) this.topic.applyNewerLeaders(leaders)
  }

  /** Whether nothing is queued or in flight. */
  isDrained(): boolean {
    return !this.accumulator.hasUndrained && this.client.inFlight.values().every(({ length }) => length === 0)
  }

  /** forceClose: aborts all incomplete batches. */
  abort(cause: EventIndex): void {
    const { accumulator, producer } = this
    const left = [...accumulator.incomplete]
    accumulator.clear()
    for (const batch of left) this.finish(batch, 'aborted', producer.behavior.aborted, producing.CLOSE_FORCED, cause)
  }

  private drain(node: number): Batch[] {
    const batches = this.accumulator.drain(node)
    const { event } = this.client.connection(node)
    for (const batch of batches) {
      this.accumulator.applyEvent(batch, 'drained', producing.BATCH_DRAINED, event, batch.event)
      if (this.guaranteeMessageOrder) this.accumulator.muted.add(batch.partition)
      this.inFlightBatches[batch.partition].push(batch)
    }
    return batches
  }

  /** Fails expired batches, queued ones first. Returns the next expiry time. */
  private expire(): { at: Instant; event: EventIndex } {
    const { accumulator } = this
    const next = { at: NEVER, event: -1 }
    const inFlight: Batch[] = []
    const busy = accumulator.busy.list
    for (let n = busy.length - 1; n >= 0; n--) {
      const batches = this.inFlightBatches[busy[n]]
      if (batches.length === 0) continue
      while (batches[0] && accumulator.hasReachedDeliveryTimeout(batches[0])) inFlight.push(batches.shift() as Batch)
      if (batches[0] && this.producer.behavior.batchExpiry === 'delivery timeout')
        accumulator.maybeUpdateNextExpiry(batches[0], next)
    }
    const why =
      this.producer.behavior.batchExpiry === 'delivery timeout'
        ? producing.BATCH_EXPIRED
        : producing.BATCH_EXPIRED_UNSENT
    const expired = accumulator.removeExpired()
    for (const batch of inFlight) expired.push(batch)
    for (const batch of expired) {
      accumulator.sequences?.expired(batch)
      this.finish(batch, 'failed', 'TimeoutException', why, batch.event, batch.openedEvent)
    }
    accumulator.findNextExpiry(next)
    return next
  }

  private send(node: number, drained: readonly Batch[]): void {
    const batches = drained.length > 1 ? drained.toSorted((a, b) => b.partition - a.partition) : drained
    const correlation = this.client.sendProduce(node, payloadOf(batches, this.producer), producing.PRODUCE_SENT)
    this.inFlight.set(correlation, batches)
    this.idle.iterations = 0
  }

  /** The name of an error code. */
  errorName(code: number): Word {
    return this.failureForCode(code)?.name ?? 'NONE'
  }

  /** The error of an attempt, or undefined if it succeeded. */
  private failureOf(outcome: Completion['outcome'], code: number): Failure | undefined {
    if (outcome === 'response') return this.failureForCode(code)
    if (outcome === 'timedOut' && this.producer.behavior.timedOut === 'TimeoutException')
      return failures[errorCodes.REQUEST_TIMED_OUT]
    return DISCONNECTED
  }

  private failureForCode(code: number): Failure | undefined {
    return code === errorCodes.NOT_LEADER_OR_FOLLOWER ? notLeader[this.producer.behavior.notLeader] : failures[code]
  }

  /** Returns the rule by which a batch fails instead of being retried. */
  private findFailureRule(batch: Batch, failed: Failure): number {
    if (!failed.retriable) return producing.NOT_RETRIABLE
    if (this.accumulator.hasReachedDeliveryTimeout(batch)) return producing.BATCH_EXPIRED
    return producing.RETRIES_EXHAUSTED
  }

  private retryOrFail(batch: Batch, failed: Failure, cause: EventIndex): void {
    const { accumulator } = this
    const isOutOfOrder = failed === failures[errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER]
    if (this.canRetry(batch, failed)) {
      if (isOutOfOrder) accumulator.sequences?.outOfOrder(batch)
      this.removeInFlightBatch(batch)
      accumulator.reenqueue(batch, this.client.callbackClock(), cause)
    } else {
      const why = this.findFailureRule(batch, failed)
      // After the last retry, the broker may have the batch, so its sequence number stays in use.
      const leavesGap = isOutOfOrder || batch.attempts < this.producer.config.retries
      if (!isDone(batch) || this.producer.behavior.lateFailureBumpsEpoch)
        accumulator.sequences?.failed(batch, leavesGap)
      this.finish(batch, 'failed', failed.class, why, cause)
    }
    if (failed.asksForUpdate) this.client.askForUpdate(false, producing.ERROR_ASKS_FOR_UPDATE, cause)
  }

  private canRetry(batch: Batch, { retriable }: Failure): boolean {
    if (isDone(batch) || this.accumulator.hasReachedDeliveryTimeout(batch)) return false
    return retriable && batch.attempts < this.producer.config.retries
  }

  /** Completes a batch, unless it is already complete. */
  private finish(
    batch: Batch,
    event: 'succeeded' | 'failed' | 'aborted',
    outcome: Word,
    why: number,
    cause: EventIndex,
    armedBy = -1,
  ): void {
    const wasDone = isDone(batch)
    this.removeInFlightBatch(batch)
    if (wasDone) return
    const expiresInFlight = batch.state === 'IN_FLIGHT' && armedBy >= 0
    this.accumulator.applyEvent(batch, event, why, cause, armedBy)
    this.records.done(batch, outcome)
    if (!expiresInFlight || this.producer.behavior.expiredInFlight === 'frees its memory')
      this.accumulator.free(batch, batch.event)
  }

  private removeInFlightBatch(batch: Batch): void {
    const sent = this.inFlightBatches[batch.partition]
    const index = sent.indexOf(batch)
    if (index >= 0) sent.splice(index, 1)
  }

  /** The cause of a connection attempt: the event of the first batch waiting for the node. */
  private causeFor(node: number): number {
    return this.accumulator.readyFor(node)[0]?.event ?? -1
  }

  /** Holds back the batches of a node that is not ready, and records the reason. */
  private holdFor(node: number): void {
    const c = this.client.connection(node)
    const up = c.state === 'READY' || c.state === 'CONNECTED'
    const busy = up && (this.client.inFlight.get(node)?.length ?? 0) >= this.world.config.maxInFlight
    let why: number = producing.HELD_BY_UPDATE
    if (!up) why = producing.HELD_BY_CONNECTION
    else if (busy) why = producing.HELD_BY_REQUESTS
    const cause = why === producing.HELD_BY_UPDATE ? this.client.lastMetadataEvent() : c.event
    const keeper = why === producing.HELD_BY_UPDATE ? NONE : node
    for (const batch of this.accumulator.readyFor(node)) this.accumulator.hold(batch, why, cause, keeper)
  }
}
