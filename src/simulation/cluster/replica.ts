// Models      one replica of a partition: its log, and as the leader its high watermark, ISR and waiting writes.
// Kafka       cluster/Partition: makeLeader, appendRecordsToLeader, checkEnoughReplicasReachOffset, maybeShrinkIsr,
//             maybeExpandIsr, maybeIncrementLeaderHW; cluster/Replica; ProducerStateEntry.
// Leaves out  sizes. An offset is a batch.

import type { Stopwatch } from '../../base/core/trace/periodLog.ts'
import { NO_RULE } from '../../base/core/trace/rules.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { FETCH_WAIT_MAX } from '../../base/kafka/settings/settings.ts'
import { APPENDED, KNOWN_AGAIN } from '../client/trace/producerEvents.ts'
import { BATCH_DEDUPLICATED } from '../client/trace/producerRules.ts'
import { errorCodes } from '../network/brokers.ts'
import { longestLatencyOf } from '../network/zones.ts'
import { type BatchSequence, followsSequence } from '../producer/batch.ts'
import type { PartitionState } from './election.ts'
import { effectiveMinIsr } from './input/world.ts'
import type { BrokerProcess } from './process.ts'
import { HIGH_WATERMARK, LOCKED, ROLE, toBits, UNLOCKED } from './trace/events.ts'
import * as rule from './trace/rules.ts'

/** Replicas share their entries, so 2 logs agree up to the last entry that both have at the same offset. */
export type LogEntry = {
  readonly batch: number
  /** Its partition in the producer. In a reduced run, a log has the batches of several, with their own sequences. */
  readonly queue: number
  readonly sequence: BatchSequence | undefined
  /** The number of records up to its end. */
  readonly end: number
}

/** Completes the write of one batch. `cause` is the event that ends its wait. */
export type Complete = (code: number, cause?: EventIndex) => void

/** What the leader knows of a follower. */
type Follower = { logEnd: number; caughtUpAt: number; fetchedAt: number; leaderEndAtFetch: number }

/** ProducerStateEntry.NUM_BATCHES_TO_RETAIN. */
const REMEMBERED_BATCHES = 5

export class Replica {
  readonly log: LogEntry[] = []
  highWatermark = 0
  /** As the broker knows it. Undefined while its process serves no replicas. */
  state: PartitionState | undefined
  /** The ISR has shrunk, and the high watermark has not followed. */
  isStuck = false
  /** As a follower, it waits after a failed fetch. */
  isBackingOff = false
  /** Called when the log of the leader has grown. */
  onAppend: () => void = () => {}
  /** Called when its role or, as the leader, its high watermark has changed. */
  onChange: () => void = () => {}
  readonly subject: number
  /** Its latest ROLE event. */
  roleEvent = 0
  private epochStart = 0
  private newestBatch = -1
  private followers: Follower[] = []
  /** By the broker of each follower that it has had. */
  private readonly lagStopwatches: (Stopwatch | undefined)[] = []
  /** The requests that wait for the partition's lock. Undefined while it is free. */
  private blocked: (() => void)[] | undefined
  private waiting: { readonly end: number; readonly complete: Complete }[] = []

  constructor(
    readonly partition: number,
    readonly process: BrokerProcess,
  ) {
    this.subject = process.context.tracing.broker(process.id)
    this.state = process.metadata.partitions[partition]
    this.resetFollowers(this.state)
  }

  get isLeader(): boolean {
    return this.state?.leader === this.process.id
  }

  get isLocked(): boolean {
    return this.blocked !== undefined
  }

  get minIsr(): number {
    const { input, assignments } = this.process.context
    return effectiveMinIsr(input, this.partition, assignments[this.partition].length)
  }

  /** Takes the role that the controller has assigned, unless the replica knows a newer state. */
  apply(state: PartitionState): void {
    const before = this.state
    if (before && state.event <= before.event) return
    this.state = state
    const fields = [this.partition, state.leader, state.leaderEpoch, toBits(state.isr)]
    this.roleEvent = this.process.context.recordChange(this.subject, ROLE, rule.METADATA_APPLIED, state.event, fields)
    if (!this.isLeader) {
      for (const { complete } of this.waiting.splice(0)) complete(errorCodes.NOT_LEADER_OR_FOLLOWER, this.roleEvent)
      return this.onChange()
    }
    if (state.leaderEpoch !== before?.leaderEpoch) this.resetFollowers(state)
    this.advanceHighWatermark(this.roleEvent)
    this.onChange()
  }

  /** The waiting writes end with their connections. */
  stop(): void {
    this.state = undefined
    this.waiting = []
    this.blocked = undefined
  }

  /** Lets a request wait for a partition that is locked. */
  afterUnlock(request: () => void): void {
    this.blocked?.push(request)
  }

  produce(entry: Omit<LogEntry, 'end'>, size: number, cause: EventIndex, complete: Complete): void {
    const { sequence, queue } = entry
    const { waitsForIsr } = this.process.context.input.config
    if (!this.state || !this.isLeader) return complete(errorCodes.NOT_LEADER_OR_FOLLOWER, this.roleEvent)
    if (waitsForIsr && this.state.isr.length < this.minIsr)
      return complete(errorCodes.NOT_ENOUGH_REPLICAS, this.state.event)
    const last = this.log.findLast((each) => each.queue === queue)
    if (sequence && sequence.epoch < (last?.sequence?.epoch ?? 0)) return complete(errorCodes.INVALID_PRODUCER_EPOCH)
    const offset = this.findCopy(entry, last, cause) ?? this.append(entry, size, last, cause)
    if (offset === undefined) complete(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER)
    else if (!waitsForIsr || offset < this.highWatermark) complete(errorCodes.NONE)
    else this.waiting.push({ end: offset + 1, complete })
  }

  /** Appends a write of the broker itself. Its id is negative, unlike that of a producer's batch. */
  appendOwn(id: number): void {
    this.log.push({ batch: id, queue: this.partition, sequence: undefined, end: this.log.length + 1 })
    this.advanceHighWatermark(this.roleEvent)
    this.onAppend()
  }

  /** Calls `complete` when the whole ISR has the present log, or when the broker no longer leads. */
  awaitReplication(complete: Complete): void {
    if (this.highWatermark >= this.log.length) complete(errorCodes.NONE)
    else this.waiting.push({ end: this.log.length, complete })
  }

  /** A fetch at `offset` proves that the follower has everything before it. `mayJoin`: it could enter the ISR. */
  recordFetch(broker: number, offset: number, mayJoin: boolean, cause: EventIndex): void {
    const { now } = this.process.context
    const follower = this.followers[broker]
    const hasAdvanced = offset !== follower.logEnd
    if (offset >= this.log.length) follower.caughtUpAt = now
    else if (offset >= follower.leaderEndAtFetch)
      follower.caughtUpAt = Math.max(follower.caughtUpAt, follower.fetchedAt)
    follower.logEnd = offset
    follower.fetchedAt = now
    follower.leaderEndAtFetch = this.log.length
    this.watchLag(broker)
    if (mayJoin && this.state && offset >= Math.max(this.highWatermark, this.epochStart))
      this.alterIsr([...this.state.isr, broker], rule.FOLLOWER_JOINS, cause)
    if (hasAdvanced) this.advanceHighWatermark(cause)
  }

  /** maybeShrinkIsr. `causeOf` gives the event of a broker's fault. */
  removeLaggingFollowers(causeOf: (broker: number) => number): void {
    const lagging = this.findLaggingFollowers()
    if (!this.state || lagging.length === 0) return
    const isr = this.state.isr.filter((broker) => !lagging.includes(broker))
    this.alterIsr(isr, rule.FOLLOWER_LAGS, causeOf(lagging[0]))
    for (const broker of lagging)
      if (!this.state.isr.includes(broker)) this.lagStopwatches[broker]?.expire(this.state.event)
  }

  /**
   * maybeShrinkIsr of an isolated leader up to Kafka 2.6. It writes the new ISR to ZooKeeper while it holds the write lock
   * leaderIsrUpdateLock, and that write has no timeout. appendRecordsToLeader and readRecords need the read lock. So with
   * a lag time of 30 s, the partition stops serving clients 30 s to 45 s into the isolation. When ZooKeeper is back, the
   * write fails if the broker was replaced. The blocked requests then go on, before the broker learns of its successor.
   */
  lockForShrink(): void {
    const { state, process, partition, subject } = this
    const lagging = this.findLaggingFollowers()
    if (!state || lagging.length === 0) return
    const { context } = process
    const event = context.recordChange(subject, LOCKED, rule.SHRINK_BLOCKS, process.faultEvent, [
      partition,
      toBits(lagging),
    ])
    for (const broker of lagging) this.lagStopwatches[broker]?.expire(event)
    const blocked: (() => void)[] = []
    this.blocked = blocked
    process.lifecycle.afterReconnect?.(() => {
      if (this.blocked !== blocked) return
      this.blocked = undefined
      const unlockEvent = context.recordChange(subject, UNLOCKED, rule.SHRINK_RESUMES, event, [partition])
      const isr = state.isr.filter((broker) => !lagging.includes(broker))
      if (this.state === state) this.alterIsr(isr, rule.SHRINK_RESUMES, unlockEvent)
      for (const request of blocked) request()
    })
  }

  /** Records the lag time of a follower. It runs while its expiry would make the leader act. */
  watchLag(broker: number): void {
    const { id, context } = this.process
    if (!context.periods || broker === id) return
    const canAct = (this.process.isWorking || this.process.blocksOnShrink) && !this.isLocked
    if (!this.isLeader || !canAct || !this.state?.isr.includes(broker)) return this.lagStopwatches[broker]?.stop()
    this.lagStopwatches[broker] ??= context.periods.watch({
      timer: 'replica-lag',
      node: context.nameOf(id),
      peer: context.nameOf(broker),
      waitsFor: 'the follower to catch up',
      usual: 2 * FETCH_WAIT_MAX + 4 * longestLatencyOf(context.input.network),
    })
    const { caughtUpAt } = this.followers[broker]
    if (caughtUpAt >= 0) this.lagStopwatches[broker].start(context.input.config.lagTime, context.now - caughtUpAt)
  }

  /** getOutOfSyncReplicas. A follower that has the whole log does not lag. */
  private findLaggingFollowers(): number[] {
    const { id, context } = this.process
    if (!this.state || !this.isLeader) return []
    return this.state.isr.filter((broker) => {
      const { logEnd, caughtUpAt } = this.followers[broker]
      return broker !== id && logEnd !== this.log.length && context.now - caughtUpAt > context.input.config.lagTime
    })
  }

  private alterIsr(isr: readonly number[], why: number, cause: EventIndex): void {
    const { controller, context, isListening } = this.process
    const state = isListening && this.state && controller.alterIsr(this.partition, this.state, isr, why, cause)
    if (!state) return
    if (why === rule.FOLLOWER_JOINS || context.input.behavior.shrinkReleasesWrites) return this.apply(state)
    this.state = state
    this.isStuck = this.waiting.length > 0
  }

  private resetFollowers({ isr }: PartitionState): void {
    const { now, input } = this.process.context
    this.epochStart = this.log.length
    this.followers = input.brokers.map((broker) => ({
      logEnd: -1,
      caughtUpAt: isr.includes(broker) ? now : -Infinity,
      fetchedAt: -Infinity,
      leaderEndAtFetch: this.log.length,
    }))
  }

  /** The offset of the batch with the same sequence, if the broker remembers one. */
  private findCopy(
    { batch, queue, sequence }: Omit<LogEntry, 'end'>,
    last: LogEntry | undefined,
    cause: EventIndex,
  ): number | undefined {
    const { log } = this
    if (!sequence || last?.sequence?.epoch !== sequence.epoch) return undefined
    for (let offset = log.length - 1, seen = 0; offset >= 0 && seen < REMEMBERED_BATCHES; offset--) {
      if (log[offset].queue !== queue) continue
      const known = log[offset].sequence
      if (!known?.continues) seen++
      if (known?.epoch !== sequence.epoch || known.number !== sequence.number) continue
      this.process.context.record(this.subject, KNOWN_AGAIN, BATCH_DEDUPLICATED, cause, [batch, this.partition, offset])
      return offset
    }
    return undefined
  }

  /** Returns the offset, or undefined if the batch is out of order. A log without entries accepts any sequence. */
  private append(
    { batch, queue, sequence }: Omit<LogEntry, 'end'>,
    size: number,
    last: LogEntry | undefined,
    cause: EventIndex,
  ): number | undefined {
    const { log } = this
    if (sequence && last && !followsSequence(last.sequence, sequence)) return undefined
    const offset = log.push({ batch, queue, sequence, end: (log.at(-1)?.end ?? 0) + size }) - 1
    const fields = [batch, this.partition, offset, this.copiesOf(batch)]
    this.advanceHighWatermark(this.process.context.record(this.subject, APPENDED, NO_RULE, cause, fields))
    this.onAppend()
    return offset
  }

  /** Searches only for a batch that may be a retry: an old one, or one of the first after an election. */
  private copiesOf(batch: number): number {
    if (this.log.length - 1 === this.epochStart)
      this.newestBatch = this.log.slice(0, -1).reduce((most, each) => Math.max(most, each.batch), -1)
    const isNew = batch > this.newestBatch
    this.newestBatch = Math.max(batch, this.newestBatch)
    return isNew ? 1 : this.log.filter((entry) => entry.batch === batch).length
  }

  private advanceHighWatermark(cause: EventIndex): void {
    const { id, context } = this.process
    const isr = this.state?.isr ?? []
    this.isStuck = false
    if (context.input.behavior.minIsrHoldsHighWatermark && isr.length < this.minIsr) return
    let offset = this.log.length
    for (const broker of isr) if (broker !== id) offset = Math.min(offset, this.followers[broker].logEnd)
    if (offset <= this.highWatermark) return
    this.highWatermark = offset
    const event = context.record(this.subject, HIGH_WATERMARK, rule.ALL_IN_SYNC, cause, [this.partition, offset])
    const code = isr.length < this.minIsr ? errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND : errorCodes.NONE
    this.onChange()
    const { waiting } = this
    if (waiting.length === 0) return
    this.waiting = waiting.filter(({ end }) => end > offset)
    for (const { end, complete } of waiting) if (end <= offset) complete(code, event)
  }
}
