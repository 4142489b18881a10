// Models      the sequence numbers and the epoch of an idempotent librdkafka producer, and when they hold records back.
// librdkafka  rd_kafka_toppar_producer_serve; rd_kafka_idemp_drain_toppar, _drain_epoch_bump and _drain_done.
// Leaves out  transactions, enable.gapless.guarantee.

import { arrayOf } from '../../../base/core/arrays.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { ProducerWorld } from '../../client/input/world.ts'
import { HELD_BY_RECORDS_IN_FLIGHT, HELD_UNTIL_DRAINED } from '../../client/trace/producerRules.ts'
import type { Batch } from '../../producer/batch.ts'

/** RD_KAFKA_IDEMP_MAX_INFLIGHT. It is compared with the records in flight, not with the requests. */
const MAX_IN_FLIGHT = 5

type PartitionState = {
  /** The next sequence number. */
  next: number
  /** The records in flight, and the broker that the latest of them went to. */
  inFlight: number
  node: number | undefined
  /** The event of an error after which the partition waits for its requests in flight, or -1. */
  drainEvent: EventIndex
}

export class Idempotence {
  private epoch = 0
  private inFlight = 0
  /** The event of a gap in the sequence, or -1. No partition sends until the epoch is bumped. */
  private gapEvent = -1
  private readonly partitions: PartitionState[]

  constructor(private readonly producer: ProducerWorld) {
    this.partitions = arrayOf(producer.partitions, () => ({ next: 0, inFlight: 0, node: undefined, drainEvent: -1 }))
  }

  /** Bumps the epoch after a gap, once no partition has a request in flight. Each of `queued` is then numbered anew. */
  maybeBumpEpoch(queued: Iterable<Batch>): void {
    if (this.gapEvent < 0 || this.inFlight > 0) return
    this.gapEvent = -1
    this.epoch++
    for (const state of this.partitions) state.next = 0
    for (const batch of queued) batch.sequence = undefined
  }

  /** The rule that keeps a partition's first batch from going to `leader`, and its cause. */
  obstacleOf(
    { partition, event }: Batch,
    leader: number,
  ): { readonly why: number; readonly cause: EventIndex } | undefined {
    const { inFlight, node, drainEvent } = this.partitions[partition]
    if (this.gapEvent >= 0) return { why: HELD_UNTIL_DRAINED, cause: this.gapEvent }
    if (inFlight === 0) return undefined
    if (drainEvent >= 0 || node !== leader)
      return { why: HELD_UNTIL_DRAINED, cause: drainEvent < 0 ? event : drainEvent }
    const most = MAX_IN_FLIGHT * (this.producer.foldedPartitions?.[partition] ?? 1)
    return inFlight < most ? undefined : { why: HELD_BY_RECORDS_IN_FLIGHT, cause: event }
  }

  /** `isFirst` says whether the batch is the first of its partition in the request. */
  sent(batch: Batch, node: number, isFirst: boolean): void {
    const state = this.partitions[batch.partition]
    batch.sequence ??= { epoch: this.epoch, number: state.next++, ...(!isFirst && { continues: true }) }
    state.node = node
    state.inFlight += batch.size
    this.inFlight += batch.size
  }

  /** The request of a batch has ended. `errorEvent` is -1 if the batch has succeeded. */
  returned({ partition, size }: Batch, errorEvent: EventIndex): void {
    const state = this.partitions[partition]
    state.inFlight -= size
    this.inFlight -= size
    if (state.inFlight === 0) state.drainEvent = -1
    else if (state.drainEvent < 0) state.drainEvent = errorEvent
  }

  noteGap(event: EventIndex): void {
    if (this.gapEvent < 0) this.gapEvent = event
  }
}
