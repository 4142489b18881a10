// Models      the broker side of a topic: partition leaders, PRODUCE responses and the log.
// Kafka       ReplicaManager.appendRecords, as far as a producer can observe it.
//             ProducerStateManager, for duplicates and out-of-order sequence numbers.
// Leaves out  replication and acks=all; leader epochs in requests. A broker always has the producer's state, and it
//             rejects an old producer epoch as out of order.

import { type Engine, RANK_NETWORK } from '../../../../core/engine/engine.ts'
import type { Instant } from '../../../../core/time.ts'
import type { ClientWorld, Leaders, ProducerWorld } from '../../compile/world.ts'
import { APPENDED, KNOWN_AGAIN } from '../../trace/producerEvents.ts'
import * as producing from '../../trace/producerRules.ts'
import * as rule from '../../trace/rules.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { TraceContext } from '../subjects.ts'
import type { Sequence } from './batch.ts'

const NOT_LEADER = 6
/** The error code of OUT_OF_ORDER_SEQUENCE_NUMBER. */
export const OUT_OF_ORDER = 45

export class Partitions {
  private readonly logEnds: number[] = []
  /** The last sequence in each partition's log. */
  private readonly lastSequences: (Sequence | undefined)[] = []
  /** How often each batch was appended to the log, and the offset and producer epoch of its last copy. */
  private readonly copies = new Map<number, { times: number; offset: number; epoch: number | undefined }>()
  private readonly scheduled: BrokerResponse[] = []
  private readonly onProduce: number

  constructor(
    private readonly world: ClientWorld,
    private readonly producer: ProducerWorld,
    private readonly engine: Engine,
    private readonly tracing: TraceContext,
  ) {
    this.onProduce = engine.on((nth) => this.handleProduce(this.scheduled[nth] as BrokerResponse))
  }

  /**
   * The leaders in the response to a metadata request written now. Undefined if it does not include the topic.
   */
  reportedLeaders(topic: boolean): Leaders | undefined {
    if (!topic && !this.producer.alwaysReportsTopic) return undefined
    return this.leadersAt((this.engine.now - this.producer.metadataLag) as Instant)
  }

  /** Makes the broker handle a PRODUCE at `at`. It appends to the log even if the client is no longer waiting. */
  scheduleProduce(at: Instant, answer: BrokerResponse): void {
    if (at <= this.engine.now) this.handleProduce(answer)
    else this.engine.schedule(at, RANK_NETWORK, this.onProduce, this.scheduled.push(answer) - 1, 0, answer.row)
  }

  private handleProduce(answer: BrokerResponse): void {
    const { channel, request, row } = answer
    const { batches, partitions } = request.produce ?? { batches: [], partitions: [] }
    const { now } = this.engine
    const broker = this.world.hosts[channel.host]?.broker
    const error = this.producer.errors.find(({ from, to, broker: who }) => who === broker && from <= now && now < to)
    const { leaders } = this.leadersAt(now)
    answer.codes = partitions.map((partition, i) => {
      if (error) return error.code
      if (leaders[partition] !== broker) return NOT_LEADER
      return this.append(channel.host, batches[i] as number, partition, request.produce?.sequences[i], row)
    })
  }

  /** Appends a batch unless it is a duplicate or out of order. Returns the error code. */
  private append(
    host: number,
    batch: number,
    partition: number,
    sequence: Sequence | undefined,
    cause: number,
  ): number {
    const { engine, tracing } = this
    const offset = this.logEnds[partition] ?? 0
    const copy = this.copies.get(batch)
    const told = (kind: number, why: number, ...fields: readonly number[]): void => {
      tracing.writer.row(engine.now, tracing.broker(host), kind, why, cause, -1)
      for (const field of [batch, partition, ...fields]) tracing.writer.field(field)
    }
    if (sequence && copy?.epoch === sequence.epoch) {
      told(KNOWN_AGAIN, producing.BATCH_DEDUPLICATED, copy.offset)
      return 0
    }
    // A scripted broker does not check sequence numbers.
    if (sequence && !this.world.scripted && !this.isInOrder(partition, sequence)) return OUT_OF_ORDER
    const times = (copy?.times ?? 0) + 1
    this.copies.set(batch, { times, offset, epoch: sequence?.epoch })
    this.lastSequences[partition] = sequence
    this.logEnds[partition] = offset + 1
    told(APPENDED, rule.NO_RULE, offset, times)
    return 0
  }

  /** ProducerAppendInfo.checkSequence: the next number of the same epoch, or the first of a newer epoch. */
  private isInOrder(partition: number, { epoch, number }: Sequence): boolean {
    const last = this.lastSequences[partition]
    if (last === undefined || epoch > last.epoch) return number === 0
    return epoch === last.epoch && number === last.number + 1
  }

  /** The leaders at the given time. The first entry also applies before time 0. */
  private leadersAt(at: Instant): Leaders {
    const { leaders } = this.producer
    return leaders.findLast((entry) => entry.at <= at) ?? (leaders[0] as Leaders)
  }
}
