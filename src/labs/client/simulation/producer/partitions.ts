// Models      the broker side of a topic: partition leaders, PRODUCE responses and the log.
// Kafka       ReplicaManager.appendRecords, as far as a producer can observe it.
//             ProducerStateManager, for duplicate detection only.
// Leaves out  replication and acks=all; leader epochs in requests; producer ids and epochs; out-of-order sequence
//             numbers.

import { type Engine, RANK_NETWORK } from '../../../../core/engine/engine.ts'
import type { Instant } from '../../../../core/time.ts'
import type { ClientWorld, Leaders, ProducerWorld } from '../../compile/world.ts'
import { APPENDED, KNOWN_AGAIN } from '../../trace/producerEvents.ts'
import * as producing from '../../trace/producerRules.ts'
import * as rule from '../../trace/rules.ts'
import type { BrokerResponse } from '../network/channel.ts'
import type { TraceContext } from '../subjects.ts'

const NOT_LEADER = 6

export class Partitions {
  private readonly logEnds: number[] = []
  /** How often each batch was appended to the log, and its first offset. */
  private readonly copies = new Map<number, { times: number; readonly offset: number }>()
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
   * The leaders in the response to a metadata request written now. A scripted broker includes the topic even if it was
   * not requested.
   */
  reportedLeaders(topic: boolean): Leaders | undefined {
    if (!topic && !this.world.scripted) return undefined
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
    answer.codes = partitions.map((partition) => error?.code ?? (leaders[partition] === broker ? 0 : NOT_LEADER))
    batches.forEach((batch, i) => {
      if (answer.codes[i] === 0) this.append(channel.host, batch, partitions[i] as number, row)
    })
  }

  private append(host: number, batch: number, partition: number, cause: number): void {
    const { engine, tracing } = this
    const offset = this.logEnds[partition] ?? 0
    const copy = this.copies.get(batch) ?? { times: 0, offset }
    const told = (kind: number, why: number, ...fields: readonly number[]): void => {
      tracing.writer.row(engine.now, tracing.broker(host), kind, why, cause, -1)
      for (const field of [batch, partition, ...fields]) tracing.writer.field(field)
    }
    if (copy.times > 0 && this.producer.config.idempotent) {
      told(KNOWN_AGAIN, producing.BATCH_DEDUPLICATED, copy.offset)
      return
    }
    copy.times += 1
    this.copies.set(batch, copy)
    this.logEnds[partition] = offset + 1
    told(APPENDED, rule.NO_RULE, offset, copy.times)
  }

  /** The leaders at the given time. The first entry also applies before time 0. */
  private leadersAt(at: Instant): Leaders {
    const { leaders } = this.producer
    return leaders.findLast((entry) => entry.at <= at) ?? (leaders[0] as Leaders)
  }
}
