// Models      the broker side of a topic: partition leaders, PRODUCE responses and the log.
// Kafka       ReplicaManager.appendRecords, as far as a producer can observe it.
//             ProducerStateManager, for duplicates and out-of-order sequence numbers.
// Leaves out  replication and acks=all; leader epochs in requests. A producer's state never expires. An old
//             producer epoch is rejected as out of order, and so is an unknown producer before 2.5.

import type { Engine } from '../../base/core/engine/engine.ts'
import type { Instant } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { ClientWorld, Leaders, ProducerWorld } from '../client/input/world.ts'
import { APPENDED, KNOWN_AGAIN } from '../client/trace/producerEvents.ts'
import * as producing from '../client/trace/producerRules.ts'
import * as rule from '../client/trace/rules.ts'
import type { TraceContext } from '../client/trace/subjects.ts'
import { type Brokers, errorCodes, type Respond } from '../network/brokers.ts'
import type { BrokerResponse } from '../network/channel.ts'
import { type BatchSequence, followsSequence } from './batch.ts'

export class Partitions implements Brokers {
  readonly canWait = false
  private readonly logEnds: number[] = []
  /** The last sequence in each partition's log. */
  private readonly lastSequences: (BatchSequence | undefined)[] = []
  /** How often each batch was appended to the log, and the offset and producer epoch of its last copy. */
  private readonly copies = new Map<number, { times: number; offset: number; epoch: number | undefined }>()

  constructor(
    private readonly world: ClientWorld,
    private readonly producer: ProducerWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
  ) {}

  /** The leaders are those at the time when the request was written. */
  metadata(answer: BrokerResponse): void {
    if (answer.request.topic || this.producer.alwaysReportsTopic)
      answer.leaders = leadersAt(this.producer, (answer.sentAt - this.producer.metadataLag) as Instant)
  }

  produce(answer: BrokerResponse, respond: Respond): void {
    const { channel, request, event } = answer
    const { batches, partitions } = request.produce ?? { batches: [], partitions: [] }
    const { now } = this.engine
    const broker = this.world.hosts[channel.host]?.broker
    const error = this.producer.errors.find(({ from, to, broker: who }) => who === broker && from <= now && now < to)
    const { leaders, isMissing } = leadersAt(this.producer, now)
    const codes = partitions.map((partition, i) => {
      if (isMissing) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION
      if (error) return error.code
      if (leaders[partition] !== broker) return errorCodes.NOT_LEADER_OR_FOLLOWER
      return this.append(channel.host, batches[i], partition, request.produce?.sequences[i], event)
    })
    respond(codes)
  }

  /**
   * ProducerAppendInfo.checkSequence. A partition has no state for a producer until it has one of its batches. If batch 0
   * gets an error and batch 1 is appended, the partition expects batch 2, and rejects each retry of batch 0. A running
   * producer that knows an existing topic is assumed to have written to each partition before the run.
   */
  private accepts(partition: number, sequence: BatchSequence): boolean {
    const { behavior, isNew, topicKnown, leaders } = this.producer
    const last = this.lastSequences[partition]
    const hasState = last !== undefined || (topicKnown && !isNew && !leaders[0].isMissing)
    return (!hasState && behavior.anyFirstSequence) || followsSequence(last, sequence)
  }

  /** Appends a batch unless it is a duplicate or out of order. Returns the error code. */
  private append(
    host: number,
    batch: number,
    partition: number,
    sequence: BatchSequence | undefined,
    cause: EventIndex,
  ): number {
    const { engine, tracing } = this
    const offset = this.logEnds[partition] ?? 0
    const copy = this.copies.get(batch)
    const recordEvent = (kind: number, why: number, ...fields: readonly number[]): void => {
      tracing.writer.startEvent(engine.now, tracing.broker(host), kind, why, cause, -1)
      for (const field of [batch, partition, ...fields]) tracing.writer.field(field)
    }
    if (sequence && copy?.epoch === sequence.epoch) {
      recordEvent(KNOWN_AGAIN, producing.BATCH_DEDUPLICATED, copy.offset)
      return 0
    }
    // A scripted broker does not check sequence numbers.
    if (sequence && !this.world.scripted && !this.accepts(partition, sequence))
      return errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER
    const times = (copy?.times ?? 0) + 1
    this.copies.set(batch, { times, offset, epoch: sequence?.epoch })
    this.lastSequences[partition] = sequence
    this.logEnds[partition] = offset + 1
    recordEvent(APPENDED, rule.NO_RULE, offset, times)
    return 0
  }
}

/** The leaders at the given time. The first entry also applies before time 0. */
export const leadersAt = ({ leaders }: Pick<ProducerWorld, 'leaders'>, at: Instant): Leaders =>
  leaders.findLast((entry) => entry.at <= at) ?? leaders[0]
