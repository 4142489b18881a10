// Models      the sequence numbers and the epoch of an idempotent producer. A batch takes one number.
// Kafka       producer/internals/TransactionManager; RecordAccumulator.shouldStopDrainBatchesForPartition.
// Leaves out  UNKNOWN_PRODUCER_ID, epoch overflow, transactions. Releases before 2.5 (KIP-360) request a new producer ID
//             where this model bumps the epoch.

import { arrayOf } from '../../base/core/arrays.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import * as producing from '../client/trace/producerRules.ts'
import type { Batch, BatchSequence } from './batch.ts'

/** TxnPartitionEntry. */
type PartitionEntry = {
  epoch: number
  next: number
  lastAcknowledged: number
  /** The incomplete batches that have a sequence, in its order. This includes batches that wait for a retry. */
  inFlight: Batch[]
  /** The number after the last retried batch that expired, while it is unknown whether the broker has that batch. */
  unresolved: number | undefined
}

const numberOf = (batch: Batch): number => (batch.sequence as BatchSequence).number

export class Sequences {
  private epoch = 0
  /** False saves each iteration a visit to all partitions. */
  private mayBeUnresolved = false
  private readonly entries: PartitionEntry[]
  /** The partitions that have requested an epoch bump. */
  private readonly toRewrite = new Set<PartitionEntry>()
  /** The batches that got a new sequence since they were last drained (sequenceHasBeenReset). */
  private readonly rewritten = new Set<Batch>()

  constructor(partitions: number) {
    this.entries = arrayOf(partitions, () => ({
      epoch: 0,
      next: 0,
      lastAcknowledged: -1,
      inFlight: [],
      unresolved: undefined,
    }))
  }

  /** The start of an iteration: maybeResolveSequences, then bumpIdempotentEpochAndResetIdIfNeeded. */
  resolve(): void {
    for (const entry of this.mayBeUnresolved ? this.entries : []) {
      if (entry.unresolved === undefined || entry.inFlight.length > 0) continue
      if (entry.next !== entry.lastAcknowledged + 1) this.toRewrite.add(entry)
      entry.unresolved = undefined
    }
    this.mayBeUnresolved &&= this.entries.some(({ unresolved }) => unresolved !== undefined)
    if (this.toRewrite.size === 0) return
    this.epoch++
    for (const entry of this.toRewrite) this.startAtBeginning(entry)
    this.toRewrite.clear()
  }

  /** The rule that keeps a partition's first batch from being drained, and its cause. Undefined if there is none. */
  obstacleOf(batch: Batch): { readonly why: number; readonly cause: EventIndex } | undefined {
    const { epoch, inFlight, unresolved } = this.entryOf(batch)
    const [first] = inFlight
    if (first === undefined || first === batch) return undefined
    if (batch.sequence) return { why: producing.HELD_BY_EARLIER_BATCH, cause: first.event }
    const isSettled = epoch === this.epoch && unresolved === undefined
    return isSettled ? undefined : { why: producing.HELD_BY_SEQUENCE, cause: first.event }
  }

  /** Assigns the next sequence to a batch, unless it is a retry. */
  drained(batch: Batch): void {
    this.rewritten.delete(batch)
    if (batch.sequence) return
    const entry = this.entryOf(batch)
    if (entry.epoch !== this.epoch) this.startAtBeginning(entry)
    batch.sequence = { epoch: this.epoch, number: entry.next++ }
    entry.inFlight.push(batch)
  }

  /** handleCompletedBatch. It also applies to a batch that has expired in flight. */
  acknowledged(batch: Batch): void {
    const entry = this.remove(batch)
    entry.lastAcknowledged = Math.max(entry.lastAcknowledged, numberOf(batch))
  }

  /** handleFailedBatch. `leavesGap` means that later batches need new sequences. */
  failed(batch: Batch, leavesGap: boolean): void {
    const entry = this.remove(batch)
    if (leavesGap) this.toRewrite.add(entry)
  }

  /** markSequenceUnresolved, which the Sender calls only for a batch that was retried. */
  expired(batch: Batch): void {
    const entry = this.remove(batch)
    if (batch.attempts === 0) return
    entry.unresolved = Math.max(entry.unresolved ?? 0, numberOf(batch) + 1)
    this.mayBeUnresolved = true
  }

  /** canRetry for OUT_OF_ORDER_SEQUENCE_NUMBER: requests an epoch bump if the gap is known to be permanent. */
  outOfOrder(batch: Batch): void {
    const entry = this.entryOf(batch)
    if (entry.unresolved === undefined && this.rewritten.has(batch)) return
    if (numberOf(batch) === (entry.unresolved ?? entry.lastAcknowledged + 1)) this.toRewrite.add(entry)
  }

  /** startSequencesAtBeginning. */
  private startAtBeginning(entry: PartitionEntry): void {
    entry.epoch = this.epoch
    entry.next = 0
    entry.lastAcknowledged = -1
    entry.unresolved = undefined
    for (const batch of entry.inFlight) {
      batch.sequence = { epoch: this.epoch, number: entry.next++ }
      this.rewritten.add(batch)
    }
  }

  private remove(batch: Batch): PartitionEntry {
    const entry = this.entryOf(batch)
    entry.inFlight = entry.inFlight.filter((other) => other !== batch)
    return entry
  }

  private entryOf({ partition }: Batch): PartitionEntry {
    return this.entries[partition]
  }
}
